package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;

/**
 * Defines the steps on which durability depends. The simulation replaces single steps by wrong ones, to verify that its
 * checks detect them.
 */
public interface DurabilitySteps {
    /** The correct steps. */
    DurabilitySteps CORRECT = new DurabilitySteps() {};

    /**
     * Forces a log up to its current end. Returns that end. It excludes atomic appends without a journal entry and
     * everything that is written during the call.
     */
    default LogEnd force(PartitionLog log) throws IOException {
        // The end is read first: an atomic append is in the queue before the end includes it.
        LogEnd sampled = log.coverage().beforeAtomic(log.end());
        // Written after the end was read, so that all leader epochs and aborted transactions below it are included.
        log.flusher().writeBeforeCheckpoint();
        log.flusher().force(sampled);
        return sampled;
    }

    /**
     * Returns the first offset that compaction must not change: the base offset of the segment in which the checkpoint
     * on the disk ends.
     */
    default long firstProtectedOffset(CheckpointEntry entry) {
        return entry.segmentBase();
    }

    /** Returns whether everything that a cleaning relied on is on the disk, so that it may replace segments. */
    default boolean isCovered(long checkpointOffset, long reliedOnOffset) {
        return checkpointOffset >= reliedOnOffset;
    }

    /** Returns whether recovery may keep a batch that is in no journal entry. */
    default boolean mayKeep(BatchView batch) {
        return !batch.isBoundToJournalEntry();
    }

    /** Returns whether recovery compares the batches that an entry refers to with the entry's checksum of them. */
    default boolean checksReferences() {
        return true;
    }
}
