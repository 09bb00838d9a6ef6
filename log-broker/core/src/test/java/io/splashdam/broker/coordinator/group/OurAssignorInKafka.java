package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.coordinator.group.streams.GroupTask;
import io.splashdam.broker.coordinator.group.streams.StickyTaskAssignor;
import io.splashdam.broker.coordinator.group.streams.StickyTaskAssignor.MemberSpec;
import io.splashdam.broker.coordinator.group.streams.Tasks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.coordinator.group.api.streams.assignor.GroupAssignment;
import org.apache.kafka.coordinator.group.api.streams.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.streams.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.streams.assignor.MemberAssignmentMetadata;
import org.apache.kafka.coordinator.group.api.streams.assignor.MemberAssignmentState;
import org.apache.kafka.coordinator.group.api.streams.assignor.TaskAssignor;
import org.apache.kafka.coordinator.group.api.streams.assignor.TopologyDescriber;

/** Lets Kafka's coordinator use our assignor, so that everything else can be compared exactly. */
public final class OurAssignorInKafka implements TaskAssignor {
    @Override
    public String name() {
        return "ours";
    }

    @Override
    public GroupAssignment assign(GroupSpec group, TopologyDescriber topology) {
        SortedSet<GroupTask> tasks = new TreeSet<>();
        for (String id : topology.subtopologies()) {
            IntStream.range(0, topology.maxNumInputPartitions(id))
                    .forEach(partition -> tasks.add(new GroupTask(id, partition)));
        }
        SortedSet<GroupTask> stateful = new TreeSet<>(tasks);
        stateful.removeIf(task -> !topology.isStateful(task.subtopologyId()));
        List<MemberSpec> members = group.memberIds().stream()
                .map(id -> spec(id, group.memberMetadata(id), group.memberAssignmentState(id)))
                .toList();
        Map<String, MemberAssignment> targets = new HashMap<>();
        StickyTaskAssignor.assign(
                        members,
                        tasks,
                        stateful,
                        group.configs().numStandbyReplicas(),
                        group.configs().rackAwareAssignmentTags())
                .forEach((id, target) ->
                        targets.put(id, new MemberAssignment(kafkas(target.active()), kafkas(target.standby()))));
        return new GroupAssignment(targets);
    }

    private static MemberSpec spec(String id, MemberAssignmentMetadata metadata, MemberAssignmentState state) {
        Map<GroupTask, Long> offsets = new HashMap<>();
        state.taskOffsets()
                .forEach((subtopology, partitions) -> partitions.forEach(
                        (partition, offset) -> offsets.put(new GroupTask(subtopology, partition), offset)));
        Tasks current = new Tasks(ours(state.activeTasks()), ours(state.standbyTasks()), ours(state.warmupTasks()));
        return new MemberSpec(id, metadata.processId(), metadata.clientTags(), current, offsets);
    }

    private static SortedSet<GroupTask> ours(Map<String, Set<Integer>> partitions) {
        SortedSet<GroupTask> tasks = new TreeSet<>();
        partitions.forEach((id, numbers) -> numbers.forEach(number -> tasks.add(new GroupTask(id, number))));
        return tasks;
    }

    private static Map<String, Set<Integer>> kafkas(SortedSet<GroupTask> tasks) {
        Map<String, Set<Integer>> partitions = new HashMap<>();
        GroupTask.bySubtopology(tasks).forEach((id, numbers) -> partitions.put(id, Set.copyOf(numbers)));
        return partitions;
    }
}
