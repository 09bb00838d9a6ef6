package io.splashdam.streams.kstream;

import io.splashdam.state.ByteSink;
import io.splashdam.state.serde.Serde;
import io.splashdam.state.serde.Serdes;
import io.splashdam.streams.kstream.internals.SessionWindow;
import io.splashdam.streams.kstream.internals.TimeWindow;
import io.splashdam.streams.kstream.internals.UnlimitedWindow;
import java.nio.ByteBuffer;

/**
 * Creates serdes of windowed keys, in the formats of Kafka Streams.
 *
 * <pre>
 *   time       key | start:8                 the window size is not stored; the reader must know it
 *   session    key | end:8 | start:8
 * </pre>
 */
public final class WindowedSerdes {
    private WindowedSerdes() {}

    /**
     * Returns a serde of keys in time windows.
     *
     * @param sizeMs size of the windows that are read, in milliseconds
     */
    public static <T> Serde<Windowed<T>> timeWindowedSerdeFrom(Serde<T> inner, long sizeMs) {
        return new TimeWindowedSerde<>(inner, sizeMs);
    }

    /** Returns a serde of keys in time windows for a key type with a default serde, such as {@code String.class}. */
    public static <T> Serde<Windowed<T>> timeWindowedSerdeFrom(Class<T> type, long sizeMs) {
        return timeWindowedSerdeFrom(Serdes.serdeFrom(type), sizeMs);
    }

    /** Returns a serde of keys in session windows for a key type with a default serde, such as {@code String.class}. */
    public static <T> Serde<Windowed<T>> sessionWindowedSerdeFrom(Class<T> type) {
        return sessionWindowedSerdeFrom(Serdes.serdeFrom(type));
    }

    /** Returns a serde of keys in session windows. */
    public static <T> Serde<Windowed<T>> sessionWindowedSerdeFrom(Serde<T> inner) {
        return new SessionWindowedSerde<>(inner);
    }

    /**
     * Returns the number of bytes that a serde writes after the key for the window, or 0 if this class did not create
     * the serde.
     */
    public static int windowBytes(Serde<?> serde) {
        return serde instanceof TimeWindowedSerde
                ? Long.BYTES
                : serde instanceof SessionWindowedSerde ? 2 * Long.BYTES : 0;
    }

    private static void expectAtLeast(int bytes, int foundBytes, String of) {
        if (foundBytes < bytes) {
            throw new IllegalArgumentException(
                    "Expected at least " + bytes + " bytes for " + of + ", but found " + foundBytes);
        }
    }

    private record TimeWindowedSerde<T>(Serde<T> inner, long sizeMs) implements Serde<Windowed<T>> {
        @Override
        public void serialize(Windowed<T> value, ByteSink into) {
            inner.serialize(value.key(), into);
            into.writeLong(value.window().start());
        }

        @Override
        public Windowed<T> deserialize(byte[] bytes, int at, int length) {
            expectAtLeast(Long.BYTES, length, "a key in a window");
            int keyLength = length - Long.BYTES;
            long startMs = ByteBuffer.wrap(bytes).getLong(at + keyLength);
            Window window =
                    sizeMs == Long.MAX_VALUE ? new UnlimitedWindow(startMs) : TimeWindow.ofSize(startMs, sizeMs);
            return new Windowed<>(inner.deserialize(bytes, at, keyLength), window);
        }

        @Override
        public String name() {
            return "TimeWindowed(" + inner.name() + ")";
        }
    }

    private record SessionWindowedSerde<T>(Serde<T> inner) implements Serde<Windowed<T>> {
        @Override
        public void serialize(Windowed<T> value, ByteSink into) {
            inner.serialize(value.key(), into);
            into.writeLong(value.window().end());
            into.writeLong(value.window().start());
        }

        @Override
        public Windowed<T> deserialize(byte[] bytes, int at, int length) {
            expectAtLeast(2 * Long.BYTES, length, "a key in a session");
            int keyLength = length - 2 * Long.BYTES;
            ByteBuffer view = ByteBuffer.wrap(bytes);
            Window window = new SessionWindow(view.getLong(at + keyLength + Long.BYTES), view.getLong(at + keyLength));
            return new Windowed<>(inner.deserialize(bytes, at, keyLength), window);
        }

        @Override
        public String name() {
            return "SessionWindowed(" + inner.name() + ")";
        }
    }
}
