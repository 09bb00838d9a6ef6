package io.splashdam.state;

import org.jspecify.annotations.Nullable;

/**
 * Holds the entries of one store outside of the task's backend, in a store that the application has implemented. Unlike
 * a backend, it receives changes before they are committed, keeps its own changelog position, and restores itself from
 * the records of the changelog.
 *
 * <p>Keys and values have the layout of {@link StoreShape} and {@link ValueLayout}. Owned by the task's thread, but
 * queries read it on other threads at the same time, as in Kafka Streams.
 */
public interface ExternalStore {
    /** Returns the value of a key, or null if there is none. */
    byte @Nullable [] get(byte[] key);

    /**
     * Returns the entries in a range.
     *
     * @param onlyKey for windows and sessions: the serialized key whose entries are needed, or null if all are
     */
    StateCursor range(KeyRange keys, byte @Nullable [] onlyKey);

    /** Returns an estimate of the number of entries. */
    long approximateCount();

    /** Sets the value of a key, or deletes it if the value is null. Adds the change to {@link #changes}. */
    void put(byte[] key, byte @Nullable [] value);

    /** Returns the records that the next commit appends to the changelog. It is always the same object. */
    VersionChanges changes();

    /** Applies a record of the changelog, at the latest in {@link #onRestored}. */
    void restore(long timestampMs, byte[] key, byte @Nullable [] value);

    /** Called when all records before an offset have been passed to {@link #restore}. */
    void onRestored(long nextOffset, long nowMs);

    /** Called when the changelog contains all changes, which end before this offset. */
    void onCommitted(long nextOffset, long nowMs);

    /** Asks the store to make its entries durable. All changes have been committed. */
    void flush();

    /** Returns the changelog offset at which a restore continues, or {@link StateBackend#NO_POSITION}. */
    long position();

    /** Returns when the store was last in sync with its changelog, or {@link StateBackend#NO_TIME}. */
    long inSyncMs();

    /** Prepares a restore from the beginning of the changelog. */
    void discard();

    /** Called before {@link #close} if the store has been flushed and has no uncommitted changes. */
    void onClosingCleanly();

    /** Releases all resources. */
    void close();
}
