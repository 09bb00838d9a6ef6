package io.splashdam.streams.processor;

import io.splashdam.streams.errors.ConsumerRecord;

/** A negative time is a failure that stops the application: what is done without an extractor. */
public final class FailOnInvalidTimestamp implements TimestampExtractor {
    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        if (record.timestamp() < 0) {
            throw new IllegalArgumentException("Record at offset " + record.offset() + " of " + record.topic() + "-"
                    + record.partition() + " has the negative timestamp " + record.timestamp()
                    + "; name another extractor, for instance LogAndSkipOnInvalidTimestamp");
        }
        return record.timestamp();
    }
}
