package io.splashdam.broker.simulation.cluster;

import static io.splashdam.broker.partition.AppendRule.ACKS_ALL;
import static io.splashdam.broker.simulation.cluster.Machine.Failure.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.record.BatchBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lets the replicas 1 and 2 remove tombstones and transaction markers while replica 3 is away. */
class AbsentReplicaTest {
    private final Script script =
            new Script(List.of(1, 2, 3), 2, Map.of("cleanup.policy", "compact", "delete.retention.ms", "100"));

    @Test
    void aDeletedKeyDoesNotReturnAfterRestartsAndElections() throws IOException {
        missCompactedRecords();
        assertThat(script.keysOn(2)).doesNotContain("deleted");
        script.fail(1, KILL);

        script.heal();

        assertThat(script.keysOn(3)).contains("kept").doesNotContain("deleted");
    }

    @Test
    void anAbortedRecordIsNotCommittedByALaterMarker() throws IOException {
        script.writeInTransaction(0, "aborted");
        script.fail(3, KILL);
        script.endTransaction(0, false);
        script.writeInTransaction(1, "committed");
        script.endTransaction(1, true);
        // A new leader epoch keeps no markers for a follower that has not fetched in it.
        script.elect(2);
        compactRepeatedly();

        script.heal();

        assertThat(script.keysOn(3)).contains("committed").doesNotContain("aborted");
    }

    @Test
    @Tag("soak")
    void tombstonesAreKeptOnlyForAWhileAfterTheLastFetchOfAFollower() throws IOException {
        script.commit("deleted", "kept");
        script.isolate(3);
        script.write(ACKS_ALL, new BatchBuilder(), "deleted", null);
        compactRepeatedly();
        assertThat(script.keysOn(1)).containsOnlyOnce("deleted");

        script.cluster.time.runFor(600_000);
        compactRepeatedly();

        assertThat(script.keysOn(1)).doesNotContain("deleted");
        script.heal();
        assertThat(script.keysOn(3)).contains("kept").doesNotContain("deleted");
    }

    @Test
    void aFollowerThatHasMissedNothingKeepsItsLog() {
        script.commit("kept");
        compactRepeatedly();
        script.fail(3, KILL);
        script.commit("later");

        script.heal();

        assertThat(script.replica(3).log().truncator().count()).isZero();
    }

    @Test
    void aReassignmentThatEndsWithACopiedReplicaElectsIt() throws IOException {
        missCompactedRecords();
        script.controller.reassign(script.partition.id, List.of(3));

        script.heal();

        assertThat(script.partition.state().isr()).containsExactly(3);
        assertThat(script.keysOn(3)).contains("kept").doesNotContain("deleted");
    }

    private void missCompactedRecords() {
        script.commit("deleted", "kept");
        script.fail(3, KILL);
        script.write(ACKS_ALL, new BatchBuilder(), "deleted", null);
        compactRepeatedly();
        script.elect(2);
    }

    private void compactRepeatedly() {
        for (int round = 0; round < 5; round++) {
            script.commit("other", "other", "other");
            script.cluster.time.runFor(3_000);
        }
    }
}
