package io.splashdam.engine.runtime;

import io.splashdam.cluster.TopicPartition;
import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.task.CommitMetadata;
import io.splashdam.engine.task.LocalPartition;
import io.splashdam.engine.task.Outputs;
import io.splashdam.engine.task.Task;
import io.splashdam.engine.task.TaskBuilder;
import io.splashdam.engine.topology.ProcessorTopology;
import io.splashdam.engine.topology.SourceNode;
import io.splashdam.engine.topology.SubTopology;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.StateStores;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that one thread runs, together with their inputs: topic partitions, and in-memory partitions through which
 * tasks exchange records.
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

    private final Map<TaskId, Task> tasks = new LinkedHashMap<>();
    private final Map<String, List<LocalPartition>> localPartitions = new LinkedHashMap<>();
    /** All in-memory partitions, upstream first. */
    private final List<LocalPartition> orderedLocalPartitions = new ArrayList<>();

    private final Map<TopicPartition, Reader> readers = new LinkedHashMap<>();
    private final Map<TaskId, InputOrder> orders = new LinkedHashMap<>();
    private final Map<TopicPartition, Long> nextOffsets = new LinkedHashMap<>();
    /** The partitions whose offsets are committed with metadata. */
    private final Set<TopicPartition> resumed = new HashSet<>();

    private final DeferredWork deferred = new DeferredWork();
    /** Null if this thread runs all tasks itself. */
    private @Nullable Workers workers;

    private List<Task> upstreamFirst = List.of();
    private WatermarkFlow watermarks;
    private Predicate<TopicPartition> isReadToEnd = partition -> true;
    private Predicate<TopicPartition> isAtEnd = partition -> true;
    private boolean hasUncommitted;
    private long nowMs;

    /** Tasks wait for empty partitions only if they have a source, whose thread processes their records later. */
    private long maxIdleMs;

    private volatile Map<TaskId, Long> idlingSinceMs = Map.of();

    /**
     * The task that reads a partition.
     *
     * @param topic the name of the topic in the topology
     */
    private record Reader(Task task, String topic) {}

    TaskRunner(
            ProcessorTopology topology,
            TaskPlan taskPlan,
            EngineConfig config,
            LogClient logClient,
            Outputs outputs,
            StoreOpener stores) {
        this.topology = topology;
        this.taskPlan = taskPlan;
        this.config = config;
        this.logClient = logClient;
        this.outputs = outputs;
        this.stores = stores;
        this.metrics = new RunnerMetrics(config.metrics());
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
                source.topics().stream().filter(topology::isRepartition).forEach(this::addLocalPartitions);
            }
        }
    }

    private void addLocalPartitions(String topic) {
        List<LocalPartition> added = new ArrayList<>();
        for (int i = 0; i < taskPlan.repartitionPartitionCounts().getOrDefault(topic, 0); i++) {
            added.add(new LocalPartition());
        }
        localPartitions.put(topic, added);
        orderedLocalPartitions.addAll(added);
    }

    private List<LocalPartition> localPartitions(String topic) {
        List<LocalPartition> found = localPartitions.get(topic);
        if (found == null) {
            throw new IllegalStateException("Expected in-memory partitions of topic " + topic + ", but there are none");
        }
        return found;
    }

    /** Builds a task. {@code opened} contains its restored stores, or is null if the task has none. */
    void build(SubTopology part, int partition, @Nullable StateStores opened) {
        boolean isLocal = config.exchange() == Exchange.LOCAL;
        TaskBuilder.Environment environment = new TaskBuilder.Environment(
                config.applicationId(),
                outputs,
                config.serdes(),
                config.handlers(),
                config.metrics(),
                config.isCaching(),
                isLocal ? localPartitions : null,
                this::logTopic,
                config::changelogTopic,
                stores::shared,
                () -> stores.directory(new TaskId(part.id(), partition)).toFile(),
                nowMs,
                deferred.wakeupSignal());
        Task task = new TaskBuilder(topology, part, partition, environment).build(opened);
        tasks.put(task.id(), task);
        metrics.add(task, part, this::logTopic);
        List<TopicPartition> read = new ArrayList<>();
        for (SourceNode source : part.sources()) {
            for (String topic : source.topics()) {
                String inLog = logTopic(topic);
                if (isLocal && topology.isRepartition(topic)) {
                    if (partition >= taskPlan.repartitionPartitionCounts().getOrDefault(topic, 0)) {
                        // Another topic of this sub-topology has more partitions, but is not joined with this one.
                        continue;
                    }
                    localPartitions(topic).get(partition).setReader(task.source(topic));
                } else if (partition < logClient.partitionCount(inLog)) {
                    read.add(new TopicPartition(inLog, partition));
                    readers.put(new TopicPartition(inLog, partition), new Reader(task, topic));
                    task.startReading(topic);
                }
            }
        }
        if ((!part.stores().isEmpty() || maxIdleMs > 0) && read.size() > 1) {
            orders.put(task.id(), new InputOrder(read, maxIdleMs, nowMs));
        }
    }

    /** Records the committed offset from which a partition is read. Partitions that no task reads are ignored. */
    void onStarted(TopicPartition partition, long nextOffset) {
        Reader reader = readers.get(partition);
        if (reader != null) {
            reader.task().position().onStarted(partition, nextOffset);
        }
    }

    /** Passes the metadata of committed offsets to the tasks that have not received theirs yet. */
    void resume() {
        Set<TopicPartition> added = new HashSet<>(readers.keySet());
        added.removeAll(resumed);
        logClient.committedMetadata(config.applicationId(), added).forEach((partition, metadata) -> {
            Reader reader = Objects.requireNonNull(readers.get(partition));
            reader.task().resume(reader.topic(), CommitMetadata.decode(metadata));
            resumed.add(partition);
        });
    }

    /** Returns the metadata for the offsets of these partitions. Empty if the log keeps none. */
    Map<TopicPartition, String> commitMetadata(Set<TopicPartition> partitions) {
        Map<TopicPartition, String> metadata = new HashMap<>();
        for (TopicPartition partition : partitions) {
            Reader reader = resumed.contains(partition) ? readers.get(partition) : null;
            if (reader != null) {
                metadata.put(
                        partition, reader.task().commitMetadata(reader.topic()).encode());
            }
        }
        return metadata;
    }

    /** See {@link Engine#addInput}. */
    void addInput(TopicPartition known, String topic) {
        Task task = Objects.requireNonNull(readers.get(known)).task();
        task.addTopic(known.topic(), topic);
        readers.put(new TopicPartition(topic, known.partition()), new Reader(task, topic));
        orders.remove(task.id());
    }

    private String logTopic(String topic) {
        return config.exchange().topic(topology, config.applicationId(), topic);
    }

    /** Removes a task without closing it. Returns the partitions that it has read. */
    List<TopicPartition> remove(Task task) {
        tasks.remove(task.id());
        metrics.remove(task);
        orders.remove(task.id());
        List<TopicPartition> read = readers.entrySet().stream()
                .filter(reader -> reader.getValue().task() == task)
                .map(Map.Entry::getKey)
                .toList();
        read.forEach(readers::remove);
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
        watermarks = new WatermarkFlow(topology, ordered, this::drainLocalPartitions, this::isAtEnd);
        deferred.tasks(ordered);
    }

    /**
     * Lets worker threads run the stateless tasks that read only from the log and write only to in-memory partitions.
     * Must be called after all tasks have been built and resumed.
     */
    void startWorkers(int count) {
        // Other handlers may write dead letters, and the metadata of an offset must not reflect later records.
        if (count == 0 || !config.handlers().failsAlways() || !resumed.isEmpty()) {
            return;
        }
        Set<Integer> readingLog = topology.subTopologies().stream()
                .filter(part -> part.sources().stream()
                        .flatMap(source -> source.topics().stream())
                        .noneMatch(topology::isRepartition))
                .map(SubTopology::id)
                .collect(Collectors.toSet());
        List<Task> stateless = upstreamFirst.stream()
                .filter(task -> readingLog.contains(task.id().subtopology()))
                .filter(task -> task.isStateless() && !orders.containsKey(task.id()))
                .toList();
        if (!stateless.isEmpty()) {
            workers = new Workers();
            workers.start(count, stateless, orderedLocalPartitions);
        }
    }

    void stopWorkers() {
        if (workers != null) {
            workers.close();
        }
    }

    /**
     * Sets the source that reports whether a partition has been read to its end. A partition that has not is slow, not
     * idle.
     */
    void setSource(RecordSource source) {
        isReadToEnd = source::isReadToEnd;
        isAtEnd = source::isAtEnd;
        maxIdleMs = config.maxTaskIdleMs();
    }

    /**
     * Returns true if a partition has no records left. It is checked once before the partition becomes idle, because
     * time then advances without it and its remaining records would be late.
     */
    private boolean isAtEnd(Task task, String topic) {
        InputOrder order = orders.get(task.id());
        return (order == null || order.isEmpty())
                && isAtEnd.test(new TopicPartition(logTopic(topic), task.id().partition()));
    }

    /** Returns the partitions that the tasks read. */
    Set<TopicPartition> inputs() {
        return readers.keySet();
    }

    /** Returns the next offsets of the partitions that have been processed since the last commit began. */
    Map<TopicPartition, Long> nextOffsets() {
        return nextOffsets;
    }

    /** Returns true if {@link #process} passes the records of this partition to workers. */
    boolean isForWorkers(TopicPartition partition) {
        Reader reader = readers.get(partition);
        return workers != null && reader != null && workers.runs(reader.task());
    }

    /**
     * Processes records of a partition. If their task reads several partitions, records are ordered by timestamp, and
     * some of them may be held until {@link #processWaiting} is called. Unless the partition is {@linkplain
     * #isForWorkers for workers}, all earlier batches must have been delivered.
     *
     * @throws ProcessingFailure if the user's code throws an exception
     */
    void process(SourceBatch batch) {
        Reader reader = readers.get(batch.partition());
        if (reader != null && workers != null && workers.runs(reader.task())) {
            workers.submit(reader.task(), reader.topic(), batch);
            return;
        }
        InputOrder order = reader == null ? null : orders.get(reader.task().id());
        if (reader != null) {
            extractTimes(reader, batch);
            metrics.consumed(reader.task(), batch, nowMs);
        }
        if (order == null) {
            processNow(batch);
        } else {
            order.take(batch, isReadToEnd, this::processNow);
        }
    }

    /** Returns true if batches have been passed to workers, and do not count as processed yet. */
    boolean hasUndelivered() {
        return workers != null && workers.hasPending();
    }

    /** Returns true if a batch must be delivered before the next one is passed to workers. */
    boolean areWorkersFull() {
        return workers != null && workers.isFull();
    }

    /** Completes the processing of the oldest batch that has been passed to workers. */
    void deliverOldest() {
        Workers running = Objects.requireNonNull(workers);
        WorkQueue.Job job = running.oldest();
        process(job.input, running::deliverOldest);
        metrics.consumed(job.task, job.input, nowMs);
    }

    /**
     * Processes all held records without waiting for older records of other partitions. Called when no more records can
     * be read for now.
     *
     * @throws ProcessingFailure if the user's code throws an exception
     */
    void processWaiting() {
        orders.values().forEach(order -> order.release(InputOrder.ALL_READ, this::processNow));
    }

    /**
     * Like {@link #processWaiting}, but only for tasks whose other partitions have held records or are known to have no
     * more.
     */
    void processReady() {
        for (InputOrder order : orders.values()) {
            if (!order.isEmpty()) {
                order.release(isReadToEnd, this::processNow);
            }
        }
    }

    /** Returns true if records are held that {@link #processWaiting} would process. */
    boolean hasWaiting() {
        return orders.values().stream().anyMatch(order -> !order.isEmpty() && !order.isIdling());
    }

    private static void extractTimes(Reader reader, SourceBatch batch) {
        try {
            reader.task()
                    .extractTimes(reader.topic(), batch.partition().partition(), batch.baseOffset(), batch.records());
        } catch (OperatorFailure e) {
            throw ProcessingFailure.during(batch, e);
        }
    }

    private void processNow(SourceBatch batch) {
        Reader reader = readers.get(batch.partition());
        if (reader == null) {
            throw new IllegalStateException("Expected a task for " + batch.partition() + ", but found none");
        }
        process(batch, () -> reader.task().process(reader.topic(), batch.baseOffset(), batch.records()));
    }

    /** Runs the task that reads a batch and all downstream tasks. The batch then belongs to the next commit. */
    private void process(SourceBatch batch, Runnable firstTask) {
        try {
            firstTask.run();
            drainLocalPartitions();
            watermarks.advance(nowMs);
        } catch (OperatorFailure e) {
            throw isLogFailure(e) ? (RuntimeException) e.getCause() : ProcessingFailure.during(batch, e);
        }
        nextOffsets.put(batch.partition(), batch.nextOffset());
        hasUncommitted = true;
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
        if (maxIdleMs > 0) {
            orders.values().forEach(order -> order.wallClock(nowMs));
            updateIdling();
        }
        boolean hasPunctuated = false;
        try {
            for (Task task : upstreamFirst) {
                if (task.advanceWallClock(nowMs)) {
                    drainLocalPartitions();
                    hasPunctuated = true;
                }
            }
            hasUncommitted |= watermarks.advance(nowMs) || hasPunctuated;
            return hasPunctuated;
        } catch (OperatorFailure e) {
            throw isLogFailure(e) ? (RuntimeException) e.getCause() : ProcessingFailure.duringPunctuation(e);
        }
    }

    private void updateIdling() {
        Map<TaskId, Long> before = idlingSinceMs;
        Map<TaskId, Long> now = new HashMap<>();
        orders.forEach((task, order) -> {
            if (!order.isEmpty() && order.isIdling()) {
                now.put(task, before.getOrDefault(task, nowMs));
            }
        });
        idlingSinceMs = now;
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
                    drainLocalPartitions();
                    hasChanged = true;
                }
            }
        } catch (OperatorFailure e) {
            throw isLogFailure(e) ? (RuntimeException) e.getCause() : ProcessingFailure.duringPunctuation(e);
        }
        hasUncommitted |= hasChanged;
        return hasChanged;
    }

    /** Returns true if the failure was caused by access to the log, and not by the user's code. */
    static boolean isLogFailure(OperatorFailure failure) {
        return failure.getCause() instanceof LogAccessFailure || failure.getCause() instanceof CommitFailure;
    }

    DeferredWork deferred() {
        return deferred;
    }

    /** See {@link Engine#forwardAsyncResults}. */
    void forwardAsyncResults() {
        try {
            deferred.forwardReady(this::drainLocalPartitions);
        } catch (OperatorFailure e) {
            throw isLogFailure(e) ? (RuntimeException) e.getCause() : ProcessingFailure.ofRecord(e);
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
        drainLocalPartitions();
        deferred.awaitAll(this::drainLocalPartitions);
    }

    /** Returns the inputs of the tasks that should receive no more records for now. */
    Set<TopicPartition> saturatedInputs() {
        Set<TopicPartition> waitingForCalls = inputsWaitingForCalls();
        return maxIdleMs <= 0
                ? waitingForCalls
                : Stream.concat(
                                waitingForCalls.stream(),
                                orders.values().stream().flatMap(InputOrder::fullPartitions))
                        .collect(Collectors.toUnmodifiableSet());
    }

    private Set<TopicPartition> inputsWaitingForCalls() {
        List<Task> saturated = deferred.saturated();
        if (saturated.isEmpty()) {
            return Set.of();
        }
        if (!orderedLocalPartitions.isEmpty()) {
            // Records of any partition may reach the task through an in-memory partition.
            return Set.copyOf(readers.keySet());
        }
        return readers.entrySet().stream()
                .filter(reader -> saturated.contains(reader.getValue().task()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    private void drainLocalPartitions() {
        boolean hasDrained;
        // Repeats until nothing is left, because the responses of a foreign-key join flow back upstream.
        do {
            hasDrained = false;
            for (int i = 0; i < orderedLocalPartitions.size(); i++) {
                hasDrained |= orderedLocalPartitions.get(i).drain();
            }
        } while (hasDrained);
    }

    /** Returns true if something has been processed since the last commit began. */
    boolean hasUncommitted() {
        return hasUncommitted;
    }

    /** Called when a commit of everything processed so far has begun. */
    void onCommitBegun() {
        metrics.updateDropped();
        nextOffsets.clear();
        hasUncommitted = false;
    }

    long nowMs() {
        return nowMs;
    }

    /** Returns the partitions of a store that this thread has. */
    List<KeyValueStore> store(String name) {
        return tasks.keySet().stream()
                .map(task -> store(name, task.partition()))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Returns a partition of a store, or null if this thread does not have the task. */
    @Nullable
    KeyValueStore store(String name, int partition) {
        for (Task task : tasks.values()) {
            StateStores opened = task.stores();
            if (opened != null && task.id().partition() == partition) {
                for (KeyValueStore store : opened.all()) {
                    if (store.name().equals(name)) {
                        return store;
                    }
                }
            }
        }
        return null;
    }

    /**
     * Returns the number of dropped records for each task since it was created, like Kafka Streams' metric {@code
     * dropped-records-total}.
     */
    Map<TaskId, Long> droppedCounts() {
        Map<TaskId, Long> counts = new LinkedHashMap<>();
        for (Task task : tasks.values()) {
            counts.put(task.id(), task.droppedCount());
        }
        return counts;
    }

    /** Returns the sum of {@link #droppedCounts}. */
    long droppedCount() {
        long count = 0;
        for (Task task : tasks.values()) {
            count += task.droppedCount();
        }
        return count;
    }

    /** Closes all tasks, even if closing one of them fails. Throws the first exception. */
    void close() {
        stopWorkers();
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
