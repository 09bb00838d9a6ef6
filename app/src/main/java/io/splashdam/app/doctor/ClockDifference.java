package io.splashdam.app.doctor;

import io.splashdam.app.doctor.Finding.Check;
import java.util.Locale;

/**
 * Compares the broker's clock with that of this machine, by the timestamp that the broker assigned to a record.
 * Immutable.
 *
 * @param sentMs     time of this machine before the record was sent
 * @param respondedMs time of this machine when the record was acknowledged
 * @param brokerMs   the broker's time between the two
 */
record ClockDifference(long sentMs, long respondedMs, long brokerMs) {
    /** Smaller differences are not reported. */
    private static final long WARNING_THRESHOLD_MS = 1_000;

    /**
     * Kafka's default for message.timestamp.after.max.ms. Records with a timestamp further in the future are rejected.
     */
    private static final long REFUSED_MS = 3_600_000;

    /** Returns the result of this check. */
    Finding evaluate() {
        long early = brokerMs - respondedMs;
        long late = sentMs - brokerMs;
        long differenceMs = Math.max(0, Math.max(early, late));
        if (differenceMs < WARNING_THRESHOLD_MS) {
            return Finding.ok(
                    Check.CLOCK,
                    "the broker's clock agrees with this machine's to within " + seconds(respondedMs - sentMs));
        }
        String what = "the broker's clock is " + seconds(differenceMs)
                + (early > 0 ? " ahead of this machine's" : " behind this machine's");
        String remedy = "synchronize both clocks with NTP";
        if (late >= REFUSED_MS) {
            return Finding.failed(
                    Check.CLOCK,
                    what + ": the broker rejects records from here, because their timestamps are in the future",
                    remedy);
        }
        return Finding.warning(Check.CLOCK, what + ": time-based retention and windows will be off by as much", remedy);
    }

    private static String seconds(long ms) {
        return String.format(Locale.ROOT, "%.3f s", ms / 1000.0);
    }
}
