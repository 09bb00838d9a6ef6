package io.splashdam.broker;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.BrokerConfigSources;
import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.broker.storage.Schemes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Configures a node that runs in this process, with the options of {@code splashdam broker}. Without {@link #quorum},
 * {@link #join} or the corresponding settings it is a single node. Not thread-safe.
 *
 * <pre>{@code
 * Splashdam splashdam = Splashdam.node(Path.of("data"))
 *         .id(1)
 *         .listen("node1:9092")
 *         .quorum("1@node1:9192,2@node2:9192,3@node3:9192")
 *         .open();
 * }</pre>
 */
public final class NodeBuilder {
    private final Path directory;
    private final BrokerConfigSources sources = new BrokerConfigSources();
    private @Nullable String quorum;
    private @Nullable String join;
    private @Nullable Duration timeout;

    NodeBuilder(Path directory) {
        this.directory = Schemes.expectDisk("the data directory", directory);
    }

    /** Sets {@code node.id}, which must be unique in a cluster. The default is 1. */
    public NodeBuilder id(int nodeId) {
        sources.flag("node.id", String.valueOf(nodeId), "id()");
        return this;
    }

    /** Sets the address {@code HOST:PORT} for Kafka clients and other brokers. The default is 127.0.0.1:9092. */
    public NodeBuilder listen(String address) {
        sources.flag("listeners", "PLAINTEXT://" + address, "listen()");
        return this;
    }

    /**
     * Founds a cluster with these controllers, or returns to it, like {@code --quorum}.
     *
     * @param voters {@code ID@HOST:PORT,…}, including this node. A former single node lists only itself.
     * @throws IllegalArgumentException if the list is empty
     */
    public NodeBuilder quorum(String voters) {
        quorum = requireAddresses("quorum()", voters);
        return this;
    }

    /**
     * Joins a cluster as a broker, like {@code --join}. With a {@link #quorum} of only itself, the node also becomes a
     * controller.
     *
     * @param addresses {@code HOST:PORT,…} of some of its brokers or controllers
     * @throws IllegalArgumentException if the list is empty
     */
    public NodeBuilder join(String addresses) {
        join = requireAddresses("join()", addresses);
        return this;
    }

    private static String requireAddresses(String option, String addresses) {
        if (addresses.isBlank()) {
            throw new IllegalArgumentException(
                    option + " has no addresses; add them, or omit the call for a single node");
        }
        return addresses;
    }

    /** Adds a broker setting. docs/reference/configuration.md lists them all. */
    public NodeBuilder set(String key, String value) {
        sources.flag(key, value, "set()");
        return this;
    }

    /**
     * Adds settings from variables such as {@code SPLASHDAM_NODE_ID}, so that the same program can run on every node. The
     * other methods take precedence.
     *
     * @param variables usually {@code System.getenv()}
     */
    public NodeBuilder environment(Map<String, String> variables) {
        sources.environment(variables);
        return this;
    }

    /** Limits the time that {@link #open} waits for the other nodes. By default there is no limit. */
    public NodeBuilder timeout(Duration limit) {
        timeout = limit;
        return this;
    }

    /**
     * Starts the node and opens its listeners. Blocks until it serves clients. Requires {@code splashdam-server}, and in a
     * cluster {@code splashdam-kraft}.
     *
     * @throws ConfigException if a setting is invalid
     * @throws UncheckedIOException if the directory or an address cannot be used, the cluster refuses the node, a
     *     dependency is missing, or the timeout expires. The message is a single line with a remedy.
     */
    public Splashdam open() {
        BrokerConfig config =
                sources.cluster(quorum, join).securityOf(directory).load();
        ClusterConfig cluster = config.cluster();
        if (cluster != null && !cluster.isBroker()) {
            throw new ConfigException(
                    "process.roles",
                    "controller",
                    "an embedded node is a broker; add this role, or use splashdam broker");
        }
        CompletableFuture<Void> expired = new CompletableFuture<>();
        CompletableFuture<Boolean> isInTime = new CompletableFuture<>();
        if (timeout != null) {
            var _ = isInTime.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .thenAccept(inTime -> {
                        if (!inTime) {
                            expired.complete(null);
                        }
                    });
        }
        try {
            return start(config, expired);
        } catch (IOException | CompletionException e) {
            String message = expired.isDone()
                    ? "The node has not joined its cluster within timeout=" + timeout
                            + "; start the other nodes, and check their addresses"
                    : e.getMessage();
            throw new UncheckedIOException(message, e instanceof IOException cause ? cause : new IOException(e));
        } finally {
            isInTime.complete(true);
        }
    }

    private Splashdam start(BrokerConfig config, CompletableFuture<Void> cancelled) throws IOException {
        FileDisk disk = new FileDisk(directory);
        InstantSource clock = InstantSource.system();
        ControlPlane controlPlane = Broker.joinCluster(config, disk, clock, cancelled);
        return Splashdam.ready(
                Broker.start(config, disk, Broker.Threads.OWN, clock, new SecureRandom(), controlPlane),
                directory,
                true);
    }
}
