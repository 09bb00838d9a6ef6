package io.splashdam.broker.replica;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.compaction.Expiry;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.host.Coordinators;
import io.splashdam.broker.follower.Scheduler;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.maintenance.ExpiryClock;
import io.splashdam.broker.maintenance.Maintenance;
import io.splashdam.broker.maintenance.PeerClocks;
import io.splashdam.broker.metrics.TopicMetrics;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.replication.AsideChannel;
import io.splashdam.broker.replication.IsrChannel;
import java.io.IOException;
import java.util.function.Consumer;

/** Gives the simulation of a cluster access to the parts of a broker that are private to this package. */
public final class SimulatedReplication {
    private final Replication replication;
    private final StepAside stepAside;
    private final Maintenance maintenance;
    private final ExpiryClock clock;
    private final PeerClocks peerClocks;

    /** Recovers the logs that an image assigns to its node. */
    public static void recover(LogDirectory directory, ClusterImage image, BrokerConfig config) throws IOException {
        directory.recover(Replicas.expectedLogs(image, config), topicId -> true);
    }

    /** Connects the parts in the same way as {@link Broker} and {@code ClusterNode}. */
    public SimulatedReplication(
            LogDirectory directory, Coordinators.Components broker, Coordinators coordinators, Ports ports)
            throws IOException {
        LocalStorage storage = new LocalStorage(
                directory,
                broker.partitions(),
                broker.ring(),
                new DynamicBrokerConfig(broker.config()),
                new TopicMetrics());
        var listeners = new Replication.Listeners(
                ports.publisher().andThen(image -> coordinators.onMetadataChanged()),
                coordinators::onTopicDeleted,
                coordinators,
                () -> {
                    throw new AssertionError("Expected no log to fail", directory.failure());
                },
                new StateChangeLog((changes, metadataOffset) -> {}));
        stepAside = new StepAside(broker.partitions(), broker.image().get(), ports.aside(), ports.asideScheduler());
        replication = new Replication(
                storage,
                broker.image().get(),
                ports.controller(),
                stepAside,
                ports.peers(),
                ports.scheduler(),
                listeners);
        clock = new ExpiryClock(broker.clock(), ports.scheduler()::nowMs, false);
        peerClocks = new PeerClocks(clock, ports.peers(), broker.image());
        maintenance = new Maintenance(
                broker.partitions(), broker.ring(), directory.writeOutage(), clock, () -> Long.MAX_VALUE);
    }

    /** Holds the simulated parts. */
    public record Ports(
            IsrChannel controller,
            AsideChannel aside,
            Peers peers,
            Scheduler scheduler,
            Scheduler asideScheduler,
            Consumer<ClusterImage> publisher) {}

    public void onImage(ClusterImage image) throws IOException {
        replication.onImage(image);
    }

    /** Passes an image as far as it gets while another thread holds the lock of the replication. */
    public void onImageBeforeLock(ClusterImage image) {
        stepAside.onImage(image);
    }

    public boolean mayUnfence() {
        return replication.mayUnfence().isDone();
    }

    /** Gives up all roles, or only the leaderships, until the result is run. */
    public Runnable stepAside(boolean keepsFollowing) {
        return (keepsFollowing ? stepAside.resign() : stepAside.withdraw())::end;
    }

    public ClockReading readClocks() {
        return clock.read();
    }

    public Expiry expiryOf(Partition partition) {
        return clock.expiry(partition, Long.MAX_VALUE);
    }

    /** Does the work of the maintenance thread. */
    public void applyRetention() {
        peerClocks.tick();
        maintenance.run();
    }

    public void close() {
        replication.close();
    }
}
