package io.splashdam.streams.processor;

import io.splashdam.streams.errors.ConsumerRecord;

/**
 * Gives a record its time: {@code Consumed.with(…).withTimestampExtractor((order, partitionTime) -> ((Order) order.value()).placedMs())}.
 * One for all threads.
 */
@FunctionalInterface
public interface TimestampExtractor {
    /**
     * Milliseconds since 1970; negative: leave the record out.
     *
     * @param partitionTime largest time of the partition's records before this one since the start, -1 for none
     */
    long extract(ConsumerRecord<Object, Object> record, long partitionTime);
}
