package io.splashdam.broker.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.Features;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.log.TopicIdPartition;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CatchUpTest {
    private static final TopicIdPartition REPLICA = new TopicIdPartition(new UUID(1, 2), "t", 0);
    private static final ClusterImage BEHIND = image(List.of(1, 2), List.of(2), 2);

    private final CatchUp catchUp = new CatchUp(List.of(REPLICA));

    @Test
    void replicaCountsUntilItHasBeenInSyncOnce() {
        assertThat(catchUp.remaining(BEHIND)).containsExactly(REPLICA);
        assertThat(catchUp.remaining(image(List.of(1, 2), List.of(1, 2), 2))).isEmpty();
        assertThat(catchUp.remaining(BEHIND)).isEmpty();
    }

    @Test
    void offlinePartitionCountsOnceItHasALeader() {
        assertThat(catchUp.remaining(image(List.of(1, 2), List.of(), PartitionImage.NO_LEADER)))
                .isEmpty();
        assertThat(catchUp.remaining(BEHIND)).containsExactly(REPLICA);
    }

    @Test
    void replicaThatHasMovedAwayDoesNotCount() {
        assertThat(catchUp.remaining(image(List.of(2), List.of(2), 2))).isEmpty();
    }

    private static ClusterImage image(List<Integer> replicas, List<Integer> isr, int leader) {
        var topic = new TopicImage(
                REPLICA.topicId(), "t", Map.of(), List.of(new PartitionImage(replicas, isr, leader, 0, 0)));
        return ClusterImage.ofCluster(
                "c", 1, new Membership(0, Map.of(), 1), List.of(topic), Map.of(), Map.of(), new Features(Map.of(), 0));
    }
}
