package io.splashdam.broker.follower;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.follower.LeaderConnection.Fetched;
import io.splashdam.broker.follower.LeaderConnection.Position;
import io.splashdam.broker.follower.LeaderConnection.Records;
import io.splashdam.broker.log.Deletions;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.replication.ReplicationThrottle;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.broker.ring.AppendTask;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Fetches partitions that one broker leads and this broker follows. The next request is sent when the records of the
 * previous one are flushed, because its offsets acknowledge them. A replica is dropped when its partition is closed.
 *
 * <p>Idle replicas keep their positions. They are visited when the leader has news for them, when the metadata changes,
 * and once in each {@code replica.fetch.wait.max.ms} (docs/internals/design/cluster.md).
 *
 * <p>Methods are synchronized, because network threads, the ring and the scheduler call them in turns. None blocks.
 */
public final class ReplicaFetcher {
    private static final RepeatLog log = RepeatLog.of(ReplicaFetcher.class);

    private final int leaderId;
    private final Services services;
    private final Backoff backoff = new Backoff();

    private final Map<TopicIdPartition, Follower> followers = new LinkedHashMap<>();

    /** The replicas that the next request visits. */
    private final Map<TopicIdPartition, Follower> active = new LinkedHashMap<>();

    /** A replica that got records moves to the end, so that all get their share of a response. */
    private final Map<TopicIdPartition, Position> positions = new LinkedHashMap<>();

    private Set<TopicIdPartition> changed = new LinkedHashSet<>();
    private long fullVisitDueMs = Long.MIN_VALUE;

    private @Nullable LeaderConnection connection;
    private @Nullable Round round;

    /**
     * Holds what all fetchers of a broker share.
     *
     * @param connections opens a connection to the broker with the given id
     * @param ring appends the batches
     * @param scheduler runs retries and {@code adjuster}
     * @param adjuster changes the logs and adds their replicas again; it may block
     * @param throttle limits the replicas that are throttled and not in sync
     * @param isPaused tells whether a replica must not fetch now, because it would join the in-sync replicas
     * @param space limits what a replica appends while it has segments that were set aside
     * @param maxWaitMs {@code replica.fetch.wait.max.ms}
     */
    public record Services(
            IntFunction<LeaderConnection> connections,
            Ring ring,
            Scheduler scheduler,
            Consumer<List<LogAdjustment>> adjuster,
            ReplicationThrottle throttle,
            Predicate<Partition> isPaused,
            Space space,
            int maxWaitMs) {}

    /** Grants disk space. */
    public interface Space {
        /** Returns whether this many bytes may be appended to a log. Does not block. */
        boolean tryTake(PartitionLog log, int bytes);
    }

    /** Creates a fetcher without replicas. */
    public ReplicaFetcher(int leaderId, Services services) {
        this.leaderId = leaderId;
        this.services = services;
    }

    /**
     * Adds a replica. Call {@link #wakeUp} after the last one.
     *
     * @param minFetchOffset see {@link LogAdjustment#minFetchOffset}; normally 0
     */
    public synchronized void add(Partition partition, long minFetchOffset) {
        followers.put(partition.log().id(), new Follower(partition, minFetchOffset));
        visitAll();
        backoff.reset();
        if (round != null && round.pendingSteps == 0) {
            // The leader holds the current request while it has no records, and a new leader commits nothing meanwhile.
            disconnect();
        }
    }

    /** Makes the next request visit all replicas. Must be called after any of them has been closed. */
    public synchronized void visitAll() {
        fullVisitDueMs = Long.MIN_VALUE;
    }

    /** Sends the next request, unless one is in progress. The next request visits all replicas. */
    public synchronized void wakeUp() {
        visitAll();
        if (round == null) {
            fetch();
        }
    }

    private void fetch() {
        long waitMs = updatePositions();
        if (followers.isEmpty()) {
            disconnect();
            return;
        }
        Round next = new Round();
        round = next;
        if (positions.isEmpty()) {
            services.scheduler().schedule(waitMs, () -> finish(next));
            return;
        }
        if (connection == null) {
            connection = services.connections().apply(leaderId);
        }
        next.expectedMs = services.scheduler().nowMs() + waitMs;
        connection.fetch(positions, changed, (int) waitMs, next);
        // Clearing would take as long as the set has ever been large.
        changed = new LinkedHashSet<>();
    }

    /** Reports a leader that is silent, long before the request times out. Called regularly. */
    public synchronized void tick() {
        long nowMs = services.scheduler().nowMs();
        if (round != null
                && round.pendingSteps == 0
                && round.expectedMs < nowMs
                && backoff.onWaiting(round.expectedMs, nowMs)) {
            report("all", "the leader does not respond");
        }
    }

    /** Leaves the positions of the replicas that may fetch now. Returns the time until the next request is due. */
    private long updatePositions() {
        long nowMs = services.scheduler().nowMs();
        long waitMs = services.maxWaitMs();
        if (nowMs >= fullVisitDueMs) {
            fullVisitDueMs = nowMs + waitMs;
            active.putAll(followers);
        }
        int shareBytes = throttledShareBytes();
        for (Follower each : List.copyOf(active.values())) {
            waitMs = Math.min(waitMs, visit(each, each.isThrottled() ? shareBytes : Integer.MAX_VALUE, nowMs));
        }
        return waitMs;
    }

    /** Updates or withdraws the position of a replica. Returns the time after which a delayed one may fetch. */
    private long visit(Follower follower, int maxBytes, long nowMs) {
        TopicIdPartition id = follower.partition().log().id();
        long delayMs = Math.max(backoff.remainingMs(nowMs), follower.backoff().remainingMs(nowMs));
        if (follower.partition().isClosed()) {
            remove(id);
        } else if (services.isPaused().test(follower.partition())) {
            withdraw(id);
        } else if (delayMs > 0 || maxBytes == 0) {
            withdraw(id);
            return delayMs > 0 ? delayMs : Math.max(1, services.throttle().delayMs(leaderId));
        } else {
            Position position = follower.position(maxBytes, nowMs);
            if (!position.equals(positions.put(id, position))) {
                changed.add(id);
            }
            if (follower.isIdle()) {
                active.remove(id);
            }
        }
        return Long.MAX_VALUE;
    }

    private void withdraw(TopicIdPartition id) {
        if (positions.remove(id) != null) {
            changed.add(id);
        }
    }

    private void remove(TopicIdPartition id) {
        followers.remove(id);
        active.remove(id);
        withdraw(id);
    }

    /** Returns how many bytes each throttled replica may fetch now. */
    private int throttledShareBytes() {
        int throttled = 0;
        for (Follower each : active.values()) {
            throttled += each.isThrottled() ? 1 : 0;
        }
        int grantedBytes = throttled == 0 ? 0 : services.throttle().grant(leaderId);
        return grantedBytes == 0 ? 0 : Math.max(1, grantedBytes / throttled);
    }

    private synchronized void finish(Round finished) {
        if (round == finished) {
            round = null;
            fetch();
        }
    }

    private void disconnect() {
        round = null;
        if (connection != null) {
            connection.close();
            changed.clear();
            connection = null;
        }
    }

    private synchronized void handleFailure(Round failed, String reason) {
        if (round == failed) {
            if (backoff.onFailure(services.scheduler().nowMs())) {
                report("all", reason);
            }
            followers.values().forEach(Follower::onUnanswered);
            disconnect();
            wakeUp();
        }
    }

    /** Delays only the partition that has caused the failure. */
    private synchronized void handleTooLarge(Round failed, TopicIdPartition id, String reason) {
        if (round == failed) {
            Follower follower = followers.get(id);
            if (follower != null) {
                delay(follower, reason);
            }
            disconnect();
            wakeUp();
        }
    }

    private synchronized void handleResponse(
            Round answered, Map<TopicIdPartition, Fetched> partitions, Runnable release) {
        if (round != answered) {
            release.run();
            return;
        }
        backoff.reset();
        answered.release = release;
        answered.pendingSteps = 1;
        List<LogAdjustment> adjustments = new ArrayList<>();
        partitions.forEach((id, fetched) -> {
            Follower follower = followers.get(id);
            if (follower != null && !follower.partition().isClosed()) {
                active.put(id, follower);
                act(answered, follower, decide(follower, fetched), adjustments);
            }
        });
        if (!adjustments.isEmpty()) {
            services.scheduler().schedule(0, () -> services.adjuster().accept(adjustments));
        }
        finishStep(answered);
    }

    /** An unexpected error in one partition must not fail the response for the others. */
    private Follower.Action decide(Follower follower, Fetched fetched) {
        try {
            return follower.decide(fetched, services.scheduler().nowMs());
        } catch (RuntimeException e) {
            return new Follower.Retry(e.toString());
        }
    }

    private void act(Round current, Follower follower, Follower.Action action, List<LogAdjustment> adjustments) {
        switch (action) {
            case Follower.Append append -> append(current, follower, append.records());
            case Follower.Adjust adjust -> {
                remove(follower.partition().log().id());
                adjustments.add(adjust.adjustment());
            }
            case Follower.Retry retry -> delay(follower, retry.reason());
            case Follower.UseAside _ -> {
                current.pendingSteps++;
                services.scheduler().schedule(0, () -> salvage(current, follower));
            }
        }
    }

    private void salvage(Round current, Follower follower) {
        try {
            onSalvaged(current, follower, Salvage.read(follower.partition()));
        } catch (IOException e) {
            delay(follower, FailureText.of(e));
        } finally {
            finishStep(current);
        }
    }

    private synchronized void onSalvaged(Round current, Follower follower, ByteBuffer batches) {
        Partition partition = follower.partition();
        if (batches.hasRemaining() && !partition.isClosed()) {
            follower.onSalvaged();
            append(
                    current,
                    follower,
                    new Records(batches, partition.highWatermark(), partition.startOffset(), Deletions.UNKNOWN));
        } else {
            delay(follower, "the leader cannot read offset " + partition.flushedEnd());
        }
    }

    private synchronized void append(Round current, Follower follower, Records records) {
        if (!records.batches().hasRemaining()) {
            onCopied(current, follower, records);
            return;
        }
        Partition partition = follower.partition();
        if (!partition.log().deletions().isStored()) {
            current.pendingSteps++;
            services.scheduler().schedule(0, () -> storeAndAppend(current, follower, records));
            return;
        }
        if (!services.space().tryTake(partition.log(), records.batches().remaining())) {
            delay(
                    follower,
                    "the disk is almost full, and the *.aside files in "
                            + partition.log().directory()
                            + " may be the last sound copy; free space, start the other replicas, or move these files away");
            return;
        }
        withdraw(partition.log().id());
        current.pendingSteps++;
        AppendCallback callback = new AppendCallback() {
            @Override
            public void onAppended(long baseOffset, long logAppendTimeMs) {
                onCopied(current, follower, records);
                finishStep(current);
            }

            @Override
            public void onRejected(ErrorCode error, String message) {
                delay(follower, message);
                // If the disk is full, the leader's deletions must still free space here.
                takeOffsets(current, partition, records);
                finishStep(current);
            }
        };
        services.ring()
                .submit(() -> services.ring().tryAppend(partition, records.batches(), AppendRule.COPY, callback));
    }

    private void storeAndAppend(Round current, Follower follower, Records records) {
        try {
            if (follower.partition().log().deletions().store()) {
                append(current, follower, records);
            } else {
                delay(follower, "the checkpoint cannot be written");
            }
        } catch (IOException e) {
            delay(follower, FailureText.of(e));
        } finally {
            finishStep(current);
        }
    }

    private synchronized void onCopied(Round current, Follower follower, Records leaders) {
        follower.backoff().reset();
        takeOffsets(current, follower.partition(), leaders);
    }

    private synchronized void takeOffsets(Round current, Partition partition, Records leaders) {
        partition.followHighWatermark(leaders.highWatermark());
        long startOffset = Math.min(leaders.logStartOffset(), partition.highWatermark());
        if (startOffset > partition.startOffset()) {
            current.pendingSteps++;
            services.ring().run(new AppendTask() {
                @Override
                public void run(long nowMs) {
                    if (!partition.isClosed()) {
                        partition.advanceStartOffset(startOffset);
                    }
                }

                @Override
                public void onFlushed() {
                    finishStep(current);
                }
            });
        }
    }

    private synchronized void finishStep(Round current) {
        if (--current.pendingSteps == 0) {
            current.release.run();
            finish(current);
        }
    }

    private synchronized void delay(Follower follower, String reason) {
        if (follower.backoff().onFailure(services.scheduler().nowMs())) {
            report(follower.partition().toString(), reason);
        }
    }

    private void report(String partition, String reason) {
        log.warn(EventLine.of("replica.fetch.failing")
                .with("partition", partition)
                .with("leader", leaderId)
                .with("reason", reason)
                .toString());
    }

    /** One request with the appends of its response, or a pause while all replicas are delayed. */
    private final class Round implements LeaderConnection.Callback {
        /** The operations in the ring that the next request waits for; 0 until the response has arrived. */
        private int pendingSteps;

        /** When the response is due at the latest. */
        private long expectedMs = Long.MAX_VALUE;

        private Runnable release = () -> {};

        @Override
        public void onResponse(Map<TopicIdPartition, Fetched> partitions, Runnable releaseBatches) {
            handleResponse(this, partitions, releaseBatches);
        }

        @Override
        public void onFailure(String reason) {
            handleFailure(this, reason);
        }

        @Override
        public void onTooLarge(TopicIdPartition id, String reason) {
            handleTooLarge(this, id, reason);
        }
    }
}
