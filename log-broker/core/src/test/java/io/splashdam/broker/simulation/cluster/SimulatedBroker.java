package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.group.GroupCoordinatorFixture;
import io.splashdam.broker.coordinator.host.Coordinators;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.replica.SimulatedReplication;
import io.splashdam.broker.replication.IsrChannel;
import io.splashdam.broker.ring.InlineRing;
import io.splashdam.broker.ring.RingLimits;
import io.splashdam.broker.ring.RingUsage;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs the real logs, ring, replication and coordinators of a broker. The work of their threads becomes steps at random times. */
final class SimulatedBroker {
    static final int MAX_LAG_MS = 800;

    private static final BrokerConfig CONFIG = BrokerConfig.of(Map.of(
            "replica.lag.time.max.ms", String.valueOf(MAX_LAG_MS),
            "replica.fetch.wait.max.ms", "250",
            "replica.fetch.max.bytes", "520",
            "replica.fetch.response.max.bytes", "5200",
            "replica.high.watermark.checkpoint.interval.ms", "1000"));

    final SimulatedProcess process;
    final long epoch;
    final Partitions partitions = new Partitions();
    final LogDirectory directory;
    final InlineRing ring;
    final Coordinators coordinators;
    final SimulatedReplication replication;
    final List<ServedFetch> waitingFetches = new ArrayList<>();

    private final Timeline time;
    private final Capacity diskRate;
    private final InstantSource clock;
    private ClusterImage image;
    private boolean isFlushScheduled;

    SimulatedBroker(Cluster cluster, Machine machine, ClusterImage registered) throws IOException {
        time = cluster.time;
        diskRate = machine.diskRate;
        process = machine.process();
        epoch = machine.session().brokerEpoch();
        clock = machine.wallClock();
        image = registered;
        directory = LogDirectory.open(machine.disk(), directoryConfig(machine.id, time), clock, time.random());
        if (machine.claimsAllRecords()) {
            directory.lastRun().expectUnforcedBatches();
        }
        SimulatedReplication.recover(directory, image, CONFIG);
        ring = InlineRing.manual(directory, RingLimits.of(64, 16 << 20), clock);
        var peers = new SimulatedPeers(cluster, process);
        var components = new Coordinators.Components(
                CONFIG,
                this::image,
                partitions,
                ring,
                clock,
                time.random(),
                () -> CompletableFuture.completedFuture(cluster.nextId()),
                GroupListener.NONE,
                Budgets.unlimited(),
                GroupCoordinatorFixture.swapFile());
        coordinators = Coordinators.ofCluster(components, peers, CompletableFuture::new);
        IsrChannel controller = cluster.observed(machine.session());
        replication = new SimulatedReplication(
                directory,
                components,
                coordinators,
                new SimulatedReplication.Ports(
                        controller, machine.session(), peers, process.onDisk(), process, next -> image = next));
        process.every(500, process.onDisk(ring::stepCheckpoint));
        process.every(1_000, process.onDisk(replication::applyRetention));
        process.every(300, process.onDisk(new SimulatedCleaner(time, this, replication)::step));
    }

    static LogDirectoryConfig directoryConfig(int id, Timeline time) {
        return new LogDirectoryConfig(id, null, 64 << 10, 2, time.between(200, 2_000), time.between(1, 4_000), 1_000, 0)
                .inCluster(Controllers.CLUSTER_ID);
    }

    void onImage(ClusterImage next) throws IOException {
        replication.onImage(next);
    }

    /** Lets waiting fetches, the coordinators and the ring take up the work that a step has left for them. */
    void afterStep() {
        waitingFetches.removeIf(ServedFetch::poll);
        if (coordinators.doWork(replication.readClocks()) > 0) {
            process.after(time.between(0, 2), () -> {});
        }
        RingUsage usage = ring.usage();
        if (!isFlushScheduled && (usage.bytes() > 0 || usage.flushQueueGroups() > 0)) {
            isFlushScheduled = true;
            process.after(time.between(0, 2), process.onDisk(ring::stepAppend));
            process.after(
                    time.between(2, time.oneIn(30) ? 150 : 8),
                    process.onDisk(() -> diskRate.transfer(process, ring.usage().flushQueueBytes(), this::flush)));
        }
    }

    private void flush() {
        isFlushScheduled = false;
        ring.stepFlush();
    }

    ClusterImage image() {
        return image;
    }

    @Nullable
    Partition leader(TopicPartition name) {
        TopicImage topic = image.topic(name.topic());
        return topic == null ? null : partitions.leader(topic.id(), name.partition());
    }

    /** Advances the log start offset like the server's DeleteRecords API. */
    void deleteRecords(Partition leader, long offset) {
        ring.run(nowMs -> {
            if (!leader.isClosed() && leader.log().retention().advanceStartOffset(offset)) {
                time.count("records deleted", leader + " below " + offset);
            }
        });
        process.after(time.between(0, 50), process.onDisk(() -> directory.persistStartOffsets(List.of(leader.log()))));
    }

    void close() throws IOException {
        replication.close();
        coordinators.close();
        ring.close();
        directory.close();
    }
}
