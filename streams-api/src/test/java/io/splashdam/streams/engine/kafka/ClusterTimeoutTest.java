package io.splashdam.streams.engine.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClusterTimeoutTest {
    private final ClusterTimeout clusterTimeout = new ClusterTimeout(60_000, 0);

    @Test
    void aClusterThatSaysNothingForAWhileIsAsked() {
        assertThat(clusterTimeout.nextAction(9_999)).isEqualTo(ClusterTimeout.Action.WAIT);
        assertThat(clusterTimeout.nextAction(10_000)).isEqualTo(ClusterTimeout.Action.PROBE);
        clusterTimeout.onResponse(10_001);
        assertThat(clusterTimeout.nextAction(19_000)).isEqualTo(ClusterTimeout.Action.WAIT);
    }

    @Test
    void whoDoesNotAnswerIsAskedAgainUntilTheTimeoutIsOver() {
        clusterTimeout.onProbeFailed(12_000);
        assertThat(clusterTimeout.nextAction(16_000)).isEqualTo(ClusterTimeout.Action.WAIT);
        assertThat(clusterTimeout.nextAction(17_000)).isEqualTo(ClusterTimeout.Action.PROBE);
        clusterTimeout.onProbeFailed(59_000);
        assertThat(clusterTimeout.nextAction(60_000)).isEqualTo(ClusterTimeout.Action.STOP);
        assertThat(clusterTimeout.sinceResponseMs(60_000)).isEqualTo(60_000);
    }

    @Test
    void whoWasNotAskedIsNotGivenUp() {
        assertThat(clusterTimeout.nextAction(100_000)).isEqualTo(ClusterTimeout.Action.PROBE);
    }
}
