package io.splashdam.perf.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TallyTest {
    private final Tally tally = new Tally("test", "Test", "records", false, false);

    @Test
    void aMetricOfOnlyTheFirstPairHasOneValue() {
        addPair(Map.of(Metric.RATE, 1.0, Metric.START, 5.0));
        addPair(Map.of(Metric.RATE, 2.0));

        assertThat(tally.result().figure(Metric.START)).contains(new Figure(Metric.START, List.of(5.0), List.of(5.0)));
    }

    @Test
    void aMetricWithAGapHasNoValues() {
        addPair(Map.of(Metric.START, 5.0));
        addPair(Map.of());
        addPair(Map.of(Metric.START, 6.0));

        assertThat(tally.result().figures()).containsExactly(new Figure(Metric.START, List.of(), List.of()));
    }

    private void addPair(Map<Metric, Double> figures) {
        tally.add(true, Result.Setup.UNKNOWN, figures);
        tally.add(false, Result.Setup.UNKNOWN, figures);
    }
}
