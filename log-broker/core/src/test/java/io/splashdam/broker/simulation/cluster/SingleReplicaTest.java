package io.splashdam.broker.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.partition.AppendRule;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tells the histories of partitions whose leader commits records alone. */
class SingleReplicaTest {
    @Test
    void aLateCopyOfARefusedRequestLosesNothingAlthoughTheLeaderIsAloneInSync() throws IOException {
        Script script = new Script(List.of(1, 2), 1, Map.of());
        script.isolate(2);
        script.commit("m1");
        script.reconnect();
        Runnable expansion = script.holdIsrRequest();
        script.isolate(2);
        script.controller.fence(2);
        expansion.run();
        script.cluster.time.runFor(100);

        assertThat(script.write(AppendRule.ACKS_ALL, "refused")).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);

        script.start(2);
        expansion.run();
        script.reconnect();
        script.awaitIsr(1, 2);
        script.commit("m2");
        assertThat(script.keysOn(2)).containsExactly("m1", "m2");
    }

    @Test
    void writesContinueUntilTheFirstCopyHasBeenInSync() {
        Script script = new Script(List.of(1), 2, Map.of());
        script.commit("alone");
        script.isolate(1);
        script.controller.reassign(script.partition.id, List.of(1, 2, 3));
        script.cluster.time.runFor(500);
        script.commit("while it is copied");
        script.reconnect();
        script.isolate(3);
        script.awaitIsr(1, 2);

        script.isolate(2);

        assertThat(script.write(AppendRule.ACKS_ALL, "only on 1"))
                .isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    }

    @Test
    void aWaitingAppendOutlastsAnIsrThatIsTooSmall() throws IOException {
        Script script = new Script(List.of(1, 2), 2, Map.of());
        script.isolate(2);
        script.cluster.time.after(20, () -> script.controller.fence(2));
        script.cluster.time.after(400, script::reconnect);

        script.commit("m1");

        assertThat(script.partition.state().partitionEpoch()).isEqualTo(2);
        assertThat(script.keysOn(2)).containsExactly("m1");
    }

    @Test
    void theFormerReplicaOfAMovedPartitionIsDeleted() {
        Script script = new Script(List.of(1), 2, Map.of());
        script.commit("m1");

        script.controller.reassign(script.partition.id, List.of(2));

        script.cluster.await("broker 1 has deleted its replica", () -> script.replica(1) == null);
        assertThat(script.partition.state().eligibleLeaders()).isEmpty();
    }
}
