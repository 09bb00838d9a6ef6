package io.splashdam.perf.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.perf.compare.Figure.Verdict;
import io.splashdam.perf.measure.Spread;
import java.util.List;
import org.junit.jupiter.api.Test;

class FigureTest {
    @Test
    void ratiosAreCalculatedWithinPairs() {
        var figure = new Figure(Metric.RATE, List.of(20.0, 300.0), List.of(10.0, 100.0));

        assertThat(figure.ratio()).isEqualTo(new Spread(2.5, 2, 3));
        assertThat(figure.verdict()).isEqualTo(Verdict.BETTER);
    }

    @Test
    void verdictDependsOnTheDirectionOfTheMetric() {
        List<Double> high = List.of(2.0, 3.0);
        List<Double> low = List.of(1.0, 1.0);

        assertThat(new Figure(Metric.P99, high, low).verdict()).isEqualTo(Verdict.WORSE);
        assertThat(new Figure(Metric.P99, low, high).verdict()).isEqualTo(Verdict.BETTER);
        assertThat(new Figure(Metric.RATE, low, high).verdict()).isEqualTo(Verdict.WORSE);
    }

    @Test
    void rangeThatIncludesOneIsUnclear() {
        assertThat(new Figure(Metric.RATE, List.of(9.0, 9.0, 1.0), List.of(1.0, 1.0, 1.0)).verdict())
                .isEqualTo(Verdict.UNCLEAR);
    }

    @Test
    void onePairProvesNothing() {
        assertThat(new Figure(Metric.RATE, List.of(9.0), List.of(1.0)).verdict())
                .isEqualTo(Verdict.SINGLE);
    }

    @Test
    void unknownAndZeroValuesHaveNoRatio() {
        assertThat(new Figure(Metric.BROKER_CPU, List.of(1.0), List.of()).ratio())
                .isNull();
        assertThat(new Figure(Metric.BROKER_CPU, List.of(0.0), List.of(1.0)).ratio())
                .isNull();
    }
}
