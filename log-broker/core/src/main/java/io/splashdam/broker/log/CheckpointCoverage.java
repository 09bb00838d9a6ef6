package io.splashdam.broker.log;

import io.splashdam.broker.log.segment.LogEnd;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Tracks how much of a log the checkpoint covers, and which journal entries the log still needs.
 *
 * <p>Methods are synchronized because the flush thread adds entries while the checkpointer marks them as covered. Those
 * for atomic appends need no lock.
 */
public final class CheckpointCoverage {
    private static final long NONE = Long.MAX_VALUE;

    /**
     * The log end before each atomic append that has no journal entry yet. Added by the append thread, removed by the
     * flush thread.
     */
    private final Deque<LogEnd> beforeAtomic = new ConcurrentLinkedDeque<>();

    private long firstUncovered = NONE;
    private long lastEntry;
    private long journaledEnd;
    private boolean isDirty;
    private long checkpointedMs;
    private volatile long checkpointOffset;

    /** Adds a journal entry with batches of this log. Called before the entry is written. */
    synchronized void noteEntry(long sequence, long nextOffset) {
        journaledEnd = nextOffset;
        if (firstUncovered == NONE) {
            firstUncovered = sequence;
        }
        lastEntry = sequence;
    }

    /** Returns whether batches from {@code baseOffset} on directly follow those in the journal and the checkpoint. */
    public synchronized boolean isFollowedBy(long baseOffset) {
        return baseOffset == journaledEnd || baseOffset <= checkpointOffset;
    }

    /** Called when a checkpoint covers all records below {@code offset} and all entries up to {@code sequence}. */
    public synchronized void covered(long sequence, long offset, long nowMs) {
        checkpointOffset = offset;
        checkpointedMs = nowMs;
        firstUncovered = firstUncoveredAfter(sequence);
    }

    /** Called before a truncation: the records from {@code offset} on no longer count as covered. */
    public synchronized void uncoverFrom(long offset) {
        checkpointOffset = Math.min(checkpointOffset, offset);
    }

    /**
     * Called when a checkpoint with the new end of a truncated log has been written. Journaled batches above {@code
     * offset} are no longer valid.
     */
    public synchronized void truncated(long sequence, long offset, long nowMs) {
        covered(sequence, offset, nowMs);
        journaledEnd = offset;
    }

    /** Returns what {@link #firstUncovered} will be when all entries up to {@code sequence} are covered. */
    public synchronized long firstUncoveredAfter(long sequence) {
        return firstUncovered == NONE || lastEntry <= sequence ? NONE : Math.max(firstUncovered, sequence + 1);
    }

    /** Returns the first entry that the journal must keep for this log, or {@link Long#MAX_VALUE} if it needs none. */
    public synchronized long firstUncovered() {
        return firstUncovered;
    }

    /** Returns the time at which the log was last checkpointed. */
    public synchronized long checkpointedMs() {
        return checkpointedMs;
    }

    /** Returns the offset up to which the checkpoint covers the log. */
    public long checkpointOffset() {
        return checkpointOffset;
    }

    /** Marks the log as written to. Returns true if it was not marked before. */
    public synchronized boolean markDirty() {
        boolean wasClean = !isDirty;
        isDirty = true;
        return wasClean;
    }

    /** Clears the flag that marks the log as changed since the last checkpoint. */
    public synchronized void clearDirty() {
        isDirty = false;
    }

    /** Adds an atomic append that begins at {@code before}. No checkpoint may cover it until it has a journal entry. */
    void noteAtomic(LogEnd before) {
        beforeAtomic.add(before);
    }

    /** Returns {@code seen}, or the start of the oldest atomic append below it that has no journal entry yet. */
    public LogEnd beforeAtomic(LogEnd seen) {
        LogEnd atomic = beforeAtomic.peek();
        return atomic != null && atomic.offset() < seen.offset() ? atomic : seen;
    }

    /**
     * Called on the flush thread when the journal entry of the oldest atomic append is on the disk, and before the
     * append is acknowledged.
     */
    public void noteAtomicCommitted() {
        beforeAtomic.poll();
    }

    /** Forgets the atomic appends that a truncation has removed. */
    void forgetAtomicFrom(long offset) {
        beforeAtomic.removeIf(atomic -> atomic.offset() >= offset);
    }
}
