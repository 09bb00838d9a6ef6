package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Reports the failures of a store's codec as {@link UnreadableState}.
 *
 * @param store how messages name the store
 */
record StateCodec<T>(Codec<T> format, String store) implements Codec<T> {
    @Override
    public void serialize(T value, ByteSink into) {
        format.serialize(value, into);
    }

    @Override
    public void serialize(T value, @Nullable Headers headers, ByteSink into) {
        format.serialize(value, headers, into);
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length) {
        return deserialize(bytes, at, length, null);
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length, @Nullable Headers headers) {
        try {
            return format.deserialize(bytes, at, length, headers);
        } catch (Exception e) {
            throw new UnreadableState(store, e);
        }
    }

    @Override
    public String name() {
        return format instanceof Enum<?> ? format.getClass().getSimpleName() : format.name();
    }

    @Override
    public boolean hasImmutableObjects() {
        return format.hasImmutableObjects();
    }
}
