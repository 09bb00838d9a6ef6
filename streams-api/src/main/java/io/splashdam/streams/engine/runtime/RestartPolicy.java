package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.state.DamagedStateException;
import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.LogAccessFailure;
import org.slf4j.Logger;

/** Decides whether a stream thread continues from its last commit after a failure. Owned by this thread. */
final class RestartPolicy {
    private static final Logger log = EscapingLogger.of(StreamThread.class);

    /** The maximum number of consecutive failures before the application stops. */
    private static final int MAX_FAILURES_IN_A_ROW = 5;

    /**
     * A member is fenced once if it got its id from a coordinator that was replaced before it could store it. If it is
     * fenced again within this time, another instance uses the same id.
     */
    private static final long FENCED_AGAIN_MS = 30_000;

    private final String threadName;
    private int failuresInARow;
    private long fencingIsFatalUntilMs = Long.MIN_VALUE;

    RestartPolicy(String threadName) {
        this.threadName = threadName;
    }

    /**
     * Returns true, and logs the reason, if the thread may continue with a new engine.
     *
     * @param waitsForCluster true if timeouts of the cluster are retried without a limit
     * @param hasCommitted true if a commit of the failed engine has succeeded
     */
    boolean allowsRestart(RuntimeException e, boolean waitsForCluster, boolean hasCommitted, long nowMs) {
        if (waitsForCluster && LogAccessFailure.isTimeout(e)) {
            log.warn("{}: waiting for the cluster: {}", threadName, e.getMessage());
            return true;
        }
        if (LogAccessFailure.isFencedMember(e) && nowMs >= fencingIsFatalUntilMs) {
            fencingIsFatalUntilMs = nowMs + FENCED_AGAIN_MS;
            log.warn("{}: the group has fenced this member; joining again", threadName);
            return true;
        }
        // Damaged stores are restored when their task is opened again.
        if (!(e instanceof CommitFailure) && !DamagedStateException.isCauseOf(e)) {
            return false;
        }
        failuresInARow = hasCommitted ? 1 : failuresInARow + 1;
        if (failuresInARow > MAX_FAILURES_IN_A_ROW) {
            return false;
        }
        log.warn(
                "{}: continuing from the last commit after a failure (number {} of at most {} in a row): {}",
                threadName,
                failuresInARow,
                MAX_FAILURES_IN_A_ROW,
                e.getMessage());
        return true;
    }

    /** Called when another instance has taken over, which explains the failures so far. */
    void onTakeover() {
        failuresInARow = 0;
    }
}
