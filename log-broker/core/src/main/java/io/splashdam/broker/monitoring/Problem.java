package io.splashdam.broker.monitoring;

import io.splashdam.broker.replica.Handover;
import io.splashdam.broker.supervision.Supervisor;
import java.util.List;

/**
 * Describes a condition that limits what a broker can do, for example a full disk.
 *
 * @param reason one line for operators that says what is wrong, where, and how to solve it
 */
public record Problem(Kind kind, String reason) {
    static final Problem UNREACHABLE = new Problem(Kind.LEADER_UNREACHABLE, Handover.UNREACHABLE_REMEDY);

    /** Lists the kinds of problems. Each is a value of the label {@code problem} in {@code /metrics}. */
    public enum Kind {
        /**
         * Forcing the journal to disk failed, or an unexpected error occurred. No writes are accepted until a restart.
         */
        LOG_DIRECTORY_FAILED("log.directory.failed", true),
        /**
         * The segments of some partitions could not be forced to disk. These partitions accept no writes until a
         * restart.
         */
        PARTITION_FAILED("partition.failed", true),
        /** An essential thread has died, or makes no progress, for example because the disk hangs. */
        THREAD_FAILED("thread.failed", true),
        /** The data directory does not exist any more, or is mounted read-only. */
        DATA_DIRECTORY_UNWRITABLE("data.directory.unwritable", false),
        /** Writes fail because the disk is full, a quota is exceeded, or no file descriptor is available. */
        WRITES_REFUSED("writes.refused", false),
        /** The broker is fenced or cannot reach the active controller, so its metadata may be outdated. */
        CONTROLLER_SESSION_LOST("controller.session.lost", false),
        /** The broker reaches the controller, but its followers do not reach it. */
        LEADER_UNREACHABLE("leader.unreachable", false),
        /** The start waits for other nodes. */
        CLUSTER_WAITING("cluster.waiting", false),
        /** Some replicas have not been in sync since the start, so stopping another broker is not safe yet. */
        REPLICAS_CATCHING_UP("replicas.catching.up", false);

        private final String label;
        private final boolean needsRestart;

        Kind(String label, boolean needsRestart) {
            this.label = label;
            this.needsRestart = needsRestart;
        }

        /** Returns the name of this kind in metrics and on the status pages. */
        public String label() {
            return label;
        }
    }

    /** Returns the problem with the threads of a node, if it has one. */
    static List<Problem> ofThreads(Supervisor.Findings findings) {
        String remedy = "; the log has the stack; check the disk, and restart the node unless it recovers";
        return findings.isSound()
                ? List.of()
                : List.of(new Problem(Kind.THREAD_FAILED, String.join(", ", findings.troubles()) + remedy));
    }

    /** Returns whether a restart is required. Other problems end without a restart when their cause is removed. */
    public boolean needsRestart() {
        return kind.needsRestart;
    }

    @Override
    public String toString() {
        return kind.label + ": " + reason;
    }
}
