package io.splashdam.shell.plot;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * The labelled values of an axis. The first and the last of them are the ends of the axis.
 *
 * @param values at least two, in ascending order
 */
record Ticks(Axis axis, List<Double> values) {
    private static final int MAX_INTERVALS = 6;
    private static final double ROUNDING_ERROR = 1e-9;

    /** Returns round values that enclose the range, which may be empty. */
    static Ticks enclosing(Axis axis, DoubleSummaryStatistics range) {
        double min = range.getCount() == 0 ? 1 : range.getMin();
        double max = range.getCount() == 0 ? 1 : range.getMax();
        return new Ticks(
                axis,
                switch (axis.scale()) {
                    case LINEAR -> linear(Math.min(0, min), Math.max(0, max));
                    case LOGARITHMIC -> logarithmic(min, max);
                    case PERCENTILE -> percentiles(min, max);
                });
    }

    /** Returns the position of a value, from 0 at the start of the axis to 1 at its end. */
    double fraction(double value) {
        double start = axis.transform(values.get(0));
        return (axis.transform(value) - start) / (axis.transform(values.getLast()) - start);
    }

    String label(double value) {
        return axis.scale() == Axis.Scale.PERCENTILE
                ? BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()
                : Numbers.brief(value);
    }

    private static List<Double> linear(double min, double max) {
        double end = min == max ? 1 : max;
        double least = (end - min) / MAX_INTERVALS;
        double step = roundValues(least, least * 10, 1, 2, 5).stream()
                .filter(value -> value >= least * (1 - ROUNDING_ERROR))
                .findFirst()
                .orElseThrow();
        List<Double> values = new ArrayList<>();
        long last = (long) Math.ceil(end / step - ROUNDING_ERROR);
        for (long index = (long) Math.floor(min / step); index <= last; index++) {
            values.add(index * step);
        }
        return values;
    }

    private static List<Double> logarithmic(double min, double max) {
        double end = Math.max(max, min * 2);
        return end / min <= 100 ? roundValues(min, end, 1, 2, 5) : roundValues(min, end, 1);
    }

    /** Returns the products of the factors and powers of ten, from the last one up to min to the first one from max. */
    private static List<Double> roundValues(double min, double max, int... factors) {
        List<Double> values = new ArrayList<>();
        for (int exponent = (int) Math.floor(Math.log10(min)); ; exponent++) {
            for (int factor : factors) {
                double value = BigDecimal.valueOf(factor, -exponent).doubleValue();
                if (value <= min) {
                    values.clear();
                }
                values.add(value);
                if (value >= max) {
                    return values;
                }
            }
        }
    }

    private static List<Double> percentiles(double min, double max) {
        List<Double> values = new ArrayList<>(min < 50 ? List.of(0.0, 50.0, 90.0) : List.of(50.0, 90.0));
        for (int digits = 0; values.getLast() < max - ROUNDING_ERROR; digits++) {
            values.add(BigDecimal.valueOf(100)
                    .subtract(BigDecimal.valueOf(1, digits))
                    .doubleValue());
        }
        return values;
    }
}
