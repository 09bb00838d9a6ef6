package io.splashdam.broker.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DemandTest {
    private final Demand demand = new Demand();

    @Test
    void rareReadsOfThreeNodesKeepPushesRare() {
        assertThat(demand.isRead(0)).isFalse();
        List.of(0, 2_400, 4_800, 10_000, 12_400, 14_800).forEach(demand::onRead);
        assertThat(demand.isRead(15_000)).isTrue();
        assertThat(demand.intervalMs(15_000)).isEqualTo(Demand.IDLE_INTERVAL_MS);
    }

    @Test
    void aBrowserMakesPushesFrequentUntilAMinuteAfterItsLastRead() {
        List.of(0, 2_000, 4_000, 6_000).forEach(demand::onRead);
        assertThat(demand.intervalMs(65_000)).isEqualTo(Demand.WATCHED_INTERVAL_MS);
        assertThat(demand.intervalMs(66_000)).isEqualTo(Demand.IDLE_INTERVAL_MS);
    }
}
