package io.splashdam.streams.engine.order;

import io.splashdam.streams.engine.watermark.CommitMetadata;

/**
 * Recognizes records whose times are far ahead of their neighbours (docs/internals/order.md#the-order). An outlier in the future
 * is kept from advancing the logical time. An instance finds the other outliers of one sequence of records, so that they are
 * reported.
 *
 * <p>Pure. Owned by the stream thread.
 */
public final class Outliers {
    /** The number of later records that decide whether a record of a source is an outlier. */
    public static final int NEIGHBOURS = 3;

    /** The same for the results of a task, which may have many results for one outlier. */
    public static final int NEIGHBOURS_OF_RESULT = 64;

    /** Clocks that differ by no more than this count as equal. */
    private static final long CLOCK_TOLERANCE_MS = 5_000;

    private static final long MIN_REPORTED_MS = 60_000;

    /** The number of later records after which an outlier is no longer ordinary disorder. */
    private static final int LASTING = 1_000;

    private static final long NONE = -1;

    /** The entry in the metadata for {@link #offset}. */
    private static final String ENTRY = CommitMetadata.OF_INPUT + "jump";

    private long offset = NONE;
    private int olderRecords;

    /** Returns true if a time is in the future, and its neighbour does not confirm it. */
    public static boolean isIsolated(long timeMs, long neighbourMs, long nowMs) {
        return timeMs - nowMs > CLOCK_TOLERANCE_MS && !isConfirmed(timeMs, neighbourMs, nowMs);
    }

    /** Returns true if the neighbour is at least half as far ahead of the wall clock. */
    public static boolean isConfirmed(long timeMs, long neighbourMs, long nowMs) {
        return neighbourMs - nowMs >= (timeMs - nowMs) / 2;
    }

    /** Called for a record that advances the logical time. */
    public void onAdvance(long ofRecord, long byMs) {
        offset = byMs > MIN_REPORTED_MS ? ofRecord : NONE;
        olderRecords = 0;
    }

    /** Called for each other record. Returns true if the record at {@link #offset} has to be reported now. */
    public boolean onBehind(long byMs) {
        return offset != NONE && byMs > MIN_REPORTED_MS && (++olderRecords == NEIGHBOURS || isLasting());
    }

    /** Returns true if the last {@link #onBehind} has found that the outlier delays many records. */
    public boolean isLasting() {
        return olderRecords == LASTING;
    }

    /** Returns the offset of the record whose timestamp is the logical time, if that time has jumped. Otherwise -1. */
    public long offset() {
        return offset;
    }

    public CommitMetadata addEntry(CommitMetadata metadata) {
        return offset == NONE ? metadata : metadata.with(ENTRY, offset);
    }

    public void resume(CommitMetadata metadata) {
        offset = metadata.emittedMs().getOrDefault(ENTRY, NONE);
    }
}
