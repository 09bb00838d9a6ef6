package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.simulation.SimulatedCrash;
import io.splashdam.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Simulates the machine of a broker: its disk, its wall clock, and the processes that run on it one after the other. */
final class Machine {
    private static final int STALL_TIMEOUT_MS = 500;

    final int id;
    final DiskCapacity capacity = new DiskCapacity(this);

    /** Limits the records that the broker fetches. */
    final Capacity bandwidth = new Capacity();

    /** Limits the records that the broker flushes. */
    final Capacity diskRate = new Capacity();

    private final Cluster cluster;
    private final Timeline time;
    private SimulatedDisk disk;
    private SimulatedProcess process;
    private Controllers.Session session;
    private ReplicaObserver observer;
    private @Nullable SimulatedBroker broker;
    private long cleanEpoch = Controllers.NO_EPOCH;
    private boolean isAllForced;
    private boolean claimsAllRecords;
    private boolean isDamaged;
    private long clockOffsetMs;
    private int metadataLagMs;
    private long deliveredOffset;
    private Runnable onCrash = () -> {};

    /** Specifies what a machine loses when it fails. */
    enum Failure {
        /** The process ends, and the page cache survives. */
        KILL,
        /** A random part of all that was not forced is lost. */
        POWER_LOSS,
        /** The disk is replaced by an empty one. */
        DISK_LOSS
    }

    Machine(Cluster cluster, int id) {
        this.cluster = cluster;
        this.time = cluster.time;
        this.id = id;
        disk = new SimulatedDisk(time.random());
    }

    /** Starts a process unless one is running. It recovers its logs when the metadata contains its registration. */
    void start() {
        if (isRunning()) {
            return;
        }
        time.count("start", id);
        disk.reportSpace(capacity::space);
        process = cluster.network.startProcess(id);
        process.wrapSteps(step -> () -> runAndCheck(step));
        observer = new ReplicaObserver(cluster.history, id);
        deliveredOffset = -1;
        if (disk.uninterrupted(this::isJournalInDoubt)) {
            time.count("journal in doubt", id);
            cleanEpoch = Controllers.NO_EPOCH;
            if (isDamaged) {
                // Like a broker without its disk, it loses records if the controller has no other one to elect.
                cluster.history.onFailure(id, Failure.DISK_LOSS, List.of());
            }
        }
        claimsAllRecords = cleanEpoch != Controllers.NO_EPOCH;
        session = cluster.controllers.register(process, cleanEpoch);
        process.every(200, () -> {
            if (session.isReplaced()) {
                fail(Failure.KILL);
                start();
            }
            deliver(cluster.history.image());
        });
    }

    /** A real node keeps the directory open from here on. It has the same content when the broker opens it again. */
    private boolean isJournalInDoubt() throws IOException {
        LogDirectory directory =
                LogDirectory.open(disk, SimulatedBroker.directoryConfig(id, time), wallClock(), time.random());
        return directory.lastRun().doubt() != null;
    }

    private void runAndCheck(Timeline.Step step) throws IOException {
        try {
            step.run();
            if (broker != null && !disk.isDown()) {
                broker.afterStep();
                observer.check(broker, isDamaged);
                capacity.check();
            }
        } catch (SimulatedCrash crash) {
            // Handled below, because a future may also have caught it.
        }
        String error = LoggedErrors.take();
        if (disk.isDown()) {
            time.count("crash within a step", id);
            onCrash.run();
        } else if (error != null && !(isDamaged && error.contains("Damage in "))) {
            throw new AssertionError("Expected broker " + id + " to log no error, but: " + error);
        }
    }

    /** Passes an image to the broker after a delay. It is skipped if a newer one arrives first. */
    void deliver(ClusterImage image) {
        if (isRunning() && isNew(image) && cluster.network.isConnected(time.anyOf(cluster.controllers.hosts()), id)) {
            process.after(metadataLagMs + time.between(1, 30), process.onDisk(() -> apply(image)));
        }
    }

    private boolean isNew(ClusterImage image) {
        return image.isCluster() && image.membership().metadataOffset() > deliveredOffset;
    }

    private void apply(ClusterImage committed) throws IOException {
        if (!isNew(committed) || (broker == null && !isRegisteredIn(committed))) {
            return;
        }
        deliveredOffset = committed.membership().metadataOffset();
        time.trace(() -> "broker " + id + " applies image " + deliveredOffset);
        ClusterImage image = ClusterImage.ofCluster(
                committed.clusterId(),
                id,
                committed.membership(),
                committed.topics(),
                Map.of(),
                Map.of(),
                committed.features());
        for (PartitionHistory each : cluster.history.notAssignedBy(image)) {
            each.durableEnds.remove(id);
            if (replica(each.id) != null) {
                cluster.beforeLogChange(id);
            }
        }
        if (broker == null) {
            cleanEpoch = claimsAllRecords ? session.brokerEpoch() : Controllers.NO_EPOCH;
            isAllForced = false;
            broker = new SimulatedBroker(cluster, this, image);
            cleanEpoch = session.brokerEpoch();
            isAllForced = true;
        }
        isAllForced &= image.topics().stream().noneMatch(this::hasUnforcedReplica);
        broker.onImage(image);
        if (broker.replication.mayUnfence()) {
            session.onApplied(image);
        }
    }

    private boolean hasUnforcedReplica(TopicImage topic) {
        return "os".equals(topic.configs().get("durability"))
                && topic.assignment().stream().anyMatch(each -> each.replicas().contains(id));
    }

    private boolean isRegisteredIn(ClusterImage image) {
        BrokerImage registration = image.broker(id);
        return registration != null && registration.epoch() == session.brokerEpoch();
    }

    void fail(Failure failure) {
        time.count(failure.name(), id);
        cluster.history.onFailure(id, failure, broker == null ? List.of() : broker.partitions.all());
        if (isDamaged) {
            cluster.history.onDamage(id);
        }
        process.end();
        broker = null;
        switch (failure) {
            case KILL -> disk.restart();
            case POWER_LOSS -> disk.losePower();
            case DISK_LOSS -> disk = new SimulatedDisk(time.random());
        }
        // As on a real node, the broker remains an eligible leader unless it may have lost flushed records.
        if (failure == Failure.DISK_LOSS || (failure == Failure.POWER_LOSS && !isAllForced)) {
            cleanEpoch = Controllers.NO_EPOCH;
        }
    }

    /** Interrupts a later operation of the disk. The callback must call {@link #fail}. */
    void crashAfter(long operations, Runnable then) {
        disk.crashAfter(operations);
        onCrash = then;
    }

    /** Shuts down cleanly, with or without the consent of the controller. */
    void shutDown(Runnable then) {
        Timeline.Step close = process.onDisk(() -> {
            broker.close();
            cleanEpoch = broker.directory.isClosedCleanly() ? session.brokerEpoch() : Controllers.NO_EPOCH;
            isAllForced = true;
            time.count("clean shutdown", id);
            process.end();
            broker = null;
            disk.losePower();
            then.run();
        });
        if (broker != null) {
            process.after(0, () -> session.shutDown(() -> process.after(0, close)));
            process.after(1_000, close);
        }
    }

    /**
     * Lets the disk hang. The broker steps aside when its supervisor would notice that, and gets no metadata meanwhile.
     */
    void hangDisk(int durationMs) {
        SimulatedBroker hindered = broker;
        if (hindered == null || process.isDiskHanging()) {
            return;
        }
        time.count("disk hangs", id);
        setHanging(true);
        process.after(Math.min(durationMs, STALL_TIMEOUT_MS), () -> {
            Runnable end = durationMs > STALL_TIMEOUT_MS ? hindered.replication.stepAside(false) : () -> {};
            process.after(Math.max(0, durationMs - STALL_TIMEOUT_MS), () -> {
                setHanging(false);
                end.run();
            });
        });
    }

    private void setHanging(boolean hangs) {
        disk.setHanging(hangs);
        process.setDiskHanging(hangs);
    }

    /** Tells the checks that the disk has a storage fault, or has healed. The broker does not learn of it. */
    void setDamaged(boolean hasFault) {
        isDamaged = hasFault;
        if (hasFault) {
            cluster.history.onDamage(id);
        }
    }

    /** Returns whether the process has registered as one that has lost no records. */
    boolean claimsAllRecords() {
        return claimsAllRecords;
    }

    void setClockOffset(long offsetMs) {
        clockOffsetMs = offsetMs;
    }

    void setMetadataLag(int lagMs) {
        metadataLagMs = lagMs;
    }

    InstantSource wallClock() {
        return () -> Instant.ofEpochMilli(Cluster.START_WALL_MS + time.nowMs() + clockOffsetMs);
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    boolean isActive() {
        ClusterImage image = cluster.history.image();
        return broker != null && isRegisteredIn(image) && image.broker(id).isActive();
    }

    /** Returns the broker, or null unless a process has recovered the logs. */
    @Nullable
    SimulatedBroker broker() {
        return broker;
    }

    @Nullable
    Partition replica(TopicIdPartition partition) {
        return broker == null ? null : broker.partitions.of(partition.topicId(), partition.partition());
    }

    SimulatedProcess process() {
        return process;
    }

    Controllers.Session session() {
        return session;
    }

    SimulatedDisk disk() {
        return disk;
    }
}
