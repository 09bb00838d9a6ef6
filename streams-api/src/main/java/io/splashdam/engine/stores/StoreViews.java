package io.splashdam.engine.stores;

import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.serde.SerdeMismatch;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.StoreShape;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.TimestampedKeyValueStore;
import io.splashdam.streams.state.ValueAndTimestamp;

/** Typed views of stores. */
public final class StoreViews {
    private StoreViews() {}

    /**
     * A view that fits the store's layout.
     *
     * @param dropped hears of each entry that is too old to be put
     */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public static StateStore of(
            KeyValueStore store, Codec<?> keySerde, Codec<?> valueSerde, long windowSizeMs, Runnable dropped) {
        Codec<Object> keys = (Codec<Object>) keySerde;
        Codec<Object> values = (Codec<Object>) valueSerde;
        StoreShape.Kind kind = store.spec().shape().kind();
        if (kind == StoreShape.Kind.WINDOW && store.spec().layout() == ValueLayout.TIMESTAMPED) {
            return WindowedViews.ofTimestampedTask(store, keys, new TimestampedForm(values), windowSizeMs);
        }
        if (kind == StoreShape.Kind.VERSIONED) {
            return VersionedViews.ofTask(store, keys, values, dropped);
        }
        if (kind != StoreShape.Kind.KEY_VALUE) {
            return WindowedViews.ofTask(store, keys, values, windowSizeMs);
        }
        return store.spec().layout() == ValueLayout.TIMESTAMPED
                ? new Timestamped(store, keys, new TimestampedForm(values))
                : new KeyValueView<>(store, keys, values);
    }

    /** The same without the times that lie with values: one that is put has none. */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public static StateStore plain(
            KeyValueStore store, Codec<?> keySerde, Codec<?> valueSerde, long windowSizeMs, Runnable dropped) {
        StoreShape.Kind kind = store.spec().shape().kind();
        if (store.spec().layout() != ValueLayout.TIMESTAMPED || kind == StoreShape.Kind.VERSIONED) {
            return of(store, keySerde, valueSerde, windowSizeMs, dropped);
        }
        Codec<Object> keys = (Codec<Object>) keySerde;
        Codec<Object> values = new UntimedForm((Codec<Object>) valueSerde);
        return kind == StoreShape.Kind.KEY_VALUE
                ? new KeyValueView<>(store, keys, values)
                : WindowedViews.ofTask(store, keys, values, windowSizeMs, true);
    }

    /** Of a store whose values lie with their times: both. */
    @SuppressWarnings("unchecked") // a form of objects is one of T's
    public static <T> Codec<ValueAndTimestamp<T>> timestamped(Codec<T> values) {
        return (Codec<ValueAndTimestamp<T>>) (Codec<?>) new TimestampedForm((Codec<Object>) values);
    }

    /** A global store as processors see it. */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public static StateStore ofShared(String name, SharedStore shared, Codec<?> keySerde, Codec<?> valueSerde) {
        Codec<Object> keys = (Codec<Object>) keySerde;
        Codec<Object> values = (Codec<Object>) valueSerde;
        return shared.read(store -> store.spec().layout()) == ValueLayout.TIMESTAMPED
                ? new SharedTimestamped(name, shared, keys, new TimestampedForm(values))
                : new SharedView<>(name, shared, keys, values);
    }

    private static final class SharedTimestamped extends SharedView<Object, ValueAndTimestamp<Object>>
            implements TimestampedKeyValueStore<Object, Object> {
        SharedTimestamped(
                String name, SharedStore shared, Codec<Object> keySerde, Codec<ValueAndTimestamp<Object>> valueSerde) {
            super(name, shared, keySerde, valueSerde);
        }
    }

    private static final class Timestamped extends KeyValueView<Object, ValueAndTimestamp<Object>>
            implements TimestampedKeyValueStore<Object, Object> {
        Timestamped(KeyValueStore store, Codec<Object> keySerde, Codec<ValueAndTimestamp<Object>> valueSerde) {
            super(store, keySerde, valueSerde);
        }
    }

    /** The form of a value behind a time that nobody asks for. */
    private record UntimedForm(Codec<Object> values) implements Codec<Object> {
        private static final long NO_TIMESTAMP = -1;

        @Override
        public void serialize(Object value, ByteSink into) {
            into.writeLong(NO_TIMESTAMP);
            SerdeMismatch.write(values, value, into);
        }

        @Override
        public Object deserialize(byte[] bytes, int at, int length) {
            return values.deserialize(bytes, at + Long.BYTES, length - Long.BYTES);
        }
    }

    /** The form of a value with its time before it. */
    private record TimestampedForm(Codec<Object> values) implements Codec<ValueAndTimestamp<Object>> {
        @Override
        public void serialize(ValueAndTimestamp<Object> value, ByteSink into) {
            into.writeLong(value.timestamp());
            SerdeMismatch.write(values, value.value(), into);
        }

        @Override
        public ValueAndTimestamp<Object> deserialize(byte[] bytes, int at, int length) {
            long timestampMs = java.nio.ByteBuffer.wrap(bytes).getLong(at);
            return ValueAndTimestamp.makeAllowNullable(
                    values.deserialize(bytes, at + Long.BYTES, length - Long.BYTES), timestampMs);
        }
    }
}
