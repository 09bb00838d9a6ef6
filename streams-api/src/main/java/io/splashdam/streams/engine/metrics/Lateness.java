package io.splashdam.streams.engine.metrics;

import io.splashdam.streams.engine.remedy.Remedy;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Counts the late records of an operator by the grace period that they would have needed, rounded up. Thread-safe. */
public final class Lateness {
    private static final long DAY_MS = 86_400_000;
    private static final double KEPT_SHARE = 0.999;
    private static final List<Limit> LIMITS = Stream.of(
                    limits("ms", 1, 10, 100),
                    limits("s", 1_000, 1, 2, 5, 10, 30),
                    limits("min", 60_000, 1, 2, 5, 10, 30),
                    limits("h", 3_600_000, 1, 2, 3, 6, 12, 24),
                    limits("days", DAY_MS, 2, 3, 7, 14, 30, 90, 365),
                    limits("years", 365 * DAY_MS, 2, 5, 10, 100))
            .flatMap(each -> each)
            .toList();

    private final AtomicLongArray counts = new AtomicLongArray(LIMITS.size());
    private final AtomicLong closedAtStart = new AtomicLong();

    private record Limit(long durationMs, String text) {}

    private static Stream<Limit> limits(String unit, long unitMs, long... amounts) {
        return LongStream.of(amounts).mapToObj(amount -> new Limit(amount * unitMs, amount + " " + unit));
    }

    /** @param wasClosedAtStart true if the window was closed before the task received its first record */
    public void add(long neededGraceMs, boolean wasClosedAtStart) {
        if (wasClosedAtStart) {
            closedAtStart.incrementAndGet();
        }
        int index = 0;
        while (index < LIMITS.size() - 1 && LIMITS.get(index).durationMs < neededGraceMs) {
            index++;
        }
        counts.incrementAndGet(index);
    }

    /** Says why most of the records were late. The caller adds what to do about the incomplete results. */
    String explanation() {
        long total = IntStream.range(0, counts.length()).mapToLong(counts::get).sum();
        if (total == 0) {
            return "The grace period or history is too short for them";
        }
        Limit needed = covering(total * KEPT_SHARE);
        String kept = needed.equals(covering(total)) ? "them" : "99.9 % of them";
        String grace = " grace period of " + needed.text + " would have kept " + kept;
        // The end of the input closes the last windows whatever their grace period is.
        return closedAtStart.get() > total / 2
                ? "An earlier run has closed their windows. Unless it used " + Remedy.CLOSING_OPTION + ", a" + grace
                : "A" + grace;
    }

    private Limit covering(double records) {
        int index = 0;
        for (long sum = counts.get(0); sum < records; sum += counts.get(index)) {
            index++;
        }
        return LIMITS.get(index);
    }
}
