package io.splashdam.streams.errors;

import java.time.InstantSource;
import org.slf4j.Logger;

/** Logs at most one failure per second, with the number of the others. Thread-safe. */
final class FailureLog {
    private static final long LINE_EVERY_MS = 1_000;

    private final Logger log;
    private final InstantSource clock;
    private long saidMs = Long.MIN_VALUE;
    private long unsaid;

    FailureLog(Logger log) {
        this(log, InstantSource.system());
    }

    FailureLog(Logger log, InstantSource clock) {
        this.log = log;
        this.clock = clock;
    }

    void skipped(String what, ErrorHandlerContext context, Exception exception) {
        long others = othersIfDue();
        if (others >= 0) {
            log.warn("Skipped a record that {}: {} ({} more since the last line)", what, context, others, exception);
        }
    }

    /** Returns the number of failures since the last line, or -1 if it is too early for another one. */
    synchronized long othersIfDue() {
        long nowMs = clock.millis();
        if (saidMs != Long.MIN_VALUE && nowMs - saidMs < LINE_EVERY_MS && nowMs >= saidMs) {
            unsaid++;
            return -1;
        }
        saidMs = nowMs;
        long others = unsaid;
        unsaid = 0;
        return others;
    }
}
