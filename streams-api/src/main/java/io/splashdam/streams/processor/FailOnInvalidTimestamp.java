package io.splashdam.streams.processor;

import io.splashdam.streams.errors.StreamsException;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Uses the timestamp of each record. A negative timestamp stops the application. This is the default. Thread-safe. */
public class FailOnInvalidTimestamp implements TimestampExtractor {

    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        return record.timestamp() < 0
                ? onInvalidTimestamp(record, record.timestamp(), partitionTime)
                : record.timestamp();
    }

    /** Returns the timestamp of a record whose own timestamp is negative. */
    public long onInvalidTimestamp(ConsumerRecord<Object, Object> record, long recordTimestamp, long partitionTime) {
        throw new StreamsException("Record at offset " + record.offset() + " of " + record.topic() + "-"
                + record.partition() + " has the negative timestamp " + recordTimestamp
                + "; name another extractor, for instance LogAndSkipOnInvalidTimestamp");
    }
}
