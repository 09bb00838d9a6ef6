package io.splashdam.streams.engine.serde;

/** Reads one time from serialized values, without the rest of them. Thread-safe. */
@FunctionalInterface
public interface TimeReader {
    /** Is returned if only the whole value can tell. */
    long UNKNOWN = -1;

    /** Returns the time in milliseconds since 1970, or a negative number. It neither fails nor runs code of the application. */
    long timeMs(byte[] bytes, int at, int length);
}
