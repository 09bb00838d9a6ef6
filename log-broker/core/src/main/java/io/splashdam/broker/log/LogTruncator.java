package io.splashdam.broker.log;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.LogReader;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.producer.ProducerStates;
import java.io.IOException;
import java.util.Arrays;

/**
 * Moves the end of a log back, or forward across a gap. Called by the append thread, or by another thread while the
 * log's partition is closed.
 */
public final class LogTruncator {
    private final PartitionLog log;
    private final LogServices services;
    private final ProducerSnapshots producerSnapshots;

    /** Changed only while the checkpointer's lock is held. */
    private volatile int count;

    LogTruncator(PartitionLog log, LogServices services, ProducerSnapshots producerSnapshots) {
        this.log = log;
        this.services = services;
        this.producerSnapshots = producerSnapshots;
    }

    /** Returns how often the log has been truncated since it was opened. May be called by any thread. */
    public int count() {
        return count;
    }

    /**
     * Truncates the log: removes all batches with a record at or above {@code offset}. None of them may be waiting for
     * its journal entry. Returns when the checkpoint on the disk contains the new log end.
     */
    public void truncateTo(long offset) throws IOException {
        log.appender().discardStaged();
        if (offset < log.endOffset()) {
            services.truncate(log, () -> planTruncation(Math.max(offset, log.startOffset())));
        }
    }

    /**
     * Prepares a truncation for {@link LogCheckpoint#truncate}, which writes a checkpoint before it changes the files.
     * If the new end is below the log start offset, the log starts again there.
     */
    public LogCheckpoint.Truncation planTruncation(long offset) throws IOException {
        Segment[] all = log.segments().all();
        LogEnd newEnd;
        try {
            newEnd = LogReader.endBefore(all, log.end(), Math.max(offset, log.startOffset()));
            requireFile(newEnd.segment());
            if (newEnd.offset() > newEnd.segment().baseOffset()) {
                newEnd.segment().transactions().load();
            }
        } catch (CorruptLogException e) {
            if (!services.isReplicated()) {
                throw e;
            }
            // The replica does not fetch until the damage has been set aside, and then compares its log again.
            log.damage().report(e);
            return new LogCheckpoint.Truncation(log.startOffset(), log.end(), () -> {});
        }
        if (Math.min(offset, newEnd.offset()) < log.startOffset()) {
            return planRestart(Math.min(offset, newEnd.offset()));
        }
        Segment[] keptSegments = Arrays.copyOf(all, LogReader.segmentOf(all, offset) + 1);
        return new LogCheckpoint.Truncation(log.startOffset(), newEnd, () -> finishTruncation(keptSegments, newEnd));
    }

    /**
     * Returns the highest offset up to {@code limit} at which no transaction is open. If transactions overlap, the
     * removal of one also removes the marker of an earlier one. May read the whole log, so the caller must hold no lock.
     *
     * <p>Returns the limit if a segment is damaged, or is replaced meanwhile. The follower then goes back in several steps.
     */
    public long offsetBetweenTransactions(long limit) {
        try {
            LogEnd end = log.end();
            long between = producerSnapshots.lastOffsetBetweenTransactions(
                    log.segments().all(), end, limit);
            return Math.min(limit, Math.max(between, log.startOffset()));
        } catch (IOException | RuntimeException e) {
            return limit;
        }
    }

    /** Writes to an open file succeed although it is lost, and the new checkpoint may no longer expect it. */
    private void requireFile(Segment last) throws CorruptLogException {
        String path = last.file().path();
        if (LogReader.limitOf(last, log.end()) > 0 && !services.disk().exists(path)) {
            throw new CorruptLogException(path, 0, last.baseOffset(), "the file is missing");
        }
    }

    /** Prepares to replace the whole log by an empty one that starts at {@code offset}. */
    public LogCheckpoint.Truncation planRestart(long offset) {
        LogEnd newEnd = inNewSegment(offset);
        return new LogCheckpoint.Truncation(offset, newEnd, () -> {
            Segment[] before = log.segments().all();
            log.segments().keep(new Segment[] {newEnd.segment()});
            log.setStartOffset(offset);
            continueAt(newEnd);
            log.appender().setProducers(new ProducerStates());
            for (Segment each : before) {
                services.discard(each);
            }
            producerSnapshots.deleteAfter(-1);
            log.epochs().replace(LeaderEpochs.NONE);
            services.disk().forceDirectory(log.directory());
        });
    }

    /**
     * Prepares to continue the log at a higher offset, after a gap that is too large for the indexes of one segment.
     */
    public LogCheckpoint.Truncation planSkip(long offset) {
        LogEnd newEnd = inNewSegment(offset);
        return new LogCheckpoint.Truncation(log.startOffset(), newEnd, () -> {
            log.end().segment().roll();
            log.segments().add(newEnd.segment());
            continueAt(newEnd);
        });
    }

    /**
     * Prepares to set aside the first damaged segment and all later ones. A compacted log is set aside entirely: the
     * leader may have removed the tombstones and markers for records that would remain.
     */
    public LogCheckpoint.Truncation planSetAside() throws IOException {
        Segment[] all = log.segments().all();
        int first = log.config().compact()
                ? 0
                : LogReader.segmentOf(all, log.damage().offset());
        boolean isAll = first == 0 || all[first].baseOffset() <= log.startOffset();
        LogEnd newEnd = inNewSegment(isAll ? log.startOffset() : all[first].baseOffset());
        Segment[] kept = Arrays.copyOf(all, isAll ? 1 : first + 1);
        kept[kept.length - 1] = newEnd.segment();
        log.damage().beginCut(newEnd.offset());
        return new LogCheckpoint.Truncation(log.startOffset(), newEnd, () -> finishSetAside(all, kept, newEnd));
    }

    private void finishSetAside(Segment[] before, Segment[] kept, LogEnd newEnd) throws IOException {
        boolean isEmpty = kept.length == 1;
        long formerEnd = log.endOffset();
        continueAt(newEnd);
        log.segments().keep(kept);
        for (int i = kept.length - 1; i < before.length; i++) {
            before[i].setAside(i + 1 < before.length ? before[i + 1].baseOffset() : formerEnd);
        }
        producerSnapshots.deleteAfter(isEmpty ? -1 : newEnd.offset());
        services.disk().forceDirectory(log.directory());
        log.epochs().replace(isEmpty ? LeaderEpochs.NONE : log.epochs().known().truncatedTo(newEnd.offset()));
        try {
            log.appender().setProducers(producerSnapshots.load(kept, newEnd, newEnd.offset()));
        } catch (CorruptLogException e) {
            // The replica does not fetch before the rest has been set aside too.
            log.appender().setProducers(new ProducerStates());
            log.damage().report(log.startOffset(), String.valueOf(e.getMessage()));
        }
        log.damage().finishCut(isEmpty);
    }

    private LogEnd inNewSegment(long offset) {
        return LogEnd.atStartOf(Segment.empty(services.files(), log.directory(), offset, services.nowMs(), 0));
    }

    private void continueAt(LogEnd newEnd) {
        log.setEnd(newEnd);
        count++;
        log.appender().continueAt(newEnd);
    }

    private void finishTruncation(Segment[] kept, LogEnd newEnd) throws IOException {
        Segment[] before = log.segments().all();
        continueAt(newEnd);
        log.coverage().forgetAtomicFrom(newEnd.offset());
        log.segments().keep(kept);
        newEnd.segment().truncate(newEnd);
        newEnd.segment().transactions().truncateTo(newEnd.offset());
        for (int i = kept.length; i < before.length; i++) {
            services.discard(before[i]);
        }
        producerSnapshots.deleteAfter(newEnd.offset());
        services.disk().forceDirectory(log.directory());
        newEnd.segment().file().force();
        log.epochs().replace(log.epochs().known().truncatedTo(newEnd.offset()));
        log.appender().setProducers(log.loadProducers(producerSnapshots, newEnd.offset()));
    }
}
