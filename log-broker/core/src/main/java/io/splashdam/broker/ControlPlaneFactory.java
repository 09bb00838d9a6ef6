package io.splashdam.broker;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.monitoring.NodeConsole;
import io.splashdam.broker.peer.ControlPlane;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Connects a node to its cluster. Loaded with {@link ServiceLoader}, so that a single node needs none of the classes.
 *
 * <p>The methods that start a node block until the node has the cluster's current metadata. They wait for other nodes
 * without a time limit. They throw an {@link IOException} if the node cannot join; its message is a single line with
 * the reason and a remedy.
 */
public interface ControlPlaneFactory {
    /** The directory in which a node of a cluster keeps its metadata. A single node does not have it. */
    String DIRECTORY = "quorum";

    /** Returns the implementation that {@code splashdam-kraft} provides. */
    static ControlPlaneFactory load() throws IOException {
        return load(System.getProperty("os.name"));
    }

    /** Returns the implementation for an operating system. Fails for Windows. */
    static ControlPlaneFactory load(String osName) throws IOException {
        if (osName.startsWith("Windows")) {
            throw new IOException("A node of a cluster does not run on Windows, which cannot delete the mapped files of"
                    + " its metadata log. Start a single node, without --quorum, or use Linux, for example in WSL.");
        }
        return ServiceLoader.load(ControlPlaneFactory.class)
                .findFirst()
                .orElseThrow(() -> new IOException("Cannot join a cluster: splashdam-kraft is not on the class"
                        + " path. Add the dependency io.splashdam:splashdam-kraft."));
    }

    /**
     * Opens the control plane of a broker, with a controller if the node has both roles.
     *
     * @param cancelled when it completes, this method and the waits for registration and unfencing fail
     */
    ControlPlane open(BrokerConfig config, Disk disk, InstantSource clock, CompletableFuture<?> cancelled)
            throws IOException;

    /**
     * Starts a node with {@code process.roles=controller}.
     *
     * @param cancelled when it completes, this method fails
     */
    ControllerNode startController(BrokerConfig config, Disk disk, InstantSource clock, CompletableFuture<?> cancelled)
            throws IOException;

    /**
     * Makes a stopped node the only voter of its cluster, with the metadata that it has.
     *
     * @param execute false if the result should only be predicted
     */
    RebuildReport rebuildQuorum(Disk disk, boolean execute) throws IOException;

    /**
     * Describes a rebuild of the quorum.
     *
     * @param isController false if the node has been a broker only
     * @param removedVoters the other voters, in the notation of {@code --quorum}
     * @param epoch the epoch of the last metadata that is kept
     * @param offset the end of the metadata that is kept
     * @param unreadableRecords the number of metadata records that the node had, but has lost by damage
     * @param partitionsOfOthers the partitions that this node cannot lead without an unclean election
     * @param unknownLogs the logs of this node whose topics are not in the metadata
     */
    record RebuildReport(
            String clusterId,
            int nodeId,
            boolean isController,
            String removedVoters,
            int epoch,
            long offset,
            long lastChangeMs,
            long unreadableRecords,
            @Nullable String damage,
            int topics,
            List<String> partitionsOfOthers,
            List<String> unknownLogs,
            boolean isRebuilt) {}

    /** Represents a running node without a broker. */
    interface ControllerNode extends AutoCloseable {
        /** Completes with the reason if the node can no longer take part in the cluster. It must be closed then. */
        CompletableFuture<String> failure();

        /** Returns what serves the probes and metrics of the node. */
        NodeConsole console();

        @Override
        void close();
    }
}
