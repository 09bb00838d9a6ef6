package io.splashdam.perf.measure;

import java.util.Collection;

/** Summarizes some measurements. The median of an even number of them is the mean of the two in the middle. */
public record Spread(double median, double min, double max) {

    /** Returns the summary of at least one value. */
    public static Spread of(Collection<Double> values) {
        double[] sorted = values.stream().mapToDouble(value -> value).sorted().toArray();
        int last = sorted.length - 1;
        return new Spread((sorted[last / 2] + sorted[(last + 1) / 2]) / 2, sorted[0], sorted[last]);
    }
}
