package io.splashdam.streams.engine.app;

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
import org.slf4j.LoggerFactory;

/**
 * Reports the calls of operators that do not return: after ten seconds, whenever their duration has doubled, and when
 * they return.
 *
 * <p>Thread-safe. The lock orders the checks; {@link #current} does not need it.
 */
public final class StuckFunctions {
    private static final Logger log = LoggerFactory.getLogger(StuckFunctions.class);
    private static final long STUCK_AFTER_S = 10;
    private static final long MAX_PAUSE_S = 3600;

    private final String applicationId;
    private final AppMeter meter;
    private final UnaryOperator<String> labels;
    private final Map<Call, Observed> calls = new LinkedHashMap<>();
    private volatile List<Stuck> current = List.of();

    /**
     * Describes a call that has not returned.
     *
     * @param operator the name of the node
     * @param text one line with the operator, the record and the application's stack frame
     */
    public record Stuck(String operator, long seconds, String text) {}

    /** A call that all checks since {@code sinceNs} have found in progress. */
    private static final class Observed {
        final long sinceNs;
        long seconds;
        long nextReportS = STUCK_AFTER_S;

        /** Null until the call has been reported. */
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
    StuckFunctions(String applicationId, AppMeter meter, UnaryOperator<String> labels) {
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
                }
                if (observed.place != null) {
                    stuck.add(new Stuck(call.operator(), observed.seconds, text(call, observed)));
                }
            }
        }
        current = List.copyOf(stuck);
        ended.forEach((call, observed) -> {
            calls.remove(call);
            if (observed.place != null) {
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
        String record = Objects.requireNonNullElse(task.record(), "no input record (a punctuation, commit or start)");
        if (!call.equals(task.call())) {
            // The stack may belong to the next call.
            return;
        }
        boolean isFirst = observed.place == null;
        observed.place = record + "; task " + task.id() + "; at " + ApplicationFrame.of(stack);
        observed.nextReportS = observed.seconds + Math.min(observed.seconds, MAX_PAUSE_S);
        if (isFirst) {
            var trace = new Throwable("The stack of thread " + task.thread().getName());
            trace.setStackTrace(stack);
            log.warn("Application {}: {}", applicationId, text(call, observed), trace);
        } else {
            log.warn("Application {}: {}", applicationId, text(call, observed));
        }
    }

    private String text(Call call, Observed observed) {
        return "operator " + labels.apply(call.operator()) + " has not returned for " + observed.seconds + " s: "
                + observed.place;
    }

    /** Returns the calls that were stuck at the last check. */
    public List<Stuck> current() {
        return current;
    }
}
