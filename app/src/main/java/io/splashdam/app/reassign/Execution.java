package io.splashdam.app.reassign;

import io.splashdam.app.layout.ClusterReader;
import io.splashdam.console.replicas.Move;
import io.splashdam.console.replicas.Mover;
import io.splashdam.console.replicas.ReplicaSizes;
import io.splashdam.console.replicas.Throttle;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Polling;
import io.splashdam.shell.Progress;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.Words;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** Starts, awaits and cancels reassignments. Each request is idempotent, and is repeated if a broker or the controller fails. */
final class Execution {
    static final String HOW_TO_CONTINUE =
            "`splashdam reassign --verify --wait` waits for the end and removes throttles, and --cancel reverts unfinished moves";

    private static final long POLL_MS = 250;

    private final ClusterReader cluster;
    private final Polling polling;
    private final Terminal terminal;
    private final Throttle throttle;
    private final Mover mover;

    Execution(ClusterReader cluster, Polling polling, Terminal terminal) {
        this.cluster = cluster;
        this.polling = polling;
        this.terminal = terminal;
        throttle = new Throttle(cluster);
        mover = new Mover(cluster);
    }

    void throttle(List<Move> moves, long bytesPerSecond) {
        polling.run(() -> throttle.apply(moves, bytesPerSecond));
    }

    void removeThrottles(Predicate<TopicPartition> isSelected) {
        if (polling.get(() -> throttle.release(isSelected))) {
            terminal.err().println("removed the throttles of the reassignments that have ended");
        }
    }

    void start(List<Move> moves) {
        if (polling.isStopped()) {
            throw new CommandFailure(ExitCode.FAILED, "stopped before any reassignment was started", "");
        }
        polling.runInBatches(moves, mover::start);
    }

    void cancel(List<Move> moves) {
        polling.runInBatches(moves, mover::cancel);
    }

    /** Blocks until none of the partitions is being reassigned, and prints the progress. */
    void await(List<Move> moves) {
        var progress = new Progress(terminal);
        while (true) {
            Set<TopicPartition> running = polling.get(cluster::reassignments).keySet();
            List<Move> left =
                    moves.stream().filter(move -> running.contains(move.id())).toList();
            if (left.isEmpty()) {
                return;
            }
            progress.print(() -> progressLine(moves.size(), left));
            if (!polling.pause(POLL_MS)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "stopped waiting, but the cluster continues with " + Words.count(left.size(), "partition"),
                        HOW_TO_CONTINUE);
            }
        }
    }

    private String progressLine(int total, List<Move> left) {
        List<Integer> online = polling.get(cluster::onlineBrokers);
        ReplicaSizes sizes = cluster.sizes(online);
        long bytes = left.stream()
                .mapToLong(move -> move.bytesToCopy(sizes) - move.bytesCopied(sizes))
                .sum();
        List<Integer> down = left.stream()
                .flatMap(move -> move.adding().stream())
                .filter(id -> !online.contains(id))
                .distinct()
                .toList();
        return (total - left.size()) + " of " + Words.count(total, "partition") + " complete, " + Words.bytes(bytes)
                + " left to copy" + (down.isEmpty() ? "" : "; waiting for the fenced brokers " + down);
    }

    void electPreferredLeaders(List<Move> moves) {
        polling.runInBatches(moves, mover::electPreferredLeaders);
    }

    /** Compares the cluster with the moves. It is read again for a while if any partition has a transient state. */
    Report report(List<Move> moves, ReplicaSizes sizes, boolean isCancelled) {
        return polling.readUntil(
                () -> {
                    var running = cluster.reassignments();
                    var partitions = cluster.partitionsOfTopicsIn(Move.ids(moves));
                    return Report.of(
                            moves,
                            sizes,
                            move -> MoveState.of(move, running.get(move.id()), partitions.get(move.id()), isCancelled));
                },
                report -> report.in(MoveState.DIFFERENT).isEmpty());
    }
}
