package io.splashdam.streams.processor;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Determines the timestamp of each record that is read. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface TimestampExtractor {

    /**
     * Returns the timestamp in milliseconds since 1970. A record with a negative result is dropped. The argument
     * {@code partitionTime} is the largest earlier timestamp of the partition since the start, or -1.
     */
    long extract(ConsumerRecord<Object, Object> record, long partitionTime);
}
