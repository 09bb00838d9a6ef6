package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.topology.Profile;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the failure of a serde that is caused by a {@link RetriableException}, for example because its schema
 * registry does not respond. The record is not at fault, so no handler may skip it. Kafka Streams has no such rule.
 */
public final class SerdeOutage {
    /** The causes of an exception can have a cycle. */
    private static final int MAX_CAUSES = 32;

    private SerdeOutage() {}

    /** Returns the retriable cause of an exception that a serde has thrown, or null if it has none. */
    public static @Nullable Throwable ofSerde(Throwable failure) {
        return find(failure, true);
    }

    /** Returns the retriable cause of any exception if a serde has thrown that cause, and otherwise null. */
    public static @Nullable Throwable in(@Nullable Throwable failure) {
        return find(failure, false);
    }

    private static @Nullable Throwable find(@Nullable Throwable failure, boolean isKnownToBeOfSerde) {
        boolean isOfSerde = isKnownToBeOfSerde;
        Throwable cause = Profile.isKafkaStreams() ? null : failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            if (isOfSerde && cause instanceof RetriableException) {
                return cause;
            }
            isOfSerde |= cause instanceof SerializationException || cause instanceof UnreadableRecord;
            cause = cause.getCause();
        }
        return null;
    }
}
