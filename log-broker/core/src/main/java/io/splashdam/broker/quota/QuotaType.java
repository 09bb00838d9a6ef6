package io.splashdam.broker.quota;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Lists the quotas. All of them are rates per second and per broker. */
public enum QuotaType {
    /** The bytes of Produce requests. */
    PRODUCE("producer_byte_rate"),
    /** The bytes of fetched records. */
    FETCH("consumer_byte_rate"),
    /** The time of network threads, in percent of one thread. */
    REQUEST("request_percentage"),
    /** The partitions that are created or deleted. */
    MUTATION("controller_mutation_rate"),
    /** The new connections of an IP address. */
    CONNECTION("connection_creation_rate");

    private final String key;

    QuotaType(String key) {
        this.key = key;
    }

    /** Returns the type with this key, or null if there is none. */
    public static @Nullable QuotaType of(String key) {
        return Arrays.stream(values())
                .filter(type -> type.key.equals(key))
                .findAny()
                .orElse(null);
    }

    /** Returns the key in the protocol. */
    public String key() {
        return key;
    }

    /** Returns whether the value is positive, and a whole number where Kafka requires one. */
    public boolean isValid(double value) {
        boolean mayBeFraction = this == REQUEST || this == MUTATION;
        double max =
                mayBeFraction ? Double.MAX_VALUE : this == CONNECTION ? Integer.MAX_VALUE : (double) Long.MAX_VALUE;
        return value > 0 && value <= max && (mayBeFraction || value == Math.rint(value));
    }
}
