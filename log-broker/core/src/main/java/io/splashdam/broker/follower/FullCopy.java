package io.splashdam.broker.follower;

import io.splashdam.broker.replication.InSyncReplicas;

/**
 * Tracks whether a follower has copied some records from one leader without an interruption. That leader keeps the
 * tombstones and transaction markers that refer to them (docs/internals/design/damage.md). Not thread-safe.
 */
final class FullCopy {
    /** The margin covers clocks that run at different speeds. */
    private static final long MAX_PAUSE_MS = InSyncReplicas.DELETIONS_KEPT_MS / 2;

    private static final long NEVER = Long.MAX_VALUE;

    private boolean isRunning;
    private long requestedMs = NEVER;

    /** The time of the request before the current one. The leader has seen that one. */
    private long confirmedMs = NEVER;

    FullCopy(boolean isRunning) {
        this.isRunning = isRunning;
    }

    /**
     * Notes a fetch request.
     *
     * @param isEmpty whether the follower has none of those records yet
     */
    void onRequest(boolean isEmpty, long nowMs) {
        confirmedMs = isEmpty ? NEVER : requestedMs;
        requestedMs = nowMs;
        isRunning = isEmpty || isRunning(nowMs);
    }

    /** Ends the copy, because it is complete, or because the leader may not have seen a request. */
    void end() {
        isRunning = false;
    }

    boolean isRunning(long nowMs) {
        return isRunning && confirmedMs >= nowMs - MAX_PAUSE_MS;
    }
}
