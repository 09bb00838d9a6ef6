package io.splashdam.perf.soak;

import io.splashdam.perf.measure.Spread;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares a quantity at the end of a run with the same quantity after the warm-up. The warm-up is the first sixth of
 * the run, and at least three minutes. The remaining samples are divided into thirds, and the medians of the first and
 * the last third are compared. Medians ignore single disturbed intervals.
 *
 * @param limit the highest value of {@code late} that does not count as growth
 */
public record Growth(String process, String quantity, double early, double late, double limit, Verdict verdict) {
    /** After this time, retention, compaction and the expiration of producers and groups remove as much as is added. */
    static final double MIN_WARM_UP_MINUTES = 3;

    private static final int MIN_SAMPLES_PER_THIRD = 2;

    /** The result of a comparison. */
    public enum Verdict {
        /** The late value is within the limit. */
        STEADY,
        /** The late value is above the limit. */
        GROWS,
        /** The run was too short, the quantity is not available on this system, or it is an ignored time. */
        NOT_JUDGED
    }

    /** Compares all quantities of both processes. */
    public static List<Growth> of(List<Sample> samples, boolean judgesTimes) {
        double warmUpMinutes = warmUpMinutes(samples);
        List<Sample> warm = samples.stream()
                .filter(sample -> sample.minute() > warmUpMinutes)
                .toList();
        int third = warm.size() / 3;
        List<Growth> all = new ArrayList<>();
        for (String process : Sample.PROCESSES) {
            for (Quantity quantity : Quantity.values()) {
                double early = median(warm.subList(0, third), process, quantity);
                double late = median(warm.subList(warm.size() - third, warm.size()), process, quantity);
                double limit = quantity.limit(early);
                Verdict verdict = late > limit ? Verdict.GROWS : Verdict.STEADY;
                if (Double.isNaN(early + late) || (quantity.isTime() && !judgesTimes)) {
                    verdict = Verdict.NOT_JUDGED;
                }
                all.add(new Growth(process, quantity.toString(), early, late, limit, verdict));
            }
        }
        return all;
    }

    static double warmUpMinutes(List<Sample> samples) {
        double minutes = samples.isEmpty() ? 0 : samples.getLast().minute();
        return Math.max(MIN_WARM_UP_MINUTES, minutes / 6);
    }

    private static double median(List<Sample> samples, String process, Quantity quantity) {
        List<Double> values = samples.stream()
                .map(sample -> sample.value(process, quantity))
                .filter(Double::isFinite)
                .toList();
        return values.size() < MIN_SAMPLES_PER_THIRD
                ? Double.NaN
                : Spread.of(values).median();
    }
}
