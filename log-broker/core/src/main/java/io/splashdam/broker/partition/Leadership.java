package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.replication.FollowerFetch;
import io.splashdam.broker.replication.InSyncReplicas;
import io.splashdam.broker.replication.IsrChange;
import io.splashdam.broker.replication.ReplicationWindow;
import io.splashdam.broker.replication.Watermarks;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Leads a partition of a cluster for one leader epoch: advances the high watermark as followers fetch, completes the
 * requests that wait for it, and asks the controller to change the in-sync replicas.
 *
 * <p>Methods are synchronized instead of passing through the ring. The network thread that receives a follower's fetch can
 * then acknowledge the records at once, even while the threads of the ring wait for the disk.
 */
public final class Leadership {
    static final String NOT_LEADER = "This broker is not the leader of the partition.";
    private static final String TIMED_OUT =
            "Not all followers have responded in time. Check them with `splashdam cluster`, or raise request.timeout.ms.";

    private final Partition partition;
    private final Watermarks watermarks;
    private final LeaderServices services;
    private final InSyncReplicas replicas;
    private final Purgatory appends = new Purgatory();
    private final Purgatory deletions = new Purgatory();
    private final Purgatory reservations = new Purgatory();
    private final Purgatory acksOneReservations = new Purgatory();
    private volatile boolean isUnderMinIsr;

    /** Null if appends are committed or rejected without any follower. */
    private volatile Backpressure.@Nullable Windows windows;

    private volatile @Nullable ReplicationWindow acksOneWindow;

    /**
     * By how many offsets the needed replicas were behind when that window was selected, or less if they have come closer.
     * Copying them also makes room, so that producers are slowed by an old backlog, but do not stand still behind it.
     */
    private long oldBacklog;

    private List<Integer> windowIsr = List.of();

    /** When the high watermark last advanced. */
    private long progressMs;

    Leadership(Partition partition, Watermarks watermarks, PartitionImage state, LeaderServices services) {
        this.partition = partition;
        this.watermarks = watermarks;
        this.services = services;
        replicas = new InSyncReplicas(
                partition.topicId(),
                partition.number(),
                state,
                watermarks.flushedEnd(),
                services.maxLagMs(),
                services.brokers());
        progressMs = nowMs();
    }

    /** Applies metadata of this leader epoch, and the current value of {@code min.insync.replicas}. */
    public synchronized void update(PartitionImage state, int minIsr) {
        replicas.update(state, minIsr, nowMs());
        advance();
    }

    /** Notes the progress of a follower whose position has passed {@link Partition#checkFollowerFetch}. */
    public synchronized ErrorCode onFetch(FollowerFetch fetch) {
        ErrorCode error = partition.isClosed()
                ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                : replicas.onFetch(fetch, watermarks.flushedEnd(), nowMs());
        if (error.isNone()) {
            // Records below the start of this log cannot be compared, so the follower must remove them first.
            if (fetch.offset() > partition.startOffset() || fetch.logStartOffset() >= fetch.offset()) {
                send(replicas.expand(fetch.replicaId(), watermarks.highWatermark()));
            }
            advance();
        }
        return error;
    }

    /**
     * Ends waits that have timed out.
     *
     * @param mayChangeIsr whether to remove lagging followers from the ISR, and to repeat unanswered proposals
     */
    public synchronized void tick(boolean mayChangeIsr) {
        if (mayChangeIsr) {
            send(replicas.tick(watermarks.flushedEnd(), nowMs()));
        }
        advance();
        // The client would send the records again, so an append does not time out while the followers are on their way.
        if (isUnderMinIsr) {
            appends.expire(progressMs, nowMs(), ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND, this::describeUnderMinIsr);
        } else {
            appends.expire(progressMs, nowMs(), ErrorCode.REQUEST_TIMED_OUT, () -> TIMED_OUT);
        }
        deletions.expire(Long.MIN_VALUE, nowMs(), ErrorCode.REQUEST_TIMED_OUT, () -> TIMED_OUT);
    }

    private void send(@Nullable IsrChange change) {
        if (change != null && !partition.isClosed()) {
            services.controller().alterPartition(change, result -> onResult(change, result));
        }
    }

    private synchronized void onResult(IsrChange change, IsrChange.Result result) {
        replicas.onResult(change, result);
        advance();
    }

    /**
     * Notifies the callback when the high watermark has reached {@code offset}. Calls must be in the order of the log.
     *
     * @param timeoutMs how long the high watermark may stand still
     */
    public synchronized void awaitHighWatermark(long offset, long timeoutMs, CommitCallback callback) {
        appends.add(offset, nowMs(), timeoutMs, callback);
        completeWaiting();
    }

    /** Releases a reservation when everything that is flushed now has been committed. */
    synchronized void releaseAtCommit(Backpressure.Reservation reservation) {
        reservations.add(watermarks.flushedEnd(), nowMs(), Long.MAX_VALUE, reservation);
        completeWaiting();
    }

    /** Reserves room for batches with {@code acks=1} until {@code min.insync.replicas} have all that is flushed now. */
    synchronized void reserveUntilCopied(Backpressure.Reservation reservation) {
        ReplicationWindow window = acksOneWindow;
        if (window != null) {
            backpressure().reserve(reservation, window);
            acksOneReservations.add(watermarks.flushedEnd(), nowMs(), Long.MAX_VALUE, reservation);
        }
    }

    /** Notifies the callback when all followers that are online have deleted the records below {@code offset}. */
    public synchronized void awaitLowWatermark(long offset, long timeoutMs, CommitCallback callback) {
        deletions.add(offset, nowMs(), timeoutMs, callback);
        completeWaiting();
    }

    /** Advances the high watermark as far as possible. */
    synchronized void advance() {
        isUnderMinIsr = replicas.isUnderMinIsr();
        boolean hasAdvanced = !partition.isClosed()
                && watermarks.advanceTo(replicas.committableOffset(watermarks.flushedEnd(), nowMs()));
        selectWindows();
        updateAcksOneWindow();
        completeWaiting();
        if (hasAdvanced) {
            progressMs = nowMs();
            partition.notifyProgressListeners();
        }
    }

    /** A partition leaves its windows when its ISR changes, so that its backlog does not delay the other partitions. */
    private void selectWindows() {
        List<Integer> isr = partition.isClosed() || isUnderMinIsr
                ? List.of()
                : replicas.state().isr();
        if (!isr.equals(windowIsr)) {
            windowIsr = isr;
            windows = isr.size() > 1 ? backpressure().windowsOf(Set.copyOf(isr)) : null;
            reservations.failAll(ErrorCode.NONE, "");
            backpressure().admitWaiting();
        }
    }

    private void updateAcksOneWindow() {
        Backpressure.Windows shared = windows;
        ReplicationWindow selected = shared != null && replicas.needsFollowers() ? shared.acksOne() : null;
        if (selected != acksOneWindow) {
            acksOneWindow = selected;
            oldBacklog = Long.MAX_VALUE;
            acksOneReservations.failAll(ErrorCode.NONE, "");
        }
        if (selected != null && (oldBacklog > 0 || acksOneReservations.size() > 0)) {
            long end = watermarks.flushedEnd();
            long copied = replicas.offsetOfEnoughReplicas(end);
            oldBacklog = Math.min(oldBacklog, end - copied);
            acksOneReservations.completeUpTo(copied + oldBacklog);
        }
    }

    Backpressure.@Nullable Windows windows() {
        return windows;
    }

    /** Returns null if no follower limits the producers with {@code acks=1}. */
    @Nullable
    ReplicationWindow acksOneWindow() {
        return acksOneWindow;
    }

    Backpressure backpressure() {
        return services.backpressure();
    }

    private void completeWaiting() {
        appends.completeUpTo(watermarks.highWatermark());
        reservations.completeUpTo(windows == null ? Long.MAX_VALUE : watermarks.highWatermark());
        if (deletions.size() > 0) {
            deletions.completeUpTo(replicas.lowWatermark(partition.startOffset()));
        }
        if (partition.isClosed()) {
            appends.failAll(ErrorCode.NOT_LEADER_OR_FOLLOWER, NOT_LEADER);
            deletions.failAll(ErrorCode.NOT_LEADER_OR_FOLLOWER, NOT_LEADER);
        } else if (isUnderMinIsr) {
            appends.onBelowMinIsr(this::describeUnderMinIsr);
        }
    }

    /** Returns whether fewer replicas are in sync than {@code min.insync.replicas} requires. */
    public boolean isUnderMinIsr() {
        return isUnderMinIsr;
    }

    /** Returns whether exactly as many replicas are in sync as {@code min.insync.replicas} requires. */
    public synchronized boolean isAtMinIsr() {
        PartitionImage state = replicas.state();
        return state.isr().size() == state.requiredInSync(replicas.minIsr());
    }

    /** Returns whether every replica that the controller could elect instead has fetched within the given time. */
    public synchronized boolean isFollowedWithin(long timeMs) {
        return replicas.isFollowedSince(nowMs() - timeMs);
    }

    synchronized String describeUnderMinIsr() {
        if (!replicas.awaitedFollowers().isEmpty()) {
            return "The brokers " + replicas.awaitedFollowers() + " failed while they joined the in-sync replicas of "
                    + partition + ". Start them, or move their replicas away.";
        }
        return "The in-sync replicas of " + partition + " are "
                + replicas.state().isr() + ", but min.insync.replicas is " + replicas.minIsr()
                + ". Start the brokers that are offline.";
    }

    /** Returns the newest state that the controller is known to have committed. */
    public synchronized PartitionImage state() {
        return replicas.state();
    }

    /** Returns whether a follower is in the ISR, or has all committed records and is therefore about to join it. */
    public synchronized boolean isInSync(int replicaId, long fetchOffset) {
        return fetchOffset >= watermarks.highWatermark()
                || replicas.state().isr().contains(replicaId);
    }

    /** Returns the id of the broker that a consumer in a rack should read an offset from (KIP-392). */
    public synchronized int nearestReplica(String rack, long offset) {
        return replicas.nearestReplica(rack, offset);
    }

    /** Returns the lowest offset from which a follower may continue without copying the log again. */
    public synchronized long lowestFetchOffset() {
        return replicas.lowestFetchOffset(nowMs());
    }

    /** Returns the number of appends that wait for the followers. */
    public synchronized int waitingAppends() {
        return appends.size();
    }

    private long nowMs() {
        return services.clockMs().getAsLong();
    }
}
