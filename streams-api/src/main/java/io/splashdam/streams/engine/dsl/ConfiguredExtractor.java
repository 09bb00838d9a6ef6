package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.processor.TimestampExtractor;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A default timestamp extractor that the settings name by its class. Each task gets its own instance, as in Kafka
 * Streams, so that the class need not be thread-safe.
 */
public final class ConfiguredExtractor implements TimestampExtractor {
    private final Supplier<TimestampExtractor> factory;
    private final TimestampExtractor shared;

    /** Creates the instance that is used outside of tasks. */
    public ConfiguredExtractor(Supplier<TimestampExtractor> factory) {
        this.factory = factory;
        this.shared = factory.get();
    }

    TimestampExtractor newInstance() {
        return factory.get();
    }

    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        return shared.extract(record, partitionTime);
    }
}
