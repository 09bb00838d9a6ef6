package io.splashdam.streams.processor;

import java.time.InstantSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Gives each record the wall-clock time at which it is read. Thread-safe. */
public class WallclockTimestampExtractor implements TimestampExtractor {
    private final InstantSource clock = InstantSource.system();

    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        return clock.millis();
    }
}
