package io.splashdam.streams.engine.assignment;

import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.internals.ClientTags;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Assigns tasks to the members of a group. Has no side effects; the same input always gives the same result.
 *
 * <pre>
 *   tasks with stores, then all others:   1. stay with their owner, up to a fair share, evenly of each sub-topology
 *                                         2. go to the member that has most of their state, within its share
 *                                         3. go to the member with the fewest tasks of their sub-topology
 *   standby tasks:                        go to other processes than the active task, with other client tags
 * </pre>
 */
public final class TaskAssignment {
    private final Map<String, MemberLoad> loads = new TreeMap<>();
    private final Set<TaskId> stateful;

    /** Holds the tasks that are assigned to a member. */
    public record Share(Set<TaskId> active, Set<TaskId> standby) {}

    private static final class MemberLoad {
        final Candidate member;
        final Set<TaskId> active = new TreeSet<>();
        final Set<TaskId> standby = new TreeSet<>();
        int statefulCount;

        MemberLoad(Candidate member) {
            this.member = member;
        }
    }

    private TaskAssignment(Collection<Candidate> members, Set<TaskId> stateful) {
        members.forEach(member -> loads.put(member.id(), new MemberLoad(member)));
        this.stateful = stateful;
    }

    /**
     * Returns the assignment of each member. If a task moves to another member, the present owner must close it before
     * the new owner starts it.
     *
     * @param stateful those of the tasks that have stores
     * @param standbys the number of standby copies of each stateful task
     * @param tagKeys the client tags in which the copies of a task should differ
     */
    public static Map<String, Share> of(
            Collection<TaskId> tasks,
            Set<TaskId> stateful,
            Collection<Candidate> members,
            int standbys,
            List<String> tagKeys) {
        TaskAssignment assignment = new TaskAssignment(members, stateful);
        Set<TaskId> ordered = new TreeSet<>(tasks);
        List<TaskId> first = ordered.stream().filter(stateful::contains).toList();
        List<TaskId> rest =
                ordered.stream().filter(task -> !stateful.contains(task)).toList();
        assignment.distribute(first, first.size(), memberLoad -> memberLoad.statefulCount);
        assignment.distribute(rest, ordered.size(), memberLoad -> memberLoad.active.size());
        assignment.distributeStandbys(first, standbys, tagKeys);
        Map<String, Share> shares = new HashMap<>();
        assignment.loads.forEach((id, memberLoad) -> shares.put(id, new Share(memberLoad.active, memberLoad.standby)));
        return shares;
    }

    /** @param total the number of tasks that are distributed evenly, including those that have already been assigned */
    private void distribute(List<TaskId> tasks, int total, Function<MemberLoad, Integer> load) {
        int least = total / loads.size();
        // The number of members that may have one task more than the others.
        int larger = total % loads.size();
        Set<TaskId> unassigned = new TreeSet<>(tasks);
        Map<Integer, Long> sizes = bySubTopology(tasks);
        List<TaskId> released = new ArrayList<>();
        for (MemberLoad memberLoad : loads.values()) {
            Set<TaskId> kept = new TreeSet<>(unassigned);
            kept.retainAll(memberLoad.member.owned());
            int before = load.apply(memberLoad);
            while (kept.size() > Math.max(0, least + (larger > 0 ? 1 : 0) - before)) {
                TaskId task = toRelease(kept, released, sizes);
                kept.remove(task);
                released.add(task);
            }
            larger -= before <= least && before + kept.size() > least ? 1 : 0;
            kept.forEach(task -> assign(task, memberLoad));
            unassigned.removeAll(kept);
        }
        for (TaskId task : unassigned) {
            int most = larger > 0 ? least : least - 1;
            MemberLoad best = leastLoaded(task, load, most);
            if (best == null) {
                best = leastLoaded(task, load, Integer.MAX_VALUE);
            }
            if (best == null) {
                throw new IllegalStateException("Expected a member for task " + task + ", but the group has none");
            }
            larger -= load.apply(best) == least ? 1 : 0;
            assign(task, best);
        }
    }

    /**
     * Returns a task of the sub-topology of which a member has the largest part, and others have released the least.
     * One sub-topology often has most of the work, so a new member must get some of its tasks.
     */
    private static TaskId toRelease(Set<TaskId> kept, List<TaskId> released, Map<Integer, Long> sizes) {
        return Collections.max(
                kept,
                byPartOfSubTopology(kept, sizes)
                        .thenComparing(byPartOfSubTopology(released, sizes).reversed())
                        .thenComparing(Comparator.naturalOrder()));
    }

    private static Comparator<TaskId> byPartOfSubTopology(Collection<TaskId> tasks, Map<Integer, Long> sizes) {
        Map<Integer, Long> counts = bySubTopology(tasks);
        return Comparator.comparingDouble(task ->
                (double) counts.getOrDefault(task.subtopology(), 0L) / sizes.getOrDefault(task.subtopology(), 1L));
    }

    private static Map<Integer, Long> bySubTopology(Collection<TaskId> tasks) {
        return tasks.stream().collect(Collectors.groupingBy(TaskId::subtopology, Collectors.counting()));
    }

    private @Nullable MemberLoad leastLoaded(TaskId task, Function<MemberLoad, Integer> load, int most) {
        return loads.values().stream()
                .filter(memberLoad -> load.apply(memberLoad) <= most)
                .min(Comparator.comparingLong((MemberLoad memberLoad) -> -stored(memberLoad, task))
                        .thenComparing(
                                memberLoad -> !memberLoad.member.standby().contains(task))
                        .thenComparingLong(memberLoad -> memberLoad.active.stream()
                                .filter(other -> other.subtopology() == task.subtopology())
                                .count())
                        .thenComparingInt(load::apply)
                        .thenComparingInt(memberLoad -> memberLoad.active.size())
                        .thenComparing(memberLoad -> memberLoad.member.id()))
                .orElse(null);
    }

    private static long stored(MemberLoad memberLoad, TaskId task) {
        return memberLoad.member.stored().getOrDefault(task, -1L);
    }

    private void assign(TaskId task, MemberLoad memberLoad) {
        memberLoad.active.add(task);
        memberLoad.statefulCount += stateful.contains(task) ? 1 : 0;
    }

    private void distributeStandbys(List<TaskId> tasks, int standbys, List<String> tagKeys) {
        for (TaskId task : tasks) {
            Set<String> taken = new TreeSet<>();
            loads.values().stream()
                    .filter(memberLoad -> memberLoad.active.contains(task))
                    .forEach(memberLoad -> taken.add(memberLoad.member.process()));
            for (int i = 0; i < standbys; i++) {
                List<Map<String, String>> tags = loads.values().stream()
                        .filter(memberLoad -> taken.contains(memberLoad.member.process()))
                        .map(memberLoad -> memberLoad.member.tags())
                        .toList();
                loads.values().stream()
                        .filter(memberLoad -> !taken.contains(memberLoad.member.process()))
                        .min(Comparator.comparingInt((MemberLoad memberLoad) ->
                                        -ClientTags.newValues(tagKeys, memberLoad.member.tags(), tags))
                                .thenComparingInt(memberLoad -> memberLoad.standby.size())
                                .thenComparingLong(memberLoad -> -stored(memberLoad, task))
                                .thenComparing(memberLoad ->
                                        !memberLoad.member.standby().contains(task))
                                .thenComparing(memberLoad -> memberLoad.member.id()))
                        .ifPresent(memberLoad -> {
                            memberLoad.standby.add(task);
                            taken.add(memberLoad.member.process());
                        });
            }
        }
    }
}
