package io.splashdam.broker.supervision;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.observe.EventLine;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * Replaces a logger wherever an error can repeat. It logs each line and each stack once, and then the number of
 * repetitions once a minute. Formats and arguments are those of SLF4J. Thread-safe, and shared by all brokers of a JVM
 * like a logger.
 */
public final class RepeatLog {
    private static final Executor AFTER_PERIOD =
            CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES, Thread::startVirtualThread);
    private static final Map<String, RepeatLog> ALL = new ConcurrentHashMap<>();

    /** The first frames are usually those of the JDK, which many errors share. */
    private static final int COMPARED_FRAMES = 8;

    private final Logger logger;

    // Guarded by this object, because any thread logs.
    private Repeats repeats = new Repeats();
    private boolean isScheduled;

    private RepeatLog(String name) {
        logger = EscapingLogger.of(name);
    }

    /** Returns the log of a class. */
    public static RepeatLog of(Class<?> type) {
        return of(type.getName());
    }

    /** Returns the log with the name of a logger. */
    public static RepeatLog of(String name) {
        return ALL.computeIfAbsent(name, RepeatLog::new);
    }

    /** Logs all counts that are pending, and forgets all lines. Called when a node stops. */
    public static void flush() {
        ALL.values().forEach(each -> each.report(each.takeAll()));
    }

    /** Logs or counts a warning. */
    public void warn(String format, @Nullable Object... arguments) {
        log(logger::warn, format, arguments);
    }

    /** Logs or counts an error. */
    public void error(String format, @Nullable Object... arguments) {
        log(logger::error, format, arguments);
    }

    private void log(BiConsumer<String, @Nullable Throwable> level, String format, @Nullable Object[] arguments) {
        FormattingTuple formatted = MessageFormatter.arrayFormat(format, arguments);
        Throwable cause = formatted.getThrowable();
        String line =
                cause == null ? formatted.getMessage() : formatted.getMessage() + " (" + FailureText.of(cause) + ")";
        switch (decide(line, cause == null ? null : originOf(cause))) {
            case WITH_STACK -> level.accept(formatted.getMessage(), cause);
            case WITHOUT_STACK -> level.accept(line, null);
            case COUNTED -> {}
        }
    }

    private static String originOf(Throwable cause) {
        return cause.getClass().getName()
                + Arrays.stream(cause.getStackTrace()).limit(COMPARED_FRAMES).toList();
    }

    private synchronized Repeats.Verdict decide(String line, @Nullable String origin) {
        schedule();
        return repeats.onLine(line, origin);
    }

    private void schedule() {
        try {
            if (!isScheduled) {
                AFTER_PERIOD.execute(() -> report(endPeriod()));
                isScheduled = true;
            }
        } catch (OutOfMemoryError noThread) {
            // The next line tries again.
        }
    }

    private synchronized List<Repeats.Count> endPeriod() {
        List<Repeats.Count> counts = repeats.endPeriod();
        isScheduled = false;
        if (!repeats.isEmpty()) {
            schedule();
        }
        return counts;
    }

    private synchronized List<Repeats.Count> takeAll() {
        List<Repeats.Count> counts = repeats.endPeriod();
        repeats = new Repeats();
        return counts;
    }

    private void report(List<Repeats.Count> counts) {
        for (Repeats.Count count : counts) {
            logger.warn(EventLine.of("log.repeated")
                    .with("count", count.lines())
                    .with("last", count.last().replaceFirst("^event=", ""))
                    .toString());
        }
    }
}
