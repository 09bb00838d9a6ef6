package io.splashdam.streams.processor;

import io.splashdam.streams.errors.StreamsException;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Uses the timestamp of each record. A negative timestamp is replaced by the largest one of the partition so far. If
 * there is none, the application stops. Thread-safe.
 */
public class UsePartitionTimeOnInvalidTimestamp implements TimestampExtractor {

    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        return record.timestamp() < 0
                ? onInvalidTimestamp(record, record.timestamp(), partitionTime)
                : record.timestamp();
    }

    /** Returns the timestamp of a record whose own timestamp is negative. */
    public long onInvalidTimestamp(ConsumerRecord<Object, Object> record, long recordTimestamp, long partitionTime) {
        if (partitionTime < 0) {
            throw new StreamsException("Record at offset " + record.offset() + " of " + record.topic() + "-"
                    + record.partition() + " has the negative timestamp " + recordTimestamp
                    + ", and no record before it has another one");
        }
        return partitionTime;
    }
}
