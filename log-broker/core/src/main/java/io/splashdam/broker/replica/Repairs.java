package io.splashdam.broker.replica;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.follower.LogAdjustment;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.segment.AsideFiles;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Partition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes damaged replicas through the steps of {@link LogDamage}. Called under the lock of {@link Replication}.
 *
 * <ol>
 *   <li>The replica steps aside. A leader does so only if another replica with all committed records can take over.
 *   <li>The damaged segment and all later ones are renamed to {@code *.aside}. A compacted log is set aside entirely.
 *   <li>The replica copies the records from the leader, and continues that copy after an interruption. It does not lead
 *       meanwhile, not even after a restart or in an unclean election.
 * </ol>
 */
public final class Repairs {
    private static final Logger log = LoggerFactory.getLogger(Repairs.class);

    /** Longer than an election. */
    private static final long BLOCKED_MS = 10_000;

    private final LogDirectory directory;
    private final StepAside stepAside;
    private final RepairSpace space;

    /** Since when each log has been waiting for another leader. {@code Long.MAX_VALUE} once that has been logged. */
    private final Map<PartitionLog, Long> blockedSinceMs = new HashMap<>();

    Repairs(LogDirectory directory, StepAside stepAside) {
        this.directory = directory;
        this.stepAside = stepAside;
        space = new RepairSpace(directory, stepAside::hasTwoOtherCopies);
    }

    /** Returns what limits the copies. It may be used without the lock. */
    RepairSpace space() {
        return space;
    }

    /**
     * Returns whether a replica may skip damage. It would otherwise differ from a replica that the controller prefers.
     */
    public static boolean isLastCopy(TopicIdPartition id, ClusterImage image) {
        PartitionImage state = Objects.requireNonNull(Replicas.assignmentOf(id, image));
        int self = image.nodeId();
        List<Integer> electable = state.isr().isEmpty() ? state.eligibleLeaders() : state.isr();
        return (state.leader() == PartitionImage.NO_LEADER || state.leader() == self)
                && (electable.isEmpty() || electable.contains(self));
    }

    /** Advances the repair of each replica, and returns the logs that must be cut now. */
    List<LogAdjustment> advance(List<Partition> replicas, long nowMs) {
        List<LogAdjustment> cuts = new ArrayList<>();
        List<Partition> unsound = new ArrayList<>();
        blockedSinceMs
                .keySet()
                .removeIf(each -> each.isDeleted() || each.damage().isSound());
        for (Partition each : replicas) {
            LogDamage damage = each.log().damage();
            if ((!damage.isSound() || !damage.isStored()) && !each.log().isFailed() && !directory.isFailed()) {
                try {
                    advance(each, cuts);
                } catch (IOException e) {
                    // Appends and checkpoints report a full or failed disk. The next tick tries again.
                    log.debug("Could not continue the repair of {}: {}", each, FailureText.of(e));
                }
                unsound.add(each);
                stepAside.wakeUp();
                reportIfBlocked(each, nowMs);
            }
        }
        try {
            space.update(unsound);
        } catch (IOException e) {
            log.debug("Could not free space for repairs: {}", FailureText.of(e));
        }
        return cuts;
    }

    private void reportIfBlocked(Partition replica, long nowMs) {
        if (stepAside.hasOtherLeader(replica)) {
            blockedSinceMs.remove(replica.log());
        } else if (nowMs - BLOCKED_MS >= blockedSinceMs.computeIfAbsent(replica.log(), any -> nowMs)) {
            blockedSinceMs.put(replica.log(), Long.MAX_VALUE);
            log.warn(EventLine.of("repair.blocked")
                    .with("partition", replica)
                    .with("offline", !replica.isLeader())
                    .with("reason", replica.log().damage().reason())
                    .with(
                            "remedy",
                            "no other replica is known to have all records; start all brokers; if that does not"
                                    + " help, follow the event leader.undecided of a replica, or see splashdam repair --help")
                    .toString());
        }
    }

    private void advance(Partition replica, List<LogAdjustment> cuts) throws IOException {
        LogDamage damage = replica.log().damage();
        damage.store();
        // StepAside gets an image first. A leader resigns, also as a coordinator, only when that has been applied.
        if (damage.isDamaged() && !replica.isLeader() && stepAside.isRelieved(replica)) {
            // Recovery recognizes an interrupted cut by a checkpoint that ends there, so no older one may.
            directory.checkpointer().checkpoint(replica.log());
            stepAside.onCut(replica.log(), replica.endOffset());
            cuts.add(new LogAdjustment(replica, LogAdjustment.Kind.SET_ASIDE, damage.offset(), 0));
        } else if (damage.isIncomplete() && stepAside.isInSyncAgain(replica)) {
            directory.checkpointer().checkpoint(replica.log());
            AsideFiles.delete(directory.disk(), replica.log().directory());
            damage.markComplete();
            log.info(EventLine.of("replica.repaired").with("partition", replica).toString());
        }
    }
}
