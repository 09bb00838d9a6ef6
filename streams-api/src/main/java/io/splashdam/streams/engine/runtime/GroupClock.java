package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.time.CombinedWatermark;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.engine.time.HeldTimes;
import io.splashdam.streams.engine.time.OrderPlan;
import io.splashdam.streams.engine.time.WatermarkInput;
import io.splashdam.streams.engine.time.WriterTime;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Advances the clocks of {@link ConnectedTasks} with watermarks or with held records before them: before each record
 * that has a new logical time, and in each round of the thread.
 *
 * <p>Owned by the stream thread. Methods that advance throw an {@link io.splashdam.streams.engine.operator.OperatorFailure}
 * if the user's code fails.
 */
final class GroupClock {
    /** The time of an idle task may follow the wall clock. It is committed at this interval, so that one commit does not cause the next. */
    private static final long IDLE_INTERVAL_MS = 500;

    private final List<Task> upstreamFirst;
    private final List<InputQueue> queues;
    private final Runnable drainExchanges;
    private final List<CombinedWatermark> beforeExchanges = new ArrayList<>();
    private final List<Output> outputs = new ArrayList<>();
    private long logicalTimeMs = Long.MIN_VALUE;
    private long committedAtMs;

    private record Output(long key, Task task, EventClock sink) {}

    /**
     * @param tasks upstream tasks first
     * @param logTopic returns the name in the log of a topic that is written
     */
    GroupClock(
            Map<Task, SubTopology> tasks,
            List<InputQueue> queues,
            OrderPlan plan,
            UnaryOperator<String> logTopic,
            Runnable drainExchanges) {
        this.upstreamFirst = List.copyOf(tasks.keySet());
        this.queues = queues;
        this.drainExchanges = drainExchanges;
        tasks.forEach((task, part) -> {
            task.afterCalls(() -> advance(WatermarkInput.NONE));
            part.sinks().stream()
                    .filter(sink -> plan.hasPositions(sink.topic()))
                    .forEach(sink -> outputs.add(new Output(
                            WriterTime.key(logTopic.apply(sink.topic())),
                            task,
                            task.clock().of(sink.name()))));
        });
    }

    /**
     * Connects the readers of a topic in memory. They wait for the partitions before it, and for what is held before its
     * sinks.
     *
     * @param before the ids of the sub-topologies whose records reach the topic
     */
    void connect(String topic, Map<Task, SubTopology> tasks, Set<Integer> before) {
        CombinedWatermark watermark = new CombinedWatermark();
        List<InputQueue> sources = queues.stream()
                .filter(queue -> queue.watermark() != null
                        && before.contains(queue.task().id().subtopology()))
                .toList();
        sources.forEach(queue -> watermark.add(Objects.requireNonNull(queue.watermark())));
        beforeExchanges.add(watermark);
        List<EventClock> sinks = new ArrayList<>();
        tasks.forEach((task, part) -> part.sinks().stream()
                .filter(sink -> sink.topic().equals(topic))
                .map(SinkNode::name)
                .forEach(sink -> sinks.add(task.clock().of(sink))));
        LongSupplier held = () -> oldestHeldMs(sinks);
        tasks.forEach((task, part) -> {
            for (SourceNode source : part.sources()) {
                if (source.topics().contains(topic)) {
                    task.clock().addHold(source.name(), held);
                    if (!sources.isEmpty()) {
                        task.clock().addInput(watermark);
                    }
                }
            }
        });
    }

    private static long oldestHeldMs(List<EventClock> sinks) {
        long heldMs = HeldTimes.NOTHING;
        for (int i = 0; i < sinks.size(); i++) {
            heldMs = Math.min(heldMs, sinks.get(i).heldMs());
        }
        return heldMs;
    }

    /** Called before a record is processed. */
    void beforeRecord(long ofRecordMs) {
        if (ofRecordMs != logicalTimeMs) {
            logicalTimeMs = ofRecordMs;
            advance(ofRecordMs);
        }
    }

    /** Advances between records, but not past those that wait or are known to come. Returns true if records were forwarded. */
    boolean advance() {
        if (!upstreamFirst.get(0).isIdle()) {
            return advance(WatermarkInput.NONE);
        }
        long upToMs = Long.MAX_VALUE;
        for (InputQueue queue : queues) {
            if (!queue.isEmpty()) {
                return advance(logicalTimeMs);
            }
            upToMs = Math.min(upToMs, queue.promisedTimeMs());
        }
        return advance(upToMs);
    }

    private boolean advance(long upToMs) {
        for (int i = 0; i < beforeExchanges.size(); i++) {
            beforeExchanges.get(i).update();
        }
        boolean hasForwarded = false;
        for (int i = 0; i < upstreamFirst.size(); i++) {
            if (upstreamFirst.get(i).advanceClocks(Math.max(-1, upToMs))) {
                hasForwarded = true;
                drainExchanges.run();
            }
        }
        return hasForwarded;
    }

    /** Returns true if later tasks need a commit to learn the time of these. */
    boolean hasUncommitted(long nowMs) {
        if (outputs.isEmpty() || queues.isEmpty()) {
            return false;
        }
        Map<Long, WriterTime> committed = queues.get(0).times();
        boolean isDue = Math.abs(nowMs - committedAtMs) >= IDLE_INTERVAL_MS;
        Map<Long, WriterTime> times = times();
        return outputs.stream().anyMatch(output -> {
            WriterTime before = committed.getOrDefault(output.key, WriterTime.UNKNOWN);
            WriterTime now = times.getOrDefault(output.key, WriterTime.UNKNOWN);
            return !now.equals(before) && (isDue || !before.isIdle() || !now.isIdle());
        });
    }

    /** Passes the times of the outputs to the queues. Returns those whose offsets have to be committed with them. */
    List<InputQueue> onCommit(long nowMs) {
        Map<Long, WriterTime> times = times();
        List<InputQueue> changed =
                queues.stream().filter(queue -> !queue.times().equals(times)).toList();
        changed.forEach(queue -> queue.setTimes(times));
        committedAtMs = nowMs;
        return changed;
    }

    /** A task keeps its committed times until it knows its writers. Later tasks would otherwise stop their time. */
    private Map<Long, WriterTime> times() {
        if (queues.stream()
                .anyMatch(queue -> queue.isSplit() && !queue.writerClocks().areKnown())) {
            return queues.get(0).times();
        }
        Map<Long, WriterTime> times = new HashMap<>();
        for (Output output : outputs) {
            boolean isIdle = output.task.clock().isIdle();
            times.merge(
                    output.key,
                    new WriterTime(
                            Math.max(committedWatermarkMs(output), output.sink.watermarkMs()),
                            isIdle,
                            output.sink.heldMs()),
                    WriterTime::and);
        }
        times.values().removeIf(WriterTime.UNKNOWN::equals);
        return times;
    }

    /** After a restart, a task still promises its last position. It must not take back the watermark of that position. */
    private long committedWatermarkMs(Output output) {
        return queues.stream()
                .mapToLong(queue -> queue.times()
                        .getOrDefault(output.key, WriterTime.UNKNOWN)
                        .watermarkMs())
                .min()
                .orElse(WatermarkInput.NONE);
    }
}
