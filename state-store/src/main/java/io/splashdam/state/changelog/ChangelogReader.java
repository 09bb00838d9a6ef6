package io.splashdam.state.changelog;

import org.jspecify.annotations.Nullable;

/** Reads one partition of a changelog to restore a store. */
public interface ChangelogReader extends AutoCloseable {
    /** Returned by {@link #read} if the requested records have been deleted in the meantime. */
    long DELETED = -1;

    /**
     * Updates the beginning and end offsets. Returns false if this is not supported; the caller must then open another
     * reader.
     */
    default boolean refresh() {
        return false;
    }

    /** Returns the log start offset. */
    long beginningOffset();

    /** Returns the offset after the last committed record. */
    long endOffset();

    /** Returns how long compaction retains tombstones at least, in milliseconds ({@code delete.retention.ms}). */
    default long deleteRetentionMs() {
        return Long.MAX_VALUE;
    }

    /**
     * Returns true if the log deletes old records, as the changelogs of window and session stores do ({@code
     * cleanup.policy}).
     */
    default boolean deletesOldRecords() {
        return false;
    }

    /**
     * Passes some records from {@code fromOffset} on to {@code sink}.
     *
     * @return the offset at which to continue, which is greater than {@code fromOffset} unless the end has been
     *     reached. {@link #DELETED} if the records no longer exist. In this case no records have been passed on, and
     *     {@link #beginningOffset} returns the new beginning.
     */
    long read(long fromOffset, RecordReceiver sink);

    /**
     * Reads like {@link #read(long, RecordReceiver)}, but no record at {@code toOffset} or later. Only readers of topics
     * that can be inputs have to support this.
     */
    default long read(long fromOffset, long toOffset, RecordReceiver sink) {
        throw new UnsupportedOperationException(
                "Expected a reader of an input topic, but found " + getClass().getName());
    }

    @Override
    void close();

    /** Receives records. The arrays are valid during the call only. */
    @FunctionalInterface
    interface RecordReceiver {
        /** Returns true if {@link #acceptHeader} must be called. */
        default boolean needsHeaders() {
            return false;
        }

        /** Called for each header of a record, before {@link #accept}. */
        default void acceptHeader(String key, byte @Nullable [] value) {}

        /** Called instead of {@link #accept} for a record without a key, which no store can hold. */
        default void acceptWithoutKey(byte[] value, int valueAt, int valueLength) {}

        /**
         * Called for each record.
         *
         * @param valueLength negative for a tombstone
         */
        void accept(long timestampMs, byte[] key, int keyAt, int keyLength, byte[] value, int valueAt, int valueLength);
    }
}
