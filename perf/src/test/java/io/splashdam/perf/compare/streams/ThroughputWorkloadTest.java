package io.splashdam.perf.compare.streams;

import static io.splashdam.perf.compare.streams.ThroughputWorkload.isWarm;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ThroughputWorkloadTest {
    @Test
    void aJvmIsWarmAfterTwoRunsWithoutAGain() {
        assertThat(isWarm(List.of(30.0, 30.0))).isFalse();
        assertThat(isWarm(List.of(30.0, 20.0, 21.0))).isFalse();
        assertThat(isWarm(List.of(30.0, 20.0, 21.0, 15.0))).isFalse();
        assertThat(isWarm(List.of(30.0, 20.0, 21.0, 19.5))).isTrue();
    }
}
