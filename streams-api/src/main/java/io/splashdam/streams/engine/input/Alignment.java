package io.splashdam.streams.engine.input;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the tasks of one sub-topology together in event time while they work through a backlog. Their readers merge their
 * records by position. If one task ran ahead, its records would fill the {@link Lanes} of the readers, and would be fetched twice.
 *
 * <p>It decides only which task runs next, and changes no result. Owned by the stream thread.
 */
final class Alignment {
    /** A partition whose leader is offline must not stop the other tasks. */
    private static final long MAX_FETCH_WAIT_MS = 1_000;

    private final List<ConnectedTasks> members;
    private final InputContext context;

    /** Since when each member has waited for a fetch. */
    private final Map<ConnectedTasks, Long> waitingSinceMs = new HashMap<>();

    Alignment(List<ConnectedTasks> members, InputContext context) {
        this.members = members;
        this.context = context;
    }

    /** Returns true if a member has a backlog, and may therefore have to leave its turn to {@link #next}. Live input never waits. */
    static boolean governs(ConnectedTasks member) {
        return !member.hasSteps() && member.isReady() && !member.isReadToEnd();
    }

    /** Must be called before {@link #next} if records or promises were added, or time has passed. */
    void refresh() {
        members.forEach(ConnectedTasks::refresh);
    }

    /** Returns the member that is furthest behind, or null if that one waits for a fetch or a scan. Members that wait for other tasks are left out. */
    @Nullable
    ConnectedTasks next() {
        ConnectedTasks first = null;
        boolean isReady = false;
        for (ConnectedTasks member : members) {
            if (first != null && member.latestMs() >= first.latestMs()) {
                continue;
            }
            if (member.isReady()) {
                waitingSinceMs.remove(member);
                first = member;
                isReady = true;
            } else if (member.awaitsScan() || (member.awaitsFetch() && !isOverdue(member))) {
                first = member;
                isReady = false;
            }
        }
        return isReady ? first : null;
    }

    private boolean isOverdue(ConnectedTasks member) {
        long sinceMs = waitingSinceMs.computeIfAbsent(member, any -> context.nowMs());
        return Math.abs(context.nowMs() - sinceMs) >= MAX_FETCH_WAIT_MS;
    }

    /** Returns true if a member can process a record or a step now. */
    boolean hasWork() {
        return next() != null || members.stream().anyMatch(member -> member.isReady() && !governs(member));
    }
}
