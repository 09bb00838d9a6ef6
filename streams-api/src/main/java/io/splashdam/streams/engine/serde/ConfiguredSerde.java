package io.splashdam.streams.engine.serde;

import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * A default serde that the settings name by its class. Each operator gets its own instance, as in Kafka Streams, so
 * that the class need not be thread-safe.
 */
public final class ConfiguredSerde<T> implements Serde<T> {
    private final Supplier<Serde<T>> factory;
    private final Serde<T> shared;

    /** Creates the instance that is used for queries. */
    public ConfiguredSerde(Supplier<Serde<T>> factory) {
        this.factory = factory;
        this.shared = factory.get();
    }

    /** Returns a new instance if the serde is one of these, and otherwise the serde itself. */
    public static @Nullable Serde<?> newInstanceOf(@Nullable Serde<?> serde) {
        return serde instanceof ConfiguredSerde<?> configured ? configured.factory.get() : serde;
    }

    @Override
    public Serializer<T> serializer() {
        return shared.serializer();
    }

    @Override
    public Deserializer<T> deserializer() {
        return shared.deserializer();
    }
}
