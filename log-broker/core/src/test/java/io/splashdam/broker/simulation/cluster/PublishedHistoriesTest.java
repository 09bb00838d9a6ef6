package io.splashdam.broker.simulation.cluster;

import static io.splashdam.broker.simulation.cluster.Machine.Failure.DISK_LOSS;
import static io.splashdam.broker.simulation.cluster.Machine.Failure.KILL;
import static io.splashdam.broker.simulation.cluster.Machine.Failure.POWER_LOSS;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.partition.AppendRule;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Replays the histories in which earlier versions of Kafka's replication lost records or let logs diverge. */
class PublishedHistoriesTest {

    /** KIP-101, first scenario: the follower has an acknowledged record, but does not know that it is committed. */
    @Test
    void aRestartedFollowerKeepsTheRecordsAboveItsHighWatermark() throws IOException {
        Script script = new Script(List.of(1, 2), 2, Map.of());
        script.commit("m1", "m2");
        assertThat(script.replica(2).highWatermark()).isEqualTo(1);

        script.isolate(2);
        script.fail(2, KILL);
        script.start(2);
        script.fail(1, KILL);
        script.awaitLeader(2);
        script.heal();

        assertThat(script.keysOn(1)).containsExactly("m1", "m2");
    }

    /** KIP-101, second scenario: both machines fail, and the one with the shorter log returns first. */
    @Test
    void logsOfEqualLengthDoNotStayDifferentAfterBothReplicasFail() throws IOException {
        Script script = new Script(List.of(1, 2), 1, Map.of("unclean.leader.election.enable", "true"));
        script.commit("m1");
        script.fail(2, POWER_LOSS);
        script.commit("m2");
        script.fail(1, POWER_LOSS);

        script.start(2);
        script.awaitLeader(2);
        script.commit("m3");
        script.heal();

        assertThat(script.keysOn(1)).containsExactly("m1", "m3");
    }

    /** KIP-279: leaders change faster than followers truncate, so each replica has epochs that the other has never seen. */
    @Test
    void aFollowerTruncatesToTheLastEpochThatBothLogsHave() throws IOException {
        Script script = new Script(List.of(1, 2), 2, Map.of());
        script.commit("common");
        script.isolate(2);

        script.append("epoch 0");
        script.elect(2);
        script.append("epoch 1", "epoch 1");
        script.elect(1);
        script.append("epoch 2");
        script.elect(2);
        script.append("epoch 3");
        script.heal();

        assertThat(script.keysOn(1)).containsExactly("common", "epoch 1", "epoch 1", "epoch 3");
    }

    /** KIP-903: the follower loses its disk while the request that adds it to the ISR is on its way. */
    @Test
    void aReplicaDoesNotJoinTheIsrWithTheProgressOfItsPreviousProcess() throws IOException {
        Script script = new Script(List.of(1, 2), 1, Map.of());
        script.isolate(2);
        script.commit("m1");
        script.reconnect();
        Runnable expansion = script.holdIsrRequest();

        script.isolate(2);
        script.fail(2, DISK_LOSS);
        script.start(2);
        expansion.run();
        script.fail(1, KILL);

        assertThat(script.partition.state().leader()).isEqualTo(PartitionImage.NO_LEADER);
        script.heal();
        assertThat(script.keysOn(2)).containsExactly("m1");
    }

    /** KIP-966: the ISR shrinks to the leader, which then loses its records and returns first. */
    @Test
    void theLastReplicaStandingIsNotElectedAfterItHasLostRecords() throws IOException {
        Script script = new Script(List.of(1, 2, 3), 2, Map.of("durability", "os"));
        script.fail(3, KILL);
        script.commit("m1");
        script.fail(2, KILL);
        script.awaitIsr(1);
        assertThat(script.write(AppendRule.ACKS_ALL, "rejected")).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        script.append("invisible");
        assertThat(script.replica(1).highWatermark()).isEqualTo(1);

        script.fail(1, DISK_LOSS);
        script.start(1);
        script.start(3);

        assertThat(script.partition.state().leader()).isEqualTo(PartitionImage.NO_LEADER);
        script.heal();
        assertThat(script.keysOn(1)).containsExactly("m1");
    }
}
