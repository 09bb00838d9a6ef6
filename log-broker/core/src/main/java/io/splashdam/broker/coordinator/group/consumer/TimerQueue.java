package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.coordinator.WakeUps;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Holds the {@link ConsumerTimers} of several groups, and finds the groups whose deadlines may have passed. A heartbeat
 * that only postpones a deadline does not change the queue.
 *
 * <p>Owned by its {@code GroupShard}.
 */
public final class TimerQueue {
    private final Map<String, ConsumerTimers> timers = new HashMap<>();
    private final WakeUps wakeUps = new WakeUps();

    /** Returns the timers of a group. Creates them if the group has none. */
    public ConsumerTimers of(String groupId) {
        return timers.computeIfAbsent(groupId, id -> new ConsumerTimers());
    }

    /** Removes the timers of a group. */
    public void remove(String groupId) {
        timers.remove(groupId);
        wakeUps.remove(groupId);
    }

    /** Schedules a check of the group at its earliest deadline. */
    public void schedule(String groupId) {
        wakeUpBy(groupId, of(groupId).nextDeadlineMs());
    }

    /** Schedules a check of the group at this time, unless an earlier one is scheduled. */
    public void wakeUpBy(String groupId, long deadlineMs) {
        wakeUps.scheduleBy(groupId, deadlineMs);
    }

    /** Returns the monotonic time of the next check. */
    public long nextDeadlineMs() {
        return wakeUps.nextMs();
    }

    /** Passes the ids of up to {@code maxGroups} groups that are due to {@code check}, and schedules their next checks. */
    public void onTime(long nowMs, int maxGroups, Consumer<String> check) {
        for (int i = 0; i < maxGroups; i++) {
            String groupId = wakeUps.takeDue(nowMs);
            if (groupId == null) {
                break;
            }
            check.accept(groupId);
            if (timers.containsKey(groupId)) {
                schedule(groupId);
            }
        }
    }
}
