package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.SessionWindow;
import io.splashdam.streams.kstream.internals.TimeWindow;
import io.splashdam.streams.kstream.internals.UnlimitedWindow;
import io.splashdam.streams.kstream.internals.WindowSize;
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
 * @param size the size of the time windows that are read, or {@link #SESSIONS}
 */
record WindowedCodec<T>(Codec<T> inner, WindowSize size) implements Codec<Windowed<T>> {
    static final WindowSize SESSIONS = WindowSize.of(-1);

    boolean isOfSessions() {
        return size.ms() == SESSIONS.ms();
    }

    int windowBytes() {
        return isOfSessions() ? 2 * Long.BYTES : Long.BYTES;
    }

    @Override
    public void serialize(Windowed<T> value, ByteSink into) {
        serialize(value, null, into);
    }

    @Override
    public void serialize(Windowed<T> value, @Nullable Headers headers, ByteSink into) {
        inner.serialize(value.key(), headers, into);
        if (isOfSessions()) {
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
        if (isOfSessions()) {
            window = new SessionWindow(startMs, view.getLong(at + keyLength));
        } else {
            window = size.ms() == Long.MAX_VALUE ? new UnlimitedWindow(startMs) : size.windowAt(startMs);
        }
        return new Windowed<>(inner.deserialize(bytes, at, keyLength, headers), window);
    }

    @Override
    public Codec<Windowed<T>> format() {
        return inner.format().equals(inner) ? this : new WindowedCodec<>(inner.format(), size);
    }

    @Override
    public boolean usesHeaders() {
        return inner.usesHeaders();
    }

    @Override
    public boolean canKeep(Object value) {
        return value instanceof Windowed<?> windowed
                && value.getClass() == Windowed.class
                && windowed.key() != null
                && isReadAsItIs(windowed.window())
                && inner.canKeep(windowed.key());
    }

    /** Only the start of a time window is written. */
    private boolean isReadAsItIs(@Nullable Window window) {
        return window != null
                && window.getClass() == (isOfSessions() ? SessionWindow.class : TimeWindow.class)
                && (isOfSessions() || (size.ms() != Long.MAX_VALUE && window.equals(size.windowAt(window.start()))));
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
        return (isOfSessions() ? "SessionWindowed(" : "TimeWindowed(") + inner.name() + ")";
    }
}
