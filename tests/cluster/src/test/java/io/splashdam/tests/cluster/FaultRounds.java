package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.MetadataResponse.PartitionMetadata;

/**
 * Kills or pauses one node in each round. All clients must make progress while it is down, and it must be in sync again
 * before the next round. Prints the distributions of the longest gap without acknowledgements.
 */
final class FaultRounds {
    /** The first three faults cover the three distributions, so that a short run has all of them. */
    private static final List<Fault> CYCLE = List.of(
            new Fault(Signal.KILL, Role.LEADER),
            new Fault(Signal.KILL, Role.LEADER_AND_CONTROLLER),
            new Fault(Signal.STOP, Role.LEADER),
            new Fault(Signal.KILL, Role.FOLLOWER),
            new Fault(Signal.STOP, Role.LEADER_AND_CONTROLLER),
            new Fault(Signal.KILL, Role.LEADER),
            new Fault(Signal.KILL, Role.LEADER_AND_CONTROLLER),
            new Fault(Signal.STOP, Role.FOLLOWER),
            new Fault(Signal.KILL, Role.FOLLOWER_AND_CONTROLLER),
            new Fault(Signal.KILL, Role.LEADER),
            new Fault(Signal.KILL, Role.LEADER_AND_CONTROLLER),
            new Fault(Signal.STOP, Role.FOLLOWER_AND_CONTROLLER));

    private enum Signal {
        KILL,
        STOP
    }

    /** The role of a node in the quorum and in the measured topic. Any node may also be a coordinator. */
    private enum Role {
        LEADER,
        FOLLOWER,
        LEADER_AND_CONTROLLER,
        FOLLOWER_AND_CONTROLLER;

        boolean isLeader() {
            return this == LEADER || this == LEADER_AND_CONTROLLER;
        }

        boolean isController() {
            return this == LEADER_AND_CONTROLLER || this == FOLLOWER_AND_CONTROLLER;
        }
    }

    private record Fault(Signal signal, Role role) {
        String distribution() {
            return signal == Signal.STOP ? "SIGSTOP" : "SIGKILL " + role;
        }
    }

    private final ProcessCluster cluster;
    private final Load load;
    private final Random random;
    private final Map<String, List<Long>> gapsMs = new TreeMap<>();

    FaultRounds(ProcessCluster cluster, Load load, long seed) {
        this.cluster = cluster;
        this.load = load;
        this.random = new Random(seed);
    }

    void run(int rounds) throws Exception {
        try {
            for (int round = 0; round < rounds; round++) {
                runRound(round + 1, CYCLE.get(round % CYCLE.size()));
            }
        } finally {
            System.out.println(
                    "longest gap without acknowledgements in ms, with " + new TreeMap<>(ProcessCluster.CLIENT_TIMES));
            gapsMs.forEach(FaultRounds::print);
        }
    }

    private void runRound(int round, Fault fault) throws Exception {
        NodeProcess victim = prepare(fault.role());
        System.out.printf(
                "%tT.%<tL round %d: SIG%s to %s, %s%n",
                System.currentTimeMillis(), round, fault.signal(), victim, fault.role());
        load.takeLongestGapMs();
        if (fault.signal() == Signal.KILL) {
            victim.kill().join();
        } else {
            victim.pause();
        }
        load.awaitProgress();
        long gapMs = load.takeLongestGapMs();
        System.out.printf("%tT.%<tL   gap %d ms%n", System.currentTimeMillis(), gapMs);
        gapsMs.computeIfAbsent(fault.distribution(), name -> new ArrayList<>()).add(gapMs);
        if (fault.signal() == Signal.STOP) {
            victim.resume();
        }
        cluster.start();
    }

    /** Returns a node that has the role. Starts again if the quorum has elected another leader in the meantime. */
    private NodeProcess prepare(Role role) {
        NodeProcess controller = cluster.awaitQuorum();
        NodeProcess victim = role.isController() ? controller : anyBrokerExcept(controller);
        moveLeaders(victim, role.isLeader());
        load.awaitProgress();
        return cluster.awaitQuorum().equals(controller) ? victim : prepare(role);
    }

    /** In a mixed cluster, the broker that has joined is chosen as often as the two possible voters together. */
    private NodeProcess anyBrokerExcept(NodeProcess controller) {
        List<NodeProcess> candidates = new ArrayList<>(cluster.brokers());
        candidates.remove(controller);
        cluster.brokers().stream().filter(node -> !node.isVoter()).forEach(candidates::add);
        return candidates.get(random.nextInt(candidates.size()));
    }

    /** Makes the victim the leader of one partition of the measured topic, or of none. Other topics get random leaders. */
    private void moveLeaders(NodeProcess victim, boolean isLeader) {
        long seed = random.nextLong();
        Eventually.holds("the leaders have moved", () -> {
            Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
            boolean isDone = true;
            for (PartitionMetadata partition : cluster.partitions()) {
                List<Integer> replicas = new ArrayList<>(new TreeSet<>(partition.replicaIds));
                Collections.shuffle(replicas, new Random(seed * partition.topicPartition.hashCode()));
                if (partition.topic().equals(IdempotentWriter.TOPIC)) {
                    replicas.remove(Integer.valueOf(victim.id()));
                    replicas.add(isLeader && partition.partition() == 0 ? 0 : 1, victim.id());
                }
                orders.put(partition.topicPartition, Optional.of(new NewPartitionReassignment(replicas)));
                isDone &= partition.leaderId.equals(Optional.of(replicas.get(0)));
            }
            if (!isDone) {
                cluster.admin().alterPartitionReassignments(orders).all().get();
                cluster.admin().electLeaders(ElectionType.PREFERRED, null).all().get();
            }
            assertThat(isDone).as("%s", cluster.partitions()).isTrue();
        });
        cluster.awaitSettled();
    }

    private static void print(String distribution, List<Long> gaps) {
        List<Long> sorted = gaps.stream().sorted().toList();
        System.out.printf(
                "  %-32s n=%d p50=%d p95=%d all=%s%n",
                distribution, sorted.size(), percentile(sorted, 50), percentile(sorted, 95), sorted);
    }

    static long percentile(List<Long> sorted, int percent) {
        return sorted.get((sorted.size() * percent + 99) / 100 - 1);
    }
}
