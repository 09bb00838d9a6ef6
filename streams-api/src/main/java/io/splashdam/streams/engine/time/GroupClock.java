package io.splashdam.streams.engine.time;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.watermark.CombinedWatermark;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import io.splashdam.streams.engine.watermark.WriterTime;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Advances the clocks of tasks that take their records in one order, and that have watermarks or holds before them:
 * before records that have a new logical time, and in each round of the thread.
 *
 * <p>Pure. Owned by the stream thread. Methods that advance throw the failures of operators.
 */
public final class GroupClock {
    /** The time of an idle task may follow the wall clock. It is committed at this interval, so that one commit does not cause the next. */
    private static final long IDLE_INTERVAL_MS = 500;

    /** An advance visits all nodes of all tasks, which takes much longer than a record. */
    private static final int MAX_SKIPPED_ADVANCES = 256;

    private final List<TimedTask> upstreamFirst;
    private final List<PartitionClock> inputs;
    private final List<PartitionClock> written;
    private final boolean mayWait;
    private final boolean positionsReleases;
    private final boolean usesWatermarks;
    private final long leastBoundMs;

    /** True if records carry the watermark to other tasks, or wait with it for calls. */
    private final boolean isSequenced;

    /** True if only inputs hold time. Their holds may advance between two time slices, and exchanges may collect batches. */
    private final boolean awaitsOnlyInputs;

    private final Runnable drainExchanges;
    private final List<CombinedWatermark> beforeExchanges = new ArrayList<>();
    private final List<Output> outputs = new ArrayList<>();
    private final List<EventClock> holders = new ArrayList<>();
    private int skippedAdvances = MAX_SKIPPED_ADVANCES;
    private long logicalTimeMs = Long.MIN_VALUE;
    private long committedAtMs;
    private boolean isPostponed;

    /** Before this logical time, no watermark closes a window or has another effect (docs/internals/design/time.md). */
    private long quietUntilMs = Long.MIN_VALUE;

    /** A hold needs a further pass over the tasks for each topic that leads back to an earlier task. */
    private int passes = 1;

    private record Output(long key, TimedTask task, EventClock sink) {}

    /**
     * @param tasks upstream tasks first
     * @param logTopic returns the name in the log of a topic that is written
     * @param mayWait false if no record waits for the writers of a partition
     */
    public GroupClock(
            Map<? extends TimedTask, SubTopology> tasks,
            List<PartitionClock> inputs,
            OrderPlan plan,
            UnaryOperator<String> logTopic,
            boolean mayWait,
            Runnable drainExchanges) {
        this.mayWait = mayWait;
        this.upstreamFirst = List.copyOf(tasks.keySet());
        this.inputs = inputs;
        this.written = inputs.stream().filter(PartitionClock::hasWriters).toList();
        this.awaitsOnlyInputs =
                tasks.values().stream().noneMatch(subTopology -> plan.isBehindHolders(subTopology.id()));
        this.drainExchanges = drainExchanges;
        inputs.forEach(input -> input.setReaderTime(this::latestTimestampMs));
        tasks.forEach((task, subTopology) -> {
            task.clock().holders().forEach(holders::add);
            task.afterCalls(() -> advance(WatermarkInput.NONE));
            subTopology.sinks().stream()
                    .filter(sink ->
                            awaitsOnlyInputs ? plan.hasPositions(sink.topic()) : plan.namesWriters(sink.topic()))
                    .forEach(sink -> outputs.add(new Output(
                            WriterTime.key(logTopic.apply(sink.topic())),
                            task,
                            task.clock().of(sink.name()))));
        });
        this.usesWatermarks =
                upstreamFirst.stream().anyMatch(task -> task.clock().usesWatermarks());
        this.isSequenced = tasks.values().stream().anyMatch(subTopology -> plan.isSequenced(subTopology.id()));
        this.leastBoundMs = upstreamFirst.stream()
                .mapToLong(task -> task.clock().boundMs())
                .min()
                .orElse(0);
        this.positionsReleases = !outputs.isEmpty()
                && upstreamFirst.stream().anyMatch(task -> task.clock().releasesAwaited());
    }

    /**
     * Connects the readers of a topic in memory. They wait for the partitions before it, and for what is held before its
     * sinks.
     *
     * @param before the ids of the sub-topologies whose records reach the topic
     */
    public void connect(String topic, Map<? extends TimedTask, SubTopology> tasks, Set<Integer> before) {
        CombinedWatermark watermark = new CombinedWatermark();
        List<PartitionClock> sources = inputs.stream()
                .filter(input -> input.hasWatermark() && before.contains(input.subTopology()))
                .toList();
        sources.forEach(input -> watermark.add(input.watermark()));
        beforeExchanges.add(watermark);
        List<EventClock> sinks = new ArrayList<>();
        tasks.forEach((task, subTopology) -> subTopology.sinks().stream()
                .filter(sink -> sink.topic().equals(topic))
                .map(SinkNode::name)
                .forEach(sink -> sinks.add(task.clock().of(sink))));
        LongSupplier held = () -> oldestHeldMs(sinks);
        passes += leadsBack(topic, tasks.values()) ? 1 : 0;
        tasks.forEach((task, subTopology) -> {
            for (SourceNode source : subTopology.sources()) {
                if (source.topics().contains(topic)) {
                    task.clock().addHold(source.name(), held);
                    sinks.forEach(sink -> task.clock().addPassed(source.name(), () -> sink.passedMs));
                    if (!sources.isEmpty()) {
                        task.clock().addInput(watermark);
                    }
                }
            }
        });
    }

    private long latestTimestampMs() {
        return inputs.stream().mapToLong(PartitionClock::partitionTimeMs).reduce(WatermarkInput.NONE, Math::max);
    }

    private static boolean leadsBack(String topic, Collection<SubTopology> upstreamFirst) {
        return upstreamFirst.stream()
                .dropWhile(subTopology -> subTopology.sources().stream()
                        .noneMatch(source -> source.topics().contains(topic)))
                .anyMatch(subTopology -> subTopology.sinks().stream()
                        .anyMatch(sink -> sink.topic().equals(topic)));
    }

    public static long oldestHeldMs(List<EventClock> sinks) {
        long heldMs = HeldTimes.NOTHING;
        for (int i = 0; i < sinks.size(); i++) {
            heldMs = Math.min(heldMs, sinks.get(i).heldMs());
        }
        return heldMs;
    }

    /** Called before a record is processed, with its timestamp and its logical time. */
    public void beforeRecord(PartitionClock input, long timestampMs, long ofRecordMs) {
        boolean advancesBelow = !awaitsOnlyInputs && ofRecordMs != logicalTimeMs;
        if (input.hasNewInputHold() || (!advancesBelow && hasNewHoldOfWriters())) {
            // The records in exchanges are covered only by the hold that applies now.
            drainExchanges.run();
            advance(logicalTimeMs);
        }
        if (awaitsOnlyInputs) {
            logicalTimeMs = ofRecordMs;
            return;
        }
        if (isPostponed && timestampMs < logicalTimeMs - leastBoundMs) {
            // The record may be late, and its report has to name the exact watermark.
            advance(logicalTimeMs);
        }
        input.advanceWatermark(timestampMs);
        if (ofRecordMs != logicalTimeMs) {
            logicalTimeMs = ofRecordMs;
            if (ofRecordMs < quietUntilMs && timestampMs >= ofRecordMs - leastBoundMs) {
                isPostponed = true;
            } else if (!maySkipAdvance()) {
                advance(ofRecordMs);
            }
        }
    }

    private boolean hasNewHoldOfWriters() {
        for (int i = 0; i < written.size(); i++) {
            if (written.get(i).hasNewHold()) {
                return true;
            }
        }
        return false;
    }

    /** With stream time, an outdated hold only postpones results, unless an earlier one has begun (docs/internals/order.md#holds). */
    private boolean maySkipAdvance() {
        boolean maySkip = !usesWatermarks
                && upstreamFirst.size() > 1
                && ++skippedAdvances < MAX_SKIPPED_ADVANCES
                && upstreamFirst.get(0).isSettled();
        maySkip = maySkip && !hasNewHoldOfWriters();
        for (int i = 0; maySkip && i < holders.size(); i++) {
            maySkip = !holders.get(i).takeEarlierHold();
        }
        return maySkip;
    }

    /**
     * Applies the times that other tasks have committed; see {@link PendingTime}. Returns true if an idle operator
     * needs a further round.
     */
    public boolean follow(
            ApplicationClock application,
            long nowMs,
            long finishedRound,
            long nextRound,
            LongUnaryOperator lowerBoundMs) {
        for (PartitionClock input : inputs) {
            input.follow(finishedRound, lowerBoundMs);
            application.onInput(input.partition().topic(), input.newestMs());
        }
        boolean needsRound = false;
        for (TimedTask task : upstreamFirst) {
            if (!application.hasLimits()) {
                task.clock().liftLimits();
            }
            for (IdleOperator operator : task.clock().idleOperators()) {
                needsRound |= operator.advance(application, nowMs, nextRound, lowerBoundMs);
            }
            for (TimerClock timers : task.clock().timerClocks()) {
                needsRound |= timers.advance(application, nowMs, task.isSettled(), nextRound, lowerBoundMs);
            }
        }
        return needsRound;
    }

    /** Returns {@link TimerClock#endWaits} for each operator with timers, and a test for each idle operator of a replay. */
    public Stream<BooleanSupplier> endWaits(ApplicationClock application) {
        Stream<BooleanSupplier> ofIdle = upstreamFirst.stream()
                .flatMap(task -> task.clock().idleOperators().stream())
                .map(operator -> () -> operator.hasRepeated(application));
        return Stream.concat(timerClocks().map(timers -> timers.endWaits(application)), ofIdle);
    }

    /** Returns true if the time of an operator depends on how far its inputs are in other tasks. */
    public boolean comparesInputs() {
        return timerClocks().anyMatch(TimerClock::hasSeveralInputs);
    }

    /** Returns false while timers wait for the rest of a batch of older records. */
    public boolean hasReadOlderRecords() {
        return timerClocks().allMatch(TimerClock::hasReadOlderRecords);
    }

    private Stream<TimerClock> timerClocks() {
        return upstreamFirst.stream().flatMap(task -> task.clock().timerClocks().stream());
    }

    /** Advances between records, but not past those that wait or are known to come. Returns true if records were forwarded. */
    public boolean advance() {
        if (!upstreamFirst.get(0).isSettled()) {
            return advance(WatermarkInput.NONE);
        }
        long upToMs = Long.MAX_VALUE;
        for (PartitionClock input : inputs) {
            if (!input.isEmpty()) {
                return advance(logicalTimeMs);
            }
            upToMs = mayWait ? Math.min(upToMs, input.promisedTimeMs()) : upToMs;
        }
        return advance(upToMs);
    }

    /**
     * A record that was held since the last advance may be released in this one. Its timed position must already have that hold,
     * because the reader of a user's topic does not get the watermark. In a cycle, the hold must have returned before
     * the watermark passes it.
     */
    private boolean advance(long upToMs) {
        skippedAdvances = 0;
        boolean areHoldsFirst = positionsReleases || (usesWatermarks && passes > 1);
        boolean hasForwarded = areHoldsFirst && upToMs >= 0 && advanceTasks(WatermarkInput.NONE);
        hasForwarded |= advanceTasks(upToMs);
        isPostponed = false;
        quietUntilMs = passes == 1 && !isSequenced ? Long.MAX_VALUE : Long.MIN_VALUE;
        for (int i = 0; i < upstreamFirst.size() && quietUntilMs > Long.MIN_VALUE; i++) {
            quietUntilMs = Math.min(quietUntilMs, upstreamFirst.get(i).clock().quietUntilMs());
        }
        return hasForwarded;
    }

    private boolean advanceTasks(long upToMs) {
        for (int i = 0; i < beforeExchanges.size(); i++) {
            beforeExchanges.get(i).update();
        }
        boolean hasForwarded = false;
        for (int left = passes; left > 0; left--) {
            for (int i = 0; i < upstreamFirst.size(); i++) {
                if (upstreamFirst.get(i).advanceClocks(Math.max(-1, upToMs))) {
                    hasForwarded = true;
                    drainExchanges.run();
                    // A hold ends only after its records have left the cycle, and then has to travel around it.
                    left = passes > 1 ? passes + 1 : left;
                }
            }
        }
        return hasForwarded;
    }

    /** Returns true if later tasks need a commit to learn the time of these. */
    public boolean hasUncommitted(long nowMs) {
        if (inputs.isEmpty() || !knowsTimes()) {
            return false;
        }
        Map<Long, WriterTime> times = times();
        if (inputs.stream().anyMatch(input -> input.isOutdated(times.keySet()))) {
            return true;
        }
        Map<Long, WriterTime> committed = inputs.get(0).outputTimes();
        boolean isDue = Math.abs(nowMs - committedAtMs) >= IDLE_INTERVAL_MS;
        return times.entrySet().stream().anyMatch(output -> {
            WriterTime before = committed.getOrDefault(output.getKey(), WriterTime.UNKNOWN);
            WriterTime now = output.getValue();
            return !now.equals(before) && (isDue || !before.isIdle() || !now.isIdle());
        });
    }

    /** Passes the times of the outputs to the inputs. Returns those whose offsets have to be committed with them. */
    public List<TopicPartition> onCommit(long nowMs) {
        Map<Long, WriterTime> times = times();
        boolean knowsTimes = knowsTimes();
        // Released records and the end of a hold advance the times of operators, although no offset changes.
        Set<TaskId> advanced = upstreamFirst.stream()
                .filter(task -> task.operatorTimes().hasChanged())
                .map(TimedTask::id)
                .collect(Collectors.toSet());
        List<TopicPartition> changed = new ArrayList<>();
        for (PartitionClock input : inputs) {
            boolean hasNewTimes = knowsTimes && input.commitTimes(times);
            if (input.commitHold()
                    || hasNewTimes
                    || advanced.contains(
                            new TaskId(input.subTopology(), input.partition().partition()))) {
                changed.add(input.partition());
            }
        }
        committedAtMs = nowMs;
        return changed;
    }

    /**
     * A task keeps its committed times until it knows its holds, because later tasks would otherwise stop their time. The
     * first record of this run makes these times invalid, because it may be held.
     */
    private boolean knowsTimes() {
        return logicalTimeMs != Long.MIN_VALUE || inputs.stream().allMatch(PartitionClock::knowsHolds);
    }

    private Map<Long, WriterTime> times() {
        Map<Long, WriterTime> times = new HashMap<>();
        for (Output output : outputs) {
            boolean isIdle = output.task.clock().isIdle();
            times.merge(
                    output.key,
                    new WriterTime(
                            Math.max(committedWatermarkMs(output), output.sink.watermarkMs()),
                            isIdle,
                            output.sink.heldMs(),
                            output.sink.passedMs),
                    WriterTime::and);
        }
        return times;
    }

    /** After a restart, a task still promises its last position. It must not take back the watermark of that position. */
    private long committedWatermarkMs(Output output) {
        return inputs.stream()
                .mapToLong(input -> input.outputTimes()
                        .getOrDefault(output.key, WriterTime.UNKNOWN)
                        .watermarkMs())
                .min()
                .orElse(WatermarkInput.NONE);
    }
}
