package io.splashdam.streams.engine.stores;

import io.splashdam.state.ByteSink;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.HeadersCodec;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.serde.StoreValues;
import io.splashdam.streams.state.AggregationWithHeaders;
import io.splashdam.streams.state.ValueAndTimestamp;
import io.splashdam.streams.state.ValueTimestampHeaders;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Converts stored values, including their timestamps, to a {@link ValueForm} and back. A value that is put without a
 * timestamp gets -1, and one without headers gets empty ones.
 *
 * @param values converts what follows the timestamp
 */
record FormCodec(ValueForm form, ValueLayout layout, Codec<Object> values) implements Codec<Object> {
    private static final long NO_TIMESTAMP = -1;

    /** Returns true if putting an object deletes the entry, because it wraps null. */
    static boolean isEmpty(Codec<?> codec, Object given) {
        return codec instanceof FormCodec formed && formed.unwrapped(given) == null;
    }

    /** Returns the headers with which the key of an object is serialized, or null if it has none. */
    static @Nullable Headers headersOf(Codec<?> codec, @Nullable Object given) {
        if (given == null || !(codec instanceof FormCodec formed) || formed.form != ValueForm.HEADERS) {
            return null;
        }
        return given instanceof AggregationWithHeaders<?> session
                ? session.headers()
                : ((ValueTimestampHeaders<?>) given).headers();
    }

    /** Deserializes the key of an entry, with the headers of its value if it has any. */
    static <K> K key(Codec<K> keys, byte[] key, Codec<?> codec, byte[] value) {
        return keys.deserialize(
                key, 0, key.length, codec instanceof FormCodec formed ? formed.storedHeaders(value, 0) : null);
    }

    private @Nullable Object unwrapped(Object given) {
        return switch (form) {
            case PLAIN -> given;
            case TIMESTAMPED -> ((ValueAndTimestamp<?>) given).value();
            case HEADERS ->
                layout.hasTimestamp()
                        ? ((ValueTimestampHeaders<?>) given).value()
                        : ((AggregationWithHeaders<?>) given).aggregation();
        };
    }

    private @Nullable Headers storedHeaders(byte[] bytes, int at) {
        return layout.hasHeaders() ? HeadersCodec.headers(bytes, at + layout.prefixBytes()) : null;
    }

    private long timestampMs(Object given) {
        return switch (form) {
            case PLAIN -> NO_TIMESTAMP;
            case TIMESTAMPED -> ((ValueAndTimestamp<?>) given).timestamp();
            case HEADERS -> ((ValueTimestampHeaders<?>) given).timestamp();
        };
    }

    /** Puts an object that is not {@linkplain #isEmpty empty} into a store with timestamps and without headers. */
    void put(StoreValues into, int slot, Object given) {
        into.put(slot, Objects.requireNonNull(unwrapped(given)), timestampMs(given));
    }

    /** Returns the value of a slot that has one, in a store as for {@link #put}. */
    Object get(StoreValues from, int slot) {
        return wrapped(from.get(slot), from.store().timestampMs(slot), null);
    }

    @Override
    public void serialize(Object given, ByteSink into) {
        if (layout.hasTimestamp()) {
            into.writeLong(timestampMs(given));
        }
        SerdeMismatch.write(values, Objects.requireNonNull(unwrapped(given)), headersOf(this, given), into);
    }

    @Override
    public Object deserialize(byte[] bytes, int at, int length) {
        Headers headers = storedHeaders(bytes, at);
        Object value = values.deserialize(bytes, at + layout.prefixBytes(), length - layout.prefixBytes(), headers);
        long timestampMs = layout.hasTimestamp() ? ByteBuffer.wrap(bytes).getLong(at) : NO_TIMESTAMP;
        return wrapped(value, timestampMs, headers);
    }

    // A deserializer may return null, although its signature does not say so.
    @SuppressWarnings("NullAway")
    private Object wrapped(@Nullable Object value, long timestampMs, @Nullable Headers headers) {
        return switch (form) {
            case PLAIN -> value;
            case TIMESTAMPED -> ValueAndTimestamp.makeAllowNullable(value, timestampMs);
            case HEADERS ->
                layout.hasTimestamp()
                        ? ValueTimestampHeaders.makeAllowNullable(value, timestampMs, headers)
                        : AggregationWithHeaders.makeAllowNullable(value, Objects.requireNonNull(headers));
        };
    }
}
