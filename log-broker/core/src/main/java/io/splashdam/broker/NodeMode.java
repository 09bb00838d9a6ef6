package io.splashdam.broker;

import io.splashdam.broker.access.Authentication;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.LogRemoval;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.observe.Metrics;
import io.splashdam.broker.partition.LeadershipListener;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.replica.LocalStorage;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The steps in the life of a {@link Broker} that differ between a single node and a node of a cluster. They are called in
 * the order of their declaration, by the thread that starts or stops the broker.
 */
interface NodeMode {
    /** Completes the settings of the data directory. */
    LogDirectoryConfig directoryConfig(LogDirectoryConfig config);

    /**
     * Reads the metadata, before the logs are recovered.
     *
     * @param published returns the last image that the broker has applied
     */
    Loaded load(LogDirectory directory, Supplier<ClusterImage> published, Authentication authentication)
            throws IOException;

    /** Opens the partitions, and applies changes of the metadata to them from now on. */
    void start(
            LocalStorage storage,
            ClusterImage image,
            Consumer<ClusterImage> publisher,
            Consumer<String> topicDeleted,
            LeadershipListener leadership)
            throws IOException;

    /** Starts to serve the requests of {@code splashdam backup}, if the node supports them. */
    default void serveBackups(LocalStorage storage, ScheduledExecutorService timer) {}

    /** Adds the metrics that only this mode has. */
    default void addMetrics(Metrics metrics) {}

    /** Called when the listeners are open. Blocks until the broker may serve clients. */
    default void awaitReady() {}

    /** Called by any thread for each fetch of another broker. */
    default void onFollowerFetch() {}

    /** Returns whether the followers cannot reach this broker. Called by any thread. */
    default boolean isUnreachable() {
        return false;
    }

    /** Called before the listeners are closed. */
    default void beginShutdown() {}

    /** Returns the connection to the controllers, or null on a single node. */
    default @Nullable ControlPlane controlPlane() {
        return null;
    }

    /**
     * The metadata at the start.
     *
     * @param isObsolete whether logs of a topic that the image does not assign to this node may be removed
     * @param reasons why they were removed from the metadata
     * @param peers null on a single node
     */
    record Loaded(
            ClusterImage image,
            Controller controller,
            Predicate<UUID> isObsolete,
            LogRemoval.Reasons reasons,
            @Nullable Peers peers) {}
}
