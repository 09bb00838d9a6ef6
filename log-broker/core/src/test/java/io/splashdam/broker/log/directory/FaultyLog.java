package io.splashdam.broker.log.directory;

import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.DurabilitySteps;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/** Faults inside the log package, which the simulation must detect. */
public final class FaultyLog {
    private FaultyLog() {}

    /** Releases all journal entries, as if the checkpoint covered them. */
    public static void releaseJournal(LogDirectory directory) {
        directory.journal().releaseThrough(directory.journal().lastCommitted());
    }

    /** Returns whether the current journal file has space for several more entries. */
    public static boolean hasAmpleSpace(LogDirectory directory) {
        return directory.journal().remainingBytes() > 8 * 1024;
    }

    /** Reads the log end only after the force, so that the checkpoint may cover unforced batches. */
    public static LogDirectory samplingAfterTheForce(
            Disk disk, LogDirectoryConfig config, InstantSource clock, RandomGenerator random) throws IOException {
        return LogDirectory.open(disk, config, clock, random, new DurabilitySteps() {
            @Override
            public LogEnd force(PartitionLog log) throws IOException {
                log.flusher().writeBeforeCheckpoint();
                log.flusher().force(log.end());
                return log.end();
            }
        });
    }

    /** Lets a checkpoint cover atomic appends that have no journal entry yet. */
    public static LogDirectory checkpointingBeforeTheEntry(
            Disk disk, LogDirectoryConfig config, InstantSource clock, RandomGenerator random) throws IOException {
        return LogDirectory.open(disk, config, clock, random, new DurabilitySteps() {
            @Override
            public LogEnd force(PartitionLog log) throws IOException {
                LogEnd written = log.end();
                log.flusher().writeBeforeCheckpoint();
                log.flusher().force(written);
                return written;
            }
        });
    }

    /** Lets recovery keep the batches of atomic appends that have no journal entry. */
    public static LogDirectory keepingWhatHasNoEntry(
            Disk disk, LogDirectoryConfig config, InstantSource clock, RandomGenerator random) throws IOException {
        return LogDirectory.open(disk, config, clock, random, new DurabilitySteps() {
            @Override
            public boolean mayKeep(BatchView batch) {
                return true;
            }
        });
    }

    /** Lets compaction clean segments above the checkpoint. */
    public static LogDirectory compactingBeyondTheCheckpoint(
            Disk disk, LogDirectoryConfig config, InstantSource clock, RandomGenerator random) throws IOException {
        return LogDirectory.open(disk, config, clock, random, new DurabilitySteps() {
            @Override
            public long firstProtectedOffset(CheckpointEntry entry) {
                return Long.MAX_VALUE;
            }

            @Override
            public boolean isCovered(long checkpointOffset, long reliedOnOffset) {
                return true;
            }
        });
    }

    /** Lets recovery accept the batches that a journal entry refers to without verifying them. */
    public static LogDirectory believingReferences(
            Disk disk, LogDirectoryConfig config, InstantSource clock, RandomGenerator random) throws IOException {
        return LogDirectory.open(disk, config, clock, random, new DurabilitySteps() {
            @Override
            public boolean checksReferences() {
                return false;
            }
        });
    }
}
