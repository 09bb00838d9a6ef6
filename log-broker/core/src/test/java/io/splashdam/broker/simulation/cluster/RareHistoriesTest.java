package io.splashdam.broker.simulation.cluster;

import static io.splashdam.broker.simulation.cluster.Machine.Failure.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Replays histories that have revealed defects, and that few seeds contain. */
class RareHistoriesTest {

    @Test
    void aLateCopyOfARefusedRequestDoesNotAddAReplicaThatLacksRecords() {
        Script script = new Script(List.of(1, 2, 3), 2, Map.of());
        script.isolate(3);
        script.commit("m1");
        script.reconnect();
        Runnable expansion = script.holdIsrRequest();
        script.isolate(3);
        script.controller.fence(3);
        expansion.run();
        script.commit("m2");
        script.start(3);

        expansion.run();

        assertThat(script.partition.state().isr()).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void uncommittedRecordsAreTruncatedIfTheLeaderHasCopiedAGapInTheirPlace() throws IOException {
        Script script = withUncommittedRecordOnBroker1(Map.of("cleanup.policy", "compact"));
        script.commit("k", "k", "k", "k", "k", "k", "k", "k");
        script.cluster.await(
                "the log is compacted", () -> script.replica(2).log().cleanedTo() > 4);
        script.start(3);
        script.awaitIsr(2, 3);
        script.cluster.await(
                "broker 3 can be elected again",
                () -> script.partition.state().isr().contains(3)
                        && script.partition.state().asideReplicas().isEmpty());
        script.elect(3);

        script.heal();

        assertThat(script.keysOn(1)).contains("common", "k").doesNotContain("uncommitted");
    }

    @Test
    void uncommittedRecordsAreRemovedIfTheLeadersLogStartsRightAfterThem() throws IOException {
        Script script = withUncommittedRecordOnBroker1(Map.of());
        script.commit("deleted", "kept");
        script.deleteRecordsBelow(2);
        script.fail(2, KILL);
        script.start(2);
        script.awaitLeader(2);

        script.start(1);
        script.cluster.await("broker 1 has fetched", () -> script.replica(1).flushedEnd() == 3);
        script.isolate(1);
        script.fail(1, KILL);
        script.start(1);

        assertThat(script.keysOn(1)).containsExactly("kept");
    }

    /** Afterwards broker 2 leads, and the others are down. */
    private static Script withUncommittedRecordOnBroker1(Map<String, String> settings) {
        Script script = new Script(List.of(1, 2, 3), 1, settings);
        script.commit("common");
        script.isolate(1);
        script.append("uncommitted");
        script.fail(3, KILL);
        script.fail(1, KILL);
        script.reconnect();
        script.awaitIsr(2);
        return script;
    }

    @Test
    void aReplicaThatWasMovedAwayKeepsItsLogWhileItIsAnEligibleLeader() throws IOException {
        Script script = new Script(List.of(1, 2), 2, Map.of());
        script.commit("m1");
        script.fail(2, KILL);
        script.controller.reassign(script.partition.id, List.of(3, 2));
        script.awaitLeader(3);
        script.cluster.time.runFor(100);
        script.isolate(3);
        script.controller.reassign(script.partition.id, List.of(1, 2));

        script.fail(3, KILL);

        script.awaitLeader(1);
        assertThat(script.keysOn(1)).containsExactly("m1");
    }

    @Test
    void aKeptLogDoesNotJoinTheIsrBeforeItsBrokerKnowsThatItIsAssignedAgain() {
        Script script = new Script(List.of(1, 2), 2, Map.of());
        script.commit("m1");
        script.fail(2, KILL);
        script.controller.reassign(script.partition.id, List.of(3, 2));
        script.cluster.time.runFor(500);
        script.cluster.machine(1).setMetadataLag(5_000);
        script.start(2);
        script.awaitIsr(3, 2);

        script.controller.reassign(script.partition.id, List.of(3, 2, 1));
        script.cluster.time.runFor(2_000);

        assertThat(script.partition.state().isr()).containsExactlyInAnyOrder(2, 3);
    }

    @Test
    void aLogWithoutItsTopicIdIsNotTakenOverByANewTopicWithTheSameName() throws IOException {
        Script script = new Script(List.of(1, 2), 1, Map.of());
        script.commit("old");
        script.cluster.time.runFor(3_000);
        script.fail(2, KILL);
        script.cluster.machine(2).disk().delete("logs/t-0/partition.metadata");
        script.controller.deleteTopic(script.partition.id.topicId());
        script.controller.createTopic("t", Map.of("min.insync.replicas", "1"), List.of(List.of(1, 2)));

        script.start(2);

        assertThat(script.cluster.machine(2).disk().list("set-aside")).hasSize(1);
    }

    @Test
    void theFirstSegmentOfANewReplicaDoesNotExpireAtOnce() throws IOException {
        Script script = new Script(List.of(1), 1, Map.of());
        script.commit("deleted", "kept");
        script.deleteRecordsBelow(1);

        script.controller.reassign(script.partition.id, List.of(2));
        script.cluster.time.runFor(3_000);

        assertThat(script.keysOn(2)).containsExactly("kept");
    }
}
