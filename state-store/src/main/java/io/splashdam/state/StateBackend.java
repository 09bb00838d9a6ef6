package io.splashdam.state;

import org.jspecify.annotations.Nullable;

/**
 * Provides the storage of the stores of one task. Changes of several stores can be written atomically.
 *
 * <p>Owned by the task's thread. Other threads may read entries, also during a write. Stores are identified by their
 * index in the list with which the backend was opened.
 */
public interface StateBackend extends AutoCloseable {
    /**
     * The position of a store that must be restored from the beginning of its changelog, because it is new or its
     * content is unknown.
     */
    long NO_POSITION = -1L;

    /** Returned if it is unknown when a store was last in sync with its changelog. */
    long NO_TIME = -1L;

    /** Returns the object that holds the entries of a store, or null if this backend holds them. */
    default @Nullable ExternalStore external(int store) {
        return null;
    }

    /** Returns the value of a key, or null if there is none. */
    byte @Nullable [] get(int store, byte[] bytes, int at, int length);

    /** Looks up {@code count} keys in one call. {@code values[i]} is set to null if {@code keys[i]} has no value. */
    void multiGet(int store, byte[][] keys, byte[] @Nullable [] values, int count);

    /** Returns the entries with {@code from <= key < to} in the order of unsigned bytes. Null removes a bound. */
    StateCursor range(int store, byte @Nullable [] from, byte @Nullable [] to);

    /** Returns the entries like {@link #range}, but in reverse order. */
    StateCursor reverseRange(int store, byte @Nullable [] from, byte @Nullable [] to);

    /** Returns an estimate of the number of entries. */
    long approximateCount(int store);

    /**
     * Returns a numeric property of RocksDB such as {@code rocksdb.estimate-num-keys}, or 0 if the store is closed or
     * not in RocksDB. May be called by any thread.
     */
    default long property(int store, String name) {
        return 0;
    }

    /** Begins a write. Only one write can be open at a time. */
    StateWrite write();

    /** Returns the changelog offset at which a restore continues, or {@link #NO_POSITION}. */
    long position(int store);

    /**
     * Returns the changelog offset after the last record that a store may contain. It exceeds the {@link #position} if a
     * crash has interrupted a write in parts.
     */
    default long writtenUpTo(int store) {
        return position(store);
    }

    /**
     * Returns when the store was last known to contain all changelog records up to its position, or {@link #NO_TIME}.
     * In milliseconds since 1970.
     */
    default long inSyncMs(int store) {
        return NO_TIME;
    }

    /**
     * Deletes all entries and the position of a store. The deletion of the position is durable before records can be
     * restored into the store.
     */
    void discard(int store);

    /** Makes all writes durable and waits for it. May be called by any thread. */
    void flush();

    /** Flushes all writes and releases all resources. */
    @Override
    void close();
}
