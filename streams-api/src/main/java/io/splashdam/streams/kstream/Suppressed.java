package io.splashdam.streams.kstream;

import io.splashdam.streams.kstream.internals.Suppression;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/**
 * Specifies how long the changes of a table are held back, so that only the last of several is forwarded (KIP-328):
 * {@code counts.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))}. Immutable.
 *
 * <p>A buffer with a limit, such as {@code BufferConfig.maxRecords}, forwards its oldest key early. With {@code shutDownWhenFull}, the
 * application stops instead. That limit does not apply while time waits for earlier records, which it does on live input.
 */
public interface Suppressed<K> {

    /** Forwards only the final result of each window, when the window has closed. */
    static Suppressed<Windowed<?>> untilWindowCloses(StrictBufferConfig buffer) {
        return Suppression.of(null, buffer);
    }

    /** Forwards only the last change of a key within {@code limit} of stream time. */
    static <K> Suppressed<K> untilTimeLimit(Duration limit, BufferConfig<?> buffer) {
        return Suppression.of(Objects.requireNonNull(limit, "limit cannot be null"), buffer);
    }

    /** Sets the name of the operator. That of its store ends with {@code -store}. */
    Suppressed<K> withName(String name);

    /** Specifies how much may be held back. Immutable. */
    interface BufferConfig<B extends BufferConfig<B>> {

        /** Holds at most this many keys. The oldest are forwarded early if there are more. */
        static EagerBufferConfig maxRecords(long count) {
            return unbounded().emitEarlyWhenFull().withMaxRecords(count);
        }

        /** Holds at most about this many bytes. The oldest changes are forwarded early if there are more. */
        static EagerBufferConfig maxBytes(long bytes) {
            return unbounded().emitEarlyWhenFull().withMaxBytes(bytes);
        }

        /** Holds as much as fits into its store, which is on disk by default. */
        static StrictBufferConfig unbounded() {
            return Suppression.unboundedBuffer();
        }

        /** Sets the maximum number of keys. */
        B withMaxRecords(long count);

        /** Sets the maximum size in bytes. It includes keys, values, headers, and 28 bytes and the topic for each key. */
        B withMaxBytes(long bytes);

        /** Removes the limits. */
        StrictBufferConfig withNoBound();

        /** Stops the application if a limit is exceeded, unless its time waits for earlier records. */
        StrictBufferConfig shutDownWhenFull();

        /** Forwards the oldest changes early if a limit is exceeded. */
        EagerBufferConfig emitEarlyWhenFull();

        /** Disables the changelog. Changes that are held back are lost together with the files of the store. */
        B withLoggingDisabled();

        /** Gives the buffer a changelog with these topic settings. */
        B withLoggingEnabled(Map<String, String> config);
    }

    /** A buffer that never forwards a change early. */
    interface StrictBufferConfig extends BufferConfig<StrictBufferConfig> {}

    /** A buffer that forwards the oldest changes early when it is full. */
    interface EagerBufferConfig extends BufferConfig<EagerBufferConfig> {}
}
