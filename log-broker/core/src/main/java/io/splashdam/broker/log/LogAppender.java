package io.splashdam.broker.log;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.segment.AbortedTransaction;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.producer.ProducerStates;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends batches to a log. Owned by the append thread, or by another thread while the log's partition is closed.
 *
 * <p>A batch passes through three steps. {@link #stage} assigns its offsets. {@link #writeStaged} writes it to a
 * segment, after which it is below {@link PartitionLog#endOffset}. The {@code Journal} or, later, the {@code
 * Checkpointer} makes it durable.
 */
public final class LogAppender {
    /**
     * A producer snapshot is written after this many bytes within a segment. It limits how much of the log must be read
     * to restore the producer states at the next start.
     */
    static final int SNAPSHOT_INTERVAL_BYTES = 64 << 20;

    /**
     * For this long, written batches are sent from the page cache without being read first
     * (docs/internals/design/damage.md).
     */
    private static final long FRESH_MS = 1_000;

    /**
     * A producer snapshot is also written after this many producers, and a sixteenth of all, have expired, so that no start
     * loads them again.
     */
    private static final int SNAPSHOT_INTERVAL_EXPIRED = 32;

    private static final int MANY_SEGMENTS = 100;
    private static final int SMALL_SEGMENT_BYTES = 1 << 20;
    private static final int MIN_STATE_SEGMENT_BYTES = 2 << 20;

    private static final int MIN_PARTLY_DELETED_BYTES = 1 << 20;

    private static final Logger logger = LoggerFactory.getLogger(LogAppender.class);

    private final PartitionLog log;
    private final LogServices services;
    private final LogFlusher flusher;
    private final ProducerSnapshots producerSnapshots;
    private final StagedBatches staged;
    private final BatchView view = new BatchView();
    private ProducerStates producers;
    private int snapshotPosition;
    private int expiredSinceSnapshot;
    private long unforcedMessages;
    private volatile Fresh fresh = new Fresh(Long.MAX_VALUE, 0);

    /** The batches from this offset on were written at or after this time. */
    private record Fresh(long offset, long sinceMs) {
        boolean lastsAt(long nowMs) {
            return isRecent(sinceMs, nowMs);
        }
    }

    LogAppender(PartitionLog log, LogServices services, ProducerSnapshots producerSnapshots, ProducerStates producers) {
        this.log = log;
        this.services = services;
        this.flusher = log.flusher();
        this.producerSnapshots = producerSnapshots;
        this.producers = producers;
        this.staged = new StagedBatches(log.endOffset());
        this.snapshotPosition = log.end().position();
    }

    /** Returns the states of the producers, including the effect of staged batches. */
    public ProducerStates producers() {
        return producers;
    }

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
        return staged.add(batches, producers, leaderEpoch, log.config().timestampType(), nowMs);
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
        staged.clear(log.end().offset());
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
            throw new IllegalStateException("Expected staged batches of " + log.id() + ", but there are none");
        }
        LogEnd before = log.end();
        ByteBuffer[] batches = staged.buffers();
        int bytes = staged.sizeBytes();
        Segment segment;
        try {
            log.requireUsable();
            segment = rollIfFull(before, nowMs);
            segment.append(duplicates(batches), batches.length, bytes);
            if (segment.sizeBytes() == bytes) {
                // The first write creates the file, so its name must be forced as well.
                flusher.markNewNames();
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
            log.coverage().noteAtomic(before);
        }
        log.setEnd(new LogEnd(staged.nextOffset(), segment, position + bytes, segment.digest()));
        staged.clear(log.end().offset());
        noteWritten(before.offset(), nowMs);
        services.noteWritten(log);
        if (log.end().position() - snapshotPosition >= SNAPSHOT_INTERVAL_BYTES) {
            writeProducerSnapshot();
        }
        return new WrittenBatches(
                log,
                before.offset(),
                log.end().offset(),
                producers.firstOpenTransactionOffset(),
                batches,
                bytes,
                segment,
                position,
                isAtomic);
    }

    private void noteWritten(long baseOffset, long nowMs) {
        if (!fresh.lastsAt(nowMs)) {
            fresh = new Fresh(baseOffset, nowMs);
        }
    }

    /** Returns whether bytes that were in the page cache at some time can be assumed to be there still. */
    static boolean isRecent(long sinceMs, long nowMs) {
        return nowMs >= sinceMs && nowMs - sinceMs < FRESH_MS;
    }

    /** Returns whether the batches from {@code offset} on have just been written. May be called by any thread. */
    boolean isFresh(long offset) {
        Fresh known = fresh;
        return offset >= known.offset() && known.lastsAt(services.nowMs());
    }

    /** Forces the segment if {@code flush.messages} requires it. As in Kafka, the append waits for this. */
    private void forceIfConfigured(Segment segment) throws IOException {
        if (log.config().durability() != Durability.OS || log.config().flushMessages() == Long.MAX_VALUE) {
            return;
        }
        unforcedMessages += staged.nextOffset() - log.end().offset();
        if (unforcedMessages >= log.config().flushMessages()) {
            try {
                flusher.force(segment);
            } catch (IOException e) {
                log.fail(e);
                throw e;
            }
            unforcedMessages = 0;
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
        LeaderEpochs known = log.epochs().known();
        for (ByteBuffer buffer : batches) {
            for (int within = buffer.position(); within < buffer.limit(); within += view.sizeBytes()) {
                view.wrap(buffer, within);
                segment.index(view, at, log.config().indexIntervalBytes());
                known = known.assign(view.leaderEpoch(), view.baseOffset());
                at += view.sizeBytes();
            }
        }
        log.epochs().take(known);
    }

    private Segment rollIfFull(LogEnd before, long nowMs) throws IOException {
        Segment active = before.segment();
        if (active.isFullFor(staged.sizeBytes(), staged.nextOffset() - 1, log.config())
                || (!staged.aborts().isEmpty() && !acceptsAborts(active))
                || delaysCompaction(active)
                || hasManyDeletedRecords(active, before.offset())
                || (active.isDueFor(staged.maxTimestampMs(), nowMs, log.config())
                        && !isTooEarlyToRoll(active, nowMs))) {
            rollWithoutStaged(nowMs);
        }
        return log.end().segment();
    }

    /**
     * The active segment is never compacted. In a log of state, it therefore stays small compared with the log
     * (docs/internals/design/retention.md).
     */
    private boolean delaysCompaction(Segment active) {
        return log.config().compact()
                && active.sizeBytes() > MIN_STATE_SEGMENT_BYTES
                && holdsState(log.id().topic())
                && active.sizeBytes() > log.sizeBytes() / 4;
    }

    /** The space of the records before the log start offset is freed only with their whole segment. */
    private boolean hasManyDeletedRecords(Segment active, long endOffset) {
        return active.sizeBytes() > MIN_PARTLY_DELETED_BYTES
                && log.startOffset() - active.baseOffset() > (endOffset - active.baseOffset()) / 4;
    }

    /** Returns whether a compacted topic is only read to restore state. The readers of other topics may want each update. */
    private static boolean holdsState(String topic) {
        return topic.startsWith("__")
                || topic.endsWith("-changelog")
                || topic.endsWith("-offsets")
                || topic.endsWith("-splashdam-records");
    }

    /** Loads the transaction index before the write. A failure after it would leave batches beyond the log end. */
    private boolean acceptsAborts(Segment active) throws IOException {
        try {
            active.transactions().load();
            return !active.transactions().isFull();
        } catch (CorruptLogException e) {
            log.damage().report(e);
            return false;
        }
    }

    /**
     * Each segment needs heap, and a producer could cause one for every two batches by the choice of their timestamps.
     * A log with many segments therefore keeps a small one for as many seconds as it has segments.
     */
    private boolean isTooEarlyToRoll(Segment active, long nowMs) {
        int segments = log.segments().all().length;
        return segments >= MANY_SEGMENTS
                && active.sizeBytes() < SMALL_SEGMENT_BYTES
                && Math.abs(nowMs - active.createdMs()) < segments * 1_000L;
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
    void roll(long nowMs) throws IOException {
        LogEnd before = log.end();
        producerSnapshots.write(producers, before.offset(), true);
        before.segment().roll();
        Segment next = Segment.empty(
                services.files(), log.directory(), before.offset(), nowMs, services.jitterMs(log.config()));
        log.segments().add(next);
        log.setEnd(LogEnd.atStartOf(next));
        snapshotPosition = 0;
        services.noteDirty(log);
    }

    /** Removes the producers that have been idle for too long. No batches may be staged. */
    public void expireProducers(long nowMs, long expirationMs) {
        int before = producers.producerCount();
        producers.expire(nowMs, expirationMs);
        onProducersExpired(before - producers.producerCount());
    }

    /** Removes abandoned producers of the users who hold too many. No batches may be staged. */
    public void expireProducersEarly(long nowMs) {
        int before = producers.producerCount();
        producers.expireEarly(nowMs);
        onProducersExpired(before - producers.producerCount());
    }

    private void onProducersExpired(int count) {
        expiredSinceSnapshot += count;
        if (expiredSinceSnapshot >= Math.max(SNAPSHOT_INTERVAL_EXPIRED, producers.producerCount() / 16)
                && log.end().offset() > log.segments().all()[0].baseOffset()) {
            writeProducerSnapshot();
        }
    }

    /**
     * Writes a producer snapshot at the log end. A failure is only logged, because the batches are already in the log:
     * the next start has to read more of it.
     */
    private void writeProducerSnapshot() {
        snapshotPosition = log.end().position();
        expiredSinceSnapshot = 0;
        try {
            producerSnapshots.write(producers, log.end().offset(), snapshotPosition == 0);
            flusher.markNewNames();
        } catch (IOException e) {
            logger.warn(
                    "{}: could not write a producer snapshot at offset {}: {}",
                    log,
                    log.end().offset(),
                    FailureText.of(e));
        }
    }

    /** Returns the state that the cleaner needs and only the append thread may read. No batches may be staged. */
    public CleaningSnapshot cleaningSnapshot() {
        long open = producers.firstOpenTransactionOffset();
        return new CleaningSnapshot(
                producers.lastRecords(),
                open == ProducerStates.NO_OFFSET ? Long.MAX_VALUE : open,
                staged.nextOffset(),
                log.truncator().count());
    }

    /** Writes the indexes and producer states at a clean shutdown, so that the next start can load them. */
    public void writeIndexesAndSnapshots() throws IOException {
        discardStaged();
        LogEnd last = log.end();
        last.segment().writeIndexes(true);
        flusher.writeBeforeCheckpoint();
        if (last.offset() > log.segments().all()[0].baseOffset()) {
            producerSnapshots.write(producers, last.offset(), last.position() == 0);
        }
    }

    boolean hasStaged() {
        return !staged.isEmpty();
    }

    /** Continues at the end that a truncation has set. */
    void continueAt(LogEnd newEnd) {
        staged.clear(newEnd.offset());
        snapshotPosition = newEnd.position();
    }

    void setProducers(ProducerStates restored) {
        restored.replace(producers);
        producers = restored;
    }
}
