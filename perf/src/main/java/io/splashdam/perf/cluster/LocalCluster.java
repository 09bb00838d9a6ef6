package io.splashdam.perf.cluster;

import static java.util.stream.Collectors.joining;

import io.splashdam.shell.WireProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Runs the nodes of one product on this machine. Closing it kills them and deletes their data. Owned by one thread. */
public final class LocalCluster implements AutoCloseable {
    private static final int START_TIMEOUT_MS = 120_000;
    private static final long PROBE_INTERVAL_MS = 5;

    /** The ports are below the ephemeral ones, so that no client takes the port of a node while that is down. */
    private static final int FIRST_PORT = 31_000;

    private static final int PORT_COUNT = 1_000;
    private static final AtomicInteger nextPort =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(PORT_COUNT));

    private final Product product;
    private final Workspace workspace;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<Integer, Process> processes = new TreeMap<>();

    private LocalCluster(Product product, Workspace workspace) {
        this.product = product;
        this.workspace = workspace;
    }

    /** Creates and formats the directories of a new cluster. Does not start it. */
    public static LocalCluster format(Product product, int nodeCount, Workspace workspace)
            throws IOException, InterruptedException {
        var cluster = new LocalCluster(product, workspace);
        for (int id = 1; id <= nodeCount; id++) {
            cluster.nodes.add(new Node(id, freePort(), freePort(), workspace.newDirectory("node" + id)));
        }
        // The nodes are formatted at the same time, as they are started, because this time is reported too.
        Map<Node, Process> formatting = new LinkedHashMap<>();
        for (Node node : cluster.nodes) {
            Optional<ProcessBuilder> format = product.format(node, cluster.nodes);
            if (format.isPresent()) {
                formatting.put(node, cluster.launch(node, format.get()));
            }
        }
        for (Map.Entry<Node, Process> entry : formatting.entrySet()) {
            if (entry.getValue().waitFor() != 0) {
                throw cluster.failure(entry.getKey(), "could not be formatted");
            }
        }
        return cluster;
    }

    /** Returns a port of the loopback address that is free at present. */
    public static int freePort() throws IOException {
        for (int attempt = 1; ; attempt++) {
            int port = FIRST_PORT + nextPort.getAndIncrement() % PORT_COUNT;
            try (var socket = new ServerSocket(port, 1, InetAddress.getByName(Node.HOST))) {
                return socket.getLocalPort();
            } catch (IOException e) {
                if (attempt == PORT_COUNT) {
                    throw e;
                }
            }
        }
    }

    /**
     * Starts the nodes that are not running. Blocks until each node answers a Metadata request with all brokers.
     *
     * @return the nanoseconds from the creation of the first process until the last of these answers
     */
    public long start() throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        for (Node node : nodes) {
            if (!processes.containsKey(node.id())) {
                processes.put(node.id(), launch(node, product.start(node, nodes)));
            }
        }
        for (Node node : nodes) {
            while (!listsAllBrokers(node)) {
                requireAlive();
                if (System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(START_TIMEOUT_MS)) {
                    throw failure(node, "did not answer within " + START_TIMEOUT_MS / 1000 + " s");
                }
                Thread.sleep(PROBE_INTERVAL_MS);
            }
        }
        return System.nanoTime() - startNs;
    }

    private Process launch(Node node, ProcessBuilder builder) throws IOException {
        // Splashdam would take settings from these variables, and Kafka would not.
        builder.environment().keySet().removeIf(name -> name.startsWith("KAFKA_") && !name.equals("KAFKA_HEAP_OPTS"));
        return workspace.start(builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(node.logFile().toFile())));
    }

    private boolean listsAllBrokers(Node node) {
        try (var probe = WireProbe.connect(InetAddress.getByName(Node.HOST), node.port(), 5_000)) {
            return probe.metadata().brokers().size() == nodes.size();
        } catch (IOException e) {
            return false;
        }
    }

    /** Throws an exception with the end of its log if a node has ended although it was not killed. */
    public void requireAlive() throws IOException {
        for (Node node : nodes) {
            Process process = processes.get(node.id());
            if (process != null && !process.isAlive()) {
                throw failure(node, "ended with exit code " + process.exitValue());
            }
        }
    }

    private IOException failure(Node node, String what) throws IOException {
        List<String> lines = new String(Files.readAllBytes(node.logFile()), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("\t"))
                .toList();
        String end = String.join(" | ", lines.subList(Math.max(0, lines.size() - 3), lines.size()));
        return new IOException("node " + node.id() + " of " + product.name() + " " + what + ": " + end);
    }

    /** Kills a node with SIGKILL. {@link #start} starts it again. */
    public void kill(int nodeId) {
        Process process = processes.remove(nodeId);
        if (process == null) {
            throw new IllegalStateException("Expected node " + nodeId + " to be running, but it is not");
        }
        Workspace.kill(process);
    }

    /** Returns the addresses of the brokers, separated by commas. */
    public String bootstrap() {
        return nodes.stream().map(Node::address).collect(joining(","));
    }

    /** Returns the process ids of the running nodes. */
    public List<Long> pids() {
        return processes.values().stream().map(Process::pid).toList();
    }

    /** Returns the data directory of a node. */
    public Path dataDirectory(int nodeId) {
        return nodes.get(nodeId - 1).data();
    }

    /** Returns the command line of the first running node as the operating system reports it, or else an empty list. */
    public List<String> commandLine() {
        try {
            // Java's own API truncates command lines of more than 4 KiB.
            return List.of(Files.readString(Path.of("/proc/" + pids().get(0) + "/cmdline"))
                    .split("\0", 0));
        } catch (IOException e) {
            return ProcessHandle.of(pids().get(0))
                    .map(ProcessHandle::info)
                    .map(info -> Stream.concat(
                                    info.command().stream(),
                                    info.arguments().stream().flatMap(Stream::of))
                            .toList())
                    .orElse(List.of());
        }
    }

    @Override
    public void close() {
        processes.values().forEach(Workspace::kill);
        processes.clear();
        nodes.forEach(node -> Workspace.delete(node.directory()));
    }
}
