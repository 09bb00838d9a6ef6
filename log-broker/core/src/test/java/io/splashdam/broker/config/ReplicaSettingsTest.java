package io.splashdam.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicaSettingsTest {
    @Test
    void onlyTheListedReplicasOfThisBrokerAreThrottled() {
        ReplicaSettings settings = ReplicaSettings.of(
                BrokerConfig.of(Map.of("node.id", "10")),
                Map.of(
                        "leader.replication.throttled.replicas",
                        "0:10,1:1,02:010,99999999999999999999:10",
                        "follower.replication.throttled.replicas",
                        "*"));

        assertThat(IntStream.range(0, 4).filter(settings.isLeaderThrottled())).containsExactly(0, 2);
        assertThat(IntStream.range(0, 4).filter(settings.isFollowerThrottled())).hasSize(4);
    }
}
