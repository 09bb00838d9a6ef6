package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Row;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Receives the serialized records of a sink: a topic of the log, or a {@link LocalExchange}. */
public interface SinkTarget {
    /** Lets the target choose the partition; see {@link #hasProducer}. */
    int ANY_PARTITION = -1;

    /** Returns the number of partitions of the topic. */
    int partitionCount();

    /** Returns true if records go to Kafka's producer, which can choose their partitions. */
    default boolean hasProducer() {
        return false;
    }

    /** Returns true if a value may be an object that its codec can keep, instead of bytes. */
    default boolean keepsObjects() {
        return false;
    }

    /** Returns true if a {@link RefusalHandler} may be called. */
    default boolean mayRefuseLater() {
        return hasProducer();
    }

    /** Returns the exception with which the log would refuse a record, or null if no reason is known. */
    default @Nullable RuntimeException refusal(Row serialized) {
        return null;
    }

    /** Copies a record whose key and value are bytes or null. */
    void append(int partition, Row serialized);

    /** Copies a record like {@link #append(int, Row)}, and calls the handler if the record is refused later. */
    default void append(int partition, Row serialized, RefusalHandler handler) {
        append(partition, serialized);
    }

    /** Decides about a record that has been refused. Called by the task's thread, at the latest during the commit. */
    interface RefusalHandler {
        /** Returns if the record is to be skipped, and throws an exception otherwise. */
        void onRefused(ProducerRecord<byte[], byte[]> record, RuntimeException cause);
    }
}
