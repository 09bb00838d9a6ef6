package io.splashdam.streams.engine.plan;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The pass that limits the tasks behind a repartitioning, because their memory and work grow with writers × readers
 * (docs/internals/order.md#the-planner). With one thread, the limit for state can be one task
 * (docs/internals/design/exchange.md). Numbers that the program, a joined input or an earlier run has determined stay
 * as they are.
 */
public final class TaskLimit {
    public static final int MAX_TASKS = 32;

    /** Up to this number, a stage takes the tasks of an input instead, which saves an exchange for that input. */
    static final int MAX_TASKS_OF_INPUT = 128;

    private TaskLimit() {}

    /**
     * Returns true if an application is to have one task for its state while it has one thread. It must be possible to rescale that
     * state without a question to the user.
     */
    public static boolean followsThreads(ProcessorTopology topology, Semantics semantics) {
        List<SubTopology> subTopologies = topology.subTopologies();
        return semantics.threads().isFollowed()
                && !semantics.threads().hasGroups()
                && semantics.isByTime()
                && semantics.waitsForPartitions()
                && subTopologies.stream()
                        .anyMatch(subTopology -> !subTopology.stores().isEmpty())
                && subTopologies.stream()
                        .flatMap(subTopology -> subTopology.stores().stream())
                        .allMatch(StoreSpec::hasOwnChangelog)
                && subTopologies.stream()
                        .flatMap(subTopology -> subTopology.nodes().stream())
                        .noneMatch(TaskLimit::preventsRescale);
    }

    private static boolean preventsRescale(TopologyNode node) {
        return Stream.of(OperatorKind.PROCESSOR, OperatorKind.TABLE_TRANSFORMER, OperatorKind.ASYNC, OperatorKind.DELAY)
                .anyMatch(kind -> kind.is(node));
    }

    static void apply(Draft draft) {
        if (draft.isInherited()) {
            return;
        }
        ProcessorTopology topology = draft.topology();
        Map<Integer, Integer> tasks = Partitioning.plainTasks(draft).partitions();
        List<KeyGroup> groups = new ArrayList<>(KeyGroup.of(topology, draft.layout()));
        for (SubTopology subTopology : topology.subTopologies()) {
            if (groups.stream().noneMatch(group -> group.subTopologies().contains(subTopology))) {
                groups.add(new KeyGroup(topology, draft.layout(), List.of(subTopology), List.of()));
            }
        }
        boolean prefersOneTask =
                draft.semantics().threads().count() == 1 && followsThreads(draft.declared(), draft.semantics());
        if (prefersOneTask) {
            draft.record(Layout.ONE_THREAD, "true");
        }
        for (KeyGroup group : groups) {
            int widest = group.subTopologies().stream()
                    .mapToInt(subTopology -> tasks.getOrDefault(subTopology.id(), 0))
                    .max()
                    .orElse(0);
            boolean hasState =
                    group.stores().anyMatch(store -> draft.catalog().keys().tasks(store) > 0);
            boolean mayHaveOneTask = hasState
                    ? !draft.layout().get(Layout.ONE_THREAD).isEmpty()
                    : prefersOneTask && group.stores().findAny().isPresent();
            boolean getsOneTask = mayHaveOneTask && fitsEarlierRuns(draft, group, 1);
            int limit = getsOneTask ? 1 : MAX_TASKS;
            if (widest > limit && !isChosenByProgram(group) && fitsEarlierRuns(draft, group, limit)) {
                draft.edit(graph -> group.topics().forEach(topic -> graph.setPartitions(topic, limit)));
            }
        }
    }

    private static boolean isChosenByProgram(KeyGroup group) {
        return group.inputs().findAny().isPresent()
                || group.sources().flatMap(group::sinksBefore).anyMatch(SinkNode::hasOwnPartitioner)
                || group.topology().repartitions().stream()
                        .filter(each -> group.topics().anyMatch(each.topic()::equals))
                        .anyMatch(each -> each.partitions() > 0 || each.isInserted());
    }

    private static boolean fitsEarlierRuns(Draft draft, KeyGroup group, int limit) {
        Stream<Integer> ofTopics = group.topics()
                .map(topic -> ExchangeMode.physical(draft.semantics().applicationId(), topic))
                .map(draft.catalog().partitionCount()::applyAsInt);
        return Stream.of(
                        ofTopics,
                        group.topics().map(draft.layout()::partitions),
                        group.stores().map(draft.catalog().keys()::tasks))
                .flatMap(counts -> counts)
                .allMatch(count -> count <= 0 || count == limit);
    }
}
