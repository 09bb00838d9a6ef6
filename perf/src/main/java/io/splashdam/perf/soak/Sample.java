package io.splashdam.perf.soak;

import java.util.List;
import java.util.Map;

/**
 * Holds the figures of one interval. A quantity that could not be measured is NaN.
 *
 * @param minute the end of the interval, counted from the start of the load
 * @param loadAverage that of the whole machine, which shows whether other programs have disturbed the interval
 */
public record Sample(
        double minute,
        double recordsPerS,
        double loadAverage,
        Map<Quantity, Double> broker,
        Map<Quantity, Double> application) {
    static final List<String> PROCESSES = List.of("broker", "application");

    /** @param process one of {@link #PROCESSES} */
    double value(String process, Quantity quantity) {
        return (process.equals("broker") ? broker : application).getOrDefault(quantity, Double.NaN);
    }
}
