package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.ProgressListener;
import io.splashdam.broker.share.delivery.Acknowledgement;
import io.splashdam.broker.share.delivery.Demand;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Hands the records of one share partition to the fetches that wait for them, in the order of their arrival. Follows
 * the changes of the partition's leader. Owned by the share thread; any thread may call {@link #onProgress}.
 */
final class PartitionQueue implements ProgressListener {
    private final ShareContext context;
    private final SharePartitionKey key;

    /** The user whose session was the first one. The records in flight count towards this user's share. */
    private final Owner owner;

    private final Consumer<PartitionQueue> whenUnused;
    private final Set<WaitingFetch> waiting = new LinkedHashSet<>();
    private final AtomicBoolean isUpdateScheduled = new AtomicBoolean();

    private volatile boolean hasWaiting;
    private int sessionCount;

    /** Null unless this broker leads the partition. */
    private @Nullable ServedPartition served;

    PartitionQueue(ShareContext context, SharePartitionKey key, Owner owner, Consumer<PartitionQueue> whenUnused) {
        this.context = context;
        this.key = key;
        this.owner = owner;
        this.whenUnused = whenUnused;
    }

    SharePartitionKey key() {
        return key;
    }

    /** Called when a session begins to include the partition. */
    void join() {
        sessionCount++;
        if (served != null) {
            served.checkForReset();
        }
    }

    /** Called when a session no longer includes the partition. */
    void leave() {
        sessionCount--;
        scheduleUpdate();
    }

    CompletableFuture<ErrorCode> acknowledge(String memberId, List<Acknowledgement> acknowledgements) {
        followLeader();
        return served == null
                ? CompletableFuture.completedFuture(context.errorOfMissing(key))
                : served.acknowledge(memberId, acknowledgements);
    }

    void releaseAll(String memberId) {
        if (served != null) {
            served.releaseAll(memberId);
        }
    }

    /** Adds a fetch to the end of the queue, and loads the state if that is necessary. */
    void add(WaitingFetch fetch) {
        waiting.add(fetch);
        hasWaiting = true;
        followLeader();
        if (served != null) {
            served.load();
        }
    }

    void remove(WaitingFetch fetch) {
        waiting.remove(fetch);
        hasWaiting = !waiting.isEmpty();
    }

    /** Offers the available records to the waiting fetches. */
    void serve() {
        if (hasWaiting && hasRecords()) {
            for (WaitingFetch fetch : List.copyOf(waiting)) {
                fetch.tryComplete();
                if (!hasRecords()) {
                    return;
                }
            }
        }
    }

    private boolean hasRecords() {
        return served != null && served.hasRecords();
    }

    /** Returns whether this broker leads the partition. */
    boolean isLed() {
        return served != null;
    }

    /** Returns why the partition cannot be served, or NONE. */
    ErrorCode error() {
        return served == null ? context.errorOfMissing(key) : served.error();
    }

    /** Returns the records that a member would acquire now, or null if there are none. */
    @Nullable
    Offer offer(Demand demand, int maxBytes, boolean mayExceed) {
        return served == null ? null : served.offer(demand, maxBytes, mayExceed);
    }

    @Override
    public void onProgress(Partition partition) {
        if (hasWaiting || partition.isClosed()) {
            scheduleUpdate();
        }
    }

    private void scheduleUpdate() {
        if (isUpdateScheduled.compareAndSet(false, true)) {
            context.thread().execute(this::update);
        }
    }

    private void update() {
        isUpdateScheduled.set(false);
        followLeader();
        if (served == null) {
            List.copyOf(waiting).forEach(WaitingFetch::tryComplete);
        }
        serve();
        if (sessionCount == 0 && (served == null || served.isIdle())) {
            detach();
            whenUnused.accept(this);
        }
    }

    /** Starts again from the stored state in each leader epoch, because another broker may have changed it. */
    private void followLeader() {
        Partition leader = context.partitions().leader(key.topicId(), key.partition());
        Partition open = leader == null || leader.isClosed() ? null : leader;
        if (served != null && served.leader() != open) {
            detach();
        }
        if (served == null && open != null) {
            served = new ServedPartition(context, key, open, owner, this::scheduleUpdate);
            open.addProgressListener(this);
            if (hasWaiting) {
                served.load();
            }
        }
    }

    private void detach() {
        ServedPartition previous = served;
        served = null;
        if (previous != null) {
            previous.leader().removeProgressListener(this);
            previous.close();
        }
    }
}
