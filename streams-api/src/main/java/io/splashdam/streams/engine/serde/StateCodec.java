package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Reports the failures of a store's codec as {@link UnreadableState}.
 *
 * @param store how messages name the store
 * @param hasOldValues true if entries may have the fields of an earlier class, so that their bytes must not be copied
 */
record StateCodec<T>(Codec<T> inner, String store, boolean hasOldValues) implements Codec<T> {
    @Override
    public void serialize(T value, ByteSink into) {
        inner.serialize(value, into);
    }

    @Override
    public void serialize(T value, @Nullable Headers headers, ByteSink into) {
        inner.serialize(value, headers, into);
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length) {
        return deserialize(bytes, at, length, null);
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length, @Nullable Headers headers) {
        try {
            return inner.deserialize(bytes, at, length, headers);
        } catch (Exception e) {
            throw new UnreadableState(store, e);
        }
    }

    @Override
    public Codec<T> format() {
        return hasOldValues ? this : inner.format();
    }

    @Override
    public @Nullable String whyConverted() {
        return inner.whyConverted();
    }

    @Override
    public boolean writesEqualRecordsAlike() {
        return inner.writesEqualRecordsAlike();
    }

    @Override
    public boolean canKeep(Object value) {
        return inner.canKeep(value);
    }

    @Override
    public boolean isImmutable(Object read) {
        return inner.isImmutable(read);
    }

    @Override
    public int maxKeptBytes(Class<?> type) {
        return inner.maxKeptBytes(type);
    }

    @Override
    public String name() {
        return inner instanceof Enum<?> ? inner.getClass().getSimpleName() : inner.name();
    }

    @Override
    public boolean hasImmutableObjects() {
        return inner.hasImmutableObjects();
    }
}
