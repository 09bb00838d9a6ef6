package io.splashdam.perf.scale;

import io.splashdam.shell.measure.Footprint;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.LinkedHashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * Holds the figures for one size.
 *
 * @param figures by the names of {@link Figure}; one that could not be measured is missing
 * @param limit names the limit that was reached at this size, or is empty
 */
public record Point(int size, Map<String, Double> figures, String limit) {
    private static final MathContext FOUR_DIGITS = new MathContext(4);

    /** Returns a figure, or NaN if it is missing. */
    public double value(Figure figure) {
        return figures.getOrDefault(figure.toString(), Double.NaN);
    }

    /** Collects the figures of a point. Not thread-safe. */
    static final class Builder {
        private final Map<String, Double> figures = new LinkedHashMap<>();

        Builder put(Figure figure, double value) {
            if (Double.isFinite(value)) {
                figures.put(
                        figure.toString(),
                        BigDecimal.valueOf(value).round(FOUR_DIGITS).doubleValue());
            }
            return this;
        }

        Builder putLatencies(Histogram latenciesUs) {
            return put(Figure.P50_MS, latenciesUs.getValueAtPercentile(50) / 1e3)
                    .put(Figure.P99_MS, latenciesUs.getValueAtPercentile(99) / 1e3);
        }

        /** @param excludedMb the part of the heap that belongs to the measurement */
        Builder putMemory(Footprint footprint, double excludedMb) {
            return put(Figure.RESIDENT_MB, footprint.residentMb() - excludedMb)
                    .put(Figure.LIVE_HEAP_MB, footprint.liveHeapMb() - excludedMb);
        }

        Point build(int size, String limit) {
            return new Point(size, figures, limit);
        }
    }
}
