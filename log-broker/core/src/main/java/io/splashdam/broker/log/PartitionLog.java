package io.splashdam.broker.log;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.DirectoryEntries;
import io.splashdam.broker.log.segment.AbortedTransaction;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.LogReader;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.log.segment.Segments;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.producer.ProducerStates;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements the log of one partition.
 *
 * <p>The append thread changes the log, or another thread while the log's partition is closed. Any thread may read it.
 *
 * <p> A batch passes through three steps. {@link #stage}
 * assigns its offsets. {@link #writeStaged} writes it to a segment, after which it is below {@link #endOffset}. The
 * {@code Journal} or, later, the {@code Checkpointer} makes it durable.
 */
public final class PartitionLog {
    /**
     * A producer snapshot is written after this many bytes within a segment. It limits how much of the log must be read
     * to restore the producer states at the next start.
     */
    static final int SNAPSHOT_INTERVAL_BYTES = 64 << 20;

    private static final Logger log = LoggerFactory.getLogger(PartitionLog.class);

    private final TopicIdPartition id;
    private final LogServices services;
    private final String directory;
    private final DirectoryEntries directoryEntries;
    private final ProducerSnapshots producerSnapshots;
    private final CheckpointCoverage checkpointCoverage = new CheckpointCoverage();
    private final BatchView view = new BatchView();
    private ProducerStates producers;
    private int snapshotPosition;
    private long unforcedMessages;

    private final StagedBatches staged;

    /**
     * The log end before each atomic append that has no journal entry yet. Added by the append thread, removed by the
     * flush thread.
     */
    private final Deque<LogEnd> beforeAtomic = new ConcurrentLinkedDeque<>();

    private volatile LogConfig config;
    private final Segments segments;
    private final LeaderEpochsFile epochs;

    /** The number of truncations. Changed only while the checkpointer's lock is held. */
    private volatile int truncations;

    private volatile long cleanedTo;
    private volatile LogEnd end;
    private volatile long startOffset;
    private volatile boolean isDeleted;
    private volatile @Nullable IOException failure;

    /**
     * Creates the log from what recovery found, or an empty one. The last segment ends at {@code end}.
     *
     * @param abortsKnownTo the transaction indexes are complete for abort markers below this offset and contain none at
     *     or above it
     */
    public PartitionLog(
            TopicIdPartition id,
            LogConfig config,
            LogServices services,
            Segment[] segments,
            LogEnd end,
            long startOffset,
            LeaderEpochs epochs,
            long abortsKnownTo)
            throws IOException {
        this.id = id;
        this.config = config;
        this.services = services;
        this.directory = services.directoryOf(id);
        this.directoryEntries = new DirectoryEntries(services.disk(), directory);
        this.producerSnapshots = new ProducerSnapshots(services.disk(), directory);
        this.segments = new Segments(segments);
        this.end = end;
        this.startOffset = startOffset;
        this.epochs = new LeaderEpochsFile(services.disk(), directory, epochs.startingAt(startOffset));
        this.staged = new StagedBatches(end.offset());
        this.snapshotPosition = end.position();
        this.producers = producerSnapshots.load(segments, end, abortsKnownTo);
    }

    /** Returns the partition that this log belongs to. */
    public TopicIdPartition id() {
        return id;
    }

    /** Returns the current settings. */
    public LogConfig config() {
        return config;
    }

    /** Changes the settings. They apply from the next batch on. */
    public void reconfigure(LogConfig changed) {
        config = changed;
    }

    /** Returns the log start offset. */
    public long startOffset() {
        return startOffset;
    }

    /** Returns the log end offset: the offset after the last written record. */
    public long endOffset() {
        return end.offset();
    }

    /** Returns the states of the producers, including the effect of staged batches. Append thread only. */
    public ProducerStates producers() {
        return producers;
    }

    // ---------------------------------------------------------------- append thread

    /**
     * Assigns offsets and the leader epoch to batches, in place. {@link #writeStaged} writes them later. The buffer
     * must not be changed until the group of these batches has been committed.
     *
     * @param batches one or more validated batches, from position to limit
     * @return the base offset of the first batch
     */
    public long stage(ByteBuffer batches, int leaderEpoch, long nowMs) {
        if (staged.isEmpty()) {
            producers.beginGroup();
        }
        return staged.add(batches, producers, leaderEpoch, config.timestampType(), nowMs);
    }

    /** Stages batches of the leader like {@link #stage}, but does not change them. Their offsets may have gaps. */
    public void stageCopied(ByteBuffer batches) {
        if (staged.isEmpty()) {
            producers.beginGroup();
        }
        staged.addCopied(batches, producers);
    }

    /** Returns the offset after the last staged or written record. */
    public long stagedEndOffset() {
        return staged.nextOffset();
    }

    /** Returns the size of the staged batches. */
    public int stagedBytes() {
        return staged.sizeBytes();
    }

    /**
     * Discards all batches that have been staged since the last write, including partly staged ones. Restores the next
     * offset and the producer states.
     */
    public void discardStaged() {
        producers.rollbackGroup();
        staged.clear(end.offset());
    }

    /**
     * Writes all staged batches, to a new segment if the active one is full. If this fails with an IOException, the
     * batches are discarded, the file is truncated to its previous size, and the next offset and producer states are
     * restored.
     */
    public WrittenBatches writeStaged(long nowMs) throws IOException {
        return writeStaged(nowMs, false);
    }

    /**
     * Writes all staged batches like {@link #writeStaged(long)}.
     *
     * @param isAtomic whether the batches are part of an atomic append. They are then valid only together with its
     *     journal entry, and no checkpoint may cover them before that entry has been written
     */
    public WrittenBatches writeStaged(long nowMs, boolean isAtomic) throws IOException {
        if (staged.isEmpty()) {
            throw new IllegalStateException("Expected staged batches of " + id + ", but there are none");
        }
        LogEnd before = end;
        ByteBuffer[] batches = staged.buffers();
        int bytes = staged.sizeBytes();
        Segment segment;
        try {
            requireUsable();
            segment = rollIfFull(before, nowMs);
            segment.append(duplicates(batches), batches.length, bytes);
            if (segment.sizeBytes() == bytes) {
                // The first write creates the file, so its name must be forced as well.
                directoryEntries.markDirty();
            }
            for (AbortedTransaction aborted : staged.aborts()) {
                // Added before the abort marker becomes visible to readers.
                segment.transactions().add(aborted);
            }
            forceIfConfigured(segment);
        } catch (IOException e) {
            discardStaged();
            throw e;
        }
        int position = segment == before.segment() ? before.position() : 0;
        index(batches, segment, position);
        producers.commitGroup();
        if (isAtomic) {
            // Added before the new log end is published, because a checkpoint may start at any time.
            beforeAtomic.add(before);
        }
        end = new LogEnd(staged.nextOffset(), segment, position + bytes);
        staged.clear(end.offset());
        services.noteDirty(this);
        writeProducerSnapshotIfDue();
        return new WrittenBatches(
                this,
                before.offset(),
                end.offset(),
                producers.firstOpenTransactionOffset(),
                batches,
                bytes,
                segment,
                position,
                isAtomic);
    }

    /** Forces the segment if {@code flush.messages} requires it. As in Kafka, the append waits for this. */
    private void forceIfConfigured(Segment segment) throws IOException {
        if (config.durability() != Durability.OS || config.flushMessages() == Long.MAX_VALUE) {
            return;
        }
        unforcedMessages += staged.nextOffset() - end.offset();
        if (unforcedMessages >= config.flushMessages()) {
            try {
                force(segment);
            } catch (IOException e) {
                fail(e);
                throw e;
            }
            unforcedMessages = 0;
        }
    }

    private void requireUsable() throws IOException {
        IOException failed = failure;
        if (failed != null) {
            throw new IOException("The log of " + id + " has failed and rejects writes until a restart", failed);
        }
    }

    private static ByteBuffer[] duplicates(ByteBuffer[] batches) {
        ByteBuffer[] copies = new ByteBuffer[batches.length];
        for (int i = 0; i < copies.length; i++) {
            copies[i] = batches[i].duplicate();
        }
        return copies;
    }

    private void index(ByteBuffer[] batches, Segment segment, int position) {
        try {
            indexOrFail(batches, segment, position);
        } catch (IOException e) {
            // The append has loaded the indexes, and they are not unloaded while the segment is active.
            throw new IllegalStateException("Expected the indexes of " + segment + " to be in memory", e);
        }
    }

    private void indexOrFail(ByteBuffer[] batches, Segment segment, int position) throws IOException {
        int at = position;
        LeaderEpochs known = epochs.known();
        for (ByteBuffer buffer : batches) {
            for (int within = buffer.position(); within < buffer.limit(); within += view.sizeBytes()) {
                view.wrap(buffer, within);
                segment.index(view, at, config.indexIntervalBytes());
                known = known.assign(view.leaderEpoch(), view.baseOffset());
                at += view.sizeBytes();
            }
        }
        epochs.take(known);
    }

    private Segment rollIfFull(LogEnd before, long nowMs) throws IOException {
        Segment active = before.segment();
        if (!active.isFullFor(staged.sizeBytes(), staged.nextOffset() - 1, staged.maxTimestampMs(), nowMs, config)) {
            return active;
        }
        rollWithoutStaged(nowMs);
        return end.segment();
    }

    /**
     * Rolls the segment. The producer snapshot at the start of the new segment must not include staged batches, so
     * their effect is removed and added again afterwards.
     */
    private void rollWithoutStaged(long nowMs) throws IOException {
        producers.rollbackGroup();
        try {
            roll(nowMs);
        } finally {
            producers.beginGroup();
            staged.applyTo(producers);
        }
    }

    /** Starts a new segment at the log end. There must be no staged batches. */
    private void roll(long nowMs) throws IOException {
        LogEnd before = end;
        producerSnapshots.write(producers, before.offset(), true);
        before.segment().roll();
        Segment next = Segment.empty(services.files(), directory, before.offset(), nowMs, services.jitterMs(config));
        segments.add(next);
        end = new LogEnd(before.offset(), next, 0);
        snapshotPosition = 0;
        services.noteDirty(this);
    }

    /**
     * Writes a producer snapshot if enough has been written since the last one. A failure is only logged, because the
     * batches are already in the log: the next start has to read more of it.
     */
    private void writeProducerSnapshotIfDue() {
        if (end.position() - snapshotPosition < SNAPSHOT_INTERVAL_BYTES) {
            return;
        }
        snapshotPosition = end.position();
        try {
            producerSnapshots.write(producers, end.offset(), false);
            directoryEntries.markDirty();
        } catch (IOException e) {
            log.warn("{}: could not write a producer snapshot at offset {}: {}", this, end.offset(), FailureText.of(e));
        }
    }

    /**
     * Truncates the log: removes all batches with a record at or above {@code offset}. None of them may be waiting for
     * its journal entry. Returns when the checkpoint on the disk contains the new log end.
     */
    public void truncateTo(long offset) throws IOException {
        discardStaged();
        if (offset < endOffset()) {
            services.truncate(this, () -> planTruncation(Math.max(offset, startOffset)));
        }
    }

    /**
     * Prepares a truncation for {@link LogCheckpoint#truncate}, which writes a checkpoint before it changes the files. If
     * the new end is below the log start offset, the log starts again there.
     */
    public LogCheckpoint.Truncation planTruncation(long offset) throws IOException {
        Segment[] all = segments.all();
        LogEnd newEnd = LogReader.endBefore(all, end, Math.max(offset, startOffset));
        if (Math.min(offset, newEnd.offset()) < startOffset) {
            return planRestart(Math.min(offset, newEnd.offset()));
        }
        Segment[] keptSegments = Arrays.copyOf(all, LogReader.segmentOf(all, offset) + 1);
        return new LogCheckpoint.Truncation(startOffset, newEnd, () -> finishTruncation(keptSegments, newEnd));
    }

    /** Prepares to replace the whole log by an empty one that starts at {@code offset}. */
    public LogCheckpoint.Truncation planRestart(long offset) {
        LogEnd newEnd = inNewSegment(offset);
        return new LogCheckpoint.Truncation(offset, newEnd, () -> {
            Segment[] before = segments.all();
            segments.keep(new Segment[] {newEnd.segment()});
            startOffset = offset;
            continueAt(newEnd);
            producers = new ProducerStates();
            for (Segment each : before) {
                services.discard(each);
            }
            producerSnapshots.deleteAfter(-1);
            epochs.replace(LeaderEpochs.NONE);
            services.disk().forceDirectory(directory);
        });
    }

    /** Prepares to continue the log at a higher offset, after a gap that is too large for the indexes of one segment. */
    public LogCheckpoint.Truncation planSkip(long offset) {
        LogEnd newEnd = inNewSegment(offset);
        return new LogCheckpoint.Truncation(startOffset, newEnd, () -> {
            end.segment().roll();
            segments.add(newEnd.segment());
            continueAt(newEnd);
        });
    }

    private LogEnd inNewSegment(long offset) {
        return new LogEnd(offset, Segment.empty(services.files(), directory, offset, services.nowMs(), 0), 0);
    }

    private void continueAt(LogEnd newEnd) {
        end = newEnd;
        truncations++;
        staged.clear(newEnd.offset());
        snapshotPosition = newEnd.position();
    }

    private void finishTruncation(Segment[] kept, LogEnd newEnd) throws IOException {
        Segment[] before = segments.all();
        continueAt(newEnd);
        beforeAtomic.removeIf(atomic -> atomic.offset() >= newEnd.offset());
        segments.keep(kept);
        newEnd.segment().truncate(newEnd.position());
        newEnd.segment().transactions().truncateTo(newEnd.offset());
        for (int i = kept.length; i < before.length; i++) {
            services.discard(before[i]);
        }
        producerSnapshots.deleteAfter(newEnd.offset());
        services.disk().forceDirectory(directory);
        newEnd.segment().file().force();
        epochs.replace(epochs.known().truncatedTo(newEnd.offset()));
        producers = producerSnapshots.load(kept, newEnd, newEnd.offset());
    }

    /**
     * Advances the log start offset. Returns false if it is already at or above {@code offset}. Segments below it are
     * deleted after the next checkpoint.
     */
    public boolean advanceStartOffset(long offset) {
        if (offset <= startOffset) {
            return false;
        }
        if (offset > endOffset()) {
            throw new IllegalArgumentException(
                    "Expected a start offset of " + id + " up to its end " + endOffset() + ", but it was " + offset);
        }
        // The leader epochs below the new start are kept until the next start, because the checkpoint on the disk still
        // has the old one.
        startOffset = offset;
        dropSegmentsBelowStart();
        services.noteDirty(this);
        return true;
    }

    /**
     * Applies the retention settings and rolls the active segment if it has expired. Deletes only records below both
     * the high watermark and the checkpoint. Returns the number of bytes that were removed.
     */
    public long maintain(long nowMs, long highWatermark) throws IOException {
        requireUsable();
        if (!staged.isEmpty()) {
            return 0;
        }
        if (!config.delete()) {
            dropSegmentsBelowStart();
            return 0;
        }
        long removable = Math.min(highWatermark, checkpointOffset());
        IOException notRolled = rollIfExpired(removable, nowMs);
        long before = sizeBytes();
        long newStart = Retention.startOffset(retained(nowMs), config, before, removable);
        if (newStart > startOffset) {
            advanceStartOffset(newStart);
        } else {
            // An earlier advance may have left segments because no checkpoint covered them yet.
            dropSegmentsBelowStart();
        }
        if (notRolled != null) {
            throw notRolled;
        }
        return before - sizeBytes();
    }

    /**
     * Rolls the active segment if all its records have expired, so that it can be deleted. Returns the exception
     * instead of throwing it: if the disk is full, deleting the older segments frees space.
     */
    private @Nullable IOException rollIfExpired(long removable, long nowMs) throws IOException {
        LogEnd last = end;
        if (last.position() > 0 && last.offset() <= removable && isExpired(last.segment(), nowMs)) {
            try {
                roll(nowMs);
            } catch (IOException e) {
                return e;
            }
        }
        return null;
    }

    private boolean isExpired(Segment segment, long nowMs) throws IOException {
        return config.retentionMs() >= 0 && nowMs - Retention.timeOf(segment) > config.retentionMs();
    }

    private List<Retention.Candidate> retained(long nowMs) throws IOException {
        Segment[] all = segments.all();
        List<Retention.Candidate> candidates = new ArrayList<>(all.length - 1);
        for (int i = 0; i + 1 < all.length; i++) {
            boolean isExpired = isExpired(all[i], nowMs);
            candidates.add(new Retention.Candidate(all[i + 1].baseOffset(), all[i].sizeBytes(), isExpired));
        }
        return candidates;
    }

    private void dropSegmentsBelowStart() {
        for (Segments.Dropped dropped : segments.dropBelow(Math.min(startOffset, checkpointOffset()))) {
            services.deleteLater(this, dropped.segment(), dropped.endOffset());
        }
    }

    // ---------------------------------------------------------------- any thread

    /**
     * Reads whole batches of one segment, beginning with the one that contains {@code offset}.
     *
     * @param maxBytes the maximum size of the batches
     * @param endLimit the end of the readable part: batches with a record at or above this offset are not returned
     * @param atLeastOneBatch whether to return the first batch even if it is larger than {@code maxBytes}
     * @throws OffsetOutOfRangeException if the offset is below the log start offset or above the log end offset
     * @throws CorruptLogException if the log is damaged at this offset
     */
    public LogSlice read(long offset, int maxBytes, long endLimit, boolean atLeastOneBatch) throws IOException {
        // The end is read before the segments, so that the segments contain at least everything below it.
        LogEnd seenEnd = end;
        Segment[] seen = segments.all();
        if (offset < startOffset || offset > seenEnd.offset()) {
            throw new OffsetOutOfRangeException(id, offset, startOffset, seenEnd.offset());
        }
        long limit = Math.min(endLimit, readableEnd(seenEnd, offset));
        if (offset >= limit) {
            return LogSlice.empty(offset);
        }
        try {
            return withoutGap(offset, LogReader.read(seen, seenEnd, offset, maxBytes, limit, atLeastOneBatch));
        } catch (IOException e) {
            // The log may have been truncated or its start advanced during the read.
            if (offset < startOffset || offset > endOffset()) {
                throw new OffsetOutOfRangeException(id, offset, startOffset, endOffset());
            }
            throw e;
        }
    }

    /** Checks that the first batch contains the requested offset. Only compaction may leave gaps between offsets. */
    private LogSlice withoutGap(long offset, LogSlice slice) throws CorruptLogException {
        if (slice.firstBatchOffset() > offset && !config.compact() && offset >= cleanedTo && !services.isReplicated()) {
            slice.release();
            throw new CorruptLogException(
                    directory,
                    0,
                    "expected the batch with offset " + offset + ", but the next one is " + slice.firstBatchOffset());
        }
        return slice;
    }

    /**
     * Returns the end of the readable part. In a failed log only records below the checkpoint are known to be intact.
     */
    private long readableEnd(LogEnd seen, long offset) throws IOException {
        IOException failed = failure;
        if (failed == null) {
            return seen.offset();
        }
        if (offset >= checkpointOffset()) {
            throw new IOException(
                    "The log of " + id + " has failed and cannot be read from offset " + checkpointOffset() + " on",
                    failed);
        }
        return checkpointOffset();
    }

    /**
     * Returns the first record whose timestamp is at least {@code timestampMs}, or null if there is none below {@code
     * endLimit}.
     */
    public @Nullable TimestampedOffset offsetForTime(long timestampMs, long endLimit) throws IOException {
        LogEnd seenEnd = end;
        return LogReader.firstAtOrAfter(
                segments.all(), seenEnd, startOffset, timestampMs, Math.min(endLimit, seenEnd.offset()));
    }

    /** Returns the first record with the greatest timestamp, or null if there is none below {@code endLimit}. */
    public @Nullable TimestampedOffset maxTimestamp(long endLimit) throws IOException {
        LogEnd seenEnd = end;
        return LogReader.maxTimestamp(segments.all(), seenEnd, startOffset, Math.min(endLimit, seenEnd.offset()));
    }

    /** Returns the end offset of the given leader epoch, or of the last one before it (KIP-101). */
    public EpochEnd endOffsetForEpoch(int epoch) {
        return epochs.known().endOf(epoch, endOffset());
    }

    /**
     * Returns the end offset of a leader epoch as a leader reports it. The leader's own epoch counts even if it has no
     * records yet. It need not be on the disk, because a leader that restarts gets a new one.
     */
    public EpochEnd endOffsetForEpoch(int epoch, int leaderEpoch, long leaderEpochStartOffset) {
        return epochs.known().assign(leaderEpoch, leaderEpochStartOffset).endOf(epoch, endOffset());
    }

    /** Returns the leader epoch of the record at {@code offset}, or -1 if it is not known. */
    public int epochAt(long offset) {
        return epochs.known().at(offset);
    }

    /** Returns the leader epoch of the first record, or -1 if the log has never had one. */
    public int earliestEpoch() {
        return epochs.known().earliest();
    }

    /** Returns the newest leader epoch in the log, or -1 if there is none. */
    public int latestEpoch() {
        return epochs.known().latest();
    }

    /** Returns the size of all segments. */
    public long sizeBytes() {
        LogEnd seenEnd = end;
        long bytes = 0;
        for (Segment segment : segments.all()) {
            bytes += LogReader.limitOf(segment, seenEnd);
        }
        return bytes;
    }

    /** Returns the number of segments. */
    public int segmentCount() {
        return segments.all().length;
    }

    /** Returns whether a write or force has failed. The log then rejects writes until a restart. */
    public boolean isFailed() {
        return failure != null;
    }

    // ---------------------------------------------------------------- the directory, the journal and the checkpointer

    /** Returns the path of the log's directory, relative to the data directory. */
    public String directory() {
        return directory;
    }

    /** Returns the log end offset together with its segment and position. */
    public LogEnd end() {
        return end;
    }

    /**
     * Returns the offset up to which a checkpoint may cover the log. It ends before an atomic append that has no
     * journal entry yet.
     */
    public LogEnd checkpointableEnd() {
        // The end is read first: an atomic append is in the queue before the end includes it.
        return beforeAtomic(end);
    }

    /** Returns {@code seen}, or the start of the oldest atomic append below it that has no journal entry yet. */
    public LogEnd beforeAtomic(LogEnd seen) {
        LogEnd atomic = beforeAtomic.peek();
        return atomic != null && atomic.offset() < seen.offset() ? atomic : seen;
    }

    /**
     * Called on the flush thread before a journal entry with batches of this log is written. The journal needs the
     * entry until a checkpoint covers the batches.
     */
    public void noteEntry(long sequence, long nextOffset) {
        checkpointCoverage.noteEntry(sequence, nextOffset);
        services.noteDirty(this);
    }

    /**
     * Called on the flush thread when the journal entry of the oldest atomic append is on the disk, and before the
     * append is acknowledged.
     */
    public void noteAtomicCommitted() {
        beforeAtomic.poll();
    }

    /** Returns the segments of the log. */
    public Segments segments() {
        return segments;
    }

    /** Returns how much of the log the checkpoint covers. */
    public CheckpointCoverage coverage() {
        return checkpointCoverage;
    }

    /** Returns the offset up to which the checkpoint covers the log. */
    public long checkpointOffset() {
        return checkpointCoverage.checkpointOffset();
    }

    /** Marks the log as failed. Only the first cause is kept. */
    public void fail(IOException cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    /** Returns why the log has failed, or null if it has not. */
    @Nullable
    public IOException failure() {
        return failure;
    }

    /** Marks the log as deleted without removing its files. */
    public void markDeleted() {
        isDeleted = true;
    }

    /** Returns whether the log has been marked as deleted. */
    public boolean isDeleted() {
        return isDeleted;
    }

    /**
     * Forces all data and file names up to {@code sampled} to the disk. A failure is final: the force must not be
     * repeated.
     */
    public void force(LogEnd sampled) throws IOException {
        for (Segment segment : segments.all()) {
            if (segment.baseOffset() <= sampled.segment().baseOffset()) {
                segment.file().force();
            }
        }
        directoryEntries.force();
    }

    /** Writes the indexes and producer snapshots, which make the next start faster but are not required. */
    public void writeOptionalFiles() throws IOException {
        for (Segment segment : segments.all()) {
            segment.writeIndexes(false);
        }
        producerSnapshots.force();
    }

    /**
     * Writes the leader epochs and aborted transactions. This must be done before a checkpoint, because the next start
     * searches for them only above it.
     *
     * @throws FileSystemException if the disk is full, for example. The write can be repeated
     */
    public void writeBeforeCheckpoint() throws FileSystemException {
        try {
            epochs.writeIfNew();
            for (Segment segment : segments.all()) {
                if (segment.transactions().write()) {
                    directoryEntries.markDirty();
                }
            }
        } catch (IOException e) {
            throw new FileSystemException(directory, null, FailureText.of(e));
        }
    }

    /** Returns the leader epochs of the log. */
    public LeaderEpochsFile epochs() {
        return epochs;
    }

    /**
     * Forces one segment and the names of new files. Used for journal entries that refer to the segment instead of
     * containing the batches.
     */
    public void force(Segment segment) throws IOException {
        segment.file().force();
        directoryEntries.force();
    }

    // ---------------------------------------------------------------- the cleaner

    /**
     * Returns the state that the cleaner needs and only the append thread may read. Append thread only, when no batches
     * are staged.
     */
    public CleaningSnapshot cleaningSnapshot() {
        long open = producers.firstOpenTransactionOffset();
        return new CleaningSnapshot(
                producers.lastRecords(),
                open == ProducerStates.NO_OFFSET ? Long.MAX_VALUE : open,
                staged.nextOffset(),
                truncations);
    }

    /** Returns the offset up to which the log has been cleaned. It is not reduced when the log is truncated. */
    public long cleanedTo() {
        return cleanedTo;
    }

    /** Records the offset up to which the log cleaner has compacted the log. */
    public void cleanedTo(long offset) {
        cleanedTo = offset;
    }

    /** Returns how often the log has been truncated since it was opened. */
    public int truncations() {
        return truncations;
    }

    /** Reports that files were created whose names have not been forced to the disk. */
    public void markNewNames() {
        directoryEntries.markDirty();
    }

    /** Writes the indexes and producer states at a clean shutdown, so that the next start can load them. */
    public void writeIndexesAndSnapshots() throws IOException {
        discardStaged();
        LogEnd last = end;
        last.segment().writeIndexes(true);
        writeBeforeCheckpoint();
        if (last.offset() > segments.all()[0].baseOffset()) {
            producerSnapshots.write(producers, last.offset(), last.position() == 0);
        }
    }

    /** Closes each segment file as soon as it is no longer in use. */
    public void closeFiles() {
        for (Segment segment : segments.all()) {
            segment.file().closeWhenUnused();
        }
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
