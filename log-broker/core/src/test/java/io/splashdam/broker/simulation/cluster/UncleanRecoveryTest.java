package io.splashdam.broker.simulation.cluster;

import static io.splashdam.broker.simulation.cluster.Machine.Failure.DISK_LOSS;
import static io.splashdam.broker.simulation.cluster.Machine.Failure.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.journal.LastHeader;
import io.splashdam.broker.simulation.DiskDamage;
import io.splashdam.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tells histories in which replica 2 is behind, and neither the last leader 1 nor replica 3 can be elected cleanly. */
class UncleanRecoveryTest {
    private final Script script = new Script(List.of(1, 2, 3), 2, Map.of());

    @BeforeEach
    void failOneAfterTheOther() {
        script.commit("a");
        script.cluster.time.runFor(1_500);
        script.fail(2, KILL);
        script.commit("b", "c");
        script.fail(3, KILL);
        script.fail(1, KILL);
    }

    @Test
    void theLastLeaderWaitsForAReplicaThatHasTheRecordsWhichItHasLost() throws IOException {
        startInDoubt(3);
        script.fail(3, KILL);
        script.fail(1, DISK_LOSS);
        script.start(1);
        script.start(2);
        script.cluster.time.runFor(10_000);
        assertThat(script.replica(1).isLeader()).isFalse();

        script.heal();

        assertThat(script.keysOn(1)).containsExactly("a", "b", "c");
    }

    @Test
    void anInterruptedHandoverIsRepeated() throws IOException {
        startInDoubt(3);
        script.fail(1, DISK_LOSS);
        script.start(2);
        script.start(1);
        Runnable late = script.holdIsrRequest();
        script.fail(1, KILL);
        late.run();

        script.heal();

        assertThat(script.keysOn(1)).containsExactly("a", "b", "c");
    }

    @Test
    void aDamagedSuccessorDoesNotSetItsLogAside() throws IOException {
        startInDoubt(3);
        script.replica(3).log().damage().report(0, "test");
        script.fail(1, DISK_LOSS);
        script.start(2);
        script.start(1);
        script.cluster.machine(1).setMetadataLag(2_000);

        script.heal();

        assertThat(script.keysOn(3)).containsExactly("a", "b", "c");
    }

    @Test
    void theLastLeaderLeadsWithoutAReplicaThatDoesNotReturnInTime() throws IOException {
        startInDoubt(3);
        script.fail(3, KILL);
        startInDoubt(1);

        script.cluster.time.runFor(300_000);

        script.awaitLeader(1);
        assertThat(script.keysOn(1)).containsExactly("a", "b", "c");
    }

    @Test
    void theOnlyEligibleReplicaHandsOverIfItIsIncomplete() throws IOException {
        startInDoubt(3);
        loseLog(1);

        script.heal();

        assertThat(script.keysOn(1)).containsExactly("a", "b", "c");
    }

    @Test
    void thePartitionStopsIfBothCopiesOfARecordMayBeLost() {
        script.fail(3, DISK_LOSS);
        loseLog(1);

        List.of(1, 2, 3).forEach(script::start);
        script.cluster.time.runFor(10_000);

        assertThat(script.partition.state().leader()).isNegative();
    }

    @Test
    void anEmptyLastLeaderReturnsAfterItsRepair() throws IOException {
        Script empty = new Script(List.of(1), 1, Map.of());
        empty.cluster.time.runFor(1_500);
        empty.fail(1, KILL);
        empty.cluster.machine(1).setDamaged(true);
        empty.cluster.machine(1).disk().lose("checkpoint");
        empty.start(1);

        empty.replica(1).log().damage().finishCut(true);
        empty.replica(1).log().damage().markComplete();
        empty.fail(1, KILL);
        empty.start(1);

        empty.awaitLeader(1);
    }

    @Test
    void anUncleanElectionEndsWithTheLongestLog() throws IOException {
        startInDoubt(3);
        script.start(2);

        script.controller.electUncleanLeader(script.partition.id);

        assertThat(script.partition.state().leader()).isEqualTo(2);
        script.awaitLeader(3);
        script.heal();
        assertThat(script.keysOn(2)).containsExactly("a", "b", "c");
    }

    @Test
    void aReplicaLeadsItselfIfItsSuccessorDoesNotReturnInTime() {
        startInDoubt(3);
        script.start(2);
        script.partition.onUncleanRequest();
        script.controller.electUncleanLeader(script.partition.id);
        Runnable late = script.holdIsrRequest();
        script.fail(3, DISK_LOSS);
        script.fail(1, DISK_LOSS);
        late.run();

        script.cluster.time.runFor(300_000);

        script.awaitLeader(2);
    }

    /** The last journal entry looks torn, but the segment has its batch. */
    private void startInDoubt(int broker) {
        SimulatedDisk disk = script.cluster.machine(broker).disk();
        DiskDamage.Place last = DiskDamage.newestEntry(disk);
        disk.flip(last.path(), last.position(), 1);
        disk.lose(LastHeader.PATH);
        script.start(broker);
        assertThat(script.partition.state().eligibleLeaders()).doesNotContain(broker);
    }

    private void loseLog(int broker) {
        script.cluster.machine(broker).setDamaged(true);
        script.cluster.machine(broker).disk().lose("logs/t-0");
    }
}
