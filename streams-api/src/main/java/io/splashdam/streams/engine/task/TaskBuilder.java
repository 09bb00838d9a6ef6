package io.splashdam.streams.engine.task;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.metrics.AppMetrics;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.operator.DeferringOperator;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.PassThrough;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.Skips;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.TaskThread;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.plan.order.CallStages;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.plan.order.TableUpdates;
import io.splashdam.streams.engine.plan.order.TableUpdates.MergedSink;
import io.splashdam.streams.engine.stores.QuerySettings;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.FlushStages;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.processor.TaskId;
import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Builds a task from its sub-topology. Each instance builds one task and is used by the thread that starts it. */
public final class TaskBuilder {
    private final ProcessorTopology topology;
    private final SubTopology subTopology;
    private final int partition;
    private final Environment environment;
    private final TaskContext context;
    private final Map<String, Operator> operators = new LinkedHashMap<>();
    private final TaskProgress taskProgress;
    private final FailurePolicy policy;
    private final TaskMeter meter;
    private final OrderPlan order;
    private final CallStages stages;
    private final CallPaths callPaths;
    private final RecordFormats formats;
    private final SinkBuilder sinks;
    private final KeyChecks keyChecks;
    private final TaskPosition position;
    private final LetterReader letters;
    private final List<MergedSink> mergedSinks;
    private final Map<String, MergedUpdates.Source> mergeSources = new HashMap<>();
    private final Map<String, MergedUpdates> merges = new LinkedHashMap<>();

    /**
     * Holds the environment of a task.
     *
     * @param handlers decide what happens to records that cannot be read, processed or written
     * @param omitsValues true if repartitioned values that no operator reads are left out
     * @param localPartitions the in-memory partitions of the thread; null if repartition topics are topics of
     *     the log
     * @param logTopic returns the name of a topic in the log for its name in the topology
     * @param topicId returns the id of a topic of the log, or an empty string if it is unknown
     * @param replayTopicId creates the topic that takes the dead letters of a topic back, and returns its id, or an empty string if that is not
     *     allowed. Null if the application takes no letters back
     * @param hashedPartitions returns the number of partitions of a repartition topic; 0 for other topics, and if the
     *     producer has a partitioner of the application
     * @param changelogTopic returns the name of a store's changelog
     * @param shared returns a global store by its name, or null if there is none
     * @param stateDir returns the directory of the task, which need not exist
     * @param nowMs the wall-clock time in milliseconds since 1970
     * @param thread the thread that runs the task
     */
    public record Environment(
            String applicationId,
            Outputs outputs,
            DefaultSerdes serdes,
            ExceptionHandlers handlers,
            Skips skips,
            AppMetrics metrics,
            boolean isCaching,
            boolean commitsEachRecord,
            boolean omitsValues,
            @Nullable LocalPartitions localPartitions,
            UnaryOperator<String> logTopic,
            UnaryOperator<String> topicId,
            @Nullable UnaryOperator<String> replayTopicId,
            ToIntFunction<String> hashedPartitions,
            Function<String, String> changelogTopic,
            Function<String, @Nullable SharedStore> shared,
            Supplier<File> stateDir,
            long nowMs,
            TaskThread thread,
            TaskOrder order) {
        boolean takesReplays() {
            return replayTopicId != null;
        }
    }

    /** Creates a builder for the task that runs a sub-topology for one partition. */
    public TaskBuilder(ProcessorTopology topology, SubTopology subTopology, int partition, Environment environment) {
        this.partition = partition;
        this.context = new TaskContext(topology, subTopology, partition, environment);
        this.taskProgress = context.taskProgress;
        this.meter = context.meter;
        this.policy = context.policy;
        this.topology = topology;
        this.subTopology = subTopology;
        this.environment = environment;
        this.order = environment.order().plan();
        this.stages = order.stages(subTopology.id());
        this.callPaths = new CallPaths(topology);
        this.position = new TaskPosition(partition, CallStore.generations(topology));
        JoinPlacement placement = new JoinPlacement(topology, environment.serdes(), environment.hashedPartitions());
        this.keyChecks = new KeyChecks(topology, environment, placement);
        this.formats = new RecordFormats(topology, environment, context);
        this.sinks = new SinkBuilder(topology, subTopology, partition, environment, context, placement);
        this.letters = new LetterReader(
                topology, subTopology, partition, environment, context, topic -> sourceLike(topic, topic));
        policy.setLetterWriter(new LetterWriter(topology, subTopology, partition, environment, letters));
        this.mergedSinks = order.updates(subTopology.id())
                .filter(any -> environment.isCaching() && !environment.commitsEachRecord())
                .map(TableUpdates::mergedSinks)
                .orElse(List.of());
        mergedSinks.forEach(merged -> mergeSources.put(merged.path().get(0), new MergedUpdates.Source()));
    }

    /**
     * Builds the task.
     *
     * @param stores the restored stores; null if the sub-topology has none
     * @throws TopologyException if a serde is missing
     */
    public Task build(@Nullable StateStores stores) {
        AppMeter ofApplication = environment.metrics().meter();
        if (stores != null) {
            // Stores that the engine has added for itself are left out.
            meter.setStores(subTopology.stores().stream()
                    .map(spec -> stores.store(spec.name()))
                    .toList());
        }
        // The initialization of a processor may be stuck too.
        ofApplication.add(meter);
        try {
            return build(stores, () -> ofApplication.remove(meter));
        } catch (RuntimeException | Error e) {
            ofApplication.remove(meter);
            throw e;
        }
    }

    private Task build(@Nullable StateStores stores, Runnable onClosed) {
        taskProgress.wallClock(environment.nowMs());
        if (subTopology.isSender()) {
            taskProgress.keepTimesForReceiver();
        }
        if (stores != null
                && QuerySettings.allowsCommittedReads(environment.serdes().appConfigs())) {
            stores.all().forEach(RawStore::allowCommittedReads);
        }

        if (context.places != null) {
            context.places.addClock(taskProgress.clock());
        }
        Map<String, TaskInput> sources = new LinkedHashMap<>();
        for (TopologyNode topologyNode : subTopology.nodes()) {
            switch (topologyNode) {
                case SourceNode source -> source.topics().forEach(topic -> sources.put(topic, source(source, topic)));
                case ProcessorNode processor -> join(topologyNode, operator(processor, stores));
                case SinkNode sink -> {
                    Operator writer = sinks.build(sink);
                    mergedSinks.stream()
                            .filter(merged -> merged.sink().name().equals(sink.name()))
                            .forEach(merged -> addMerge(merged, (TopicSink) writer, Objects.requireNonNull(stores)));
                    join(topologyNode, writer);
                }
            }
        }
        sources.values().forEach(input -> input.setStores(stores));
        Map<String, Outputs.TopicOutput> changelogs = new LinkedHashMap<>();
        for (StoreSpec store : subTopology.stores()) {
            if (stores != null && CallStore.hasName(store.name())) {
                environment.order().waiting().addStore(stores.store(store.name()));
            }
            if (store.hasOwnChangelog()) {
                String topic = environment.changelogTopic().apply(store.name());
                Outputs.TopicOutput changelog = environment.outputs().topic(topic);
                Header header = context.changelogHeaders.get(store.name());
                changelogs.put(
                        store.name(), header == null ? changelog : new OutputWithHeader(changelog, List.of(header)));
            }
        }
        Task task = new Task(
                new TaskId(subTopology.id(), partition),
                position,
                sources,
                this::sourceLike,
                // Records that go through repartition topics belong to a later commit, so that one stage is enough.
                environment.localPartitions() == null ? Map.of() : FlushStages.of(topology),
                operators,
                stores,
                changelogs,
                taskProgress,
                context.punctuations,
                meter,
                environment.order(),
                new TaskFill(context, subTopology, stores),
                letters,
                onClosed);
        task.setMerges(List.copyOf(merges.values()));
        if (stores != null) {
            setPositions(task, stores);
        }
        return task;
    }

    /** The records get the room in a transaction that the flush of the table's cache would have needed. */
    private void addMerge(MergedSink merged, TopicSink sink, StateStores stores) {
        String name = merged.sink().name();
        Output parent = context.output(merged.sink().parents().get(0));
        merges.put(
                name,
                new MergedUpdates(
                        Objects.requireNonNull(mergeSources.get(merged.path().get(0))),
                        sink,
                        meter.of(name),
                        row -> parent.process(row, name),
                        stores.store(merged.store()).maxUncommittedBytes() / mergedSinks.size()));
    }

    private void setPositions(Task task, StateStores stores) {
        Set<String> delayed = context.delayedStores.of(subTopology);
        for (RawStore store : stores.all()) {
            store.setInputPosition(task.position().ofStore(store.spec().isLogged(), delayed.contains(store.name())));
        }
    }

    private void join(TopologyNode topologyNode, Operator operator) {
        operators.put(topologyNode.name(), operator);
        if (operator instanceof DeferringOperator || stages.of(topologyNode.name()) > 0) {
            (operator instanceof DeferringOperator ? List.of(topologyNode.name()) : topologyNode.parents())
                    .forEach(context.delayedStores::addHolding);
        }
        boolean isGuarded = topologyNode instanceof ProcessorNode processor
                && processor.operator() instanceof OperatorFactory factory
                && factory.runsUserCode();
        topologyNode
                .parents()
                .forEach(parent -> context.output(parent)
                        .add(
                                topologyNode.name(),
                                operator,
                                meter.of(topologyNode.name()),
                                isGuarded,
                                checkedEdge(parent, topologyNode)));
    }

    /** A program that has moved from Kafka Streams unchanged gets warnings instead of failures. */
    private Output.@Nullable Edge checkedEdge(String parent, TopologyNode child) {
        List<PartitionCheck> ofRestore = keyChecks.restoredKeys(subTopology, parent).stream()
                .<PartitionCheck>map(keys -> (row, origin) -> keys.problemOfRestore(origin))
                .toList();
        Output.Edge restorable =
                checked(child, ofRestore, context.isOrderOfTime() || !Profile.isKafkaStreams(), edge(parent, child));
        return checked(child, keyChecks.checks(parent, child), context.isOrderOfTime(), restorable);
    }

    private Output.@Nullable Edge checked(
            TopologyNode child, List<PartitionCheck> checks, boolean isRefused, Output.@Nullable Edge next) {
        if (checks.isEmpty()) {
            return next;
        }
        return row -> {
            Origin origin = row.origin();
            for (PartitionCheck check : checks) {
                String problem = origin == null || (!isRefused && meter.hasMisplacedRecords())
                        ? null
                        : check.problem(row, origin);
                if (problem != null && isRefused) {
                    throw new OperatorFailure(child.name(), origin, new TopologyException(problem));
                } else if (problem != null) {
                    meter.onMisplacedRecord(problem);
                }
            }
            return next == null ? row : next.pass(row);
        };
    }

    private Output.@Nullable Edge edge(String parent, TopologyNode child) {
        UnaryOperator<Row> ids = callPaths.ids(parent, child);
        Output.Edge merging =
                merges.containsKey(child.name()) ? merges.get(child.name()) : mergeSources.get(child.name());
        Output.Edge waiting =
                context.places == null ? null : context.places.ofEdge(parent, child, context.output(parent));
        // The stateless nodes before a merged sink have one parent each, so they never wait for calls.
        Output.Edge withBarrier = merging != null ? merging : waiting;
        if (ids == null) {
            return withBarrier;
        }
        return withBarrier == null ? ids::apply : row -> withBarrier.pass(ids.apply(row));
    }

    private Sequencer.@Nullable Barrier barrier(int from, int to) {
        return from < to ? environment.order().sequencer().barrier(from, to) : null;
    }

    private TaskInput sourceLike(String known, String topic) {
        return subTopology.sources().stream()
                .flatMap(source -> source.route() instanceof KeyRoute.Received received
                        ? Stream.of(source, received.input().withRoute(new KeyRoute.Checked(received.hash())))
                        : Stream.of(source))
                .filter(source -> source.topics().contains(known))
                .map(source -> source(source, topic))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Expected a source of " + known + ", but found none"));
    }

    private TaskInput source(SourceNode source, String topic) {
        Serde<?> keySerde = source.route() instanceof KeyRoute.Direct
                        && subTopology.reachesStoreByKey(source)
                        && !topology.globals().contains(subTopology)
                ? environment.serdes().placedKey(RequiredSerdes.user(topology, source.name()), source.keySerde())
                : source.keySerde();
        boolean copiesValues = subTopology.isSender() && source.timestampExtractor() == null;
        RecordFormat format =
                formats.of(source.name(), topic, keySerde, copiesValues ? Serdes.ByteArray() : source.valueSerde());
        List<StreamTime.Processor> processors = new ArrayList<>();
        boolean hasOwnTimes = !taskProgress.usesWatermarks()
                && (!stages.calls().isEmpty() || order.isBehindHolders(subTopology.id()));
        for (TopologyNode node : subTopology.nodes()) {
            if (hasOwnTimes
                    && node instanceof ProcessorNode own
                    && own.operator().isCustom()) {
                processors.add(new StreamTime.Processor(
                        own.name(),
                        taskProgress.clock().of(own.name()),
                        environment.order().sequencer().barrier(stages.of(source.name()), stages.of(own.name()))));
            }
        }
        TaskInput input = new TaskInput(
                source,
                contextOf(source),
                format,
                topology.isRepartition(topic),
                policy,
                meter,
                processors,
                node -> barrier(stages.of(source.name()), stages.of(node)));
        input.setTopic(topic);
        if (topology.isReadAsTable(subTopology, source)) {
            input.readAsTable();
        }
        if (topology.isInserted(topic)) {
            input.takeOrigins(position::onCarried);
        }
        if (source.route() instanceof KeyRoute.Checked checked && checked.hash().tasks() > 1) {
            input.checkKeys(
                    new KeyOwner(checked.hash(), environment.serdes(), RequiredSerdes.user(topology, source.name())));
        } else if (source.route() instanceof KeyRoute.Received) {
            input.setFormats(read -> formats.of(source.name(), read, keySerde, source.valueSerde()));
        }
        if (callPaths.contains(source.name())) {
            input.giveIds(environment.topicId().apply(formats.topicInLog(topic)), topology.isRepartition(topic));
        }
        return input;
    }

    /** Returns the context of a source, which is connected to no store. */
    private OperatorContext contextOf(SourceNode source) {
        return context.of(
                new ProcessorNode(source.name(), List.of(source.name()), PassThrough.factory(), List.of()), null);
    }

    private Operator operator(ProcessorNode node, @Nullable StateStores stores) {
        if (!(node.operator() instanceof OperatorFactory factory)) {
            throw new TopologyException("processor " + node.name() + " has no operator");
        }
        if (stores != null && (order.isOrdered(subTopology.id()) || context.isOrderOfTime())) {
            node.stores().stream()
                    .filter(name -> subTopology.stores().stream()
                            .anyMatch(spec -> spec.name().equals(name)))
                    .forEach(name -> stores.store(name)
                            .time()
                            .setClock(taskProgress.clock().ofStore(name, node.name())));
        }

        if (order.catchesUp(subTopology.id(), node)) {
            String name = topology.storedName(node.stores().get(0));
            taskProgress.clock().of(node.name()).keepPostponed(taskProgress.operatorTimes(), name);
        }
        return meter.of(node.name()).call(() -> factory.create(context.of(node, stores)));
    }
}
