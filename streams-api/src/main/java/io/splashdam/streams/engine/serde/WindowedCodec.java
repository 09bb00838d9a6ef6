package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.SessionWindow;
import io.splashdam.streams.kstream.internals.TimeWindow;
import io.splashdam.streams.kstream.internals.UnlimitedWindow;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Converts windowed keys in the formats of Kafka Streams.
 *
 * <pre>
 *   time window   key | start:8
 *   session       key | end:8 | start:8
 * </pre>
 *
 * @param sizeMs the size of the time windows that are read, or {@link #SESSIONS}
 */
record WindowedCodec<T>(Codec<T> inner, long sizeMs) implements Codec<Windowed<T>> {
    static final long SESSIONS = -1;

    int windowBytes() {
        return sizeMs == SESSIONS ? 2 * Long.BYTES : Long.BYTES;
    }

    @Override
    public void serialize(Windowed<T> value, ByteSink into) {
        serialize(value, null, into);
    }

    @Override
    public void serialize(Windowed<T> value, @Nullable Headers headers, ByteSink into) {
        inner.serialize(value.key(), headers, into);
        if (sizeMs == SESSIONS) {
            into.writeLong(value.window().end());
        }
        into.writeLong(value.window().start());
    }

    @Override
    public Windowed<T> deserialize(byte[] bytes, int at, int length) {
        return deserialize(bytes, at, length, null);
    }

    @Override
    public Windowed<T> deserialize(byte[] bytes, int at, int length, @Nullable Headers headers) {
        int keyLength = length - windowBytes();
        if (keyLength < 0) {
            throw new SerializationException(
                    "Expected at least " + windowBytes() + " bytes for a windowed key, but found " + length);
        }
        ByteBuffer view = ByteBuffer.wrap(bytes);
        long startMs = view.getLong(at + length - Long.BYTES);
        Window window;
        if (sizeMs == SESSIONS) {
            window = new SessionWindow(startMs, view.getLong(at + keyLength));
        } else {
            window = sizeMs == Long.MAX_VALUE ? new UnlimitedWindow(startMs) : TimeWindow.ofSize(startMs, sizeMs);
        }
        return new Windowed<>(inner.deserialize(bytes, at, keyLength, headers), window);
    }

    @Override
    public Codec<Windowed<T>> format() {
        return inner.format().equals(inner) ? this : new WindowedCodec<>(inner.format(), sizeMs);
    }

    @Override
    public boolean usesHeaders() {
        return inner.usesHeaders();
    }

    @Override
    public boolean hasImmutableObjects() {
        return inner.hasImmutableObjects();
    }

    @Override
    public void setHeaders(@Nullable Headers headers) {
        inner.setHeaders(headers);
    }

    @Override
    public String name() {
        return (sizeMs == SESSIONS ? "SessionWindowed(" : "TimeWindowed(") + inner.name() + ")";
    }
}
