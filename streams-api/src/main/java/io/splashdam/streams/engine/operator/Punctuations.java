package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.metrics.TaskMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Manages the scheduled punctuations of a task, by stream time and by wall-clock time.
 *
 * <p>Owned by the task's thread. The schedule is that of Kafka Streams. The first punctuation by stream time is due
 * with the first record; the first one by wall-clock time is due one interval after it was scheduled. A punctuation
 * that has missed several intervals is called once.
 */
public final class Punctuations {
    private final @Nullable OperatorFailureHandler operatorFailureHandler;
    private final TaskMeter meter;
    private final List<Scheduled> byStreamTime = new ArrayList<>();
    private final List<Scheduled> byWallClock = new ArrayList<>();
    private final List<Expiration> expirations = new ArrayList<>();

    /** Deletes the expired rows of an operator's table. */
    public record Expiration(String operator, Runnable action) {}

    /**
     * Creates an empty schedule.
     *
     * @param operatorFailureHandler handles the exceptions of punctuations; null if they stop the application
     */
    public Punctuations(@Nullable OperatorFailureHandler operatorFailureHandler, TaskMeter meter) {
        this.meter = meter;
        this.operatorFailureHandler = operatorFailureHandler;
    }

    /** Represents a scheduled punctuation. It is repeated until {@link #cancel} is called. */
    public static final class Scheduled {
        private final String operator;
        private final long intervalMs;
        private final LongConsumer action;
        private long nextMs;
        private boolean isCancelled;

        private Scheduled(String operator, long firstMs, long intervalMs, LongConsumer action) {
            this.operator = operator;
            this.nextMs = firstMs;
            this.intervalMs = intervalMs;
            this.action = action;
        }

        /** Cancels the punctuation. It is not called again. */
        public void cancel() {
            isCancelled = true;
        }

        private void advance(long nowMs) {
            long missed = (nowMs - nextMs) / intervalMs;
            nextMs += (missed + 1) * intervalMs;
        }
    }

    /** Schedules a punctuation by stream time. {@code action} gets the current stream time. */
    public Scheduled byStreamTime(String operator, long intervalMs, LongConsumer action) {
        // The first due time is 0, so that punctuations are aligned with multiples of the interval.
        return add(byStreamTime, new Scheduled(operator, 0, intervalMs, action));
    }

    /** Schedules a punctuation by wall-clock time. {@code action} gets the current time in milliseconds since 1970. */
    public Scheduled byWallClock(String operator, long nowMs, long intervalMs, LongConsumer action) {
        return add(byWallClock, new Scheduled(operator, nowMs + intervalMs, intervalMs, action));
    }

    /**
     * Schedules a punctuation by stream time with a given start.
     *
     * @param firstMs the stream time at which the punctuation is due for the first time (KIP-1146)
     */
    public Scheduled byStreamTimeFrom(String operator, long firstMs, long intervalMs, LongConsumer action) {
        return add(byStreamTime, new Scheduled(operator, firstMs, intervalMs, action));
    }

    /**
     * Schedules a punctuation by wall-clock time with a given start.
     *
     * @param firstMs the wall-clock time at which the punctuation is due for the first time (KIP-1146)
     */
    public Scheduled byWallClockFrom(String operator, long firstMs, long intervalMs, LongConsumer action) {
        return add(byWallClock, new Scheduled(operator, firstMs, intervalMs, action));
    }

    private static Scheduled add(List<Scheduled> list, Scheduled scheduled) {
        if (scheduled.intervalMs < 1) {
            throw new IllegalArgumentException(
                    "Expected an interval of at least 1 ms, but found " + scheduled.intervalMs);
        }
        list.add(scheduled);
        return scheduled;
    }

    /** Adds an action that runs after each record of the task and its punctuations, unless the task uses watermarks. */
    public void addExpiration(String operator, Runnable action) {
        expirations.add(new Expiration(operator, action));
    }

    /** Returns an action whose time and exceptions are treated like those of a punctuation. */
    public Runnable guarded(String operator, Runnable action) {
        return () ->
                meter.of(operator).run(() -> OperatorFailureHandler.run(operatorFailureHandler, operator, action::run));
    }

    public List<Expiration> expirations() {
        return expirations;
    }

    /** Returns true if stream time can make a punctuation or an expiration due. */
    public boolean hasStreamTimeActions() {
        return !byStreamTime.isEmpty() || !expirations.isEmpty();
    }

    /** Runs the punctuations that are due at a stream time. Returns true if there were any. */
    public boolean runByStreamTime(long streamTimeMs) {
        return streamTimeMs != TaskProgress.NONE && run(byStreamTime, null, streamTimeMs);
    }

    /** Does the same for one operator, which has a time of its own. */
    public boolean runByStreamTime(String operator, long streamTimeMs) {
        return streamTimeMs != TaskProgress.NONE && run(byStreamTime, operator, streamTimeMs);
    }

    /** Skips the punctuations that an earlier run has called up to a stream time. */
    public void skipUpTo(long streamTimeMs) {
        byStreamTime.stream().filter(each -> each.nextMs <= streamTimeMs).forEach(each -> each.advance(streamTimeMs));
    }

    /** Runs the punctuations that are due at a wall-clock time. Returns true if there were any. */
    public boolean runByWallClock(long nowMs) {
        return run(byWallClock, null, nowMs);
    }

    /** Returns true if a punctuation was called. A null operator selects all. */
    private boolean run(List<Scheduled> all, @Nullable String operator, long nowMs) {
        boolean hasRun = false;
        // A punctuation that a punctuator schedules waits for the next call.
        for (int i = 0, count = all.size(); i < count; i++) {
            Scheduled each = all.get(i);
            if (!each.isCancelled && each.nextMs <= nowMs && (operator == null || operator.equals(each.operator))) {
                run(each, nowMs);
                hasRun = true;
            }
        }
        if (!all.isEmpty()) {
            all.removeIf(each -> each.isCancelled);
        }
        return hasRun;
    }

    private void run(Scheduled due, long nowMs) {
        meter.of(due.operator)
                .run(() -> OperatorFailureHandler.run(
                        operatorFailureHandler, due.operator, () -> due.action.accept(nowMs)));
        due.advance(nowMs);
    }
}
