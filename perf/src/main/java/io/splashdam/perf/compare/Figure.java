package io.splashdam.perf.compare;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.splashdam.perf.measure.Spread;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the values of one metric on both sides, in the order of the pairs. A list is empty if the metric is unknown on
 * that side. The ratio and the verdict are written to JSON for scripts, and are calculated again when it is read.
 */
@JsonIgnoreProperties(
        value = {"ratio", "verdict"},
        allowGetters = true)
public record Figure(Metric metric, List<Double> splashdam, List<Double> other) {

    /** What the ratios say about Splashdam. */
    public enum Verdict {
        /** Splashdam was better in every pair. */
        BETTER,
        /** Splashdam was worse in every pair. */
        WORSE,
        /** The range of the ratios includes 1. */
        UNCLEAR,
        /** There is only one ratio, so its range is unknown. */
        SINGLE,
        /** There is no ratio. */
        NONE
    }

    /**
     * Returns the summary of the ratios within the pairs: Splashdam's value divided by the other side's. Returns null
     * if a side has no values, or a value is zero because it is below the resolution of the measurement.
     */
    @JsonProperty("ratio")
    public @Nullable Spread ratio() {
        if (splashdam.isEmpty() || splashdam.size() != other.size() || splashdam.contains(0.0) || other.contains(0.0)) {
            return null;
        }
        return Spread.of(IntStream.range(0, splashdam.size())
                .mapToObj(pair -> splashdam.get(pair) / other.get(pair))
                .toList());
    }

    /** Returns which side was better. */
    @JsonProperty("verdict")
    public Verdict verdict() {
        Spread ratio = ratio();
        if (ratio == null) {
            return Verdict.NONE;
        }
        if (splashdam.size() == 1) {
            return Verdict.SINGLE;
        }
        if (ratio.min() <= 1 && ratio.max() >= 1) {
            return Verdict.UNCLEAR;
        }
        return (ratio.min() > 1) == metric.isHigherBetter() ? Verdict.BETTER : Verdict.WORSE;
    }
}
