package io.splashdam.streams.engine.monitor;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.metrics.TaskMeter.Call;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reports the calls of operators that do not return: after ten seconds, whenever their duration has doubled, and when
 * they return.
 *
 * <p>Thread-safe. The lock orders the checks; {@link #current} does not need it.
 */
public final class StuckFunctions {
    private static final Logger log = EscapingLogger.of(StuckFunctions.class);
    private static final long SUSPECTED_AFTER_S = 3;
    private static final long STUCK_AFTER_S = 10;
    private static final long MAX_PAUSE_S = 3600;

    private final String applicationId;
    private final AppMeter meter;
    private final UnaryOperator<String> labels;
    private final Map<Call, Observed> calls = new LinkedHashMap<>();
    private volatile List<Stuck> suspected = List.of();

    /**
     * Describes a call that has not returned.
     *
     * @param operator the name of the node
     * @param text one line with the operator, the record and the application's stack frame
     * @param place the part of the text with the record and the stack frame
     */
    public record Stuck(String operator, long seconds, String text, String place, Thread thread) {}

    /** A call that all checks since {@code sinceNs} have found in progress. */
    private static final class Observed {
        final long sinceNs;
        long seconds;
        long nextReportS = STUCK_AFTER_S;

        boolean isReported;

        /** Null until the call is suspected. */
        @Nullable
        String place;

        Observed(long sinceNs) {
            this.sinceNs = sinceNs;
        }

        void update(long nowNs) {
            seconds = Math.max(seconds, TimeUnit.NANOSECONDS.toSeconds(nowNs - sinceNs));
        }
    }

    /** @param labels returns how messages name a node */
    public StuckFunctions(String applicationId, AppMeter meter, UnaryOperator<String> labels) {
        this.applicationId = applicationId;
        this.meter = meter;
        this.labels = labels;
    }

    /** Looks at the calls in progress. The time is that of {@link System#nanoTime}. */
    public synchronized void check(long nowNs) {
        Map<Call, Observed> ended = new LinkedHashMap<>(calls);
        List<Stuck> stuck = new ArrayList<>();
        for (TaskMeter task : meter.tasks()) {
            Call call = task.call();
            if (call != null) {
                ended.remove(call);
                Observed observed = calls.computeIfAbsent(call, any -> new Observed(nowNs));
                observed.update(nowNs);
                if (observed.seconds >= observed.nextReportS) {
                    report(call, observed);
                } else if (observed.place == null && observed.seconds >= SUSPECTED_AFTER_S) {
                    observed.place = place(call, task.thread().getStackTrace());
                }
                if (observed.place != null) {
                    stuck.add(new Stuck(
                            call.operator(), observed.seconds, text(call, observed), observed.place, task.thread()));
                }
            }
        }
        suspected = List.copyOf(stuck);
        ended.forEach((call, observed) -> {
            calls.remove(call);
            if (observed.isReported) {
                observed.update(nowNs);
                log.info(
                        "Application {}: operator {} has returned after {} s, in task {}",
                        applicationId,
                        labels.apply(call.operator()),
                        observed.seconds,
                        call.task().id());
            }
        });
    }

    private void report(Call call, Observed observed) {
        TaskMeter task = call.task();
        StackTraceElement[] stack = task.thread().getStackTrace();
        String place = place(call, stack);
        if (place == null) {
            return;
        }
        boolean isFirst = !observed.isReported;
        observed.isReported = true;
        observed.place = place;
        observed.nextReportS = observed.seconds + Math.min(observed.seconds, MAX_PAUSE_S);
        if (isFirst) {
            var trace = new Throwable("The stack of thread " + task.thread().getName());
            trace.setStackTrace(stack);
            log.warn("Application {}: {}", applicationId, text(call, observed), trace);
        } else {
            log.warn("Application {}: {}", applicationId, text(call, observed));
        }
    }

    /** Returns null if the call has returned, because the stack may then belong to the next one. */
    private static @Nullable String place(Call call, StackTraceElement[] stack) {
        TaskMeter task = call.task();
        String record = Objects.requireNonNullElse(task.record(), "no input record (a punctuation, commit or start)");
        return call.equals(task.call()) ? record + "; task " + task.id() + "; at " + ApplicationFrame.of(stack) : null;
    }

    private String text(Call call, Observed observed) {
        return "operator " + labels.apply(call.operator()) + " has not returned for " + observed.seconds + " s: "
                + observed.place;
    }

    /** Returns the calls that were stuck at the last check. */
    public List<Stuck> current() {
        return suspected.stream()
                .filter(stuck -> stuck.seconds() >= STUCK_AFTER_S)
                .toList();
    }

    /** Returns {@link #current} and the calls that have lasted for a few seconds, which only the console shows. */
    public List<Stuck> suspected() {
        return suspected;
    }
}
