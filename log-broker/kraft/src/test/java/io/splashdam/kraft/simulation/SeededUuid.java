package io.splashdam.kraft.simulation;

import java.util.Random;

/** Has the methods of {@code java.util.UUID} that Kafka calls to create a random id. See {@link DeterministicClasses}. */
public record SeededUuid(long getMostSignificantBits, long getLeastSignificantBits) {
    static final ThreadLocal<Random> RANDOM = new ThreadLocal<>();

    public static SeededUuid randomUUID() {
        return new SeededUuid(RANDOM.get().nextLong(), RANDOM.get().nextLong());
    }
}
