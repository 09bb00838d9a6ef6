package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.log.CleaningSnapshot;
import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.EpochEnd;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.OffsetOutOfRangeException;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.segment.LogReader;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.replication.ReplicaLog;
import io.splashdam.broker.replication.ReplicationThrottle;
import io.splashdam.broker.replication.Watermarks;
import java.io.IOException;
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
 * <p>The append thread uses the {@link #writer}, and the flush thread calls {@link #onFlushed}. All other methods may
 * be called from any thread, unless their section says otherwise. {@code log end offset ≥ flushed end offset ≥ high
 * watermark ≥ last stable offset ≥ log start offset} always holds.
 */
public final class Partition {
    /** The leader epoch in requests that do not name one. */
    private static final int NO_EPOCH = -1;

    private final PartitionLog log;
    private final PartitionWriter writer;
    private final int leaderEpoch;
    private final Set<ProgressListener> progressListeners = ConcurrentHashMap.newKeySet();

    private volatile TrafficListener traffic = TrafficListener.NONE;

    private final long epochStartOffset;
    private final Watermarks watermarks;
    private final boolean isReplicated;
    private final @Nullable Leadership leadership;
    private volatile @Nullable ReplicationThrottle throttle;
    private volatile boolean isInSync;
    private volatile boolean areAllInSync;

    private volatile boolean wasRead;
    private volatile boolean wasCompared;
    private volatile boolean closed;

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
        writer = new PartitionWriter(this, log, isReplicated);
        epochStartOffset = log.endOffset();
        watermarks = new Watermarks(
                committed, log.endOffset(), log.appender().producers().firstOpenTransactionOffset());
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
     * @param areAllInSync whether all assigned replicas are in the ISR
     * @param throttle the broker's throttle for this role, or null if the topic does not list this replica (KIP-73)
     */
    public void update(boolean isInSync, boolean areAllInSync, @Nullable ReplicationThrottle throttle) {
        this.isInSync = isInSync;
        this.areAllInSync = areAllInSync;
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

    /**
     * Returns the offset from which a cleaning that starts now must keep tombstones and transaction markers
     * (docs/internals/design/damage.md). A follower may have copied the records that they refer to, or may still copy
     * those that have not been cleaned yet.
     */
    public long deletionsKeptFrom() {
        if (!isReplicated) {
            return Long.MAX_VALUE;
        }
        return Math.min(log.cleanedTo(), leadership == null ? Long.MAX_VALUE : leadership.lowestFetchOffset());
    }

    /** Returns whether all replicas are in sync, which always holds on a single node. */
    public boolean isFullyReplicated() {
        return !isReplicated || areAllInSync;
    }

    /** Returns the high watermark together with its last stable offset. */
    public Watermarks.Committed committed() {
        return watermarks.committed();
    }

    /** Describes the log for a comparison with other replicas. */
    public ReplicaLog describeLog() {
        LogDamage damage = log.damage();
        ReplicaLog.State state = ReplicaLog.State.UNCERTAIN;
        if (damage.isIncomplete() && !damage.isBehind()) {
            state = ReplicaLog.State.INCOMPLETE;
        } else if (!damage.isBehind() && damage.hasBeenInSync() && isDurable()) {
            state = ReplicaLog.State.COMPLETE;
        }
        return new ReplicaLog(state, highWatermark(), flushedEnd(), log.epochs().known());
    }

    /** Describes the log to another broker. Returns null in another leader epoch, in which the log may change. */
    public @Nullable ReplicaLog describeLog(int currentLeaderEpoch) {
        if (currentLeaderEpoch != leaderEpoch) {
            return null;
        }
        wasCompared = true;
        ReplicaLog described = describeLog();
        return closed ? null : described;
    }

    /** Returns whether another broker has asked for the log in this epoch, and so may hand the partition over to it. */
    public boolean wasCompared() {
        return wasCompared;
    }

    /** Sets the listener for appended and read records. There is only one. */
    public void setTrafficListener(TrafficListener listener) {
        traffic = listener;
    }

    /** Returns the listener, to which the APIs report their requests. */
    public TrafficListener trafficListener() {
        return traffic;
    }

    /** Reports that records of this size are being sent to a consumer. */
    public void reportRead(long bytes) {
        traffic.onRead(bytes);
    }

    /** Returns the log of this replica. */
    public PartitionLog log() {
        return log;
    }

    /** Returns the part that appends batches. */
    public PartitionWriter writer() {
        return writer;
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

    /** Returns the first offset that is not visible at this isolation level. */
    public long readableEnd(IsolationLevel isolationLevel) {
        return switch (isolationLevel) {
            case READ_COMMITTED -> lastStableOffset();
            case READ_UNCOMMITTED -> highWatermark();
            case FOLLOWER -> flushedEnd();
        };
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

    /** Returns the start of the oldest transaction that is open at {@link #flushedEnd}, or else that offset. */
    public long flushedStableEnd() {
        return watermarks.flushedStableEnd();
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

    /** Deletes the records below an offset. Called on the append thread. */
    public void advanceStartOffset(long offset) {
        if (log.retention().advanceStartOffset(offset)) {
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
        if (check.isValid()
                && lastFetchedEpoch >= 0
                && lastFetchedEpoch < log.epochs().latest()) {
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
        try {
            return log.read(offset, maxBytes, readableEnd(isolationLevel), atLeastOneBatch);
        } catch (CorruptLogException e) {
            LogSlice found = isolationLevel == IsolationLevel.FOLLOWER && isLastSourceOfRepair()
                    ? LogReader.findInDamagedBlock(
                            log.segments().all(),
                            log.end(),
                            offset,
                            log.epochs().at(offset))
                    : null;
            if (found == null) {
                throw e;
            }
            return found;
        }
    }

    /** Returns whether this leader is in sync alone, while another replica has stepped aside and may lack the same block. */
    private boolean isLastSourceOfRepair() {
        PartitionImage state = leadership == null ? null : leadership.state();
        return state != null && state.isr().size() == 1 && !state.isr().containsAll(state.asideReplicas());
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
