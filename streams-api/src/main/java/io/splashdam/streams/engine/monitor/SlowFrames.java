package io.splashdam.streams.engine.monitor;

import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.metrics.AppMeter.Totals;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.metrics.TaskMeter.Call;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Finds the lines of the application's code in which slow operators spend their time. Taking a stack pauses threads, so it
 * is done rarely, and never for an operator that is fast.
 *
 * <p>One thread takes the samples, and any thread may read them.
 */
public final class SlowFrames {
    private static final long INTERVAL_NS = 500_000_000;
    private static final long SLOW_RECORD_NS = 200_000;
    private static final double BUSY_SHARE = 0.2;
    private static final int MAX_SAMPLES = 40;
    private static final long MAX_AGE_NS = 60_000_000_000L;

    private final AppMeter meter;
    private final List<Sample> samples = new CopyOnWriteArrayList<>();
    private Map<String, Totals> totals = Map.of();
    private long sampledNs;

    private record Sample(String operator, String frame, long timeNs) {}

    SlowFrames(AppMeter meter, long nowNs) {
        this.meter = meter;
        this.sampledNs = nowNs;
    }

    /** Takes the stack of one slow call, unless the last attempt was recent. */
    void sample(long nowNs) {
        long elapsedNs = nowNs - sampledNs;
        if (elapsedNs < INTERVAL_NS) {
            return;
        }
        sampledNs = nowNs;
        Map<String, Totals> before = totals;
        totals = meter.totals();
        List<TaskMeter> tasks = meter.tasks();
        Collections.shuffle(tasks);
        for (TaskMeter task : tasks) {
            Call call = task.call();
            if (call != null && isSlow(call.operator(), before, elapsedNs)) {
                takeStack(call, nowNs);
                return;
            }
        }
    }

    private boolean isSlow(String operator, Map<String, Totals> earlier, long elapsedNs) {
        Totals before = earlier.getOrDefault(operator, Totals.NONE);
        Totals now = totals.getOrDefault(operator, Totals.NONE);
        long busyNs = now.busyNs() - before.busyNs();
        return busyNs >= BUSY_SHARE * elapsedNs && busyNs >= SLOW_RECORD_NS * (now.records() - before.records());
    }

    private void takeStack(Call call, long nowNs) {
        StackTraceElement[] stack = call.task().thread().getStackTrace();
        Call after = call.task().call();
        // The stack may be from the engine's own part of the operator, or from the time between two calls.
        boolean isInFunction = Stream.of(stack).anyMatch(ApplicationFrame::isOfApplication);
        if (isInFunction && after != null && after.operator().equals(call.operator())) {
            samples.add(new Sample(call.operator(), ApplicationFrame.withoutPackage(stack), nowNs));
        }
        if (samples.size() > MAX_SAMPLES) {
            samples.remove(0);
        }
    }

    /** Returns how often each frame was found recently, by operator. */
    public Map<String, Map<String, Integer>> recent(long nowNs) {
        Map<String, Map<String, Integer>> counts = new HashMap<>();
        for (Sample sample : samples) {
            if (nowNs - sample.timeNs() < MAX_AGE_NS) {
                counts.computeIfAbsent(sample.operator(), any -> new HashMap<>())
                        .merge(sample.frame(), 1, Integer::sum);
            }
        }
        return counts;
    }
}
