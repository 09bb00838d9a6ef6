package io.splashdam.broker.replication;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks the flushed end offset, the high watermark and the last stable offset of a replica. None of them ever decreases.
 *
 * <p>The last stable offset must describe the log at the high watermark, not at its end: a transaction stays open until
 * its marker is committed. It is therefore noted at each flush, and takes effect when the high watermark gets there.
 *
 * <p>Changes are synchronized, because both the flush thread and the fetch requests of followers advance the offsets.
 */
public final class Watermarks {
    /** Further uncommitted flushes are combined with the last one, which only delays the last stable offset. */
    private static final int MAX_FLUSHES = 1024;

    private final Deque<Committed> flushes = new ArrayDeque<>(2);
    private volatile long flushedEnd;
    private volatile long flushedStableEnd;
    private volatile long highWatermark;
    private volatile long lastStableOffset;

    /**
     * Holds the committed part of a log.
     *
     * @param highWatermark all records below it are committed
     * @param lastStableOffset no record below it belongs to a transaction that is open at the high watermark
     */
    public record Committed(long highWatermark, long lastStableOffset) {}

    /**
     * Starts with a log that is flushed up to its end.
     *
     * @param known what was committed earlier; it is reduced if the log has become shorter
     * @param firstOpenTransactionOffset the start of the oldest transaction that is open at the end, or -1
     */
    public Watermarks(Committed known, long endOffset, long firstOpenTransactionOffset) {
        lastStableOffset = Math.min(known.lastStableOffset(), stable(endOffset, firstOpenTransactionOffset));
        onFlushed(endOffset, firstOpenTransactionOffset);
        advanceTo(known.highWatermark());
    }

    private static long stable(long end, long firstOpenTransactionOffset) {
        return firstOpenTransactionOffset < 0 ? end : Math.min(end, firstOpenTransactionOffset);
    }

    /**
     * Advances the flushed end offset.
     *
     * @param firstOpenTransactionOffset the start of the oldest transaction that is open at {@code offset}, or -1
     */
    public synchronized void onFlushed(long offset, long firstOpenTransactionOffset) {
        long stable = stable(offset, firstOpenTransactionOffset);
        if (offset < flushedEnd || stable < lastStableOffset) {
            throw new IllegalStateException("Expected the flushed end and the last stable offset to rise from "
                    + flushedEnd + " and " + lastStableOffset + ", but they would be " + offset + " and " + stable);
        }
        if (flushes.size() == MAX_FLUSHES) {
            flushes.removeLast();
        }
        flushes.add(new Committed(offset, stable));
        flushedStableEnd = stable;
        flushedEnd = offset;
    }

    /** Advances the high watermark, at most to the flushed end offset. Returns whether it has changed. */
    public synchronized boolean advanceTo(long offset) {
        long limited = Math.min(offset, flushedEnd);
        if (limited <= highWatermark) {
            return false;
        }
        highWatermark = limited;
        while (!flushes.isEmpty() && flushes.element().highWatermark() <= limited) {
            lastStableOffset = flushes.remove().lastStableOffset();
        }
        return true;
    }

    /** Returns the offset up to which the log is as durable as the topic requires. */
    public long flushedEnd() {
        return flushedEnd;
    }

    /** Returns the last stable offset that the log has when all flushed records are committed. */
    public long flushedStableEnd() {
        return flushedStableEnd;
    }

    /** Returns the high watermark. */
    public long highWatermark() {
        return highWatermark;
    }

    /** Returns the last stable offset. */
    public long lastStableOffset() {
        return lastStableOffset;
    }

    /** Returns the high watermark together with its last stable offset. */
    public synchronized Committed committed() {
        return new Committed(highWatermark, lastStableOffset);
    }
}
