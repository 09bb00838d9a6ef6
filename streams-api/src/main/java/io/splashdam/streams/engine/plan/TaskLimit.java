package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The pass that limits the tasks behind a repartitioning, because their memory and work grow with writers × readers
 * (ADR 143). Numbers that the program, a joined input or an earlier run has determined stay as they are.
 */
final class TaskLimit {
    static final int MAX_TASKS = 32;

    /** Up to this number, a stage takes the tasks of an input instead, which saves an exchange for that input. */
    static final int MAX_TASKS_OF_INPUT = 128;

    private TaskLimit() {}

    static void apply(Draft draft) {
        if (draft.isInherited()) {
            return;
        }
        ProcessorTopology topology = draft.topology();
        Map<Integer, Integer> tasks = Partitioning.plainTasks(draft).partitions();
        List<KeyGroup> groups = new ArrayList<>(KeyGroup.of(topology, draft.layout()));
        for (SubTopology part : topology.subTopologies()) {
            if (groups.stream().noneMatch(group -> group.parts().contains(part))) {
                groups.add(new KeyGroup(topology, draft.layout(), List.of(part), List.of()));
            }
        }
        for (KeyGroup group : groups) {
            boolean isWide = group.parts().stream().anyMatch(part -> tasks.getOrDefault(part.id(), 0) > MAX_TASKS);
            if (isWide && !isChosenByProgram(group) && fitsEarlierRuns(draft, group)) {
                draft.edit(graph -> group.topics().forEach(topic -> graph.setPartitions(topic, MAX_TASKS)));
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

    private static boolean fitsEarlierRuns(Draft draft, KeyGroup group) {
        Stream<Integer> ofTopics = group.topics()
                .map(topic -> ExchangeMode.physical(draft.semantics().applicationId(), topic))
                .map(draft.catalog().partitionCount()::applyAsInt);
        return Stream.concat(ofTopics, group.stores().map(draft.catalog().keys()::tasks))
                .allMatch(count -> count <= 0 || count == MAX_TASKS);
    }
}
