package io.splashdam.broker;

import io.splashdam.broker.access.Authentication;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.controller.LocalController;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.LogRemoval;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.maintenance.SnapshotRequests;
import io.splashdam.broker.partition.LeadershipListener;
import io.splashdam.broker.quorum.LocalQuorum;
import io.splashdam.broker.replica.LocalStorage;
import io.splashdam.broker.replica.Replicas;
import io.splashdam.broker.supervision.SupervisedExecutor;
import io.splashdam.broker.supervision.Supervisor;
import java.io.IOException;
import java.util.Deque;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Runs a broker that is its own controller and leads all partitions. */
final class SingleNode implements NodeMode {
    private final RandomGenerator random;
    private final Deque<AutoCloseable> toClose;
    private final SupervisedExecutor metadataThread = new SupervisedExecutor("splashdam-metadata");
    private @Nullable LocalController controller;

    SingleNode(RandomGenerator random, Supervisor supervisor, Deque<AutoCloseable> toClose) {
        supervisor.add(metadataThread);
        this.random = random;
        this.toClose = toClose;
    }

    @Override
    public LogDirectoryConfig directoryConfig(LogDirectoryConfig config) {
        return config;
    }

    @Override
    public Loaded load(LogDirectory directory, Supplier<ClusterImage> published, Authentication authentication)
            throws IOException {
        LocalQuorum quorum = LocalQuorum.open(directory.disk());
        toClose.push(quorum);
        controller = new LocalController(
                metadataThread,
                quorum,
                directory.clusterId(),
                directory.nodeId(),
                this::topicId,
                directory.ignoresCase());
        ClusterImage image = controller.load();
        return new Loaded(
                image, controller, image::isDeleted, (topicId, partition) -> LogRemoval.Reason.TOPIC_DELETED, null);
    }

    /** Returns a random topic id: a UUID of version 4, which never equals one of the ids that Kafka reserves. */
    private UUID topicId() {
        long high = (random.nextLong() & 0xffffffffffff0fffL) | 0x4000L;
        long low = (random.nextLong() & 0x3fffffffffffffffL) | 0x8000000000000000L;
        return new UUID(high, low);
    }

    @Override
    public void start(
            LocalStorage storage,
            ClusterImage image,
            Consumer<ClusterImage> publisher,
            Consumer<String> topicDeleted,
            LeadershipListener leadership) {
        Objects.requireNonNull(controller).setListener(Replicas.ofSingleNode(storage, image, publisher, topicDeleted));
        toClose.push(metadataThread::stop);
    }

    @Override
    public void serveBackups(LocalStorage storage, ScheduledExecutorService timer) {
        SnapshotRequests.serve(storage.directory(), storage.ring(), metadataThread, timer);
    }
}
