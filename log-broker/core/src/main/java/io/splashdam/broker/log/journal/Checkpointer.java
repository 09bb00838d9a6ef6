package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogCheckpoint;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.OpenFiles;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forces segments in the background and writes a checkpoint, so that journal space can be reused.
 *
 * <pre>
 *  1. read the last journal sequence, then the log end offsets
 *  2. force the segments and the names of new files
 *  3. replace the checkpoint file and force it
 *  4. release the journal entries up to that sequence
 * </pre>
 *
 * <p>Runs on its own thread, or inline in tests. Methods are synchronized because a truncation on another thread
 * must wait for a running checkpoint: otherwise that checkpoint would restore the old log end.
 */
public final class Checkpointer implements LogCheckpoint {
    private static final Logger log = LoggerFactory.getLogger(Checkpointer.class);

    private final Disk disk;
    private final OpenFiles files;
    private final Journal journal;
    private final LogDirectoryConfig config;
    private final Supplier<Collection<PartitionLog>> logs;
    private final DurabilitySteps durabilitySteps;
    private final CleanerCheckpoint cleanerCheckpoint;
    private final WriteOutage writeOutage;
    private volatile CheckpointListener listener = CheckpointListener.NONE;
    private final Queue<PartitionLog> dirty = new ConcurrentLinkedQueue<>();
    private final ObsoleteSegments obsoleteSegments = new ObsoleteSegments();

    // Guarded by this.
    private final Map<CheckpointEntry.Key, CheckpointEntry> entries = new LinkedHashMap<>();
    private final SegmentReplacer replacer;
    private long generation;
    private long nowMs;
    private int openSnapshots;

    /** Creates the checkpointer of a data directory. */
    public Checkpointer(
            OpenFiles files,
            Journal journal,
            LogDirectoryConfig config,
            Supplier<Collection<PartitionLog>> logs,
            DurabilitySteps durabilitySteps,
            CleanerCheckpoint cleanerCheckpoint,
            WriteOutage writeOutage) {
        this.disk = files.disk();
        this.files = files;
        this.journal = journal;
        this.config = config;
        this.logs = logs;
        this.durabilitySteps = durabilitySteps;
        this.cleanerCheckpoint = cleanerCheckpoint;
        this.writeOutage = writeOutage;
        this.replacer = new SegmentReplacer(disk, obsoleteSegments, Checkpointer::fail);
    }

    /** Sets the checkpoint that recovery has written. */
    public synchronized void start(Collection<CheckpointEntry> recovered, long newGeneration) {
        generation = newGeneration;
        entries.clear();
        for (CheckpointEntry entry : recovered) {
            entries.put(entry.key(), entry);
        }
    }

    /** Adds a log to those that the next checkpoint forces. May be called from any thread. */
    @Override
    public void noteDirty(PartitionLog written) {
        if (written.coverage().markDirty()) {
            dirty.add(written);
        }
    }

    @Override
    public void noteEnd(PartitionLog written) {
        journal.writtenEnds().note(written);
    }

    /** Sets the listener for checkpoints. There is only one. */
    public void setListener(CheckpointListener newListener) {
        listener = newListener;
    }

    /** Returns whether there is no work, neither now nor later, until something is written. */
    public boolean isIdle() {
        return dirty.isEmpty() && !obsoleteSegments.hasWaiting() && !hasRenamed() && writeOutage.reason() == null;
    }

    private synchronized boolean hasRenamed() {
        return obsoleteSegments.hasRenamed();
    }

    /**
     * Writes a checkpoint for everything written since the last call, prepares journal files and deletes segments that
     * are due. Returns the amount of work done.
     *
     * @throws IOException if the checkpoint could not be written; a later call tries again
     */
    public int doWork(long newNowMs) throws IOException {
        int work = prepareJournal();
        synchronized (this) {
            nowMs = newNowMs;
            work += checkpointDirty(false);
            work += obsoleteSegments.deleteRenamed(nowMs);
            failIfStuck();
        }
        if (!journal.isShortOfSpace()) {
            writeOutage.test(newNowMs);
        }
        return work;
    }

    private int prepareJournal() {
        try {
            return journal.prepareNextFile();
        } catch (IOException e) {
            writeOutage.begin("the journal", e);
            return 0;
        }
    }

    /** Writes a checkpoint for all logs that have been written to, whether it is due or not. */
    public synchronized void checkpointNow() throws IOException {
        checkpointDirty(true);
    }

    /**
     * Marks the data directory as failed if the journal is full of entries that a failed log needs. They can never be
     * released, so no log could be written any more.
     */
    private void failIfStuck() {
        long blockedBy = journal.blockedBy();
        if (blockedBy == 0) {
            return;
        }
        for (PartitionLog any : logs.get()) {
            if (any.isFailed() && any.coverage().firstUncovered() <= blockedBy) {
                journal.fail(new IOException(
                        "The journal is full of entries for " + any + ", whose segments could not be forced",
                        any.failure()));
            }
        }
    }

    private int checkpointDirty(boolean all) throws IOException {
        List<PartitionLog> due = takeDue(all);
        if (due.isEmpty()) {
            return 0;
        }
        checkpoint(due, false);
        return due.size();
    }

    private List<PartitionLog> takeDue(boolean all) {
        List<PartitionLog> due = new ArrayList<>();
        for (int count = dirty.size(); count > 0; count--) {
            PartitionLog next = dirty.poll();
            if (next == null) {
                break;
            }
            if (all || isDue(next)) {
                due.add(next);
            } else {
                dirty.add(next);
            }
        }
        return due;
    }

    /**
     * Returns whether a log must be forced now. A log with {@code durability=os} is forced rarely, because its
     * checkpoint only makes the next start faster.
     */
    private boolean isDue(PartitionLog candidate) {
        boolean isInJournal = candidate.coverage().firstUncovered() != Long.MAX_VALUE;
        long intervalMs =
                Math.min(config.osCheckpointIntervalMs(), candidate.config().flushMs());
        return isInJournal
                || candidate.config().durability() == Durability.FSYNC
                || Math.abs(nowMs - candidate.coverage().checkpointedMs()) >= intervalMs;
    }

    private void checkpoint(Collection<PartitionLog> due, boolean isClean) throws IOException {
        // Read before the log ends, so that these include the batches of all entries up to this sequence.
        long sequence = journal.lastCommitted();
        Map<PartitionLog, CheckpointEntry> sampled = new LinkedHashMap<>();
        for (PartitionLog next : due) {
            next.coverage().clearDirty();
            if (next.isDeleted() || next.isFailed()) {
                continue;
            }
            writeOptionalFiles(next);
            force(next, sequence, sampled);
        }
        boolean isComplete = due.stream().allMatch(each -> each.isDeleted() || isAtItsEnd(each, sampled.get(each)));
        write(sampled, sequence, isClean && isComplete);
    }

    /**
     * Writes indexes and producer snapshots. A failure is not serious: a later checkpoint tries again, and the next
     * start could rebuild them.
     */
    private void writeOptionalFiles(PartitionLog next) {
        try {
            next.flusher().writeOptionalFiles();
        } catch (IOException e) {
            writeOutage.begin("the indexes of " + next, e);
        }
    }

    private static boolean isAtItsEnd(PartitionLog log, @Nullable CheckpointEntry sampled) {
        return sampled != null && sampled.offset() == log.endOffset();
    }

    private void force(PartitionLog next, long sequence, Map<PartitionLog, CheckpointEntry> sampled) {
        try {
            listener.onForce();
            LogEnd forced = durabilitySteps.force(next);
            sampled.put(next, CheckpointEntry.of(next, sequence, forced));
            listener.onForced();
            if (forced.offset() < next.endOffset()) {
                // The rest was written meanwhile, or belongs to an atomic append that has no journal entry yet.
                noteDirty(next);
            }
        } catch (FileSystemException e) {
            // The disk is full or the process has no file descriptor left. Nothing is lost, so the force can be
            // repeated.
            noteDirty(next);
            writeOutage.begin("the checkpoint of " + next, e);
        } catch (IOException e) {
            fail(next, e);
        }
    }

    private static void fail(PartitionLog failed, IOException e) {
        failed.fail(e);
        log.error(
                "{}: a segment could not be forced to the disk. The log rejects writes until a restart. Records up to "
                        + "the last checkpoint remain readable, and the journal keeps the others for the next start. "
                        + "Check the disk, then restart.",
                failed,
                e);
    }

    private void write(Map<PartitionLog, CheckpointEntry> sampled, long sequence, boolean isClean) throws IOException {
        Map<CheckpointEntry.Key, CheckpointEntry> next = new LinkedHashMap<>();
        long covered = sequence;
        for (PartitionLog any : logs.get()) {
            CheckpointEntry.Key key = CheckpointEntry.Key.of(any.id());
            CheckpointEntry fresh = sampled.get(any);
            CheckpointEntry entry = fresh == null ? entries.get(key) : fresh;
            long needed = fresh == null
                    ? any.coverage().firstUncovered()
                    : any.coverage().firstUncoveredAfter(sequence);
            covered = Math.min(covered, needed - 1);
            if (entry != null) {
                next.put(key, entry);
            }
        }
        writeFile(new CheckpointFile(isClean, generation, covered, next.values()), sampled.keySet());
        entries.clear();
        entries.putAll(next);
        sampled.forEach((forced, entry) -> covered(forced, sequence, entry));
        journal.releaseThrough(covered);
        listener.onWritten(nowMs);
        files.trim();
        if (openSnapshots == 0) {
            obsoleteSegments.rename(entries, nowMs);
        }
    }

    /**
     * Updates the state of a log after a checkpoint. If the log has journal entries after {@code sequence}, it is
     * scheduled for the next checkpoint, because it may not be written to again.
     */
    private void covered(PartitionLog forced, long sequence, CheckpointEntry entry) {
        forced.coverage().covered(sequence, entry.offset(), nowMs);
        forced.deletions().onCheckpoint(entry.deletions());
        if (forced.coverage().firstUncovered() != Long.MAX_VALUE) {
            noteDirty(forced);
        }
    }

    private void writeFile(CheckpointFile file, Collection<PartitionLog> sampled) throws IOException {
        try {
            ByteBuffer bytes = file.encode();
            writeOutage.writeUsingReserve(
                    "the checkpoint", () -> LogFiles.replace(disk, CheckpointFile.PATH, bytes.duplicate()));
        } catch (IOException e) {
            // The next checkpoint writes the whole file again.
            sampled.forEach(this::noteDirty);
            throw e;
        }
        try {
            disk.forceDirectory("");
        } catch (IOException e) {
            journal.fail(e);
            throw e;
        }
    }

    /**
     * Truncates logs. The checkpoint with the new ends is written first, so that no journal entry can restore the
     * removed records after a crash.
     */
    @Override
    public synchronized void truncate(Map<PartitionLog, TruncationFinder> finders) throws IOException {
        Map<PartitionLog, Truncation> cuts = new LinkedHashMap<>();
        for (Map.Entry<PartitionLog, TruncationFinder> each : finders.entrySet()) {
            cuts.put(each.getKey(), each.getValue().find());
        }
        long sequence = journal.lastCommitted();
        try {
            Map<PartitionLog, CheckpointEntry> sampled = new LinkedHashMap<>();
            for (Map.Entry<PartitionLog, Truncation> each : cuts.entrySet()) {
                sampled.put(each.getKey(), prepare(each.getKey(), each.getValue(), sequence));
            }
            write(sampled, sequence, false);
            sampled.forEach((truncated, entry) -> truncated.coverage().truncated(sequence, entry.offset(), nowMs));
            for (Map.Entry<PartitionLog, Truncation> each : cuts.entrySet()) {
                finish(each.getKey(), each.getValue());
            }
        } catch (IOException e) {
            cuts.keySet().forEach(truncated -> fail(truncated, e));
            throw e;
        }
    }

    private CheckpointEntry prepare(PartitionLog truncated, Truncation cut, long sequence) throws IOException {
        truncated.coverage().uncoverFrom(cut.end().offset());
        truncated.flusher().writeBeforeCheckpoint();
        cleanerCheckpoint.onTruncate(truncated, cut.end().offset());
        truncated.flusher().force(truncated.end());
        journal.writtenEnds().remove(truncated);
        return CheckpointEntry.of(
                truncated, sequence, cut.startOffset(), truncated.coverage().beforeAtomic(cut.end()));
    }

    private void finish(PartitionLog truncated, Truncation cut) throws IOException {
        if (truncated.coverage().checkpointOffset() < cut.end().offset()) {
            noteDirty(truncated);
        }
        if (cut.startOffset() < truncated.startOffset()) {
            // New segments may get the names of obsolete ones.
            obsoleteSegments.deleteWaiting(truncated);
        }
        cut.finish().run();
    }

    /**
     * Writes a checkpoint with the current start offsets of these logs, unless it contains them already. If a log has
     * failed or the disk is full, its old start offset remains; check {@link #checkpointedStart}.
     */
    public synchronized void checkpointStarts(Collection<PartitionLog> shortened) throws IOException {
        List<PartitionLog> behind = new ArrayList<>();
        for (PartitionLog each : shortened) {
            if (checkpointedStart(each) < each.startOffset()) {
                behind.add(each);
            }
        }
        if (!behind.isEmpty()) {
            checkpoint(behind, false);
        }
    }

    /**
     * Writes a checkpoint for one log. Required before a log that had {@code durability=os} gets its first journal
     * entry, because that entry must directly follow the data on the disk.
     */
    @Override
    public synchronized void checkpoint(PartitionLog single) throws IOException {
        checkpoint(List.of(single), false);
        IOException failed = single.failure();
        if (failed != null) {
            throw failed;
        }
    }

    /** Adds a new log to the checkpoint, so that recovery knows its durability. */
    public synchronized void created(PartitionLog newLog) {
        CheckpointEntry entry = CheckpointEntry.of(newLog, journal.lastCommitted(), newLog.end());
        entries.put(entry.key(), entry);
    }

    /** Deletes a log by running {@code finish} while no checkpoint is being written. */
    public synchronized void delete(PartitionLog deleted, FileAction fileAction) throws IOException {
        deleted.markDeleted();
        journal.writtenEnds().remove(deleted);
        entries.remove(CheckpointEntry.Key.of(deleted.id()));
        fileAction.run();
    }

    /** Writes a checkpoint that covers the whole journal and does not contain the logs that have been deleted. */
    public synchronized void checkpointAll() throws IOException {
        checkpoint(takeDue(true), false);
    }

    /**
     * Deletes a segment after the next checkpoint.
     *
     * @param nextOffset the log start offset without the segment
     */
    @Override
    public void deleteLater(PartitionLog shortened, Segment segment, long nextOffset) {
        obsoleteSegments.add(shortened, segment, nextOffset);
    }

    /**
     * Suspends or resumes replacing, renaming and deleting segments. They must not change while a snapshot links them.
     */
    public synchronized void keepFiles(boolean isKeeping) {
        openSnapshots += isKeeping ? 1 : -1;
    }

    /**
     * Returns the base offset of the segment in which the checkpoint on the disk ends. This segment and all later ones
     * must not be changed by the cleaner.
     */
    public synchronized long checkpointedSegmentBase(PartitionLog log) {
        CheckpointEntry entry = entries.get(CheckpointEntry.Key.of(log.id()));
        return entry == null ? 0 : durabilitySteps.firstProtectedOffset(entry);
    }

    /** Returns whether the checkpoint on the disk covers all records below {@code offset}. */
    public boolean covers(PartitionLog log, long offset) {
        return durabilitySteps.isCovered(log.coverage().checkpointOffset(), offset);
    }

    /**
     * Returns the log start offset in the checkpoint on the disk. After a crash, segments between this and the current
     * start offset may reappear.
     */
    public synchronized long checkpointedStart(PartitionLog log) {
        CheckpointEntry entry = entries.get(CheckpointEntry.Key.of(log.id()));
        return entry == null ? 0 : entry.startOffset();
    }

    /**
     * Replaces segments by a cleaned one, while the log is not truncated, deleted or checkpointed. Returns false if the
     * log has changed so that the cleaned segment is not valid any more.
     *
     * @param truncations the number of truncations of the log when the cleaning began
     */
    public synchronized boolean swap(PartitionLog cleanedLog, Segment[] old, Segment cleaned, int truncations)
            throws IOException {
        if (openSnapshots > 0
                || cleanedLog.isDeleted()
                || cleanedLog.isFailed()
                || cleanedLog.truncator().count() != truncations) {
            return false;
        }
        return old[old.length - 1].baseOffset() < checkpointedSegmentBase(cleanedLog)
                && replacer.replace(cleanedLog, old, cleaned, nowMs);
    }

    /** Writes the last checkpoint and marks it as a clean shutdown. Nothing may be written afterwards. */
    public synchronized void close() throws IOException {
        Collection<PartitionLog> all = logs.get();
        boolean isClean = all.stream().noneMatch(PartitionLog::isFailed);
        if (isClean) {
            for (PartitionLog next : all) {
                next.appender().writeIndexesAndSnapshots();
            }
        }
        List<PartitionLog> due = takeDue(true);
        checkpoint(due, isClean);
        obsoleteSegments.deleteAllRenamed();
    }
}
