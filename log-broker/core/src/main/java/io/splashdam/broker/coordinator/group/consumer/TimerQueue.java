package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.coordinator.group.classic.ClassicMember;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/**
 * Holds the {@link ConsumerTimers} of several groups, and finds the groups whose deadlines may have passed. A heartbeat
 * that only postpones a deadline does not change the queue.
 *
 * <p>Owned by its {@code GroupShard}.
 */
public final class TimerQueue {
    private final Map<String, ConsumerTimers> timers = new HashMap<>();
    private final PriorityQueue<WakeUp> wakeUps = new PriorityQueue<>(Comparator.comparingLong(WakeUp::atMs));

    /** A timer of a group. It is obsolete if the group's {@link ConsumerTimers#wakeUpMs} has another value. */
    private record WakeUp(long atMs, String groupId) {}

    /** Returns the timers of a group. Creates them if the group has none. */
    public ConsumerTimers of(String groupId) {
        return timers.computeIfAbsent(groupId, id -> new ConsumerTimers());
    }

    /** Removes the timers of a group. */
    public void remove(String groupId) {
        timers.remove(groupId);
    }

    /** Schedules a check of the group at its earliest deadline. */
    public void schedule(String groupId) {
        wakeUpBy(groupId, of(groupId).nextDeadlineMs());
    }

    /** Schedules a check of the group at this time, unless an earlier one is scheduled. */
    public void wakeUpBy(String groupId, long deadlineMs) {
        ConsumerTimers groupTimers = of(groupId);
        if (deadlineMs < groupTimers.wakeUpMs) {
            groupTimers.wakeUpMs = deadlineMs;
            wakeUps.add(new WakeUp(deadlineMs, groupId));
        }
    }

    /** Returns the monotonic time of the next check. */
    public long nextDeadlineMs() {
        WakeUp first = wakeUps.peek();
        return first == null ? Long.MAX_VALUE : first.atMs();
    }

    /** Passes the ids of up to {@code maxGroups} groups that are due to {@code check}, and schedules their next checks. */
    public void onTime(long nowMs, int maxGroups, Consumer<String> check) {
        for (int i = 0; i < maxGroups && nextDeadlineMs() <= nowMs; i++) {
            WakeUp due = wakeUps.remove();
            ConsumerTimers groupTimers = timers.get(due.groupId());
            if (groupTimers != null && groupTimers.wakeUpMs == due.atMs()) {
                groupTimers.wakeUpMs = ClassicMember.NEVER;
                check.accept(due.groupId());
                if (timers.containsKey(due.groupId())) {
                    schedule(due.groupId());
                }
            }
        }
    }
}
