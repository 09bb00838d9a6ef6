package io.splashdam.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicationThrottleTest {
    private long nowMs = -5_000;
    private final ReplicationThrottle throttle = new ReplicationThrottle(() -> nowMs);

    @ParameterizedTest
    @CsvSource({"1, 1, 0", "3, 1, 0", "3, 2000000, 0", "20, 1, 0", "2, 1, 600"})
    void brokersShareWhatInSyncReplicasLeave(int brokers, int batchBytes, int inSyncBytesPerMs) {
        throttle.setRate(1_000_000);
        long[] bytes = new long[brokers];
        long[] dueMs = new long[brokers];
        int requests = 0;
        for (nowMs = 0; nowMs < 300_000; nowMs++) {
            throttle.record(inSyncBytesPerMs, true);
            for (int id = 0; id < brokers; id++) {
                if (nowMs >= dueMs[id]) {
                    int granted = throttle.grant(id);
                    int sent = granted == 0 ? 0 : Math.max(granted, batchBytes);
                    throttle.record(sent, false);
                    bytes[id] += sent;
                    dueMs[id] = granted == 0 ? nowMs + Math.min(500, throttle.delayMs(id)) : nowMs;
                    requests++;
                }
            }
        }

        for (long each : bytes) {
            assertThat(each).isCloseTo(300_000L * (1_000 - inSyncBytesPerMs) / brokers, withinPercentage(10));
        }
        assertThat(throttle.totalBytes()).isCloseTo(300_000_000L, withinPercentage(1));
        assertThat(requests / 300 / brokers).as("requests per second").isLessThan(40);
    }

    @Test
    void brokerThatDoesNotReturnLosesItsTurn() {
        throttle.setRate(1_000);
        assertThat(throttle.grant(1)).isZero();
        nowMs += throttle.delayMs(2);

        throttle.record(throttle.grant(2), false);

        assertThat(throttle.totalBytes()).isEqualTo(200);
        assertThat(throttle.delayMs(2)).isEqualTo(100);
    }

    @Test
    void creditAndTheDebtOfInSyncReplicasAreLimited() {
        throttle.setRate(1_000);
        nowMs += 3_600_000;
        assertThat(throttle.grant(1)).isEqualTo(1_000);

        throttle.record(Integer.MAX_VALUE, true);

        assertThat(throttle.delayMs(1)).isEqualTo(10_100);
    }

    @Test
    void newRateAppliesAtOnce() {
        throttle.record(1 << 30, false);
        throttle.setRate(0);
        assertThat(throttle.grant(1)).isZero();
        throttle.record(1_000_000, false);
        throttle.setRate(1_000_000);
        assertThat(throttle.delayMs(1)).isEqualTo(1_100);
        throttle.setRate(ReplicationThrottle.UNLIMITED);
        assertThat(throttle.grant(1)).isEqualTo(Integer.MAX_VALUE);
    }
}
