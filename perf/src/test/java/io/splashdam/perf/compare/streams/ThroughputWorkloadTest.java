package io.splashdam.perf.compare.streams;

import static io.splashdam.perf.compare.streams.ThroughputWorkload.isWarm;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ThroughputWorkloadTest {
    @Test
    void aJvmIsWarmAfterTwoRunsWithoutAGain() {
        assertThat(isWarm(List.of(30.0, 30.0), 0.1)).isFalse();
        assertThat(isWarm(List.of(30.0, 20.0, 21.0), 0.1)).isFalse();
        assertThat(isWarm(List.of(30.0, 20.0, 21.0, 15.0), 0.1)).isFalse();
        assertThat(isWarm(List.of(30.0, 20.0, 21.0, 19.5), 0.1)).isTrue();
        assertThat(isWarm(List.of(90.2, 33.2, 35.9, 33.8), 0.5)).isFalse();
    }
}
