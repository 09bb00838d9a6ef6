package io.splashdam.state.changelog;

import io.splashdam.state.StateBackend;

/** Describes which changelog records a store needs. */
public sealed interface RestorePlan {
    /** Returns the changelog position of the store after the restore. */
    long to();

    /**
     * The store contains all records.
     *
     * @param position the end of the changelog
     */
    record Complete(long position) implements RestorePlan {
        @Override
        public long to() {
            return position;
        }
    }

    /**
     * The records between two offsets are missing.
     *
     * @param from offset of the first missing record
     * @param to offset after the last missing record
     */
    record Tail(long from, long to) implements RestorePlan {}

    /**
     * The store is new or unusable. It must be emptied and completely restored.
     *
     * @param from offset of the first record
     * @param to offset after the last record
     * @param reason why the existing data cannot be used, for the log
     */
    record Full(long from, long to, String reason) implements RestorePlan {}

    /**
     * Returns the plan for a store, without a check of its age.
     *
     * @param position the changelog position of the store, or {@link StateBackend#NO_POSITION}
     */
    static RestorePlan of(long position, long beginningOffset, long endOffset) {
        return of(position, 0, beginningOffset, endOffset, Long.MAX_VALUE);
    }

    /**
     * Returns the plan for a store.
     *
     * @param position the changelog position of the store, or {@link StateBackend#NO_POSITION}
     * @param ageMs how long ago the store was in sync at this position, in milliseconds
     * @param deleteRetentionMs how long the changelog retains tombstones, in milliseconds
     */
    static RestorePlan of(long position, long ageMs, long beginningOffset, long endOffset, long deleteRetentionMs) {
        if (position == StateBackend.NO_POSITION) {
            return new Full(beginningOffset, endOffset, "the store is new or has been emptied");
        }
        if (position < beginningOffset) {
            return new Full(
                    beginningOffset,
                    endOffset,
                    "the changelog begins at offset " + beginningOffset + ", after the store's position " + position
                            + ", so deletions may be missing");
        }
        if (position > endOffset) {
            return new Full(
                    beginningOffset,
                    endOffset,
                    "the changelog ends at offset " + endOffset + ", before the store's position " + position
                            + ", so it has lost records that the store contains");
        }
        // The last offset, usually a transaction marker, is in the active segment and so has not been compacted.
        if (position < endOffset - 1 && ageMs >= deleteRetentionMs) {
            return new Full(
                    beginningOffset,
                    endOffset,
                    "the store was last in sync " + ageMs / 1000
                            + " s ago, but the changelog retains deletions only for " + deleteRetentionMs / 1000
                            + " s (delete.retention.ms)");
        }
        return position == endOffset ? new Complete(position) : new Tail(position, endOffset);
    }
}
