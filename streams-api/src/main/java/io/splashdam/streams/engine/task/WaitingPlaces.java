package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.WaitingFormat;
import io.splashdam.streams.engine.operator.WaitingRecords.Place;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.plan.order.CallStages;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.ConfiguredSerde;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import io.splashdam.streams.engine.time.TaskClock;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.processor.TaskId;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Creates the places of one task at which records wait for asynchronous calls. Used by the thread that builds the task. */
final class WaitingPlaces {
    private final ProcessorTopology topology;
    private final SubTopology subTopology;
    private final TaskId task;
    private final TaskBuilder.Environment environment;
    private final CallStages stages;
    private final int layoutOfCalls;
    private final int layoutOfEdges;
    private final boolean hasExpiry;
    private final @Nullable Serde<?> defaultKeySerde;
    private final @Nullable Serde<?> defaultValueSerde;

    WaitingPlaces(
            ProcessorTopology topology, SubTopology subTopology, int partition, TaskBuilder.Environment environment) {
        this.topology = topology;
        this.subTopology = subTopology;
        this.task = new TaskId(subTopology.id(), partition);
        this.environment = environment;
        this.hasExpiry = topology.subTopologies().stream().anyMatch(SubTopology::hasExpiry);
        this.defaultKeySerde =
                ConfiguredSerde.newInstanceOf(environment.serdes().key());
        this.defaultValueSerde =
                ConfiguredSerde.newInstanceOf(environment.serdes().value());
        this.stages = environment.order().plan().stages(subTopology.id());
        this.layoutOfCalls = CallStore.layoutOfCalls(topology, environment.localPartitions() != null);
        this.layoutOfEdges = CallStore.layoutOfEdges(topology, environment.localPartitions() != null);
    }

    void addClock(TaskClock clock) {
        environment
                .order()
                .waiting()
                .addClock(clock, " in task " + task, layoutOfEdges, !environment.commitsEachRecord() && !hasExpiry);
    }

    /** Implements {@link OperatorContext#callPlace}. */
    Place ofCall(ProcessorNode node, @Nullable Serde<?> keys, @Nullable Serde<?> values, Consumer<Row> receiver) {
        Sequencer.Barrier barrier = barrier(stages.of(node.name()), stages.behind(node.name()));
        return environment
                .order()
                .waiting()
                .place(
                        node.name() + " in task " + task,
                        layoutOfCalls,
                        barrier,
                        format(node.parents().get(0), node, keys, values),
                        isStorable(barrier),
                        receiver);
    }

    /**
     * Returns what lets the records for a child wait behind the calls of other branches. Null if there are no such calls.
     * The edge still gets the records that a run with another order has stored.
     */
    Output.@Nullable Edge ofEdge(String parent, TopologyNode child, Output output) {
        Sequencer.Barrier barrier = barrier(stages.behind(parent), stages.of(child.name()));
        BarrierEdge edge = new BarrierEdge(barrier, row -> output.process(row, child.name()));
        edge.place = environment
                .order()
                .waiting()
                .place(
                        parent + " to " + child.name() + " in task " + task,
                        layoutOfEdges,
                        barrier,
                        format(parent, child, null, null),
                        isStorable(barrier) && !isRestoredFromInput(child),
                        edge::hold);
        return barrier == null ? null : edge;
    }

    private static final class BarrierEdge implements Output.Edge {
        private final Sequencer.@Nullable Barrier barrier;
        private final Consumer<Row> child;
        private @Nullable Place place;

        BarrierEdge(Sequencer.@Nullable Barrier barrier, Consumer<Row> child) {
            this.barrier = barrier;
            this.child = child;
        }

        @Override
        public @Nullable Row pass(Row row) {
            if (barrier == null || barrier.isOpen()) {
                return row;
            }
            hold(row.copy());
            return null;
        }

        void hold(Row row) {
            Objects.requireNonNull(place).add(row).complete(() -> child.accept(row));
        }
    }

    private Sequencer.@Nullable Barrier barrier(int from, int to) {
        return from < to ? environment.order().sequencer().barrier(from, to) : null;
    }

    /** The deletions of expired rows enter the queues during the flush. */
    private boolean isStorable(Sequencer.@Nullable Barrier barrier) {
        return !environment.commitsEachRecord() && (barrier == null || !hasExpiry);
    }

    /** Such a table would be restored with the rows that still wait. */
    private boolean isRestoredFromInput(TopologyNode node) {
        return node instanceof ProcessorNode table
                && table.operator().isTableSource()
                && subTopology.stores().stream()
                        .anyMatch(store ->
                                store.sourceTopic() != null && table.stores().contains(store.name()));
    }

    /** The records of a source have its serdes, unless others are given. */
    private WaitingFormat format(String parent, TopologyNode node, @Nullable Serde<?> keys, @Nullable Serde<?> values) {

        String topic = topology.changelogTopic(environment.applicationId(), node.name());
        Codec<?> defaultKeys = codec(defaultKeySerde, Role.KEY, null, topic);
        Codec<?> defaultValues = codec(defaultValueSerde, Role.VALUE, null, topic);
        SourceNode source = subTopology.sources().stream()
                .filter(each -> each.name().equals(parent))
                .findFirst()
                .orElse(null);
        Codec<?> sourceKeys = source == null ? null : codec(source.keySerde(), Role.KEY, defaultKeys, topic);
        Codec<?> sourceValues = source == null ? null : codec(source.valueSerde(), Role.VALUE, defaultValues, topic);
        return new WaitingFormat(
                new WaitingFormat.Side(codec(keys, Role.KEY, sourceKeys, topic), defaultKeys),
                new WaitingFormat.Side(codec(values, Role.VALUE, sourceValues, topic), defaultValues));
    }

    private @Nullable Codec<?> codec(@Nullable Serde<?> serde, Role role, @Nullable Codec<?> otherwise, String topic) {
        return serde == null
                ? otherwise
                : Codecs.forStore(environment.serdes().registry().bind(serde, role), topic);
    }
}
