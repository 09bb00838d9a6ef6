package io.splashdam.streams.engine.time;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Says whether the wall clock may advance the event time of an instance, and collects the progress of its operators with timers over all their
 * tasks (ADR 228). Thread-safe.
 */
public final class ApplicationClock {
    private final Map<String, Progress> byOperator = new ConcurrentHashMap<>();
    private volatile Supplier<Input> input = () -> Input.LIVE;

    /** Says what it means that no records arrive. */
    public enum Input {
        /** It means nothing, because a source has yet to copy what has happened. */
        INCOMPLETE,

        /** A run has reached the end of its input. A later run will get what has happened since. */
        BOUNDED,

        /** Nothing happens. */
        LIVE
    }

    /**
     * @param newestMs the greatest timestamp of the records, or -1
     * @param lagMs the least time from the timestamp of a record to its processing, or {@link #NO_LAG}
     * @param passedMs the event time that the wall clock has led to, or -1
     */
    public record Progress(long newestMs, long lagMs, long passedMs) {
        static final long NO_LAG = Long.MAX_VALUE;
        static final Progress NONE = new Progress(WatermarkInput.NONE, NO_LAG, WatermarkInput.NONE);

        Progress and(Progress other) {
            return new Progress(
                    Math.max(newestMs, other.newestMs),
                    Math.min(lagMs, other.lagMs),
                    Math.max(passedMs, other.passedMs));
        }
    }

    /** Lets a pipeline describe the input. The stream threads call the supplier often. Without this call, the input is live. */
    public void setInput(Supplier<Input> state) {
        input = state;
    }

    public Input input() {
        return input.get();
    }

    /** Returns the progress of each operator. */
    public Map<String, Progress> progress() {
        return Map.copyOf(byOperator);
    }

    /** Lets an operator continue from the {@link #progress} that a replay of its records cannot restore. */
    public void continueFrom(String operator, long passedMs, long lagMs) {
        share(operator, new Progress(WatermarkInput.NONE, lagMs, passedMs));
    }

    /** Adds the progress of one task of an operator, and returns that of all its tasks. */
    Progress share(String operator, Progress ofTask) {
        return byOperator.merge(operator, ofTask, Progress::and);
    }
}
