package io.splashdam.perf.cluster;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Starts Apache Kafka in KRaft mode with the heap and the Java options of {@code kafka-server-start.sh}. That script's
 * GC log and JMX agent are left out, which can only make Kafka faster.
 */
public final class KafkaProduct implements Product {
    private static final String DEFAULT_HEAP = "-Xmx1G -Xms1G";
    private static final List<String> PERFORMANCE_OPTIONS = List.of(
            "-server",
            "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20",
            "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent",
            "-XX:MaxInlineLevel=15",
            "-Djava.awt.headless=true");

    /** Any 16 bytes in Base64. The clusters never connect to each other, so they can share an id. */
    private static final String CLUSTER_ID = "c3BsYXNoZGFtLXBlcmYtMQ";

    private final String classPath;
    private final Map<String, String> overrides;

    /**
     * Creates the product.
     *
     * @param jars the files of {@link Peer#KAFKA}
     * @param overrides settings of the broker, which take precedence over those of this class
     */
    public KafkaProduct(List<Path> jars, Map<String, String> overrides) {
        this.classPath = jars.stream().map(Path::toString).collect(joining(File.pathSeparator));
        this.overrides = Map.copyOf(overrides);
    }

    @Override
    public String name() {
        return Peer.KAFKA.title();
    }

    @Override
    public Map<String, String> settings(int nodeCount) {
        Map<String, String> settings = new TreeMap<>();
        if (nodeCount == 1) {
            settings.put("offsets.topic.replication.factor", "1");
            settings.put("transaction.state.log.replication.factor", "1");
            settings.put("transaction.state.log.min.isr", "1");
            settings.put("share.coordinator.state.topic.replication.factor", "1");
            settings.put("share.coordinator.state.topic.min.isr", "1");
        }
        // This is Splashdam's default. Kafka's would delay the start of each streams application by 3 s.
        settings.put("group.initial.rebalance.delay.ms", "0");
        // By default, the files of a deleted topic stay for a minute. They would fill the disk, and would be deleted
        // during a later measurement.
        settings.put("log.segment.delete.delay.ms", "100");
        settings.put("log.initial.task.delay.ms", "1000");
        settings.putAll(overrides);
        return settings;
    }

    @Override
    public Optional<ProcessBuilder> format(Node node, List<Node> cluster) {
        var properties = new Properties();
        properties.put("process.roles", "broker,controller");
        properties.put("node.id", String.valueOf(node.id()));
        properties.put(
                "controller.quorum.voters", cluster.stream().map(Node::voter).collect(joining(",")));
        properties.put("listeners", "PLAINTEXT://" + node.address() + ",CONTROLLER://" + node.controllerAddress());
        properties.put("controller.listener.names", "CONTROLLER");
        properties.put("log.dirs", node.data().toString());
        properties.putAll(settings(cluster.size()));
        try (Writer out = Files.newBufferedWriter(Path.of(settingsFile(node)))) {
            properties.store(out, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Optional.of(
                java("-Xmx256M", "kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", settingsFile(node)));
    }

    @Override
    public ProcessBuilder start(Node node, List<Node> cluster) {
        String heap = System.getenv().getOrDefault("KAFKA_HEAP_OPTS", "");
        return java(heap.isBlank() ? DEFAULT_HEAP : heap, "kafka.Kafka", settingsFile(node));
    }

    private static String settingsFile(Node node) {
        return node.directory().resolve("server.properties").toString();
    }

    private ProcessBuilder java(String heap, String... arguments) {
        List<String> command = JavaProgram.java();
        command.addAll(List.of(heap.strip().split("\\s+", -1)));
        command.addAll(PERFORMANCE_OPTIONS);
        command.addAll(List.of("-Dlog4j2.level=INFO", "-cp", classPath));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }
}
