package io.splashdam.pipeline.internal.benchmark;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Chooses the rates that lead to the highest one with a steady lag. Pure.
 *
 * <p>Some fractions of an estimate always run, because the plot needs them, and because a disturbed low rate must not end the search.
 * The search then rises until the lag grows, and halves the gap until it is at most 10 %.
 */
final class RateSearch {
    private static final List<Double> FRACTIONS = List.of(0.25, 0.5, 0.75, 0.95);
    private static final double MIN_RISE = 1.2;
    private static final double MAX_RISE = 2;
    private static final double PRECISION = 1.1;
    private static final int MAX_TRIALS = 16;
    private static final MathContext DIGITS = new MathContext(3);

    private RateSearch() {}

    /** Returns the next rate, or nothing at the end of the search. */
    static OptionalDouble next(double estimate, List<Trial> trials) {
        if (trials.size() < FRACTIONS.size()) {
            return rounded(estimate * FRACTIONS.get(trials.size()));
        }
        double steady = best(trials).map(Trial::rate).orElse(0.0);
        OptionalDouble tooHigh = trials.stream()
                .mapToDouble(Trial::rate)
                .filter(rate -> rate > steady)
                .min();
        if (trials.size() >= MAX_TRIALS || tooHigh.orElse(Double.MAX_VALUE) <= steady * PRECISION) {
            return OptionalDouble.empty();
        }
        // The more the estimate has turned out to be too low, the larger are the steps.
        double rise = Math.max(MIN_RISE, Math.min(MAX_RISE, steady / estimate));
        return rounded(tooHigh.isPresent() ? (steady + tooHigh.getAsDouble()) / 2 : steady * rise);
    }

    /** Returns the highest rate with a steady lag. */
    static Optional<Trial> best(List<Trial> trials) {
        return trials.stream().filter(Trial::steady).max(Comparator.comparingDouble(Trial::rate));
    }

    private static OptionalDouble rounded(double rate) {
        return OptionalDouble.of(BigDecimal.valueOf(rate).round(DIGITS).doubleValue());
    }
}
