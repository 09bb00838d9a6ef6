package io.splashdam.kraft.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.kraft.formation.Formation.Join;
import io.splashdam.kraft.formation.Formation.Refuse;
import io.splashdam.kraft.formation.Formation.Step;
import io.splashdam.kraft.formation.Formation.Store;
import io.splashdam.kraft.formation.Formation.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class FormationTest {
    private static final long HOUR_MS = 3_600_000;

    /** A node that crashes keeps only what it has stored, so a crash is a missing answer or a step that is not stored. */
    @Test
    void nodesAgreeOnOneClusterDespiteCrashesAndOldAnswers() {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            Map<Integer, List<NodeIdentity>> history = new TreeMap<>();
            IntStream.of(1, 2, 3).forEach(id -> history.put(id, new ArrayList<>(List.of(empty(id, 1, 2, 3)))));
            while (!history.values().stream().allMatch(stored -> stored.get(0).isMember())) {
                stepOfRandomNode(history, random, seed);
            }
            NodeIdentity founder = history.get(1).get(0);
            for (List<NodeIdentity> stored : history.values()) {
                NodeIdentity node = stored.get(0);
                assertThat(node.clusterId()).as("seed %d", seed).isEqualTo(founder.clusterId());
                assertThat(node.founders())
                        .as("seed %d", seed)
                        .isEqualTo(founder.founders())
                        .containsEntry(node.nodeId(), node.directoryId());
            }
        }
    }

    private static void stepOfRandomNode(Map<Integer, List<NodeIdentity>> history, Random random, int seed) {
        int id = 1 + random.nextInt(3);
        Map<Integer, NodeStatus> answers = new TreeMap<>();
        history.forEach((other, stored) -> {
            if (other != id && random.nextInt(4) > 0) {
                answers.put(other, status(stored.get(random.nextInt(stored.size()))));
            }
        });
        Step step = Formation.next(status(history.get(id).get(0)), answers, () -> new Uuid(1, random.nextLong()));
        assertThat(step).as("seed %d", seed).isInstanceOfAny(Store.class, Wait.class);
        if (step instanceof Store store && random.nextBoolean()) {
            history.get(id).add(0, store.identity());
        }
    }

    @Test
    void emptiedMajorityDoesNotFoundASecondCluster() {
        NodeStatus self = status(empty(1, 1, 2, 3));
        NodeStatus emptied = status(empty(2, 1, 2, 3));
        assertThat(next(self, emptied)).isInstanceOf(Wait.class);
        assertThat(next(self, emptied, status(member(3, "a")))).isInstanceOf(Join.class);
    }

    @Test
    void founderWithAnotherDiskIsNotTheVoterThatItWas() {
        NodeIdentity self = empty(2, 1, 2, 3).withDirectoryId(Uuid::randomUuid);
        assertThat(next(status(self), status(member(1, "a")))).isInstanceOf(Join.class);
    }

    @Test
    void laterOfTwoNodesWithDifferentListsIsRefused() {
        var earlier = new NodeStatus(empty(1, 1, 2, 3), 0, 5_000, null);
        var later = new NodeStatus(empty(2, 1, 2), 0, 10, null);
        assertThat(next(earlier, later)).isInstanceOf(Wait.class);
        assertThat(((Refuse) next(later, earlier)).reason()).contains("=1@h:1,2@h:2 differs", "1@h:1,2@h:2,3@h:3");
    }

    @Test
    void newVoterMustListTheExistingOnes() {
        assertThat(next(status(empty(4, 1, 2, 3, 4)), status(member(1, "a")))).isInstanceOf(Join.class);
        assertThat(next(status(empty(4, 1, 4)), status(member(1, "a")))).isInstanceOf(Refuse.class);
    }

    @Test
    void clockThatIsAnHourOffIsRefused() {
        Step step = next(new NodeStatus(empty(1, 1, 2), HOUR_MS, 0, null), status(empty(2, 1, 2)));
        assertThat(((Refuse) step).reason()).contains("60 minutes ahead of the clock of node 2");
    }

    @Test
    void waitingMemberOnlyYieldsToAMajorityOfAnotherCluster() {
        var self = new NodeStatus(member(1, "a"), 0, 5_000, null);
        assertThat(next(self)).isInstanceOf(Store.class);
        assertThat(next(self, status(member(2, "b")))).isInstanceOf(Store.class);
        assertThat(next(status(member(2, "b")), self)).isInstanceOf(Refuse.class);
        assertThat(next(self, status(member(2, "b")), status(member(3, "a")))).isInstanceOf(Store.class);
        assertThat(next(self, status(member(2, "b")), status(member(3, "b")))).isInstanceOf(Refuse.class);
    }

    private static Step next(NodeStatus self, NodeStatus... peers) {
        return Formation.next(
                self,
                Stream.of(peers)
                        .collect(Collectors.toMap(peer -> peer.identity().nodeId(), peer -> peer)),
                Uuid::randomUuid);
    }

    private static NodeStatus status(NodeIdentity identity) {
        return new NodeStatus(identity, 0, 0, null);
    }

    static NodeIdentity empty(int id, int... voters) {
        return NodeIdentity.empty(id)
                .withControllers(IntStream.of(voters)
                        .boxed()
                        .collect(Collectors.toMap(voter -> voter, voter -> new Endpoint("CONTROLLER", "h", voter))));
    }

    static NodeIdentity member(int id, String clusterId) {
        return empty(id, 1, 2, 3)
                .withDirectoryId(() -> new Uuid(1, id))
                .inCluster(clusterId, Map.of(1, new Uuid(1, 1), 2, new Uuid(1, 2), 3, new Uuid(1, 3)));
    }
}
