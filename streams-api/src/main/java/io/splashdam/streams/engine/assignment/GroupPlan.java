package io.splashdam.streams.engine.assignment;

import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Holds what a rebalance has decided, by member id.
 *
 * @param warmUps for standbys that prepare a move: the position at which they have caught up
 * @param followUpsMs the times at which members begin another rebalance, in milliseconds since the epoch
 */
public record GroupPlan(
        Map<String, TaskAssignment.Share> shares,
        Map<String, Map<TaskId, Long>> warmUps,
        Map<String, Long> followUpsMs) {
    /** Distributes the tasks of each process among its members. The assignments must be valid. */
    public static GroupPlan of(
            Collection<KafkaStreamsAssignment> assignments, List<Candidate> members, Set<TaskId> stateful) {
        Map<String, TaskAssignment.Share> shares = new HashMap<>();
        Map<String, Long> followUpsMs = new HashMap<>();
        for (KafkaStreamsAssignment assignment : assignments) {
            List<Candidate> threads = members.stream()
                    .filter(member -> member.processId().equals(assignment.processId()))
                    .toList();
            Map<String, TaskAssignment.Share> active =
                    TaskAssignment.of(tasks(assignment, AssignedTask.Type.ACTIVE), stateful, threads, 0, List.of());
            // Standbys are distributed by the same rules, with the members that follow them as their owners.
            List<Candidate> followers = threads.stream()
                    .map(member -> new Candidate(member.id(), member.process(), member.standby(), Map.of()))
                    .toList();
            TaskAssignment.of(tasks(assignment, AssignedTask.Type.STANDBY), stateful, followers, 0, List.of())
                    .forEach((id, standby) -> shares.put(
                            id,
                            new TaskAssignment.Share(
                                    Objects.requireNonNull(active.get(id)).active(), standby.active())));
            assignment
                    .followupRebalanceDeadline()
                    .ifPresent(time -> followUpsMs.put(threads.get(0).id(), time.toEpochMilli()));
        }
        return new GroupPlan(shares, Map.of(), followUpsMs);
    }

    private static List<TaskId> tasks(KafkaStreamsAssignment assignment, AssignedTask.Type type) {
        return assignment.tasks().values().stream()
                .filter(task -> task.type() == type)
                .map(AssignedTask::id)
                .toList();
    }
}
