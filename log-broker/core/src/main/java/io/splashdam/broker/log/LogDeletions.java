package io.splashdam.broker.log;

import java.io.IOException;

/**
 * Holds the {@link Deletions} of one log, which the checkpoint stores. A change must be {@linkplain #store stored} before
 * the segments change. Synchronized, because the cleaner and the follower both make changes.
 */
public final class LogDeletions {

    private final PartitionLog log;
    private final LogServices services;

    /** Compared by identity, because a running checkpoint may have a value between two equal ones. */
    private volatile Deletions current = Deletions.NONE;

    private volatile Deletions stored = current;

    LogDeletions(PartitionLog log, LogServices services) {
        this.log = log;
        this.services = services;
    }

    /** Takes over what the checkpoint has. Called by recovery. */
    public synchronized void restore(Deletions checkpointed) {
        current = checkpointed.equals(Deletions.UNKNOWN) ? new Deletions(log.endOffset(), 0) : checkpointed;
        stored = current;
    }

    /** Returns the offsets. {@link Deletions#appliedTo} is that of the leaders from which the log was copied. */
    public Deletions current() {
        return current;
    }

    /**
     * Returns what a leader tells a follower together with batches that it has just read.
     *
     * @param cleanedTo {@link PartitionLog#cleanedTo} before the read
     */
    public Deletions afterRead(long cleanedTo) {
        return log.config().compact() ? new Deletions(current.expiredTo(), cleanedTo) : Deletions.UNKNOWN;
    }

    /** Notes that tombstones or markers below an offset are about to be removed or passed over. */
    public synchronized void expireTo(long offset) {
        if (offset > current.expiredTo()) {
            current = new Deletions(offset, current.appliedTo());
        }
    }

    /** Notes that batches are about to be copied from a log with this {@link Deletions#appliedTo}. */
    public void onCopy(long appliedTo, boolean isEmpty) {
        long before = current.appliedTo();
        if (isEmpty ? appliedTo != before : appliedTo < before && log.endOffset() < before) {
            setAppliedTo(appliedTo);
        }
    }

    private synchronized void setAppliedTo(long offset) {
        current = new Deletions(current.expiredTo(), offset);
    }

    /** Returns whether the checkpoint on the disk has all changes. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isStored() {
        return current == stored;
    }

    /** Writes a checkpoint if one is needed. Returns false if the disk is full, or the log has been deleted. */
    public boolean store() throws IOException {
        if (!isStored()) {
            services.checkpoint(log);
        }
        return isStored();
    }

    /** Notes that a checkpoint with a result of {@link #current} is on the disk. */
    public void onCheckpoint(Deletions checkpointed) {
        stored = checkpointed;
    }
}
