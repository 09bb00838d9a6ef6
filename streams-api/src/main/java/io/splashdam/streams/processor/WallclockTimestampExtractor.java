package io.splashdam.streams.processor;

import io.splashdam.streams.errors.ConsumerRecord;
import java.time.InstantSource;

/** Every record gets the time at which it is read. */
public final class WallclockTimestampExtractor implements TimestampExtractor {
    private final InstantSource clock = InstantSource.system();

    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        return clock.millis();
    }
}
