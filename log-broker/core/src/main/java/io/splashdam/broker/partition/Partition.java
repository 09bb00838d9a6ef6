package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.log.CleaningSnapshot;
import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.EpochEnd;
import io.splashdam.broker.log.OffsetOutOfRangeException;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TimestampType;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.producer.ProducerStates;
import io.splashdam.broker.producer.SequenceCheck;
import io.splashdam.broker.producer.UnknownProducers;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.replication.ReplicationThrottle;
import io.splashdam.broker.replication.Watermarks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Represents a replica of a partition in one role and leader epoch. When either changes, or the log must be truncated,
 * the object is closed and replaced. A request that still holds the old object can therefore not change the log.
 *
 * <p>The append thread calls {@link #admit} and {@link #writeStaged}, and the flush thread calls {@link
 * #onFlushed}. All other methods may be called from any thread, unless their section says otherwise. {@code
 * log end offset ≥ flushed end offset ≥ high watermark ≥ last stable offset ≥ log start offset} always holds.
 */
public final class Partition {
    /** The leader epoch in requests that do not name one. */
    private static final int NO_EPOCH = -1;

    private static final SequenceCheck NOT_IN_TRANSACTION = new SequenceCheck.Rejected(
            ErrorCode.INVALID_TXN_STATE,
            "The partition is not part of an open transaction of this producer. The transaction has ended, or the "
                    + "partition was not added to it.");

    /**
     * The result for a marker without an open transaction. It is acknowledged but not written, so it does not increase
     * a producer epoch either. A cluster writes such markers, because they fence batches that are still on their way.
     */
    private static final SequenceCheck NOTHING_TO_END = new SequenceCheck.Duplicate(-1, -1, -1);

    private final PartitionLog log;
    private final int leaderEpoch;
    private final Set<ProgressListener> progressListeners = ConcurrentHashMap.newKeySet();
    private final BatchView view = new BatchView();
    private final Admission admission = new Admission();
    private final UnknownProducers unknownProducers = new UnknownProducers();

    private volatile TrafficListener traffic = TrafficListener.NONE;

    /** The epoch by producer id, of each producer with an open transaction. Written by the append thread. */
    private final Map<Long, Short> openTransactions = new ConcurrentHashMap<>();

    private final List<TransactionStep> stagedTransactions = new ArrayList<>();

    private final long epochStartOffset;
    private final Watermarks watermarks;
    private final boolean isReplicated;
    private final @Nullable Leadership leadership;
    private volatile @Nullable ReplicationThrottle throttle;
    private volatile boolean isInSync;
    private volatile boolean wasRead;
    private volatile boolean closed;
    private boolean isMarkedForWrite;

    /** The effect of a staged batch on its producer's transaction: the batch either continues or ends it. */
    private record TransactionStep(long producerId, short epoch, boolean isEnd) {}

    /** Creates the partition of a single node. All records of a recovered log are durable, so they are committed. */
    public Partition(PartitionLog log, int leaderEpoch) {
        this(log, leaderEpoch, new Watermarks.Committed(log.endOffset(), 0), false, self -> null);
    }

    private Partition(
            PartitionLog log,
            int leaderEpoch,
            Watermarks.Committed committed,
            boolean isReplicated,
            Function<Partition, @Nullable Leadership> leadership) {
        this.log = log;
        this.leaderEpoch = leaderEpoch;
        this.isReplicated = isReplicated;
        epochStartOffset = log.endOffset();
        watermarks = new Watermarks(committed, log.endOffset(), log.appender().producers().firstOpenTransactionOffset());
        watermarks.advanceTo(log.startOffset());
        this.leadership = leadership.apply(this);
    }

    /**
     * Creates a follower in a cluster. The log must be flushed, and no other open partition may use it.
     *
     * @param committed what was last known to be committed
     */
    public static Partition follower(PartitionLog log, int leaderEpoch, Watermarks.Committed committed) {
        return new Partition(log, leaderEpoch, committed, true, self -> null);
    }

    /** Creates a leader in a cluster, under the same conditions as a {@link #follower}. */
    public static Partition leader(
            PartitionLog log,
            PartitionImage state,
            int minIsr,
            Watermarks.Committed committed,
            LeaderServices services) {
        Partition leader = new Partition(
                log,
                state.leaderEpoch(),
                committed,
                true,
                self -> new Leadership(self, self.watermarks, state, services));
        Objects.requireNonNull(leader.leadership).update(state, minIsr);
        return leader;
    }

    /** Returns whether the node belongs to a cluster, even if this partition has only one replica. */
    public boolean isReplicated() {
        return isReplicated;
    }

    /** Returns whether this replica is the leader. On a single node it always is. */
    public boolean isLeader() {
        return !isReplicated || leadership != null;
    }

    /** Returns the state of a leader in a cluster. Returns null for a follower and on a single node. */
    public @Nullable Leadership leadership() {
        return leadership;
    }

    /**
     * Applies the metadata of a cluster that may change within a leader epoch.
     *
     * @param isInSync whether this replica is in the ISR
     * @param throttle the broker's throttle for this role, or null if the topic does not list this replica (KIP-73)
     */
    public void update(boolean isInSync, @Nullable ReplicationThrottle throttle) {
        this.isInSync = isInSync;
        this.throttle = throttle;
    }

    /** Returns whether the metadata of the cluster lists this replica as in sync. */
    public boolean isInSync() {
        return isInSync;
    }

    /** Returns the throttle that the replication of this replica counts towards, or null if there is none. */
    public @Nullable ReplicationThrottle throttle() {
        return throttle;
    }

    /** Returns whether the high watermark has reached everything that earlier leaders may have committed (KIP-207). */
    public boolean isHighWatermarkCurrent() {
        return highWatermark() >= epochStartOffset;
    }

    /**
     * Returns whether a cleaning may rely on a snapshot. The cleaner keeps only the last batch of each producer. If that
     * one were truncated later, the log would not know the producer any more, and would append its retries again.
     */
    public boolean isCommitted(CleaningSnapshot snapshot) {
        return !isReplicated || highWatermark() >= snapshot.endOffset();
    }

    /** Returns the high watermark together with its last stable offset. */
    public Watermarks.Committed committed() {
        return watermarks.committed();
    }

    /** Sets the listener for appended and read records. There is only one. */
    public void setTrafficListener(TrafficListener listener) {
        traffic = listener;
    }

    /** Reports that records of this size are being sent to a consumer. */
    public void reportRead(long bytes) {
        traffic.onRead(bytes);
    }

    /** Returns the log of this replica. */
    public PartitionLog log() {
        return log;
    }

    /** Returns the name of the topic. */
    public String topic() {
        return log.id().topic();
    }

    /** Returns the id of the topic. */
    public UUID topicId() {
        return log.id().topicId();
    }

    /** Returns the number of the partition within its topic. */
    public int number() {
        return log.id().partition();
    }

    /** Returns the current leader epoch. */
    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** Returns the leader epoch of the first record, or -1 if the log has never had one. */
    public int earliestEpoch() {
        return log.epochs().earliest();
    }

    /** Returns the log start offset. */
    public long startOffset() {
        return log.startOffset();
    }

    /** Returns the log end offset. */
    public long endOffset() {
        return log.endOffset();
    }

    /** Returns the high watermark: all records below it are visible. */
    public long highWatermark() {
        return watermarks.highWatermark();
    }

    /** Returns the last stable offset: no record below it belongs to an open transaction. */
    public long lastStableOffset() {
        return Math.max(watermarks.lastStableOffset(), log.startOffset());
    }

    /**
     * Returns whether the producer has an open transaction in this partition, judging by the batches that have been
     * written. The next batch may end it.
     */
    public boolean isInTransaction(long producerId, short epoch) {
        Short open = openTransactions.get(producerId);
        return open != null && open == epoch;
    }

    /** Returns the first offset that is not visible at this isolation level. */
    public long readableEnd(IsolationLevel isolationLevel) {
        return switch (isolationLevel) {
            case READ_COMMITTED -> lastStableOffset();
            case READ_UNCOMMITTED -> highWatermark();
            case FOLLOWER -> flushedEnd();
        };
    }

    // ---------------------------------------------------------------- append thread

    /**
     * Checks whether batches may be appended, and stages them if so.
     *
     * @param batches whole, validated batches of one producer
     * @return the result, valid until the next call
     */
    public Admission admit(ByteBuffer batches, AppendRule rule, long nowMs) {
        if (closed || isLeader() == (rule == AppendRule.COPY)) {
            return admission.rejected(
                    errorWhenClosed(), isReplicated ? Leadership.NOT_LEADER : "The topic has been deleted.");
        }
        if (rule == AppendRule.COPY) {
            log.appender().stageCopied(batches);
            return admission.staged(log.endOffset(), -1);
        }
        if (leadership != null && leadership.isUnderMinIsr() && rule.requiresAllReplicas()) {
            return admission.rejected(ErrorCode.NOT_ENOUGH_REPLICAS, leadership.describeUnderMinIsr());
        }
        for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
            view.wrap(batches, at);
            if (view.hasProducerId()) {
                SequenceCheck check = check(rule);
                if (check instanceof SequenceCheck.Duplicate duplicate) {
                    return admission.duplicate(duplicate.baseOffset(), logAppendTime(duplicate.timestampMs()));
                }
                if (check instanceof SequenceCheck.Rejected rejected) {
                    return admission.rejected(rejected.error(), rejected.message());
                }
            }
        }
        noteTransactions(batches);
        return admission.staged(log.appender().stage(batches, leaderEpoch, nowMs), logAppendTime(nowMs));
    }

    /** Checks the sequence number and transaction of the batch in {@link #view}. */
    private SequenceCheck check(AppendRule rule) {
        ProducerStates producers = log.appender().producers();
        if (view.isControl()) {
            EndTransactionMarker marker = EndTransactionMarker.of(view);
            if (marker == null || (!isReplicated && !producers.hasOpenTransaction(view.producerId()))) {
                return NOTHING_TO_END;
            }
            return producers.checkMarker(
                    view.producerId(), view.producerEpoch(), marker.coordinatorEpoch(), rule == AppendRule.MARKER_V2);
        }
        boolean mayStartAnywhere = !view.isTransactional() || rule == AppendRule.VERIFIED;
        if (isReplicated && mayStartAnywhere && !producers.contains(view.producerId())) {
            return unknownProducers.check(view.producerId(), view.baseSequence());
        }
        SequenceCheck check = producers.check(view, rule == AppendRule.VERIFIED_V2);
        boolean needsTransaction = view.isTransactional() && !rule.isVerified();
        return check == SequenceCheck.IN_SEQUENCE
                        && needsTransaction
                        && !producers.hasOpenTransaction(view.producerId(), view.producerEpoch())
                ? NOT_IN_TRANSACTION
                : check;
    }

    private void noteTransactions(ByteBuffer batches) {
        for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
            view.wrap(batches, at);
            if (view.isTransactional() && view.hasProducerId()) {
                stagedTransactions.add(new TransactionStep(view.producerId(), view.producerEpoch(), view.isControl()));
            }
        }
    }

    private long logAppendTime(long timestampMs) {
        return log.config().timestampType() == TimestampType.LOG_APPEND_TIME ? timestampMs : -1;
    }

    /**
     * Marks the partition as having staged batches. Returns true for the first call since the last write, so that the
     * caller adds it only once to its list of partitions to write.
     */
    public boolean markForWrite() {
        boolean first = !isMarkedForWrite;
        isMarkedForWrite = true;
        return first;
    }

    /** Writes the staged batches to the log. */
    public WrittenBatches writeStaged(long nowMs) throws IOException {
        return writeStaged(nowMs, false);
    }

    /**
     * Writes the staged batches to the log.
     *
     * @param isAtomic whether they are part of an atomic append, valid only together with its journal entry
     */
    public WrittenBatches writeStaged(long nowMs, boolean isAtomic) throws IOException {
        isMarkedForWrite = false;
        try {
            WrittenBatches writtenBatches = log.appender().writeStaged(nowMs, isAtomic);
            stagedTransactions.forEach(this::take);
            return writtenBatches;
        } finally {
            stagedTransactions.clear();
        }
    }

    private void take(TransactionStep step) {
        if (step.isEnd()) {
            openTransactions.remove(step.producerId());
        } else {
            openTransactions.put(step.producerId(), step.epoch());
        }
    }

    /** Discards the batches that {@link #admit} has staged since the last write. */
    public void discardStaged() {
        isMarkedForWrite = false;
        stagedTransactions.clear();
        log.appender().discardStaged();
    }

    // ---------------------------------------------------------------- flush thread

    /** Returns whether batches must be forced to the disk before they are acknowledged. */
    public boolean isDurable() {
        return log.config().durability() == Durability.FSYNC;
    }

    /** Called when written batches are as durable as the topic requires. On a single node this commits them. */
    public void onFlushed(WrittenBatches batches) {
        watermarks.onFlushed(batches.nextOffset(), batches.firstOpenTransactionOffset());
        if (leadership != null) {
            leadership.advance();
        } else if (!isReplicated) {
            watermarks.advanceTo(batches.nextOffset());
        }
        if (isLeader()) {
            traffic.onAppended(batches.nextOffset() - batches.baseOffset(), batches.bytes());
        }
    }

    /** Returns the offset up to which the log is as durable as the topic requires. */
    public long flushedEnd() {
        return watermarks.flushedEnd();
    }

    /** Notifies all progress listeners. */
    public void notifyProgressListeners() {
        if (!progressListeners.isEmpty()) {
            for (ProgressListener listener : progressListeners) {
                listener.onProgress(this);
            }
        }
    }

    // ---------------------------------------------------------------- any thread

    /** Returns whether the partition has been closed. */
    public boolean isClosed() {
        return closed;
    }

    /**
     * Closes the partition, because it has been deleted or is being replaced. Later appends are rejected, those that wait
     * for followers fail, and the progress listeners are notified.
     */
    public void close() {
        closed = true;
        if (leadership != null) {
            leadership.advance();
        }
        notifyProgressListeners();
    }

    /** Returns the error for requests that arrive after {@link #close}. */
    public ErrorCode errorWhenClosed() {
        return isReplicated ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /** Takes over the leader's high watermark. The leader must have confirmed that this follower's log is a prefix of its own. */
    public void followHighWatermark(long offset) {
        if (watermarks.advanceTo(offset)) {
            notifyProgressListeners();
        }
    }

    /** Notes that a consumer fetches from this follower. */
    public void markRead() {
        wasRead = true;
    }

    /** Returns whether a consumer waits for records of this follower, or has fetched since the previous call. */
    public boolean pollReaders() {
        if (wasRead) {
            wasRead = false;
            return true;
        }
        return !progressListeners.isEmpty();
    }

    /**
     * Compares the position of a consumer or follower with this log. Negative epochs are not checked.
     *
     * @param lastFetchedEpoch the leader epoch of the record before {@code offset} in the reader's log
     */
    public FetchCheck checkFetch(int currentLeaderEpoch, long offset, int lastFetchedEpoch) {
        ErrorCode error = checkLeaderEpoch(Math.max(NO_EPOCH, currentLeaderEpoch));
        FetchCheck check = error.isNone() ? checkPosition(offset, lastFetchedEpoch) : new FetchCheck(error, null);
        // Checked last, because the log may be truncated as soon as the partition is closed.
        return closed ? new FetchCheck(errorWhenClosed(), null) : check;
    }

    /** Compares the position of a follower with this log, like {@link #checkFetch}. It may also read the log. */
    public FetchCheck checkFollowerFetch(int currentLeaderEpoch, long offset, int lastFetchedEpoch) {
        FetchCheck check = checkFetch(currentLeaderEpoch, offset, lastFetchedEpoch);
        if (check.isValid() && lastFetchedEpoch >= 0 && lastFetchedEpoch < log.epochs().latest()) {
            check = checkEarlierEpoch(offset, lastFetchedEpoch);
        }
        return closed ? new FetchCheck(errorWhenClosed(), null) : check;
    }

    private FetchCheck checkEarlierEpoch(long offset, int epoch) {
        try {
            long confirmed = CompactedEpochEnd.confirmedOffset(
                    log, offset, endOffsetForEpoch(epoch).endOffset());
            return confirmed < offset
                    ? new FetchCheck(ErrorCode.NONE, new EpochEnd(epoch, confirmed))
                    : FetchCheck.VALID;
        } catch (OffsetOutOfRangeException e) {
            return FetchCheck.OUT_OF_RANGE;
        } catch (IOException e) {
            return new FetchCheck(ErrorCode.KAFKA_STORAGE_ERROR, null);
        }
    }

    private FetchCheck checkPosition(long offset, int lastFetchedEpoch) {
        if (offset < startOffset() || lastFetchedEpoch > leaderEpoch) {
            return FetchCheck.OUT_OF_RANGE;
        }
        if (lastFetchedEpoch >= 0) {
            EpochEnd end = endOffsetForEpoch(lastFetchedEpoch);
            if (end.epoch() < lastFetchedEpoch || end.endOffset() < offset) {
                return new FetchCheck(ErrorCode.NONE, end);
            }
        }
        return offset > endOffset() ? FetchCheck.OUT_OF_RANGE : FetchCheck.VALID;
    }

    /** Adds a listener for new records. To miss none, check the offsets again after this call. */
    public void addProgressListener(ProgressListener listener) {
        progressListeners.add(listener);
    }

    /** Removes a progress listener. */
    public void removeProgressListener(ProgressListener listener) {
        progressListeners.remove(listener);
    }

    /**
     * Reads batches, beginning with the one that contains {@code offset}, up to the end that is visible at this
     * isolation level.
     *
     * @param maxBytes the maximum size of the batches
     * @param atLeastOneBatch whether to return the first batch even if it is larger than {@code maxBytes}
     * @throws OffsetOutOfRangeException if the offset is below the log start offset or above the
     *     visible end
     */
    public LogSlice read(long offset, int maxBytes, IsolationLevel isolationLevel, boolean atLeastOneBatch)
            throws IOException {
        return log.read(offset, maxBytes, readableEnd(isolationLevel), atLeastOneBatch);
    }

    /** Returns the first visible record whose timestamp is at least {@code timestampMs}, or null if there is none. */
    public @Nullable TimestampedOffset offsetForTime(long timestampMs, IsolationLevel isolationLevel)
            throws IOException {
        return log.offsetForTime(timestampMs, readableEnd(isolationLevel));
    }

    /** Returns the visible record with the greatest timestamp, or null if there is none. */
    public @Nullable TimestampedOffset maxTimestamp(IsolationLevel isolationLevel) throws IOException {
        return log.maxTimestamp(readableEnd(isolationLevel));
    }

    /** Returns the end offset of the given leader epoch, or of the last one before it (KIP-101, KIP-320). */
    public EpochEnd endOffsetForEpoch(int epoch) {
        return epoch == leaderEpoch
                ? new EpochEnd(epoch, flushedEnd())
                : log.endOffsetForEpoch(epoch, leaderEpoch, epochStartOffset);
    }

    /** Compares the leader epoch of a request with the current one (KIP-320). An epoch of -1 is always accepted. */
    public ErrorCode checkLeaderEpoch(int epoch) {
        if (epoch == NO_EPOCH || epoch == leaderEpoch) {
            return ErrorCode.NONE;
        }
        return epoch < leaderEpoch ? ErrorCode.FENCED_LEADER_EPOCH : ErrorCode.UNKNOWN_LEADER_EPOCH;
    }

    @Override
    public String toString() {
        return log.id().directoryName();
    }
}
