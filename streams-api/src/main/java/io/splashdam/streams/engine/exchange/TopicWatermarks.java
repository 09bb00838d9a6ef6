package io.splashdam.streams.engine.exchange;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.state.RawStore;
import io.splashdam.streams.engine.task.NodeWatermarks;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.time.CombinedWatermark;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * Passes the watermarks of a thread's tasks through repartition topics. They are written behind the rows that they
 * cover, in the same transaction, and the receiver commits them in a store.
 *
 * <p>A message of idleness may be old: its task may be down while its sources fill up. Time therefore passes an idle
 * input only after the log has confirmed that its sources have not grown.
 */
public final class TopicWatermarks {
    private static final byte[] KEY = {0};

    /** The time of an idle task may follow the wall clock. It is sent at this interval, so that one commit does not cause the next. */
    private static final long IDLE_INTERVAL_MS = 500;

    private final WatermarkRoutes routes;
    private final PackedOutputs outputs;
    private final Inputs inputs;
    private final Map<Task, State> tasks = new LinkedHashMap<>();

    /** Describes the inputs of the application. */
    public interface Inputs {
        /** Returns the name that a topic of the topology has in the log. */
        String logTopic(String topic);

        int taskCount(SubTopology part);

        int partitionCount(String logTopic);

        /** Returns the offset up to which a partition of this thread has been processed. */
        long position(TopicPartition partition);

        /** Asks the log for the ends of a topic's partitions. */
        Map<TopicPartition, Long> ends(String topic);
    }

    private static final class State {
        final Map<String, UpstreamWatermarks> upstream = new HashMap<>();
        final Set<String> unstored = new HashSet<>();
        final List<TopicPartition> sources = new ArrayList<>();
        final Map<String, TaskWatermark> sent = new HashMap<>();
        long sentAtMs;

        boolean combinesInputs() {
            return !upstream.isEmpty() || sources.size() > 1;
        }
    }

    public TopicWatermarks(WatermarkRoutes routes, PackedOutputs outputs, Inputs inputs) {
        this.routes = routes;
        this.outputs = outputs;
        this.inputs = inputs;
    }

    /** Adds a task. One without watermarks is ignored. */
    public void add(Task task, SubTopology part) {
        if (!routes.includes(part)) {
            return;
        }
        State state = new State();
        routes.outputs(part).forEach(topic -> state.sent.put(topic, TaskWatermark.UNKNOWN));
        WatermarkRoutes.sources(part).stream()
                .filter(topic -> task.id().partition() < inputs.partitionCount(topic))
                .forEach(topic ->
                        state.sources.add(new TopicPartition(topic, task.id().partition())));
        tasks.put(task, state);
    }

    /** Makes an added task wait for the writers of a topic that it reads. Returns the receiver of their messages. */
    public Consumer<RowBlock> startReading(Task task, String topic) {
        State state = tasks.get(task);
        if (state == null || !routes.topics().contains(topic)) {
            // An earlier version of the topology may have sent some.
            return block -> {};
        }
        UpstreamWatermarks upstream = new UpstreamWatermarks(inputs.taskCount(routes.writer(topic)));
        byte[] stored = store(task, topic).get(KEY);
        if (stored != null) {
            upstream.receive(Objects.requireNonNull(RowBlock.of(stored, 0, stored.length)));
        }
        state.upstream.put(topic, upstream);
        task.watermarks().addTask(topic);
        return block -> {
            upstream.receive(block);
            state.unstored.add(topic);
        };
    }

    private static RawStore store(Task task, String topic) {
        return Objects.requireNonNull(task.stores()).store(WatermarkRoutes.store(topic));
    }

    public void remove(Task task) {
        tasks.remove(task);
    }

    /** Returns true if a task has several watermarks, so that only {@link #advance} may advance its time. */
    public boolean combinesInputs(Task task) {
        State state = tasks.get(task);
        return state != null && state.combinesInputs();
    }

    /**
     * Applies the received watermarks. Returns true if records were forwarded.
     *
     * @param isAtEnd returns true if the task has no records left to read from its partition of a topic
     * @throws io.splashdam.streams.engine.operator.OperatorFailure if the user's code throws an exception
     */
    public boolean advance(long nowMs, BiPredicate<Task, String> isAtEnd) {
        SourceEnds ends = new SourceEnds(routes, inputs);
        boolean hasForwarded = false;
        for (Map.Entry<Task, State> each : tasks.entrySet()) {
            Task task = each.getKey();
            // The watermark must not overtake records that are held during an asynchronous call.
            if (task.isIdle()) {
                task.watermarks().findIdle(nowMs, topic -> isAtEnd.test(task, topic));
                updateInputs(task.watermarks(), each.getValue(), ends, nowMs);
                task.watermarks().combine(nowMs, topic -> false);
                hasForwarded |= task.advanceWatermark();
            }
        }
        return hasForwarded;
    }

    private void updateInputs(CombinedWatermark watermarks, State state, SourceEnds ends, long nowMs) {
        setUpstream(watermarks, state);
        boolean hasIdle =
                watermarks.hasIdle() || state.upstream.values().stream().anyMatch(UpstreamWatermarks::hasIdle);
        if (!state.combinesInputs() || !hasIdle || watermarks.nextMs(nowMs) == watermarks.watermarkMs()) {
            return;
        }
        state.upstream.forEach(
                (topic, upstream) -> upstream.wake(partition -> ends.ofTasks(routes.writer(topic))[partition]));
        setUpstream(watermarks, state);
        for (TopicPartition source : state.sources) {
            if (ends.of(source) > inputs.position(source)) {
                watermarks.onRecordsRead(source.topic(), CombinedWatermark.NONE, nowMs);
            }
        }
    }

    private static void setUpstream(CombinedWatermark watermarks, State state) {
        state.upstream.forEach((topic, upstream) -> watermarks.onTaskWatermark(
                topic, upstream.combined().timeMs(), upstream.combined().isIdle()));
    }

    /** Sends the watermarks that have changed, in one message for each partition. Returns false if there are none. */
    public boolean send(long nowMs) {
        Map<String, Map<Integer, TaskWatermark>> changed = new HashMap<>();
        tasks.forEach((task, state) -> {
            boolean isTimeDue = !task.watermarks().isIdle() || Math.abs(nowMs - state.sentAtMs) >= IDLE_INTERVAL_MS;
            for (Map.Entry<String, TaskWatermark> sent : state.sent.entrySet()) {
                NodeWatermarks.Outgoing out = task.outgoingWatermark(sent.getKey());
                TaskWatermark now =
                        new TaskWatermark(out.timeMs(), out.isIdle() ? position(state) : TaskWatermark.ACTIVE);
                if (now.isWorthSendingAfter(sent.getValue(), isTimeDue)) {
                    sent.setValue(now);
                    state.sentAtMs = nowMs;
                    changed.computeIfAbsent(sent.getKey(), any -> new TreeMap<>())
                            .put(task.id().partition(), now);
                }
            }
        });
        changed.forEach(
                (topic, ofTasks) -> outputs.packed(inputs.logTopic(topic)).broadcast(TaskWatermark.encode(ofTasks)));
        return !changed.isEmpty();
    }

    private long position(State state) {
        return state.sources.stream().mapToLong(inputs::position).sum()
                + state.upstream.values().stream()
                        .mapToLong(each -> each.combined().idleAt())
                        .sum();
    }

    /** Writes the received watermarks to the stores. Must be called before each commit. */
    public void store() {
        tasks.forEach((task, state) -> state.upstream.forEach((topic, upstream) -> {
            if (state.unstored.remove(topic)) {
                store(task, topic).put(KEY, upstream.encode());
            }
        }));
    }
}
