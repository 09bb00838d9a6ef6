package io.splashdam.streams.engine.task;

import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.StreamsMetrics;
import io.splashdam.streams.engine.metrics.CallMeter;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Punctuations;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.TaskThread;
import io.splashdam.streams.engine.operator.WaitingRecords;
import io.splashdam.streams.engine.order.PostponedSteps;
import io.splashdam.streams.engine.plan.order.CallStages;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.DeclarationCheck;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.time.TaskClock;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.internals.WindowSize;
import io.splashdam.streams.processor.TaskId;
import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the nodes of one task share, and gives each operator its {@link OperatorContext}. The {@link TaskBuilder}
 * reads from it what the operators have declared.
 *
 * <p>Owned by the task's thread.
 */
final class TaskContext {
    final TaskProgress taskProgress;
    final TaskMeter meter;
    final FailurePolicy policy;
    final Punctuations punctuations;
    final DelayedStores delayedStores = new DelayedStores();
    final Map<String, Header> changelogHeaders = new HashMap<>();

    /** Null if the topology has no asynchronous call. */
    final @Nullable WaitingPlaces places;

    private final ProcessorTopology topology;
    private final SubTopology subTopology;
    private final int partition;
    private final TaskBuilder.Environment environment;
    private final OrderPlan order;
    private final CallStages stages;
    private final Map<String, Output> outputs = new HashMap<>();
    private final Map<String, Object> shared = new HashMap<>();
    private final Map<String, Drops> drops = new HashMap<>();
    private final DeclarationCheck declarations = new DeclarationCheck();

    TaskContext(
            ProcessorTopology topology, SubTopology subTopology, int partition, TaskBuilder.Environment environment) {
        this.topology = topology;
        this.subTopology = subTopology;
        this.partition = partition;
        this.environment = environment;
        this.order = environment.order().plan();
        this.stages = order.stages(subTopology.id());
        this.taskProgress = new TaskProgress(
                new TaskClock(
                        subTopology,
                        environment.order().plan(),
                        environment.order().sequencer(),
                        environment.order().isFuture()),
                topology::storedName);
        this.meter = new TaskMeter(
                new TaskId(subTopology.id(), partition).toString(),
                subTopology.nodes().stream().map(TopologyNode::name).toList(),
                () -> taskProgress.operatorTimes().earliestMs(taskProgress.streamTimeMs()));
        this.policy = new FailurePolicy(
                new TaskId(subTopology.id(), partition),
                topology::nodeLabel,
                this::drops,
                taskProgress,
                meter,
                environment);
        this.punctuations = new Punctuations(policy.failureHandler(), meter);
        this.places = CallStore.count(topology) == 0
                ? null
                : new WaitingPlaces(topology, subTopology, partition, environment);
        for (TopologyNode topologyNode : subTopology.nodes()) {
            outputs.put(topologyNode.name(), new Output(meter.of(topologyNode.name()), policy.failureHandler()));
        }
    }

    /** Returns the context of a node. {@code stores} is null if the node can have none. */
    OperatorContext of(ProcessorNode node, @Nullable StateStores stores) {
        return new NodeContext(node, stores);
    }

    private Drops drops(String node) {
        return drops.computeIfAbsent(
                node,
                any -> new Drops(
                        node,
                        topology.nodeLabel(node),
                        taskProgress,
                        meter.of(node),
                        environment.metrics().drops(),
                        in -> policy.keepLate(node, in)));
    }

    Output output(String node) {
        Output output = outputs.get(node);
        if (output == null) {
            throw new IllegalStateException("Expected an output of node " + node + ", but found none");
        }
        return output;
    }

    Codec<?> checked(Codec<?> values) {
        return environment.commitsEachRecord() ? declarations.of(values) : values;
    }

    /** A test driver needs no plan for this order, but its operators must give the same results. */
    boolean isOrderOfTime() {
        return TaskOrder.isByTime(environment.serdes().appConfigs());
    }

    private final class NodeContext implements OperatorContext {
        private final ProcessorNode node;
        private final @Nullable StateStores stores;

        NodeContext(ProcessorNode node, @Nullable StateStores stores) {
            this.node = node;
            this.stores = stores;
        }

        @Override
        public String name() {
            return node.name();
        }

        @Override
        public String label(String name) {
            return topology.nodeLabel(name);
        }

        @Override
        public List<Output> outputsOfWriters(String store) {
            return subTopology.nodes().stream()
                    .filter(each ->
                            each instanceof ProcessorNode user && user.mayWrite(List.of(subTopology.storeFor(store))))
                    .map(writer -> TaskContext.this.output(writer.name()))
                    .toList();
        }

        @Override
        public String applicationId() {
            return environment.applicationId();
        }

        @Override
        public Map<String, Object> appConfigs() {
            return environment.serdes().appConfigs();
        }

        @Override
        public File stateDir() {
            return environment.stateDir().get();
        }

        @Override
        public StreamsMetrics metrics() {
            return environment.metrics();
        }

        @Override
        public String taskId() {
            return new TaskId(subTopology.id(), partition).toString();
        }

        @Override
        public int partition() {
            return partition;
        }

        @Override
        public boolean getsAllKeys() {
            return subTopology.sources().stream()
                    .flatMap(source -> source.topics().stream())
                    .anyMatch(topic -> environment.hashedPartitions().applyAsInt(topic) == 1);
        }

        @Override
        public @Nullable SharedStore sharedStore(String name) {
            return environment.shared().apply(name);
        }

        @Override
        // The same name is always used with the same type.
        @SuppressWarnings("unchecked")
        public <T> T shared(String name, Supplier<T> factory) {
            return (T) shared.computeIfAbsent(name, any -> factory.get());
        }

        @Override
        public TaskProgress progress() {
            return taskProgress;
        }

        @Override
        public Drops drops() {
            return TaskContext.this.drops(node.name());
        }

        @Override
        public OperatorMeter meter() {
            return meter.of(node.name());
        }

        @Override
        public CallMeter callMeter() {
            return meter.of(node.name()).addCalls();
        }

        @Override
        public Punctuations punctuations() {
            return punctuations;
        }

        @Override
        public PostponedSteps postponedSteps() {
            return environment.order().sequencer().postponedSteps();
        }

        @Override
        public TaskThread thread() {
            return environment.thread();
        }

        @Override
        public WaitingRecords.Place callPlace(
                @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde, Consumer<Row> receiver) {
            return Objects.requireNonNull(places).ofCall(node, keySerde, valueSerde, receiver);
        }

        @Override
        public boolean areCallsBlocking() {
            return stages.blocking().contains(node.name());
        }

        @Override
        public @Nullable OperatorFailureHandler failureHandler() {
            // The upstream operator may have replaced the handler for its children.
            return TaskContext.this.output(node.parents().get(0)).failureHandler();
        }

        @Override
        public Output output() {
            return TaskContext.this.output(node.name());
        }

        @Override
        public RawStore store(String name) {
            String own = subTopology.storeFor(name);
            if (stores == null
                    || !(node.stores().contains(name) || node.stores().contains(own))) {
                throw new TopologyException("processor " + label(node.name()) + " is not connected to store " + name
                        + "; name it where the processor is added, or with connectProcessorAndStateStores");
            }
            return stores.store(own);
        }

        @Override
        public String changelogId(String store) {
            return environment.topicId().apply(environment.changelogTopic().apply(store));
        }

        @Override
        public void setChangelogHeader(String store, Header header) {
            changelogHeaders.put(store, header);
        }

        @Override
        public Codec<?> storeKeyCodec(String name) {
            return keyCodec(name, topology.storeSerdes(name).key());
        }

        @Override
        public WindowSize storeWindowSize(String name) {
            return topology.storeSerdes(name).windowSize();
        }

        @Override
        public boolean keepsWindowsOpen(String store) {
            return topology.storeSerdes(store).closing().isByRetention();
        }

        @Override
        public Codec<?> storeValueCodec(String name) {
            return valueCodec(name, topology.storeSerdes(name).value());
        }

        @Override
        public void declareTable(String store, boolean isHeldUntilCommit) {
            delayedStores.addTableWriter(node.name(), store);
            if (isHeldUntilCommit) {
                delayedStores.addHolding(node.name());
            }
        }

        @Override
        public boolean commitsEachRecord() {
            return environment.commitsEachRecord();
        }

        @Override
        public boolean isCaching() {
            return environment.isCaching()
                    && (!taskProgress.usesWatermarks()
                            || (!commitsEachRecord()
                                    && order.updates(subTopology.id())
                                            .filter(updates -> updates.mayCacheWithWatermarks(node))
                                            .isPresent()));
        }

        @Override
        public boolean isInitialValueOld(boolean isStoreCached) {
            return !(isStoreCached && environment.isCaching())
                    && !isOrderOfTime()
                    && !order.isOrdered(subTopology.id());
        }

        @Override
        public boolean isOrderOfTime() {
            return TaskContext.this.isOrderOfTime();
        }

        @Override
        public boolean reportsOlderRecords() {
            return order.reportsOlderRecords(subTopology.id(), node.name());
        }

        @Override
        public boolean readsTableTopic() {
            return subTopology.sources().stream()
                    .anyMatch(source ->
                            node.parents().contains(source.name()) && topology.isReadAsTable(subTopology, source));
        }

        @Override
        public boolean areResultsObserved() {
            return subTopology.childrenOf(node.name()).stream()
                    .anyMatch(child -> order.needsOrder(subTopology, child.name()));
        }

        @Override
        public Codec<?> keyCodec(String store, @Nullable Serde<?> chosen) {
            return Codecs.reporting(
                    Codecs.forStore(keySerde(chosen), topology.storeTopic(applicationId(), store)),
                    topology.storeLabel(store),
                    false);
        }

        @Override
        public Codec<?> valueCodec(String store, @Nullable Serde<?> chosen) {
            return Codecs.reporting(
                    checked(Codecs.forStoreValues(
                            valueSerde(chosen),
                            topology.storeTopic(applicationId(), store),
                            topology.hasHeaders(store))),
                    topology.storeLabel(store),
                    environment.serdes().registry().hasOldValues(store));
        }

        @Override
        public Serde<?> keySerde(@Nullable Serde<?> chosen) {
            return environment.serdes().key(RequiredSerdes.user(topology, node.name()), chosen);
        }

        @Override
        public Serde<?> valueSerde(@Nullable Serde<?> chosen) {
            return environment.serdes().value(RequiredSerdes.user(topology, node.name()), chosen);
        }
    }
}
