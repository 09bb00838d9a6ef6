package io.splashdam.streams.engine.time;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.plan.order.TimerInputs;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Says whether the wall clock may advance the event time of an instance, and collects the progress of its operators with timers over all their
 * tasks (docs/internals/design/timers.md). Thread-safe.
 */
public final class ApplicationClock {
    /** Stands for the position of producers. Nothing records what they have yet to send. */
    public static final long NO_SOURCE = Long.MAX_VALUE;

    private static final String LAG = "lag";

    /** Precedes the number of a task in the name of the time of its {@link IdleOperator}s. */
    private static final String IDLE = "idle ";

    private final Map<String, Progress> byOperator = new ConcurrentHashMap<>();

    /** The greatest timestamp in each topic. */
    private final Map<String, LongAccumulator> byTopic = new ConcurrentHashMap<>();

    private volatile BooleanSupplier isComplete = () -> true;
    private volatile BooleanSupplier isService = () -> true;
    private volatile Predicate<String> hasExports = topic -> false;
    private volatile ToLongFunction<String> copiedMs = topic -> NO_SOURCE;

    private volatile Map<String, Long> earlier = Map.of();
    private volatile TimeLimits limits = TimeLimits.UNLIMITED;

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
     */
    record Progress(long newestMs, long lagMs) {
        static final long NO_LAG = Long.MAX_VALUE;
        static final Progress NONE = new Progress(WatermarkInput.NONE, NO_LAG);

        Progress and(Progress other) {
            return new Progress(Math.max(newestMs, other.newestMs), Math.min(lagMs, other.lagMs));
        }
    }

    /** Lets a pipeline describe the input. The stream threads call the suppliers often. Without this call, the input is live. */
    public void setInput(BooleanSupplier isComplete, BooleanSupplier isService) {
        this.isComplete = isComplete;
        this.isService = isService;
    }

    /**
     * Lets a pipeline describe the sources of each input topic.
     *
     * @param hasExports returns true if a topic gets its records in exports, so that its silence says nothing about the present
     * @param copiedMs returns the wall-clock time up to which the live sources of a topic have copied their origins, -1 if one has yet to do
     *     so, or {@link #NO_SOURCE}
     */
    public void setSources(Predicate<String> hasExports, ToLongFunction<String> copiedMs) {
        this.hasExports = hasExports;
        this.copiedMs = copiedMs;
    }

    /** Returns true if there are topics, and all of them get their records in exports. */
    boolean areExports(List<String> topics) {
        return !topics.isEmpty() && topics.stream().allMatch(hasExports);
    }

    /** Returns the wall-clock time up to which the live sources of all these topics have copied their origins. */
    public long copiedMs(List<String> topics) {
        return topics.stream().mapToLong(copiedMs).reduce(NO_SOURCE, Math::min);
    }

    public Input input() {
        if (!isComplete.getAsBoolean()) {
            return Input.INCOMPLETE;
        }
        return isBounded() ? Input.BOUNDED : Input.LIVE;
    }

    /** Returns true in a bounded run, also while that input is incomplete. */
    public boolean isBounded() {
        return !isService.getAsBoolean();
    }

    /**
     * Returns what the wall clock has contributed to the event time of an application: the least lag of its timers, the times that the timers and the
     * idle operators of each task have reached in this way, and the watermark of each input partition. The operators are combined, because an edit
     * can change their names. A recalculation stores the result, so its names are part of the format.
     *
     * @param stores the stored names of the application's stores
     */
    public static Map<String, Long> contributionIn(
            Map<TopicPartition, CommitMetadata> commits, Collection<String> stores) {
        Set<String> lags = entries(stores, OperatorTimes.LAG);
        Set<String> times = entries(stores, OperatorTimes.BY_CLOCK);
        Set<String> followed = entries(stores, OperatorTimes.FOLLOWED);
        Map<String, Long> found = new TreeMap<>();
        DownstreamTimes.ofOperators(commits)
                .forEach((task, ofTask) -> ofTask.forEach((entry, valueMs) -> {
                    if (lags.contains(entry)) {
                        found.merge(LAG, valueMs, Math::min);
                    } else if (times.contains(entry)) {
                        found.merge(task.toString(), valueMs, Math::max);
                    } else if (followed.contains(entry)) {
                        found.merge(IDLE + task, valueMs, Math::max);
                    }
                }));
        commits.forEach((input, commit) -> {
            if (commit.emittedMs().get(PartitionClock.BY_CLOCK) instanceof Long watermarkMs) {
                found.put(nameOf(input), watermarkMs);
            }
        });
        return found;
    }

    private static String nameOf(TopicPartition input) {
        return input.topic() + "/" + input.partition();
    }

    private static Set<String> entries(Collection<String> stores, String suffix) {
        return stores.stream().map(store -> OperatorTimes.entry(store + suffix)).collect(Collectors.toSet());
    }

    /** Lets a replay repeat the {@linkplain #contributionIn contribution} of the wall clock, so that it has the results that the clock has caused. */
    public void repeat(Map<String, Long> contribution) {
        earlier = Map.copyOf(contribution);
    }

    /** Limits the times of the tasks that are created later. {@link TimeLimits#UNLIMITED} also ends the limits of the existing ones. */
    public void setLimits(TimeLimits ofReplay) {
        limits = ofReplay;
    }

    public TimeLimits limits() {
        return limits;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean hasLimits() {
        return limits != TimeLimits.UNLIMITED;
    }

    /** Returns the watermark that the wall clock had given a partition before a replay, or -1. */
    public long earlierWatermarkMs(TopicPartition input) {
        return earlier.getOrDefault(nameOf(input), WatermarkInput.NONE);
    }

    long earlierIdleMs(int task) {
        return earlier.isEmpty() ? WatermarkInput.NONE : earlier.getOrDefault(IDLE + task, WatermarkInput.NONE);
    }

    long earlierLagMs() {
        return earlier.getOrDefault(LAG, Progress.NO_LAG);
    }

    long earlierTimeMs(String task) {
        return earlier.getOrDefault(task, WatermarkInput.NONE);
    }

    /** Notes that a topic has a record with a timestamp. */
    public void onInput(String topic, long timestampMs) {
        byTopic.computeIfAbsent(topic, any -> new LongAccumulator(Math::max, WatermarkInput.NONE))
                .accumulate(timestampMs);
    }

    /** Returns the time up to which an {@linkplain TimerInputs input} has records, or -1. */
    long newestMs(List<String> topics) {
        long newestMs = WatermarkInput.NONE;
        for (String topic : topics) {
            LongAccumulator ofTopic = byTopic.get(topic);
            newestMs = ofTopic == null ? newestMs : Math.max(newestMs, ofTopic.get());
        }
        return newestMs;
    }

    /** Adds the progress of one task of an operator, and returns that of all its tasks. */
    Progress share(String operator, Progress ofTask) {
        return byOperator.merge(operator, ofTask, Progress::and);
    }
}
