package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.processor.TaskId;
import java.util.Map;
import java.util.function.Supplier;

/** Decides when a member of a classic group begins another rebalance. Owned by a stream thread, which passes the time. */
final class FollowUps {
    private static final long RETRY_MS = 1_000;
    private static final long MAX_WARM_UP_DELAY_MS = 60_000;

    private long dueMs = AssignmentUserData.NEVER;
    private Map<TaskId, Long> warmUps = Map.of();
    private long warmUpCheckMs = AssignmentUserData.NEVER;
    private long warmUpDelayMs = RETRY_MS;

    /**
     * Called with each assignment.
     *
     * <p>A member that gives up tasks normally joins again, which assigns these tasks to others. If it restarts in the
     * meantime, it gets its previous assignment without a rebalance, and the tasks stay unassigned. Therefore every
     * member follows up on moving tasks.
     */
    void onAssignment(AssignmentUserData assignment, long nowMs) {
        dueMs = Math.min(
                assignment.followUpMs(), assignment.hasMovingTasks() ? nowMs + RETRY_MS : AssignmentUserData.NEVER);
        // A standby that keeps falling behind must not cause a rebalance every second.
        boolean isRepeated = !warmUps.isEmpty()
                && warmUps.keySet().equals(assignment.warmUps().keySet());
        warmUpDelayMs = isRepeated ? Math.min(2 * warmUpDelayMs, MAX_WARM_UP_DELAY_MS) : RETRY_MS;
        warmUps = assignment.warmUps();
        warmUpCheckMs = warmUps.isEmpty() ? AssignmentUserData.NEVER : nowMs + warmUpDelayMs;
    }

    /** Makes a rebalance due at once. */
    void request() {
        dueMs = 0;
    }

    /**
     * Returns true if a rebalance should begin now: at the time that the leader has set, or when all warm-ups of this
     * member have caught up.
     */
    boolean isDue(long nowMs, Supplier<Map<TaskId, Long>> positions) {
        if (nowMs >= warmUpCheckMs) {
            warmUpCheckMs = nowMs + RETRY_MS;
            Map<TaskId, Long> reached = positions.get();
            if (warmUps.entrySet().stream()
                    .allMatch(each -> reached.getOrDefault(each.getKey(), 0L) >= each.getValue())) {
                request();
            }
        }
        if (nowMs < dueMs) {
            return false;
        }
        dueMs = nowMs + RETRY_MS;
        return true;
    }
}
