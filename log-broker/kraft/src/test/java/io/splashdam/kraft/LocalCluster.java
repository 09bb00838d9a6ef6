package io.splashdam.kraft;

import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.ListenerFactory.Listener;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.config.security.SecurityDirectory;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.broker.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs the nodes of a cluster in this JVM, with real files and sockets. Nodes 1 to N are brokers and voters. Any higher id
 * joins as a broker only.
 *
 * <pre>{@code
 * try (var cluster = new LocalCluster(directory, 3, Map.of()).startAll()) {
 *     cluster.stop(2);
 *     cluster.start(2);
 * }
 * }</pre>
 */
public final class LocalCluster implements AutoCloseable {
    private static final long START_TIMEOUT_SECONDS = 120;

    private final Path root;
    private final int voterCount;
    private final Map<String, String> overrides;
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();
    private final Map<Integer, Broker> brokers = new ConcurrentHashMap<>();
    private final Map<Integer, List<Listener>> listeners = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** Prepares a cluster whose nodes all have these settings. Starts nothing. */
    public LocalCluster(Path root, int voterCount, Map<String, String> overrides) {
        this.root = root;
        this.voterCount = voterCount;
        this.overrides = overrides;
    }

    /** Starts all voters. Blocks until each of them knows that all are unfenced. */
    public LocalCluster startAll() {
        start(IntStream.rangeClosed(1, voterCount).toArray());
        return this;
    }

    /** Starts nodes at the same time. Blocks until all running nodes know that they are unfenced. */
    public void start(int... ids) {
        inParallel(ids, id -> start(id, Map.of()));
        await().atMost(Duration.ofSeconds(START_TIMEOUT_SECONDS))
                .until(() -> IntStream.of(ids).allMatch(this::isKnownToAll));
    }

    private boolean isKnownToAll(int id) {
        BrokerImage own = broker(id).image().broker(id);
        return brokers.values().stream()
                .allMatch(other -> own.equals(other.image().broker(id)));
    }

    /** Starts one node with further settings. Blocks until it is ready. */
    public Broker start(int id, Map<String, String> further) {
        Map<String, String> settings = settings(id);
        settings.putAll(further);
        BrokerConfig config = BrokerConfig.of(SecurityDirectory.addTo(settings, directory(id)));
        try {
            var disk = new FileDisk(directory(id));
            ControlPlane controlPlane = new KraftFactory().open(config, disk, InstantSource.system(), closed);
            Broker broker = Broker.start(
                    config, disk, Broker.Threads.OWN, InstantSource.system(), new SecureRandom(), controlPlane);
            brokers.put(id, broker);
            openPorts(id);
            broker.markReady();
            return broker;
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Opens the listeners of a broker. */
    public void openPorts(int id) throws IOException {
        List<Listener> opened = new ArrayList<>();
        for (ListenerConfig listener : broker(id).config().network().listeners()) {
            opened.add(broker(id).listen(listener));
        }
        listeners.put(id, opened);
    }

    /** Closes the listeners of a broker, which can still connect to other nodes. */
    public void closePorts(int id) {
        listeners.remove(id).forEach(Listener::abort);
    }

    /** Starts a node that is not among the first voters as a broker and voter. It finds the cluster through node 1. */
    public Broker joinAsVoter(int id) {
        return start(
                id,
                Map.of(
                        "process.roles",
                        "broker,controller",
                        "controller.quorum.voters",
                        id + "@" + controllerAddress(id),
                        "controller.quorum.bootstrap.servers",
                        address(1)));
    }

    /** Starts node 1 as a single node, with the directory and the address that it has in the cluster. The caller closes it. */
    public Splashdam startSingleNode() {
        Map<String, String> settings = settings(1);
        settings.keySet().removeAll(List.of("process.roles", "controller.quorum.voters"));
        Splashdam single = Splashdam.open(directory(1), settings);
        single.listen(
                Broker.of(single).config().network().listeners().get(0).bind().port());
        return single;
    }

    /** Returns a modifiable copy of the settings of a node. */
    public Map<String, String> settings(int id) {
        Map<String, String> settings = new HashMap<>();
        settings.put("node.id", String.valueOf(id));
        settings.put("listeners", "PLAINTEXT://" + address(id));
        settings.put("process.roles", id <= voterCount ? "broker,controller" : "broker");
        settings.put(
                "controller.quorum.voters",
                IntStream.rangeClosed(1, voterCount)
                        .mapToObj(voter -> voter + "@" + controllerAddress(voter))
                        .collect(Collectors.joining(",")));
        settings.put("journal.bytes", "8mb");
        settings.put("offsets.topic.num.partitions", "4");
        settings.put("transaction.state.log.num.partitions", "4");
        settings.putAll(overrides);
        return settings;
    }

    /** Stops nodes at the same time. With {@code controlled.shutdown.enable=false}, the others see this as a crash. */
    public void stop(int... ids) {
        inParallel(ids, id -> brokers.remove(id).close());
    }

    /** Deletes the data directory of a stopped node. */
    public void emptyDisk(int id) throws IOException {
        try (var disk = new FileDisk(root)) {
            disk.deleteTree(directory(id).getFileName().toString());
        }
    }

    /** Returns a running broker. */
    public Broker broker(int id) {
        return Objects.requireNonNull(brokers.get(id), "node " + id + " is not running");
    }

    /** Returns the data directory of a node. */
    public Path directory(int id) {
        return root.resolve("node-" + id);
    }

    /** Returns the address of a node for clients. */
    public String address(int id) {
        return "127.0.0.1:" + ports.computeIfAbsent("broker " + id, name -> FreePorts.next());
    }

    /** Returns the address of a node's controller listener. */
    public String controllerAddress(int id) {
        return "127.0.0.1:" + ports.computeIfAbsent("controller " + id, name -> FreePorts.next());
    }

    /** Returns {@code bootstrap.servers} with all running brokers. */
    public String bootstrap() {
        return brokers.keySet().stream().map(this::address).collect(Collectors.joining(","));
    }

    private static void inParallel(int[] ids, Consumer<Integer> action) {
        var failed = new CompletableFuture<Void>();
        var all = IntStream.of(ids)
                .mapToObj(id -> CompletableFuture.runAsync(
                                () -> action.accept(id), task -> new Thread(task, "node-" + id).start())
                        .whenComplete((done, failure) ->
                                Optional.ofNullable(failure).ifPresent(failed::completeExceptionally)))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.anyOf(failed, CompletableFuture.allOf(all))
                .orTimeout(START_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    @Override
    public void close() {
        closed.complete(null);
        stop(brokers.keySet().stream().mapToInt(Integer::intValue).toArray());
    }
}
