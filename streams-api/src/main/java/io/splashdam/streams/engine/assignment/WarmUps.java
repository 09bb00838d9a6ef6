package io.splashdam.streams.engine.assignment;

import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.AssignmentConfigs;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Postpones the move of a stateful task until its new member has caught up (KIP-441). The task runs where most of its
 * state is, and the new member follows it as a standby.
 */
public final class WarmUps {
    private final Map<String, TaskAssignment.Share> shares = new TreeMap<>();
    private final Map<String, Map<TaskId, Long>> warmUps = new TreeMap<>();
    private final List<Candidate> members;
    private final AssignmentConfigs configs;
    private int additionalStandbys;

    private WarmUps(Map<String, TaskAssignment.Share> balanced, List<Candidate> members, AssignmentConfigs configs) {
        balanced.forEach((id, share) -> shares.put(
                id, new TaskAssignment.Share(new TreeSet<>(share.active()), new TreeSet<>(share.standby()))));
        this.members = members;
        this.configs = configs;
    }

    /**
     * Returns the next step towards a balanced assignment.
     *
     * @param ends the sum of the changelogs' end offsets for each stateful task; a task without one moves at once
     */
    public static GroupPlan towards(
            Map<String, TaskAssignment.Share> balanced,
            List<Candidate> members,
            Map<TaskId, Long> ends,
            AssignmentConfigs configs,
            long nowMs) {
        WarmUps step = new WarmUps(balanced, members, configs);
        Map<TaskId, Candidate> targets = new HashMap<>();
        members.forEach(member -> step.share(member).active().forEach(task -> targets.put(task, member)));
        // Warm-ups that have begun are continued first.
        ends.keySet().stream()
                .filter(targets::containsKey)
                .map(task -> Map.entry(task, Objects.requireNonNull(targets.get(task))))
                .sorted(Comparator.comparing((Map.Entry<TaskId, Candidate> move) ->
                                !move.getValue().standby().contains(move.getKey()))
                        .thenComparing(Map.Entry::getKey))
                .forEach(move ->
                        step.postponeIfBehind(move.getKey(), move.getValue(), ends.getOrDefault(move.getKey(), 0L)));
        long probingMs = nowMs + Math.min(configs.probingRebalanceIntervalMs(), Long.MAX_VALUE - nowMs);
        Map<String, Long> followUpsMs = new HashMap<>();
        step.warmUps.keySet().forEach(id -> followUpsMs.put(id, probingMs));
        return new GroupPlan(step.shares, step.warmUps, followUpsMs);
    }

    private void postponeIfBehind(TaskId task, Candidate target, long end) {
        Candidate best = Collections.min(
                members,
                Comparator.comparingLong((Candidate member) -> rank(member, task, end))
                        .thenComparing(member -> !member.owned().contains(task))
                        .thenComparingInt(member -> share(member).active().size())
                        .thenComparing(Candidate::id));
        if (rank(target, task, end) <= rank(best, task, end)) {
            return;
        }
        share(target).active().remove(task);
        share(best).active().add(task);
        // If the process that keeps the task was to have its standby, the two only exchange their roles.
        boolean isExchanged = false;
        for (Candidate member : members) {
            isExchanged |= member.process().equals(best.process())
                    && share(member).standby().remove(task);
        }
        if (isExchanged || additionalStandbys++ < configs.maxWarmupReplicas()) {
            share(target).standby().add(task);
            warmUps.computeIfAbsent(target.id(), any -> new TreeMap<>())
                    .put(task, end - configs.acceptableRecoveryLag());
        }
    }

    /** Returns the lag of a member's process, or 0 if it has caught up. */
    private long rank(Candidate member, TaskId task, long end) {
        long lag = member.lag(task, end);
        boolean isRunning = members.stream()
                .anyMatch(other -> other.process().equals(member.process())
                        && other.owned().contains(task));
        return isRunning || lag <= configs.acceptableRecoveryLag() ? 0 : lag;
    }

    private TaskAssignment.Share share(Candidate member) {
        return Objects.requireNonNull(shares.get(member.id()));
    }
}
