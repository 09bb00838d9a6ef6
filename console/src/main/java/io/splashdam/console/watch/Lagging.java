package io.splashdam.console.watch;

import java.util.Optional;

/** Decides whether the lag of a group, an application or a sink needs attention. Pure. */
public final class Lagging {
    /** Longer than the intervals at which Kafka Streams (30 s) and the sinks of Kafka Connect (60 s) commit. */
    private static final long MAX_LAG_MS = 75_000;

    /** A reader that will have caught up in this time needs no help. */
    private static final double MAX_CATCH_UP_SECONDS = 600;

    private static final long PATIENCE_MS = 8_000;

    private Lagging() {}

    /** Returns a finding if the lag is long and does not end soon. {@code growth} is in records per second. */
    public static Optional<Finding> check(Subject subject, long lag, long lagMs, double growth) {
        if (lagMs < MAX_LAG_MS || lag + growth * MAX_CATCH_UP_SECONDS <= 0) {
            return Optional.empty();
        }
        return Optional.of(finding(subject, Words.lag(lag, lagMs, growth)));
    }

    /** Returns the finding about a lag. */
    public static Finding finding(Subject subject, String text) {
        return Finding.slow(subject, "lagging", text).withPatience(PATIENCE_MS);
    }
}
