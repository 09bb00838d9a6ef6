package io.splashdam.broker;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.config.security.SecurityDirectory;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.local.TopicAdmin;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.broker.storage.Schemes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Implements an embedded broker: the log runs inside this process and opens no network port until {@link #listen} is
 * called.
 *
 * <pre>{@code
 * try (Splashdam splashdam = Splashdam.open(Path.of("data"))) {
 *     splashdam.client().createTopicIfAbsent("lines", 4, Map.of());
 *     ...
 *     String bootstrap = splashdam.listen(9092);   // from now on, Kafka clients can connect
 * }
 * }</pre>
 *
 * <p>All methods may be called by any thread. Acknowledged records are on disk even without {@link #close}, but after a
 * clean shutdown the next start does not need to recover the logs.
 */
public final class Splashdam implements AutoCloseable {
    private final Broker broker;

    /** The configured listeners, if they were opened at the start. */
    private final List<ListenerFactory.Listener> listeners;

    private final @Nullable Path directory;
    private final List<Runnable> beforeClose = new CopyOnWriteArrayList<>();
    private final Thread shutdownHook = new Thread(this::closeAtExit, "splashdam-close");

    private Splashdam(Broker broker, @Nullable Path directory, List<ListenerFactory.Listener> listeners) {
        this.directory = directory;
        this.listeners = listeners;
        this.broker = broker;
    }

    /**
     * Opens the log in {@code directory} with default settings. Creates the directory if it does not exist.
     *
     * @throws UncheckedIOException if the directory is in use by another process, not writable, damaged, or written by
     *     a newer version. The message is a single line that explains the problem.
     */
    public static Splashdam open(Path directory) {
        return open(directory, Map.of());
    }

    /**
     * Opens the log in {@code directory} with the given broker settings. If they describe a cluster, this method opens the
     * {@code listeners} and blocks until the broker has joined. That requires {@code splashdam-kraft}.
     *
     * @param directory holds the data. It takes precedence over {@code log.dirs} in the settings.
     * @param settings have Kafka's names ({@code num.partitions}) or Splashdam's own ({@code durability}, {@code
     *     console.listener}). docs/reference/configuration.md lists them all.
     * @throws UncheckedIOException as for {@link #open(Path)}
     */
    public static Splashdam open(Path directory, Map<String, String> settings) {
        Schemes.expectDisk("the data directory", directory);
        try {
            return ready(
                    Broker.start(
                            BrokerConfig.of(SecurityDirectory.addTo(settings, directory)),
                            new FileDisk(directory),
                            Broker.Threads.OWN,
                            InstantSource.system(),
                            new SecureRandom()),
                    directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Returns a builder for a node with its data in {@code directory}, which can found or join a cluster. */
    public static NodeBuilder node(Path directory) {
        return new NodeBuilder(directory);
    }

    /**
     * Opens a log that keeps all data in memory and loses it when it is closed. Intended for tests and experiments.
     * As on disk, the active segment is not compacted; give your own topics a small {@code segment.bytes} to see compaction.
     */
    public static Splashdam inMemory() {
        return inMemory(Map.of());
    }

    /** Opens a log in memory with the given broker settings. */
    public static Splashdam inMemory(Map<String, String> settings) {
        try {
            return ready(
                    Broker.start(
                            BrokerConfig.of(settings),
                            new MemoryDisk(),
                            Broker.Threads.CALLER,
                            InstantSource.system(),
                            new SecureRandom()),
                    null);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private static Splashdam ready(Broker broker, @Nullable Path directory) throws IOException {
        // Other brokers connect to the addresses that this one has registered.
        return ready(broker, directory, broker.controlPlane() != null);
    }

    static Splashdam ready(Broker broker, @Nullable Path directory, boolean opensListeners) throws IOException {
        ControlPlane controlPlane = broker.controlPlane();
        List<ListenerFactory.Listener> listeners = new ArrayList<>();
        try {
            if (opensListeners) {
                for (ListenerConfig listener : broker.config().network().listeners()) {
                    listeners.add(broker.listen(listener));
                }
            }
            if (controlPlane != null) {
                var _ = controlPlane.failure().thenRunAsync(broker::close, Thread::startVirtualThread);
            }
            broker.markReady();
        } catch (IOException | RuntimeException e) {
            broker.close();
            throw e;
        }
        return new Splashdam(broker, directory, listeners);
    }

    /** Returns the in-process client, which manages topics without a network connection. */
    public TopicAdmin client() {
        return broker.client();
    }

    /**
     * Opens a listener on the loopback interface, so that Kafka clients on this machine can connect. Requires {@code
     * splashdam-server} on the class path.
     *
     * <p>A node of a cluster, and any node from {@link #node}, already has its configured listeners. For one of their ports,
     * or for 0, this method only returns the address.
     *
     * @param port the port to bind, or 0 for any free port
     * @return the value for {@code bootstrap.servers} of the clients
     * @throws UncheckedIOException if the port is in use
     */
    public String listen(int port) {
        for (ListenerFactory.Listener open : listeners) {
            if (port == 0 || port == open.port()) {
                return (open.host().equals("0.0.0.0") ? "127.0.0.1" : open.host()) + ":" + open.port();
            }
        }
        try {
            ListenerFactory.Listener listener = broker.listen("127.0.0.1", port);
            return listener.host() + ":" + listener.port();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /**
     * Opens the web console on the loopback interface. Requires {@code splashdam-console} on the class path. The setting
     * {@code console.listener} opens it on any address.
     *
     * @param port the port to bind, or 0 for any free port
     * @return the address for a browser
     * @throws UncheckedIOException if the port is in use, or the module is missing
     */
    public URI console(int port) {
        try {
            ConsoleFactory.Server server = broker.openConsole("127.0.0.1:" + port);
            return URI.create("http://" + server.host() + ":" + server.port() + "/");
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /**
     * Returns the value of {@code schema.registry.url} for clients on this machine. The registry requires the setting {@code
     * schemas.listener}, such as {@code 127.0.0.1:0}, and {@code splashdam-registry} on the class path.
     *
     * @throws IllegalStateException if the setting is missing
     */
    public String schemaRegistryUrl() {
        String url = broker.schemaRegistryUrl();
        if (url == null) {
            throw new IllegalStateException("This broker has no schema registry; set schemas.listener=127.0.0.1:0");
        }
        return url;
    }

    Broker broker() {
        return broker;
    }

    /** Returns the data directory, or nothing if the log is in memory. */
    public Optional<Path> directory() {
        return Optional.ofNullable(directory);
    }

    /**
     * Makes the JVM call {@link #close} when it exits, for example on SIGTERM or Ctrl-C, and returns this broker. It is
     * for programs without a framework that closes their components. Must be called at most once.
     */
    public Splashdam closeOnExit() {
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        return this;
    }

    /**
     * Makes {@link #close} run an action first, while the broker still works. Applications that run on this broker
     * register themselves. Later actions run before earlier ones, and must tolerate several calls.
     *
     * @return an action that cancels the registration
     */
    public Runnable beforeClose(Runnable action) {
        beforeClose.add(0, action);
        return () -> beforeClose.remove(action);
    }

    /**
     * Shuts the broker down: closes the applications that run on it and the listeners, completes the appends in
     * progress, and closes the logs. A node of a cluster first moves its leaderships to other brokers.
     */
    @Override
    public void close() {
        try {
            beforeClose.forEach(Runnable::run);
        } finally {
            closeBroker();
        }
    }

    /** An application may wait forever for a broker with a stuck thread, which must not keep the JVM from exiting. */
    private void closeAtExit() {
        broker.supervisor().tryClose(() -> beforeClose.forEach(Runnable::run));
        closeBroker();
    }

    /** The lock keeps the shutdown hook, and so the JVM, alive while another thread closes the broker. */
    private synchronized void closeBroker() {
        broker.close();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException e) {
            // The JVM is exiting.
        }
    }
}
