package io.splashdam.broker.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DemandTest {
    private final Demand demand = new Demand();

    @Test
    void rareReadsOfThreeNodesKeepPushesRare() {
        assertThat(demand.isRead(0)).isFalse();
        List.of(0, 1_400, 2_800, 10_000, 11_400, 12_800).forEach(demand::onRead);
        assertThat(demand.isRead(13_000)).isTrue();
        assertThat(demand.intervalMs(13_000)).isEqualTo(Demand.IDLE_INTERVAL_MS);
    }

    @Test
    void aBrowserMakesPushesFrequentUntilAMinuteAfterItsLastRead() {
        List.of(0, 1_000, 2_000, 3_000, 4_000).forEach(demand::onRead);
        assertThat(demand.intervalMs(63_000)).isEqualTo(Demand.WATCHED_INTERVAL_MS);
        assertThat(demand.intervalMs(64_000)).isEqualTo(Demand.IDLE_INTERVAL_MS);
    }
}
