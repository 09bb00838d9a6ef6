package io.splashdam.streams.engine.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.metrics.InputLags.Lag;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class InputLagTest {
    private final InputLag lag = new InputLag(false);

    @Test
    void aBacklogIsAsOldAsItsNextRecord() {
        lag.advance(10, 1_000);
        assertThat(lag.measure(50, 9_000, 9_000)).isEqualTo(new Lag(40, 8_000));
        lag.advance(50, 2_000);
        assertThat(lag.measure(50, 9_500, 9_500)).isEqualTo(new Lag(0, 0));
    }

    @Test
    void oldEventTimesDoNotCountAfterTheReaderHasPassedAMeasuredEnd() {
        lag.advance(10, 1);
        lag.measure(20, 9_000, 9_000);
        lag.measure(30, 9_100, 9_100);
        lag.advance(25, 2);
        assertThat(lag.measure(40, 9_200, 9_200)).isEqualTo(new Lag(15, 140));
    }

    @Test
    void aLongBacklogBehindARepartitioningIsMeasuredWithoutTimestamps() {
        InputLag behind = new InputLag(true);
        behind.advance(0, 1);
        assertThat(behind.measure(1, 1_000, 1_000)).isEqualTo(new Lag(1, 0));
        for (long second = 2; second < 1000; second++) {
            behind.measure(second * second, second * 1000, second * 1000);
        }
        behind.advance(500 * 500, 2);
        assertThat(behind.measure(1_000_000, 1_000_000, 1_000_000).waitingMs()).isBetween(499_000L, 501_000L);
    }

    @Test
    void aTimestampInTheFutureDoesNotHideTheLag() {
        lag.advance(10, 1_000_000);
        lag.measure(20, 9_000, 9_000);
        assertThat(lag.measure(20, 9_700, 9_700)).isEqualTo(new Lag(10, 700));
    }

    @Test
    void aMeasurementDoesNotWaitForAClusterThatDoesNotRespond() {
        InputLags lags = new InputLags();
        lags.advance(new TopicPartition("in", 0), 0, 0);
        CompletableFuture<Map<TopicPartition, Long>> ends = new CompletableFuture<>();
        assertThat(lags.measure(partitions -> ends.join(), 1)).isEmpty();
        ends.complete(Map.of());
    }
}
