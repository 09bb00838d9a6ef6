package io.splashdam.kraft.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class LeaderImbalanceTest {
    @Test
    void thresholdAppliesToEachBrokerAndOnlyInSyncReplicasAreElected() {
        var imbalance = new LeaderImbalance();
        for (int number = 0; number < 10; number++) {
            imbalance.add(new TopicPartition("a", number), 1, number < 1 ? 3 : 1, true);
            imbalance.add(new TopicPartition("b", number), 2, number < 2 ? 3 : 2, number != 0);
        }

        assertThat(imbalance.above(0)).hasToString("[a-0, b-1]");
        assertThat(imbalance.above(10)).hasToString("[b-1]");
        assertThat(imbalance.above(20)).isEmpty();
    }
}
