package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.ApplicationsTopic;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;

/**
 * Reads the records of the {@link ApplicationsTopic} one by one. Any user of the cluster may have written them
 * (docs/internals/design/security.md).
 */
public final class AnnouncedRecords {
    /** An application id has at most 200 characters. */
    private static final int MAX_KEY_BYTES = 1_024;

    private AnnouncedRecords() {}

    /**
     * Passes the keys and values from an offset on to a receiver, and returns the next offset. The value is empty if it has been
     * deleted, or if it is larger than our brokers allow.
     */
    public static long read(LogClient logClient, int partition, long fromOffset, BiConsumer<String, String> receiver) {
        try {
            return CompactedTopic.forEach(
                    logClient.sample(ApplicationsTopic.NAME, partition),
                    fromOffset,
                    (timestampMs, key, keyAt, keyLength, value, valueAt, valueLength) -> {
                        boolean hasValue = valueLength > 0 && valueLength <= ApplicationsTopic.MAX_BATCH_BYTES;
                        if (keyLength <= MAX_KEY_BYTES) {
                            receiver.accept(
                                    new String(key, keyAt, keyLength, StandardCharsets.UTF_8),
                                    hasValue ? new String(value, valueAt, valueLength, StandardCharsets.UTF_8) : "");
                        }
                    });
        } catch (OutOfMemoryError e) {
            // Kafka's consumer allocates each record whole, and Apache Kafka does not limit its decompressed size by
            // default.
            throw new IllegalStateException(
                    "a record in " + ApplicationsTopic.NAME + "-" + partition + " does not fit into the heap;"
                            + " delete the topic, and limit its max.decompressed.message.bytes",
                    e);
        }
    }
}
