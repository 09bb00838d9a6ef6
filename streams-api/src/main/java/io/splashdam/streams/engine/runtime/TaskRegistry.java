package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.exchange.PackedOutputs;
import io.splashdam.streams.engine.input.ConnectedTasks;
import io.splashdam.streams.engine.input.InputContext;
import io.splashdam.streams.engine.input.RecordDispatcher;
import io.splashdam.streams.engine.input.RecordQueue;
import io.splashdam.streams.engine.input.TaskMetricsRecorder;
import io.splashdam.streams.engine.input.TimeSlice;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.WaitingRecords;
import io.splashdam.streams.engine.order.InputOrder;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.task.LocalPartition;
import io.splashdam.streams.engine.task.LocalPartitions;
import io.splashdam.streams.engine.task.RequiredSerdes;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.task.TaskBuilder;
import io.splashdam.streams.engine.task.TaskOrder;
import io.splashdam.streams.engine.time.DownstreamTimes;
import io.splashdam.streams.engine.time.GroupClock;
import io.splashdam.streams.engine.time.ReachedTimes;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the tasks of one thread, each connected to the partitions that it reads.
 *
 * <p>Owned by the stream thread.
 */
final class TaskRegistry {
    private final ProcessorTopology topology;
    private final TaskPlan taskPlan;
    private final EngineConfig config;
    private final LogClient logClient;
    private final PackedOutputs outputs;

    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private final Map<String, String> topicIds = new HashMap<>();
    private final StoreOpener stores;
    private final TaskMetricsRecorder metrics;
    private final InputContext context;
    private final Map<List<SubTopology>, WaitingRecords> waiting = new IdentityHashMap<>();

    private final Map<TaskId, Task> tasks = new LinkedHashMap<>();
    private final LocalPartitions localPartitions = new LocalPartitions();
    private final TimeSlice timeSlice = new TimeSlice();
    private final RecordDispatcher dispatcher;
    private final Map<TopicPartition, RecordQueue> queues;

    private final DownstreamTimes downstreamTimes = new DownstreamTimes();
    private final ReplayTopic replayTopic;

    /** The queues that only commit for a repartition topic, with the partitions that take their place. */
    private final Map<RecordQueue, LocalPartition> bypassed = new LinkedHashMap<>();

    TaskRegistry(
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
        boolean isPacked = config.exchange() == ExchangeMode.PACKED;
        Map<String, Boolean> hasValues = new HashMap<>();
        if (isPacked) {
            topology.repartitions()
                    .forEach(each ->
                            hasValues.put(logTopic(each.topic()), !RequiredSerdes.isValueless(topology, each.topic())));
        }
        this.outputs = new PackedOutputs(outputs, hasValues, logClient.isIntercepted());
        this.stores = stores;
        this.replayTopic = new ReplayTopic(config.applicationId(), logClient);
        this.metrics = new TaskMetricsRecorder(config.metrics());
        long graceMs = topology.storeNames().stream()
                .mapToLong(store -> topology.storeSerdes(store).graceMs())
                .max()
                .orElse(0);
        this.context = new InputContext(config, graceMs, taskPlan.order().usesTime());
        this.dispatcher = new RecordDispatcher(
                taskPlan,
                config,
                logClient,
                timeSlice,
                localPartitions,
                metrics,
                context,
                () -> outputs.bufferedBytes() > config.maxCommitBytes());
        dispatcher.awaitFills(stores.fills());
        this.queues = dispatcher.queues();
    }

    /**
     * Creates the in-memory partitions from which the sub-topologies of a group read. Must be called before their tasks
     * are built.
     */
    void addLocalPartitions(List<SubTopology> group) {
        if (!isInMemory()) {
            return;
        }
        for (SubTopology subTopology : group) {
            for (SourceNode source : subTopology.sources()) {
                source.topics().stream()
                        .filter(topology::isRepartition)
                        .forEach(topic -> localPartitions.add(
                                topic,
                                config.applicationId() + "-" + topic,
                                taskPlan.repartitionPartitionCounts().getOrDefault(topic, 0),
                                taskPlan.order().delivery(topic)));
            }
        }
    }

    private boolean isInMemory() {
        return config.exchange() == ExchangeMode.LOCAL || isBypassing();
    }

    /** Returns true if the application has repartition topics, but these tasks do not use them. */
    boolean isBypassing() {
        return config.exchange().hasTopics() && taskPlan.connectsTasks();
    }

    /** Builds a task. {@code opened} contains its restored stores, or is null if the task has none. */
    void build(SubTopology subTopology, int partition, @Nullable StateStores opened, long nowMs) {
        TaskBuilder.Environment environment = new TaskBuilder.Environment(
                config.applicationId(),
                outputs,
                config.serdes(),
                config.handlers(),
                config.skips(),
                config.metrics(),
                config.isCaching(),
                stores.isTemporary(),
                config.exchange().omitsValues(),
                isInMemory() ? localPartitions : null,
                this::logTopic,
                topic -> topicIds.computeIfAbsent(topic, logClient::topicId),
                takesReplays() ? replayTopic::create : null,
                this::hashedPartitions,
                store -> topology.changelogTopic(config.applicationId(), store),
                stores::shared,
                () -> stores.directory(new TaskId(subTopology.id(), partition)).toFile(),
                nowMs,
                timeSlice,
                new TaskOrder(
                        order(),
                        waiting(subTopology),
                        order().isOrdered(subTopology.id()) ? context::isFuture : any -> false,
                        context::latestSnapshot));
        Task task = new TaskBuilder(topology, subTopology, partition, environment).build(opened);
        var times = new ReachedTimes(task.clock(), subTopology, order());
        times.keepIn(task.operatorTimes(), partition);
        times.limit(config.applicationClock().limits(), partition);
        tasks.put(task.id(), task);
        metrics.add(task, subTopology, this::logTopic);

        subTopology
                .sources()
                .forEach(source -> source.topics().forEach(topic -> connect(task, subTopology, source, topic)));
        if (!subTopology.receivedTopics().isEmpty()) {
            var received = new ReceivedInputs(task, subTopology, config, logClient);
            received.inheritTimes();
            task.position().setReceived(subTopology.receivedTopics(), received::reachedOffsets);
        }
    }

    /** Returns true if the application can write dead letters, and takes them back. Those of Kafka Streams go to their topics. */
    boolean takesReplays() {
        boolean hasLetters = config.skips().isSupervised() || !config.handlers().failsAlways();
        return hasLetters && !Profile.isKafkaStreams() && logClient.hasTopicIds();
    }

    /** Creates the reader of the replayed dead letters for these tasks. */
    ReturnedLetters returnedLetters() {
        return new ReturnedLetters(
                replayTopic,
                this,
                letter -> letter.task(topology, id -> taskPlan.partitions().getOrDefault(id, 0)));
    }

    private int hashedPartitions(String topic) {
        int partitions = taskPlan.repartitionPartitionCounts().getOrDefault(topic, 0);
        return config.exchange() == ExchangeMode.TOPIC && logClient.hasOwnPartitioner() ? 0 : partitions;
    }

    /** Tasks that exchange records in memory share their waiting records. */
    private WaitingRecords waiting(SubTopology subTopology) {
        boolean isTransactional = config.guarantee() == ProcessingGuarantee.EXACTLY_ONCE;
        return taskPlan.groups().stream()
                .filter(group -> group.stream().anyMatch(each -> each.id() == subTopology.id()) && isExchanging(group))
                .findFirst()
                .map(group -> waiting.computeIfAbsent(group, any -> new WaitingRecords(isTransactional)))
                .orElseGet(() -> new WaitingRecords(isTransactional));
    }

    private boolean isExchanging(List<SubTopology> group) {
        return group.stream()
                .flatMap(subTopology -> subTopology.sinks().stream())
                .anyMatch(sink -> localPartitions.of(sink.topic()) != null);
    }

    /** Connects a task to its partition of a topic. A topic may have fewer partitions than another one of the task. */
    private void connect(Task task, SubTopology subTopology, SourceNode source, String topic) {
        int partition = task.id().partition();
        List<LocalPartition> local = localPartitions.of(topic);
        if (local != null && partition < local.size() && isBypassing()) {
            local.get(partition).setReader(task.source(topic));
            TopicPartition unread = new TopicPartition(logTopic(topic), partition);
            RecordQueue queue = new RecordQueue(task, InputOrder.bypassed(topic, unread), context, null);
            queues.put(unread, queue);
            queue.clock().connect(task.clock(), source.name(), order());
            bypassed.put(queue, local.get(partition));
        } else if (local != null && partition < local.size()) {
            local.get(partition).setReader(task.source(topic));
            downstreamTimes.add(
                    task,
                    subTopology,
                    topic,
                    ExchangeMode.physical(config.applicationId(), topic),
                    times -> task.resume(task.source(topic), times));
        } else if (local == null && partition < partitionCount(logTopic(topic))) {
            TopicPartition read = new TopicPartition(logTopic(topic), partition);

            InputOrder order = new InputOrder(
                    topic,
                    read,
                    kind(subTopology, source, topic),
                    taskPlan.order().isOrdered(subTopology.id()),
                    taskPlan.awaitedWriters(topic),
                    taskPlan.claimant(topic, partition),
                    order().inputWait(subTopology.id(), source, topic),
                    source.timestampExtractor() != null,
                    order().applicationNumber(),
                    order().level(subTopology.id()),
                    order().watermarkBoundMs(subTopology.id()));
            RecordQueue queue = new RecordQueue(task, order, context, source.watermarks());
            queues.put(read, queue);
            queue.clock().connect(task.clock(), source.name(), order());
        }
    }

    /** Returns the offsets of the bypassed partitions, which do not advance. */
    Map<TopicPartition, Long> bypassedOffsets() {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        bypassed.keySet().forEach(queue -> offsets.put(queue.partition(), queue.position()));
        return offsets;
    }

    /** Adds to the offsets of a commit those of the bypassed partitions whose tasks have got records, or have new times. */
    void addBypassedOffsets(Map<TopicPartition, Long> nextOffsets) {
        bypassed.forEach((queue, local) -> {
            if (queue.takeBypassedChange(local.takeUse())) {
                nextOffsets.put(queue.partition(), queue.position());
            }
        });
    }

    /** Gives tasks a clock if their time depends on watermarks or on holds. */
    void setClock(ConnectedTasks group, Map<Task, SubTopology> subTopologies) {
        if (subTopologies.values().stream().anyMatch(subTopology -> order().isTimed(subTopology.id()))) {
            GroupClock clock = new GroupClock(
                    subTopologies,
                    group.queues().stream().map(RecordQueue::clock).toList(),
                    order(),
                    this::logTopic,
                    context.mayWait(),
                    localPartitions::drain);
            subTopologies.values().stream()
                    .flatMap(subTopology -> subTopology.sinks().stream())
                    .map(SinkNode::topic)
                    .distinct()
                    .filter(topic -> localPartitions.of(topic) != null)
                    .forEach(topic -> clock.connect(topic, subTopologies, order().before(topic)));
            group.setClock(clock);
        }
    }

    private InputOrder.Kind kind(SubTopology subTopology, SourceNode source, String topic) {
        if (topology.isRepartition(topic)) {
            return config.exchange() == ExchangeMode.PACKED ? InputOrder.Kind.PACKED : InputOrder.Kind.REPARTITION;
        }
        return topology.isReadAsTable(subTopology, source) ? InputOrder.Kind.TABLE : InputOrder.Kind.STREAM;
    }

    /** New partitions lead to a new plan, and so to a new engine. */
    private int partitionCount(String logTopic) {
        return partitionCounts.computeIfAbsent(logTopic, logClient::partitionCount);
    }

    /** Records the committed offset from which a partition is read. Partitions that no task reads are ignored. */
    void onStarted(TopicPartition partition, long nextOffset) {
        RecordQueue queue = queues.get(partition);
        if (queue != null) {
            queue.task().position().onStarted(partition, nextOffset);
        }
    }

    /** Records the offsets from which partitions are read. */
    void onReading(Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> committed) {
        offsets.forEach((partition, offset) ->
                Objects.requireNonNull(queues.get(partition)).startAt(offset, offset.equals(committed.get(partition))));
    }

    /** See {@link TaskEngine#addInput}. */
    void addInput(TopicPartition known, String topic) {
        Task task = Objects.requireNonNull(queues.get(known)).task();
        task.addTopic(known.topic(), topic);
        TopicPartition added = new TopicPartition(topic, known.partition());
        var order = new InputOrder(topic, added, InputOrder.Kind.STREAM, false, List.of(), 0, null, false, 0, 0, -1);
        queues.put(added, new RecordQueue(task, order, context, null));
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
        read.forEach(context.lags()::remove);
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

    /** Groups the tasks that exchange records in memory. Each other task is a group of its own. */
    List<Map<Task, SubTopology>> connected(List<Task> ordered) {
        List<Map<Task, SubTopology>> all = new ArrayList<>();
        for (List<SubTopology> group : taskPlan.groups()) {
            Map<Task, SubTopology> ofGroup = new LinkedHashMap<>();
            for (SubTopology subTopology : group) {
                ordered.stream()
                        .filter(task -> task.id().subtopology() == subTopology.id())
                        .forEach(task -> ofGroup.put(task, subTopology));
            }
            if (isExchanging(group)) {
                all.add(ofGroup);
            } else {
                ofGroup.forEach((task, subTopology) -> all.add(Map.of(task, subTopology)));
            }
        }
        return all;
    }

    /** Returns the partitions that the tasks read. */
    Set<TopicPartition> inputs() {
        return queues.keySet();
    }

    PackedOutputs outputs() {
        return outputs;
    }

    OrderPlan order() {
        return taskPlan.order();
    }

    DownstreamTimes downstreamTimes() {
        return downstreamTimes;
    }

    Map<TopicPartition, RecordQueue> queues() {
        return queues;
    }

    LocalPartitions localPartitions() {
        return localPartitions;
    }

    RecordDispatcher dispatcher() {
        return dispatcher;
    }

    TimeSlice timeSlice() {
        return timeSlice;
    }

    TaskMetricsRecorder metrics() {
        return metrics;
    }

    void stopInput() {
        dispatcher.stopInput();
    }

    /** Closes all tasks, even if closing one of them fails. Throws the first exception. */
    void close() {
        stopInput();
        queues.keySet().forEach(context.lags()::remove);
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
