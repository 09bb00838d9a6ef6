package io.splashdam.broker.monitoring;

import io.splashdam.broker.console.Health;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.monitoring.Problem.Kind;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.broker.supervision.Supervisor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the lifecycle phase of a broker and the problems that it has. Written by the thread that starts or closes the
 * broker; read by any thread.
 */
public final class BrokerStatus {
    private final Supervisor supervisor;
    private final Supplier<@Nullable String> waitingFor;
    private volatile Phase phase = Phase.STARTING;
    private volatile @Nullable LogDirectory directory;
    private volatile @Nullable ControlPlane controlPlane;
    private volatile BooleanSupplier isUnreachable = () -> false;
    private volatile Supplier<List<TopicIdPartition>> catchingUp = List::of;

    /** Lists the phases of a broker's life, in this order. {@code STOPPING} may follow any other phase. */
    public enum Phase {
        /** The data directory is being opened. */
        STARTING,
        /** The journal is being replayed, and the logs are being recovered. */
        RECOVERING,
        /** All partitions can be read and written. The listeners are being opened. */
        RECOVERED,
        /** The broker serves clients. */
        READY,
        /** The broker is shutting down, or has shut down. */
        STOPPING;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public BrokerStatus(Supervisor supervisor, Supplier<@Nullable String> waitingFor) {
        this.supervisor = supervisor;
        this.waitingFor = waitingFor;
    }

    void onDirectoryOpened(LogDirectory opened) {
        directory = opened;
        phase = Phase.RECOVERING;
    }

    void onJoined(
            ControlPlane joined, BooleanSupplier unreachable, Supplier<List<TopicIdPartition>> replicasCatchingUp) {
        catchingUp = replicasCatchingUp;
        isUnreachable = unreachable;
        controlPlane = joined;
    }

    void setPhase(Phase next) {
        phase = next;
    }

    /** Returns the current lifecycle phase. */
    public Phase phase() {
        return phase;
    }

    /** Returns whether the broker can serve all requests of clients. */
    public boolean isReady() {
        return phase == Phase.READY && problems().isEmpty();
    }

    /**
     * Returns the problems that currently limit the broker. The list is empty during the shutdown. Checks whether the
     * data directory is writable, which accesses the disk.
     */
    public List<Problem> problems() {
        if (phase == Phase.STOPPING) {
            return List.of();
        }
        List<Problem> problems = new ArrayList<>(Problem.ofThreads(supervisor.findings()));
        LogDirectory opened = directory;
        if (opened != null) {
            addDirectory(opened, problems);
        }
        String awaited = waitingFor.get();
        if (phase == Phase.READY) {
            addCluster(problems);
        } else if (awaited != null) {
            problems.add(new Problem(Kind.CLUSTER_WAITING, awaited));
        }
        return problems;
    }

    private void addDirectory(LogDirectory opened, List<Problem> problems) {
        Throwable failure = opened.failure();
        if (failure != null) {
            problems.add(new Problem(
                    Kind.LOG_DIRECTORY_FAILED,
                    "the log directory has failed and accepts no writes: " + failure.getMessage()
                            + "; check the disk, then restart the broker"));
        }
        addFailedPartitions(opened, problems);
        // A disk that hangs would keep the answer from the probe.
        if (!supervisor.findings().isAnyStuck() && !opened.isWritable()) {
            problems.add(new Problem(
                    Kind.DATA_DIRECTORY_UNWRITABLE,
                    "the data directory " + opened.disk()
                            + " is no longer writable; check that it exists and is mounted read-write"));
        }
        String refused = opened.writeOutage().reason();
        if (refused != null) {
            problems.add(new Problem(
                    Kind.WRITES_REFUSED,
                    "writes are rejected, reads continue: " + refused + "; free some space on the disk"));
        }
    }

    private void addCluster(List<Problem> problems) {
        ControlPlane cluster = controlPlane;
        if (cluster != null && !cluster.hasSession()) {
            problems.add(
                    new Problem(
                            Kind.CONTROLLER_SESSION_LOST,
                            "the controller has fenced this broker or does not respond; check the network, and that most controllers are running"));
        }
        if (isUnreachable.getAsBoolean()) {
            problems.add(Problem.UNREACHABLE);
        }
        List<TopicIdPartition> behind = catchingUp.get();
        if (!behind.isEmpty()) {
            String others = behind.size() == 1 ? " is" : " and " + (behind.size() - 1) + " more are";
            problems.add(new Problem(
                    Kind.REPLICAS_CATCHING_UP,
                    "the replica " + behind.get(0).directoryName() + others
                            + " not in sync yet; wait before you stop another broker"));
        }
    }

    private static void addFailedPartitions(LogDirectory opened, List<Problem> problems) {
        List<String> failed = opened.logs().stream()
                .filter(PartitionLog::isFailed)
                .map(log -> log.id().directoryName())
                .toList();
        if (!failed.isEmpty()) {
            String others = failed.size() == 1 ? "" : " and of " + (failed.size() - 1) + " more";
            problems.add(new Problem(
                    Kind.PARTITION_FAILED,
                    "writing the segments of " + failed.get(0) + others
                            + " to the disk failed; check the disk, then restart the broker"));
        }
    }

    Health health() {
        List<Problem> problems = problems();
        Phase now = phase;
        return new Health(
                now.toString(),
                problems.stream().anyMatch(Problem::needsRestart),
                now == Phase.READY && problems.isEmpty(),
                problems.stream().map(Problem::toString).toList(),
                Map.of());
    }

    /** Returns false if the broker has a problem that only a restart can solve. Used by liveness checks. */
    public boolean isHealthy() {
        return problems().stream().noneMatch(Problem::needsRestart);
    }
}
