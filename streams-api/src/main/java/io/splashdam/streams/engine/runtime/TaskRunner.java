package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StateStores;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.task.CommitMetadata;
import io.splashdam.streams.engine.task.LocalPartition;
import io.splashdam.streams.engine.task.LocalPartitions;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.task.TaskBuilder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that one thread runs. Builds and connects them, and passes them the wall clock; the {@link RecordFlow}
 * passes them their records.
 *
 * <p>Owned by the stream thread. After any exception it must be closed.
 */
final class TaskRunner {
    private final ProcessorTopology topology;
    private final TaskPlan taskPlan;
    private final EngineConfig config;
    private final LogClient logClient;
    private final Outputs outputs;
    private final StoreOpener stores;
    private final RunnerMetrics metrics;
    private final TopicStamps stamps;

    private final Map<TaskId, Task> tasks = new LinkedHashMap<>();
    private final LocalPartitions localPartitions = new LocalPartitions();
    private final Turn turn = new Turn();
    private final RecordFlow flow;
    private final Map<TopicPartition, InputQueue> queues;
    private final Deque<SourceBatch> spareBatches = new ArrayDeque<>();

    /** The partitions whose offsets are committed with metadata. */
    private final Set<TopicPartition> resumed = new HashSet<>();

    private final DownstreamTimes downstreamTimes = new DownstreamTimes();
    private final DeferredWork deferred = new DeferredWork(turn);

    private List<Task> upstreamFirst = List.of();
    private WatermarkFlow watermarks;
    private Predicate<TopicPartition> isAtEnd = partition -> true;
    private boolean hasUncommitted;
    private long nowMs;

    private volatile Map<TaskId, Long> idlingSinceMs = Map.of();

    TaskRunner(
            ProcessorTopology topology,
            TaskPlan taskPlan,
            EngineConfig config,
            LogClient logClient,
            OutputTransaction outputs,
            StoreOpener stores) {
        this.topology = topology;
        this.taskPlan = taskPlan;
        this.config = config;
        this.logClient = logClient;
        this.outputs = outputs;
        this.stores = stores;
        this.stamps = new TopicStamps(logClient);
        this.metrics = new RunnerMetrics(config.metrics());
        this.flow =
                new RecordFlow(turn, localPartitions, metrics, () -> outputs.bufferedBytes() > config.maxCommitBytes());
        this.queues = flow.queues();
        this.watermarks = new WatermarkFlow(topology, List.of(), () -> {}, this::isAtEnd);
    }

    /**
     * Creates the in-memory partitions from which the sub-topologies of a group read. Must be called before their tasks
     * are built.
     */
    void addLocalPartitions(List<SubTopology> group) {
        if (config.exchange() != Exchange.LOCAL) {
            return;
        }
        for (SubTopology part : group) {
            for (SourceNode source : part.sources()) {
                source.topics().stream()
                        .filter(topology::isRepartition)
                        .forEach(topic -> localPartitions.add(
                                topic,
                                config.applicationId() + "-" + topic,
                                taskPlan.repartitionPartitionCounts().getOrDefault(topic, 0)));
            }
        }
    }

    /** Builds a task. {@code opened} contains its restored stores, or is null if the task has none. */
    void build(SubTopology part, int partition, @Nullable StateStores opened) {
        TaskBuilder.Environment environment = new TaskBuilder.Environment(
                config.applicationId(),
                outputs,
                config.serdes(),
                config.handlers(),
                config.metrics(),
                config.isCaching(),
                config.exchange() == Exchange.LOCAL ? localPartitions : null,
                this::logTopic,
                config::changelogTopic,
                stores::shared,
                () -> stores.directory(new TaskId(part.id(), partition)).toFile(),
                nowMs,
                turn);
        Task task = new TaskBuilder(topology, part, partition, environment).build(opened);
        tasks.put(task.id(), task);
        metrics.add(task, part, this::logTopic);
        part.sources().forEach(source -> source.topics().forEach(topic -> connect(task, topic)));
    }

    /** Connects a task to its partition of a topic. A topic may have fewer partitions than another one of the task. */
    private void connect(Task task, String topic) {
        int partition = task.id().partition();
        List<LocalPartition> local = localPartitions.of(topic);
        if (local != null && partition < local.size()) {
            local.get(partition).setReader(task.source(topic));
            downstreamTimes.add(task);
        } else if (local == null && partition < logClient.partitionCount(logTopic(topic))) {
            TopicPartition read = new TopicPartition(logTopic(topic), partition);
            queues.put(read, new InputQueue(read, task, task.source(topic), spareBatches));
            task.startReading(topic);
        }
    }

    /** Records the committed offset from which a partition is read. Partitions that no task reads are ignored. */
    void onStarted(TopicPartition partition, long nextOffset) {
        InputQueue queue = queues.get(partition);
        if (queue != null) {
            queue.task().position().onStarted(partition, nextOffset);
        }
    }

    /** Passes the metadata of committed offsets to the tasks that have not received theirs yet. */
    void resume() {
        Set<TopicPartition> added = new HashSet<>(queues.keySet());
        added.removeAll(resumed);
        logClient.committedMetadata(config.applicationId(), added).forEach((partition, metadata) -> {
            Objects.requireNonNull(queues.get(partition))
                    .resume(downstreamTimes.resume(CommitMetadata.decode(metadata)));
            resumed.add(partition);
            stamps.remember(partition.topic());
        });
    }

    /** Returns the metadata for these offsets. Empty if the log keeps none. */
    Map<TopicPartition, String> commitMetadata(Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, String> metadata = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            InputQueue queue = resumed.contains(partition) ? queues.get(partition) : null;
            if (queue != null) {
                CommitMetadata times = downstreamTimes.addTimes(partition, queue.commitMetadata());
                metadata.put(partition, stamps.add(partition, offset, times).encode());
            }
        });
        return metadata;
    }

    /** See {@link Engine#addInput}. */
    void addInput(TopicPartition known, String topic) {
        Task task = Objects.requireNonNull(queues.get(known)).task();
        task.addTopic(known.topic(), topic);
        TopicPartition added = new TopicPartition(topic, known.partition());
        queues.put(added, new InputQueue(added, task, task.source(topic), spareBatches));
        setTaskOrder(upstreamFirst);
    }

    private String logTopic(String topic) {
        return config.exchange().topic(topology, config.applicationId(), topic);
    }

    /** Removes a task without closing it. Returns the partitions that it has read. */
    List<TopicPartition> remove(Task task) {
        tasks.remove(task.id());
        metrics.remove(task);

        List<TopicPartition> read = queues.entrySet().stream()
                .filter(queue -> queue.getValue().task() == task)
                .map(Map.Entry::getKey)
                .toList();
        read.forEach(queues::remove);
        read.forEach(resumed::remove);
        return read;
    }

    Task task(TaskId id) {
        Task task = tasks.get(id);
        if (task == null) {
            throw new IllegalStateException("Expected task " + id + " to be built, but it is not");
        }
        return task;
    }

    Collection<Task> tasks() {
        return tasks.values();
    }

    boolean has(TaskId id) {
        return tasks.containsKey(id);
    }

    /** Sets the order in which tasks receive the time and watermarks: upstream tasks first. */
    void setTaskOrder(List<Task> ordered) {
        upstreamFirst = ordered;
        watermarks = new WatermarkFlow(topology, ordered, localPartitions::drain, this::isAtEnd);
        deferred.tasks(ordered);
        flow.arrange(connected(ordered), () -> watermarks.advance(nowMs));
    }

    /** Groups the tasks that exchange records in memory. Each other task is a group of its own. */
    private List<Map<Task, SubTopology>> connected(List<Task> ordered) {
        List<Map<Task, SubTopology>> all = new ArrayList<>();
        for (List<SubTopology> group : taskPlan.groups()) {
            Map<Task, SubTopology> ofGroup = new LinkedHashMap<>();
            for (SubTopology part : group) {
                ordered.stream()
                        .filter(task -> task.id().subtopology() == part.id())
                        .forEach(task -> ofGroup.put(task, part));
            }
            if (group.stream()
                    .flatMap(part -> part.sinks().stream())
                    .anyMatch(sink -> localPartitions.of(sink.topic()) != null)) {
                all.add(ofGroup);
            } else {
                ofGroup.forEach((task, part) -> all.add(Map.of(task, part)));
            }
        }
        return all;
    }

    /** See {@link Engine#startWorkers}. */
    void startWorkers(int count) {
        // Other handlers may write dead letters.
        if (count > 0 && config.handlers().failsAlways()) {
            flow.startWorkers(count);
        }
    }

    /** See {@link Engine#attach}. */
    void attach(RecordSource source, WorkLimit cacheLimit) {
        turn.attach(cacheLimit, source::wakeup);
        flow.waitFor(source, config.maxTaskIdleMs());
        isAtEnd = source::isAtEnd;
    }

    Turn turn() {
        return turn;
    }

    RecordFlow flow() {
        return flow;
    }

    /** See {@link Engine#hasNext}. */
    boolean hasNext() {
        return flow.hasNext(nowMs);
    }

    /** See {@link Engine#processTurn}. */
    int processTurn() {
        try {
            int records = flow.process(nowMs);
            hasUncommitted |= !flow.nextOffsets().isEmpty();
            updateIdling();
            return records;
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, ProcessingFailure.OF_RECORD);
        }
    }

    /**
     * Returns true if a partition has no records left. It is checked once before the partition becomes idle, because
     * time then advances without it and its remaining records would be late.
     */
    private boolean isAtEnd(Task task, String topic) {
        TopicPartition partition = new TopicPartition(logTopic(topic), task.id().partition());
        InputQueue queue = queues.get(partition);
        return (queue == null || queue.isEmpty()) && isAtEnd.test(partition);
    }

    /** Returns the partitions that the tasks read. */
    Set<TopicPartition> inputs() {
        return queues.keySet();
    }

    /**
     * Sets the wall-clock time and runs the punctuations that are due. The time does not change between two calls. Must
     * also be called before {@link Engine#start}.
     *
     * @return true if a punctuator was called
     * @throws ProcessingFailure if the user's code throws an exception
     */
    boolean punctuate(long nowMs) {
        this.nowMs = nowMs;
        turn.begin();
        boolean hasPunctuated = false;
        try {
            for (Task task : upstreamFirst) {
                if (task.advanceWallClock(nowMs)) {
                    localPartitions.drain();
                    hasPunctuated = true;
                }
            }
            hasUncommitted |= watermarks.advance(nowMs) || hasPunctuated;
            return hasPunctuated;
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, ProcessingFailure.IN_PUNCTUATION);
        }
    }

    private void updateIdling() {
        Map<TaskId, Long> before = idlingSinceMs;
        Set<TaskId> idling = flow.idlingTasks();
        if (!idling.equals(before.keySet())) {
            idlingSinceMs =
                    idling.stream().collect(Collectors.toMap(task -> task, task -> before.getOrDefault(task, nowMs)));
        }
    }

    /** See {@link Engine#idlingSinceMs}. */
    Map<TaskId, Long> idlingSinceMs() {
        return idlingSinceMs;
    }

    /** See {@link Engine#endInput}. */
    boolean endInput(int subTopology, String node) {
        boolean hasChanged = false;
        try {
            for (Task task : upstreamFirst) {
                if (task.id().subtopology() == subTopology && task.endInput(node)) {
                    localPartitions.drain();
                    hasChanged = true;
                }
            }
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, ProcessingFailure.IN_PUNCTUATION);
        }
        hasUncommitted |= hasChanged;
        return hasChanged;
    }

    DownstreamTimes downstreamTimes() {
        return downstreamTimes;
    }

    DeferredWork deferred() {
        return deferred;
    }

    /** See {@link Engine#forwardAsyncResults}. */
    void forwardAsyncResults() {
        try {
            deferred.forwardReady(localPartitions::drain);
        } catch (OperatorFailure e) {
            throw ProcessingFailure.of(e, ProcessingFailure.OF_RECORD);
        }
    }

    /**
     * Like {@link #drain}, but also advances the watermarks that were held back by pending asynchronous calls, until
     * nothing is left to process.
     */
    void drainWithWatermarks() {
        drain();
        while (deferred.isUsed() && watermarks.advance(nowMs)) {
            drain();
        }
    }

    /** Processes all records in in-memory partitions and waits for all pending asynchronous calls. */
    void drain() {
        localPartitions.drain();
        deferred.awaitAll(localPartitions::drain);
    }

    /** Returns true if something has been processed since the last commit began. */
    boolean hasUncommitted() {
        return hasUncommitted;
    }

    /** Called when a commit of everything processed so far has begun. */
    void onCommitBegun() {
        metrics.update();
        flow.nextOffsets().clear();
        hasUncommitted = false;
    }

    long nowMs() {
        return nowMs;
    }

    /** Returns the number of records that the tasks have dropped. */
    long droppedCount() {
        long count = 0;
        for (Task task : tasks.values()) {
            count += task.droppedCount();
        }
        return count;
    }

    /** Closes all tasks, even if closing one of them fails. Throws the first exception. */
    void close() {
        flow.stopWorkers();
        RuntimeException failure = null;
        for (Task task : tasks.values()) {
            try {
                metrics.remove(task);
                task.close();
            } catch (RuntimeException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
