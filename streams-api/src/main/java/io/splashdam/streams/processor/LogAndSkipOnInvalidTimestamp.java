package io.splashdam.streams.processor;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Uses the timestamp of each record. A record with a negative timestamp is dropped and counted. Thread-safe. */
public class LogAndSkipOnInvalidTimestamp implements TimestampExtractor {

    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        return record.timestamp() < 0
                ? onInvalidTimestamp(record, record.timestamp(), partitionTime)
                : record.timestamp();
    }

    /** Returns the timestamp of a record whose own timestamp is negative. */
    public long onInvalidTimestamp(ConsumerRecord<Object, Object> record, long recordTimestamp, long partitionTime) {
        return recordTimestamp;
    }
}
