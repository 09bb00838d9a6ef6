package io.splashdam.broker.replica;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.ReplicaSettings;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.replication.IsrChange;
import io.splashdam.broker.replication.IsrChannel;
import io.splashdam.broker.replication.LogComparison;
import io.splashdam.broker.replication.ReplicaLog;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes a partition without an eligible leader to the replica with the most records (docs/internals/design/damage.md).
 * The controller cannot be told whom to elect, so the replica that it elects adds its successor to the ISR, and steps
 * aside.
 *
 * <pre>
 *  elected uncleanly ──────► compares the logs ─► none is ahead ─────────────────────► leads
 *                                              └► one is ahead ──► becomes incomplete ─┐
 *  incomplete, and awaited ► compares the logs ─► one has all committed ─► is elected ─┴► hands over
 * </pre>
 *
 * <p>Called under the lock of {@link Replication}. Responses arrive on other threads, and the next tick uses them.
 */
final class UncleanRecovery {
    private static final Logger log = LoggerFactory.getLogger(UncleanRecovery.class);

    /** The time for an active broker to describe its log, and for the controller to accept a successor. */
    static final long RESPONSE_MS = 5_000;

    /** Each one forces a file. */
    private static final int MAX_HANDOVERS_PER_TICK = 100;

    private static final long INACTIVE = -1;

    private final DynamicBrokerConfig config;
    private final Peers peers;
    private final IsrChannel controller;
    private final StepAside stepAside;
    private final int self;

    /** The partitions that have had no leader since the previous process of this broker. */
    private final Set<TopicIdPartition> ledLast = new HashSet<>();

    private final Map<Partition, Attempt> attempts = new LinkedHashMap<>();
    private final Set<Integer> askedBrokers = ConcurrentHashMap.newKeySet();
    private ClusterImage image;
    private int handoversLeft;

    private record Response(long brokerEpoch, ReplicaLog log) {}

    UncleanRecovery(
            LocalStorage storage, ClusterImage registered, Peers peers, IsrChannel controller, StepAside stepAside) {
        this.config = storage.config();
        this.peers = peers;
        this.controller = controller;
        this.stepAside = stepAside;
        image = registered;
        self = registered.nodeId();
        for (Partition each : storage.partitions().all()) {
            if (stateOf(each).lastKnownEligibleLeaders().contains(self)) {
                ledLast.add(each.log().id());
            }
        }
    }

    /** Starts the recovery of a replica that does not lead, if the partition depends on it. */
    void consider(Partition replica, PartitionImage state) {
        if (state.isOnline()) {
            ledLast.remove(replica.log().id());
        }
        if (isNeeded(replica, state)) {
            attempts.computeIfAbsent(replica, Attempt::new);
        } else {
            stepAside.setHandingOver(replica.log(), false);
        }
    }

    private boolean isNeeded(Partition replica, PartitionImage state) {
        return state.leader() == self
                ? !replica.isLeader() && state.isr().size() == 1
                : state.awaits(self) && replica.log().damage().isIncomplete();
    }

    /** Advances all recoveries, and asks the other brokers for the logs that are not known yet. */
    void tick(ClusterImage current, long nowMs) {
        image = current;
        handoversLeft = MAX_HANDOVERS_PER_TICK;
        attempts.keySet().removeIf(each -> each.isClosed() || !isNeeded(each, stateOf(each)));
        Map<Integer, Map<TopicIdPartition, Attempt>> questions = new TreeMap<>();
        for (Attempt each : attempts.values()) {
            each.advance(nowMs);
            for (int broker : each.missing()) {
                questions
                        .computeIfAbsent(broker, any -> new HashMap<>())
                        .put(each.replica.log().id(), each);
            }
        }
        questions.forEach(this::ask);
    }

    private void ask(int broker, Map<TopicIdPartition, Attempt> asked) {
        long brokerEpoch = activeEpoch(broker);
        if (brokerEpoch == INACTIVE || !askedBrokers.add(broker)) {
            return;
        }
        Map<TopicIdPartition, Integer> leaderEpochs = new HashMap<>();
        asked.forEach((id, attempt) -> leaderEpochs.put(id, attempt.replica.leaderEpoch()));
        var _ = peers.logsOf(broker, leaderEpochs)
                .thenAccept(logs -> logs.forEach((id, found) ->
                        Objects.requireNonNull(asked.get(id)).responses.put(broker, new Response(brokerEpoch, found))))
                .whenComplete((done, failure) -> askedBrokers.remove(broker));
    }

    private long activeEpoch(int id) {
        BrokerImage broker = image.broker(id);
        return broker != null && broker.isActive() ? broker.epoch() : INACTIVE;
    }

    private PartitionImage stateOf(Partition replica) {
        return Objects.requireNonNull(Replicas.assignmentOf(replica.log().id(), image));
    }

    /** Holds the recovery of one partition in one leader epoch, during which no replica changes its log. */
    private final class Attempt {
        private final Partition replica;

        private final Map<Integer, Response> responses = new ConcurrentHashMap<>();
        private long startMs = Long.MAX_VALUE;
        private long chosenMs = Long.MIN_VALUE;
        private boolean hasReportedWait;
        private int reportedLogs;
        private @Nullable Map<Integer, Long> proposedIsr;
        private volatile boolean isProposing;

        Attempt(Partition replica) {
            this.replica = replica;
        }

        /** Returns the other replicas whose current process has not described its log. */
        List<Integer> missing() {
            return stateOf(replica).replicas().stream()
                    .filter(id -> id != self && !responses.containsKey(id))
                    .toList();
        }

        void advance(long nowMs) {
            startMs = Math.min(startMs, nowMs);
            PartitionImage state = stateOf(replica);
            responses.keySet().retainAll(state.replicas());
            responses.entrySet().removeIf(each -> each.getValue().brokerEpoch() != activeEpoch(each.getKey()));
            ReplicaSettings settings = ReplicaSettings.of(
                    config.current(),
                    Objects.requireNonNull(image.topic(replica.topicId())).configs());
            try {
                if (state.leader() == self) {
                    whileElected(state, settings, nowMs);
                } else {
                    whileAwaited(state, settings, nowMs);
                }
            } catch (IOException e) {
                // Appends and checkpoints report a full or failed disk.
                log.debug("Could not continue the recovery of {}: {}", replica, FailureText.of(e));
            }
            if (proposedIsr != null && !isProposing) {
                isProposing = true;
                controller.alterPartition(
                        new IsrChange(
                                replica.topicId(),
                                replica.number(),
                                state.leaderEpoch(),
                                state.partitionEpoch(),
                                proposedIsr),
                        result -> isProposing = false);
            }
        }

        private void whileElected(PartitionImage state, ReplicaSettings settings, long nowMs) throws IOException {
            LogDamage damage = replica.log().damage();
            if (damage.isIncomplete()) {
                // Without a successor it steps aside, so that an operator can elect another replica.
                stepAside.setHandingOver(replica.log(), nowMs < Math.max(startMs, chosenMs) + RESPONSE_MS);
                int successor = proposedIsr == null ? successor(state, settings) : self;
                if (successor != self && !mustWait(false, settings, nowMs)) {
                    damage.store();
                    choose(successor, nowMs);
                }
            } else if (proposedIsr == null && !mustWait(wasLastLeader(), settings, nowMs) && handoversLeft > 0) {
                int best = compare().mostAdvanced(wasLastLeader());
                if (best != self) {
                    handoversLeft--;
                    stepAside.setHandingOver(replica.log(), true);
                    // The proposal ends the recovery in the metadata, so a restart must not let this replica lead.
                    damage.reportBehind();
                }
                choose(best, nowMs);
            }
        }

        /** A replica that is only behind has been interrupted in its handover, or its successor has failed. */
        private void whileAwaited(PartitionImage state, ReplicaSettings settings, long nowMs) throws IOException {
            LogDamage damage = replica.log().damage();
            boolean awaitsOther =
                    !compare().candidates().containsAll(state.eligibleLeaders()) && !settings.allowsUncleanElection();
            boolean isDue = activeEpoch(self) != INACTIVE
                    && !(damage.isBehind() && (awaitsOther || mustWait(true, settings, nowMs)));
            boolean hasSuccessor = successor(state, settings) != self;
            stepAside.setHandingOver(replica.log(), isDue && hasSuccessor);
            if (isDue && !hasSuccessor && damage.isBehind() && handoversLeft-- > 0) {
                report(self);
                damage.markComplete();
                stepAside.wakeUp();
            } else if (isDue && !hasSuccessor && nowMs - startMs >= RESPONSE_MS) {
                reportChoices();
            }
        }

        /** Logs again when further replicas have responded. */
        private void reportChoices() {
            LogComparison comparison = compare();
            if (reportedLogs == comparison.logs().size()) {
                return;
            }
            reportedLogs = comparison.logs().size();
            String remedy = comparison.candidates().contains(comparison.longest())
                    ? "run splashdam elect-leaders --election-type unclean --topic " + replica.topic() + " --partition "
                            + replica.number()
                    : "stop broker " + comparison.longest()
                            + " and run splashdam repair --data there, because an unclean election would lose its later records";
            log.warn(EventLine.of("leader.undecided")
                    .with("partition", replica)
                    .with("logs", comparison.logs())
                    .with(
                            "remedy",
                            missing().isEmpty()
                                    ? remedy
                                    : "start the brokers " + missing() + "; if they are lost, " + remedy)
                    .toString());
        }

        /** Returns this broker if its incomplete replica has no successor. */
        private int successor(PartitionImage state, ReplicaSettings settings) {
            int requiredCopies = state.requiredInSync(settings.minInSyncReplicas());
            return replica.log().damage().isBehind()
                    ? compare().mostAdvanced(wasLastLeader())
                    : compare()
                            .withAllCommitted(state.replicas().size(), requiredCopies)
                            .orElse(self);
        }

        private boolean wasLastLeader() {
            return ledLast.contains(replica.log().id());
        }

        /** @param isForAll whether to wait for brokers that are down, because nobody has accepted a loss */
        private boolean mustWait(boolean isForAll, ReplicaSettings settings, long nowMs) {
            List<Integer> missing = missing();
            if (!isForAll || settings.allowsUncleanElection()) {
                return nowMs - startMs < RESPONSE_MS && missing.stream().anyMatch(id -> activeEpoch(id) != INACTIVE);
            }
            long timeoutMs = config.current().replication().uncleanRecoveryTimeoutMs();
            if (!hasReportedWait && !missing.isEmpty() && nowMs - startMs >= RESPONSE_MS) {
                hasReportedWait = true;
                log.warn(EventLine.of("leader.recovering")
                        .with("partition", replica)
                        .with("waiting.for", missing)
                        .with("unclean.recovery.timeout.ms", timeoutMs)
                        .with(
                                "remedy",
                                "start these brokers, which may have records that this one has lost,"
                                        + " or set unclean.leader.election.enable=true")
                        .toString());
            }
            return nowMs - startMs < timeoutMs && !missing.isEmpty();
        }

        private LogComparison compare() {
            SortedMap<Integer, ReplicaLog> logs = new TreeMap<>(Map.of(self, replica.describeLog()));
            responses.forEach((id, response) -> logs.put(id, response.log()));
            return new LogComparison(self, logs);
        }

        /** The controller refuses a successor that has restarted since its response (KIP-903). */
        private void choose(int leader, long nowMs) {
            Map<Integer, Long> isr = new LinkedHashMap<>(Map.of(self, IsrChange.ANY_EPOCH));
            isr.computeIfAbsent(
                    leader, id -> Objects.requireNonNull(responses.get(id)).brokerEpoch());
            proposedIsr = isr;
            chosenMs = nowMs;
            report(leader);
        }

        private void report(int leader) {
            LogDamage damage = replica.log().damage();
            log.warn(EventLine.of("leader.chosen")
                    .with("partition", replica)
                    .with("leader", leader)
                    .with("may.have.lost.records", damage.isBehind() || !damage.isIncomplete())
                    .with("logs", compare().logs())
                    .toString());
        }
    }
}
