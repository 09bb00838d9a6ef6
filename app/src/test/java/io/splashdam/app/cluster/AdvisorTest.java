package io.splashdam.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.cluster.ClusterStatus.BrokerRow;
import io.splashdam.console.replicas.PartitionState;
import io.splashdam.console.replicas.Reassignment;
import io.splashdam.console.replicas.ThrottledReplicas;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class AdvisorTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final List<BrokerRow> brokers = new ArrayList<>(List.of(online(1, 1, 0), online(2, 1, 0), online(3, 1, 0)));
    private final Map<TopicPartition, Reassignment> running = new HashMap<>();
    private final List<ThrottledReplicas> throttles = new ArrayList<>();
    private final Map<String, Integer> minInSync = new HashMap<>();
    private final Set<Integer> stalled = new HashSet<>();
    private int voters = 3;

    @Test
    void evenClusterNeedsNoAdvice() {
        assertThat(kinds(status(1, ALL, ALL))).isEmpty();
    }

    @Test
    void grownClusterIsHealthyButLacksRedundancy() {
        voters = 1;

        ClusterStatus status = status(1, List.of(1), List.of(1));

        assertThat(status.problems()).isEmpty();
        assertThat(kinds(status)).containsExactly("one-replica", "few-voters");
    }

    @Test
    void electionIsAdvisedBeforeLeadersAreReassigned() {
        brokers.set(1, online(2, 4, 1L << 30));

        assertThat(status(2, ALL, ALL).skew()).isEqualTo(new Skew(100, 0, 200));
        assertThat(kinds(status(2, ALL, ALL))).containsExactly("not-preferred", "byte-skew");
        assertThat(kinds(status(1, ALL, ALL))).containsExactly("leader-skew", "byte-skew");
    }

    @Test
    void eachCauseOfMissingReplicasHasItsRemedy() {
        assertThat(kinds(status(1, ALL, List.of(1, 2)))).containsExactly("lagging");
        assertThat(kinds(status(1, List.of(1, 9), List.of(1)))).containsExactly("unknown-broker");
        brokers.set(2, new BrokerRow(3, "", null, ClusterStatus.FENCED, 0, 3, null));
        assertThat(kinds(status(1, ALL, List.of(1, 2)))).containsExactly("broker-down");
        assertThat(kinds(status(-1, ALL, List.of()))).containsExactly("offline", "broker-down");
    }

    @Test
    void waitingIsNotAdvisedForABrokerWithoutProgress() {
        stalled.add(3);

        assertThat(kinds(status(1, ALL, List.of(1, 2)))).containsExactly("stalled");
    }

    @Test
    void partitionsBelowTheMinimumAreFlagged() {
        minInSync.put("t", 2);

        assertThat(status(1, ALL, List.of(1, 2)).underMinInSync()).isEmpty();
        assertThat(status(1, List.of(1), List.of(1)).underMinInSync()).isEmpty();
        assertThat(status(1, ALL, List.of(1)).problems()).contains("1 partition is below min.insync.replicas");
        assertThat(kinds(status(1, ALL, List.of(1)))).containsExactly("under-min-isr", "lagging", "lagging");
    }

    @Test
    void reassignmentIsNoProblemButItsThrottleMustNotRemain() {
        throttles.add(new ThrottledReplicas("t", ThrottledReplicas.FOLLOWERS, List.of("0:3")));
        assertThat(kinds(status(1, ALL, ALL))).containsExactly("throttled");

        running.put(new TopicPartition("t", 0), new Reassignment("t", 0, ALL, List.of(3), List.of()));
        assertThat(kinds(status(1, ALL, List.of(1, 2)))).containsExactly("reassigning");
        assertThat(status(1, ALL, List.of(1, 2)).problems()).isEmpty();
    }

    private ClusterStatus status(int leader, List<Integer> replicas, List<Integer> isr) {
        var members = ALL.stream()
                .map(id -> new QuorumStatus.Member(id, id <= voters ? "follower" : "observer", 0L, 0L))
                .toList();
        var quorum = new QuorumStatus(QuorumStatus.AVAILABLE, 1, 1, 1, members);
        var partition = new PartitionState("t", 0, leader, replicas, isr, List.of());
        return ClusterStatus.of(new Observation(
                "id", brokers, quorum, List.of(partition), running, throttles, minInSync, stalled, List.of()));
    }

    private static BrokerRow online(int id, long leaders, long bytes) {
        return new BrokerRow(id, "", null, ClusterStatus.ONLINE, leaders, 3, bytes);
    }

    private static List<String> kinds(ClusterStatus status) {
        return status.advice().stream().map(Advisor.Advice::kind).toList();
    }
}
