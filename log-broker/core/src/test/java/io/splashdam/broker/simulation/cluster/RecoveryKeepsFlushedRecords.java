package io.splashdam.broker.simulation.cluster;

import org.jspecify.annotations.Nullable;

/** Checks that a replica keeps its flushed records when its process is killed, and with {@code fsync} also after a power loss. */
final class RecoveryKeepsFlushedRecords implements Invariant {
    @Override
    public @Nullable String findViolation(Observation seen) {
        Long flushed = seen.history().durableEnds.remove(seen.broker());
        long end = seen.replica().endOffset();
        return flushed == null || end >= flushed ? null : "was flushed up to " + flushed + ", but ends at " + end;
    }

    @Override
    public boolean holdsAfterLoss() {
        return true;
    }
}
