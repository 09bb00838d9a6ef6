package io.splashdam.streams.engine.topology;

import io.splashdam.streams.kstream.Consumed;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Says how the records of a source reach the tasks that store their keys (docs/internals/order.md#where-keys-are).
 *
 * <pre>
 *   Checked ─► operators                   while each key is in the partition of its task
 *   Sent ─► sink ═► Received ─► operators  otherwise; the records keep their bytes
 * </pre>
 */
public sealed interface KeyRoute {
    /** Each record is processed by the task of its partition. */
    enum Direct implements KeyRoute {
        UNCHECKED,
        /** The application has declared that it relies on the partitions of the producers. */
        DECLARED;

        /** Returns the route that the options of a source declare. */
        public static Direct of(Consumed<?, ?> consumed) {
            return consumed.hasProducerPartitioning() ? DECLARED : UNCHECKED;
        }
    }

    /** A record whose key belongs to another task is not processed, and causes a new plan. */
    record Checked(Hash hash) implements KeyRoute {}

    /** The source only passes its records to an inserted exchange. */
    record Sent(Hash hash, boolean isTable) implements KeyRoute {}

    /** The source reads that exchange, and has the name, the serdes and the children of the declared {@code input}. */
    record Received(SourceNode input, Hash hash) implements KeyRoute {}

    /**
     * Defines the task of a key: Kafka's default hash of the bytes that a serde writes.
     *
     * @param serde null for the application's default
     * @param topic is passed to the serde. If it is empty, the bytes of the producer are hashed
     * @param ignoresWindow true if a windowed key is placed by its plain key
     */
    record Hash(@Nullable Serde<?> serde, String topic, boolean ignoresWindow, int tasks) {}
}
