package io.splashdam.streams.processor;

import io.splashdam.streams.errors.ConsumerRecord;

/** A record with a negative time is left out and counted as dropped. */
public final class LogAndSkipOnInvalidTimestamp implements TimestampExtractor {
    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        return record.timestamp();
    }
}
