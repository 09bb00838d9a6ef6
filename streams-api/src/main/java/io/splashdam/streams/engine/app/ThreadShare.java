package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.ThreadPlan;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the tasks that one stream thread of a standalone instance runs and commits.
 *
 * <pre>
 *   ThreadPlan.sharesPartitions    thread i of n runs all partitions p with p mod n = i
 *   otherwise                      whole groups are assigned round-robin; each commits as a unit
 * </pre>
 *
 * @param group the sub-topologies, in the order of {@link TaskPlan#groups}
 * @param number the index of this thread among those that share the partitions
 * @param of the number of threads that share the partitions
 */
record ThreadShare(List<SubTopology> group, int number, int of) {
    ThreadShare {
        group = List.copyOf(group);
    }

    /** Distributes the tasks over the threads. */
    static List<ThreadShare> distribute(ThreadPlan plan) {
        List<List<SubTopology>> groups = plan.tasks().groups();
        int threads = plan.setting().count();
        if (plan.sharesPartitions()) {
            List<SubTopology> all = groups.stream().flatMap(List::stream).toList();
            int count = Math.max(1, plan.working());
            List<ThreadShare> split = new ArrayList<>();
            for (int number = 0; number < count; number++) {
                split.add(new ThreadShare(all, number, count));
            }
            return split;
        }
        int count = Math.min(threads, groups.size());
        List<List<SubTopology>> assigned = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            assigned.add(new ArrayList<>());
        }
        for (int i = 0; i < groups.size(); i++) {
            assigned.get(i % count).addAll(groups.get(i));
        }
        return assigned.stream().map(group -> new ThreadShare(group, 0, 1)).toList();
    }

    /** Returns the sub-topologies of this share as a later plan has them, with those that it has inserted before them. */
    List<SubTopology> groupIn(TaskPlan later, TaskPlan first) {
        Map<Integer, SubTopology> byId = new HashMap<>();
        later.groups()
                .forEach(
                        subTopologies -> subTopologies.forEach(subTopology -> byId.put(subTopology.id(), subTopology)));
        List<SubTopology> own = group.stream()
                .map(subTopology -> byId.getOrDefault(subTopology.id(), subTopology))
                .toList();
        Stream<SubTopology> newSenders = byId.values().stream()
                .filter(subTopology -> !first.partitions().containsKey(subTopology.id()))
                .filter(sender -> own.stream()
                        .flatMap(subTopology -> subTopology.sources().stream())
                        .anyMatch(source ->
                                source.topics().contains(sender.sinks().get(0).topic())));
        return Stream.concat(newSenders, own.stream()).toList();
    }

    Set<TaskId> tasksAmong(Set<TaskId> all) {
        return all.stream()
                .filter(task -> has(task.partition())
                        && group.stream().anyMatch(subTopology -> subTopology.id() == task.subtopology()))
                .collect(Collectors.toSet());
    }

    boolean has(int partition) {
        return partition % of == number;
    }

    /** Returns the name under which these tasks commit. It is stable for the same topology and number of threads. */
    String taskGroup() {
        int smallest = group.stream().mapToInt(SubTopology::id).min().orElse(0);
        return of == 1 ? Integer.toString(smallest) : smallest + "-" + number;
    }
}
