package io.splashdam.streams.errors;

import java.time.InstantSource;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Logs at most one failure per second, with the number of the others. Thread-safe. */
final class FailureLog {
    private static final long LINE_EVERY_MS = 1_000;

    private final Logger log;
    private final InstantSource clock;
    private long loggedMs = Long.MIN_VALUE;
    private long unlogged;

    FailureLog(Logger log) {
        this(log, InstantSource.system());
    }

    FailureLog(Logger log, InstantSource clock) {
        this.log = log;
        this.clock = clock;
    }

    void skipped(String what, @Nullable String deadLetterTopic, ErrorHandlerContext context, Exception exception) {
        long others = othersIfDue();
        if (others < 0) {
            return;
        }
        String action = deadLetterTopic == null
                ? "Skipped a record that " + what
                : "Sending a record that " + what + " to the dead letter topic " + deadLetterTopic;
        String more = others == 0 ? "" : " (failures that were not logged since the previous message: " + others + ")";
        if (deadLetterTopic == null) {
            log.warn("{}: {}: {}{}", action, context, line(exception), more);
        } else {
            // The stream thread warns of dead letters, and their headers contain the exceptions.
            log.info("{}: {}: {}{}", action, context, line(exception), more);
        }
        log.debug("The stack of this exception", exception);
    }

    /** Describes an exception with its place outside of the JDK, and with its cause unless the message repeats it. */
    static String line(Exception exception) {
        String text = exception.toString();
        String place = Stream.of(exception.getStackTrace())
                .filter(frame -> frame.getModuleName() == null && frame.getLineNumber() > 0)
                .findFirst()
                .map(frame -> " (at " + frame.getFileName() + ":" + frame.getLineNumber() + ")")
                .orElse("");
        Throwable cause = exception.getCause();
        String reason =
                cause == null ? "" : cause.toString().lines().findFirst().orElse("");
        boolean isRepeated = text.contains(reason.replaceFirst("^[^ ]*: ", ""));
        return text.replaceAll("\\s*\\R\\s*", " ") + place + (isRepeated ? "" : ", caused by " + reason);
    }

    /** Returns the number of failures since the last line, or -1 if it is too early for another one. */
    synchronized long othersIfDue() {
        long nowMs = clock.millis();
        if (loggedMs != Long.MIN_VALUE && nowMs - loggedMs < LINE_EVERY_MS && nowMs >= loggedMs) {
            unlogged++;
            return -1;
        }
        loggedMs = nowMs;
        long others = unlogged;
        unlogged = 0;
        return others;
    }
}
