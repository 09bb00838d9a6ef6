package io.splashdam.broker.replica;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicChanges;
import io.splashdam.broker.follower.Scheduler;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.replication.AsideChannel;
import io.splashdam.broker.replication.AsideRules;
import io.splashdam.broker.replication.AsideRules.Condition;
import io.splashdam.broker.replication.AsideRules.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Takes replicas that are damaged or hindered out of the in-sync replicas and the elections, and brings them back
 * (docs/internals/design/damage.md).
 *
 * <p>Thread-safe. It uses neither the disk, nor the ring, nor the lock of {@link Replication}, so it works while those
 * hang. For the same reason its scheduler must not run anything else.
 */
public final class StepAside {
    private static final long RETRY_MS = 250;

    /** A leader that hands a partition over has done so after this time. */
    private static final long HANDOVER_MS = 2 * UncleanRecovery.RESPONSE_MS;

    private final Partitions partitions;
    private final AsideChannel controller;
    private final Scheduler scheduler;
    private final List<Cause> causes = new CopyOnWriteArrayList<>();
    private final Map<PartitionLog, Copy> copies = new HashMap<>();
    private final Set<PartitionLog> wereAside = new HashSet<>();
    private final Set<PartitionLog> handingOver = new HashSet<>();
    private final Map<Partition, Long> ledSinceMs = new HashMap<>();
    private ClusterImage image;
    private boolean isScheduled;

    /** Represents a reason to step aside, until it ends. */
    final class Cause {
        private final Condition condition;

        private Cause(Condition condition) {
            this.condition = condition;
        }

        /** Lets the replicas return as soon as they are in sync. */
        void end() {
            causes.remove(this);
            wakeUp();
        }
    }

    /**
     * The leader may add a replica to the ISR because of a fetch from before its log was cut. Being in sync therefore
     * proves nothing, unless the log has its former length, or has been removed from the ISR once more.
     */
    private static final class Copy {
        private long formerEnd = Long.MAX_VALUE;
        private boolean isLeaving = true;
    }

    public StepAside(Partitions partitions, ClusterImage image, AsideChannel controller, Scheduler scheduler) {
        this.partitions = partitions;
        this.image = image;
        this.controller = controller;
        this.scheduler = scheduler;
    }

    /** Gives up all roles wherever another replica can lead, and stops fetching. For a disk or thread that hangs. */
    Cause withdraw() {
        return begin(new Cause(Condition.HINDERED));
    }

    /** Gives up the leadership wherever another replica can lead. The replicas follow and may be in sync meanwhile. */
    Cause resign() {
        return begin(new Cause(Condition.FOLLOWING));
    }

    private Cause begin(Cause cause) {
        causes.add(cause);
        wakeUp();
        return cause;
    }

    /** Returns whether a follower must not fetch. Takes no lock. */
    boolean isPaused(Partition follower) {
        return follower.log().damage().isDamaged() || (!causes.isEmpty() && byCauses() == Condition.HINDERED);
    }

    private Condition byCauses() {
        Condition worst = Condition.SOUND;
        for (Cause each : causes) {
            if (each.condition.compareTo(worst) > 0) {
                worst = each.condition;
            }
        }
        return worst;
    }

    /** Takes over new metadata, possibly before the replicas have their new roles. */
    synchronized void onImage(ClusterImage next) {
        boolean isAffected = TopicChanges.between(image, next).changed().stream()
                .flatMap(topic -> topic.assignment().stream())
                .anyMatch(state -> state.asideReplicas().contains(next.nodeId()));
        image = next;
        if (isAffected) {
            wakeUp();
        }
    }

    /** Compares all replicas with the metadata soon, and repeatedly until nothing is left to do. */
    synchronized void wakeUp() {
        if (!isScheduled) {
            isScheduled = true;
            scheduler.schedule(0, this::check);
        }
    }

    /** Has one request in flight, so that requests rarely overtake each other. */
    private synchronized void check() {
        List<TopicIdPartition> leaving = new ArrayList<>();
        List<TopicIdPartition> returning = new ArrayList<>();
        copies.keySet().removeIf(log -> log.isDeleted() || log.damage().isSound());
        wereAside.removeIf(PartitionLog::isDeleted);
        handingOver.removeIf(PartitionLog::isDeleted);
        ledSinceMs.keySet().removeIf(Partition::isClosed);
        isScheduled = !causes.isEmpty();
        for (Partition each : partitions.all()) {
            AsideRules rules = rulesOf(each);
            Step step = rules == null ? Step.NONE : nextStep(each, rules);
            if (step != Step.NONE) {
                (step == Step.LEAVE ? leaving : returning).add(each.log().id());
                isScheduled = true;
            }
        }
        if (isScheduled) {
            send(leaving, true, () -> send(returning, false, () -> scheduler.schedule(RETRY_MS, this::check)));
        }
    }

    private Step nextStep(Partition replica, AsideRules rules) {
        if (rules.isAside()) {
            wereAside.add(replica.log());
        }
        boolean isUsed = replica.endOffset() > 0 || replica.log().damage().hasBeenInSync();
        return rules.next(conditionOf(replica, rules), isUsed, wereAside.contains(replica.log()));
    }

    private void send(List<TopicIdPartition> replicas, boolean isAside, Runnable then) {
        int count = Math.min(replicas.size(), AsideChannel.MAX_REPLICAS);
        if (count == 0) {
            then.run();
        } else {
            controller.setAside(
                    replicas.subList(0, count),
                    isAside,
                    () -> send(replicas.subList(count, replicas.size()), isAside, then));
        }
    }

    private @Nullable AsideRules rulesOf(Partition replica) {
        PartitionImage state = Replicas.assignmentOf(replica.log().id(), image);
        return state == null || !state.replicas().contains(image.nodeId())
                ? null
                : new AsideRules(image.nodeId(), state, image::broker);
    }

    private Condition conditionOf(Partition replica, AsideRules rules) {
        LogDamage damage = replica.log().damage();
        if (!damage.isIncomplete()) {
            return damage.isDamaged() && !mayBeSuccessor(replica, rules) ? Condition.HINDERED : byCauses();
        }
        if (handingOver.contains(replica.log())) {
            return Condition.HANDING_OVER;
        }
        Copy copy = copies.computeIfAbsent(replica.log(), log -> new Copy());
        if (copy.isLeaving && !rules.isInSync()) {
            copy.formerEnd = 0;
        }
        boolean isCopied = replica.flushedEnd() >= copy.formerEnd && !damage.isDamaged();
        copy.isLeaving = rules.isInSync() && !isCopied;
        return isCopied ? Condition.COPIED : Condition.INCOMPLETE;
    }

    /** A damaged log can be the longest one. It then must not rely on the leader, which is about to hand over to it. */
    private boolean mayBeSuccessor(Partition replica, AsideRules rules) {
        long nowMs = scheduler.nowMs();
        return replica.wasCompared()
                && rules.hasOtherLeader()
                && nowMs - ledSinceMs.computeIfAbsent(replica, any -> nowMs) < HANDOVER_MS;
    }

    /** Returns whether another broker leads the partition of a replica. */
    synchronized boolean hasOtherLeader(Partition replica) {
        AsideRules rules = rulesOf(replica);
        return rules != null && rules.hasOtherLeader();
    }

    /** Returns whether the partition of a replica has two other in-sync replicas. */
    synchronized boolean hasTwoOtherCopies(Partition replica) {
        AsideRules rules = rulesOf(replica);
        return rules != null && rules.hasTwoOtherCopies();
    }

    /** Returns whether another replica has taken over, so that the damaged part of a log may be set aside. */
    synchronized boolean isRelieved(Partition replica) {
        AsideRules rules = rulesOf(replica);
        return rules != null
                && rules.isAside()
                && !rules.isInSync()
                && rules.hasOtherLeader()
                && !mayBeSuccessor(replica, rules);
    }

    /** Sets whether an incomplete replica is to be elected, so that it can add a successor to the ISR. */
    synchronized void setHandingOver(PartitionLog log, boolean isHandingOver) {
        if (isHandingOver ? handingOver.add(log) : handingOver.remove(log)) {
            // It is then in the ISR without having copied anything.
            copies.remove(log);
            wakeUp();
        }
    }

    /** Notes that a log is about to be cut. */
    synchronized void onCut(PartitionLog log, long formerEnd) {
        Copy copy = new Copy();
        copy.formerEnd = formerEnd;
        copy.isLeaving = false;
        copies.put(log, copy);
    }

    /** Returns whether an incomplete replica has all committed records again. */
    synchronized boolean isInSyncAgain(Partition replica) {
        AsideRules rules = rulesOf(replica);
        return rules != null && conditionOf(replica, rules) == Condition.COPIED && rules.hasJoined();
    }

    /** Returns whether the controller would elect no incomplete replica. The broker stays fenced until then. */
    synchronized boolean isSafeToUnfence() {
        return partitions.all().stream()
                .filter(each -> each.log().damage().isIncomplete())
                .map(this::rulesOf)
                .allMatch(rules -> rules == null || rules.isAside());
    }
}
