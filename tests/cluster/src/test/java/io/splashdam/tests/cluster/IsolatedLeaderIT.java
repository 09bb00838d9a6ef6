package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.ClusterImage;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/** A leader that may have been replaced must not tell an application where to continue. */
class IsolatedLeaderIT extends ClusterFixture {
    private static final int TIMEOUT_MS = 2_000;

    @Test
    void aLeaderWithoutControllerAndFollowersDoesNotReportStableOffsets() throws Exception {
        cluster.add(3, Product.SPLASHDAM, NodeProcess.Roles.BOTH, "offsets.topic.num.partitions=1")
                .start();
        Eventually.get("a coordinator", () -> groupOffsets(true));
        cluster.awaitSettled();
        Eventually.get("the end", () -> end(IsolationLevel.READ_COMMITTED));
        int leader = cluster.partitions().get(0).leaderId.orElseThrow();

        List<NodeProcess> others =
                cluster.brokers().stream().filter(node -> node.id() != leader).toList();
        // If they were killed one by one, the controller could still shrink the ISR.
        for (NodeProcess node : others) {
            node.pause();
        }
        others.forEach(node -> node.kill().join());

        Eventually.holds("only the unstable offsets are reported", () -> {
            groupOffsets(false).get();
            end(IsolationLevel.READ_UNCOMMITTED).get();
            assertThatThrownBy(groupOffsets(true)::get).hasCauseInstanceOf(TimeoutException.class);
            assertThatThrownBy(end(IsolationLevel.READ_COMMITTED)::get).hasCauseInstanceOf(TimeoutException.class);
        });
    }

    private KafkaFuture<?> groupOffsets(boolean isStable) {
        return cluster.admin()
                .listConsumerGroupOffsets(
                        "group",
                        new ListConsumerGroupOffsetsOptions()
                                .requireStable(isStable)
                                .timeoutMs(TIMEOUT_MS))
                .all();
    }

    private KafkaFuture<?> end(IsolationLevel isolation) {
        return cluster.admin()
                .listOffsets(
                        Map.of(new TopicPartition(ClusterImage.OFFSETS_TOPIC, 0), OffsetSpec.latest()),
                        new ListOffsetsOptions(isolation).timeoutMs(TIMEOUT_MS))
                .all();
    }
}
