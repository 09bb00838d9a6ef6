package io.splashdam.streams.processor;

import io.splashdam.streams.errors.ConsumerRecord;

/** A record with a negative time gets the largest one of its partition so far; without such it is a failure. */
public final class UsePartitionTimeOnInvalidTimestamp implements TimestampExtractor {
    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        if (record.timestamp() >= 0) {
            return record.timestamp();
        }
        if (partitionTime < 0) {
            throw new IllegalArgumentException("Record at offset " + record.offset() + " of " + record.topic() + "-"
                    + record.partition() + " has the negative timestamp " + record.timestamp()
                    + ", and no record before it has another one");
        }
        return partitionTime;
    }
}
