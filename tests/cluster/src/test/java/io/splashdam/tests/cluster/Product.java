package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.Main;
import io.splashdam.broker.process.JavaCommand;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The program that a node runs. */
enum Product {
    SPLASHDAM("ready kafka=", "logs") {
        @Override
        List<String> command(NodeProcess node, ProcessCluster cluster) {
            List<String> command = java("160m", System.getProperty("java.class.path"));
            command.addAll(List.of("-Dlogback.configurationFile=logback-node.xml", Main.class.getName(), "broker"));
            command.addAll(List.of(
                    "--node-id=" + node.id(),
                    "--data=" + node.data(),
                    "--set=listeners=PLAINTEXT://" + node.address()));
            command.add(node.isVoter() ? "--quorum=" + cluster.quorum() : "--join=" + cluster.controllerAddresses());
            node.settings().forEach(setting -> command.addAll(List.of("--set", setting)));
            return command;
        }
    },

    KAFKA("Kafka Server started", "") {
        @Override
        List<String> command(NodeProcess node, ProcessCluster cluster) throws Exception {
            String file = Files.write(
                            node.data().resolveSibling(node.id() + ".properties"), kafkaSettings(node, cluster))
                    .toString();
            if (!Files.exists(node.data())) {
                run(KAFKA_JARS, List.of("kafka.tools.StorageTool", "format", "-t", cluster.id(), "-c", file));
            }
            List<String> command = java("400m", KAFKA_JARS);
            command.addAll(List.of("-Dlog4j2.level=INFO", "kafka.Kafka", file));
            return command;
        }
    };

    /** The Maven profile {@code soak} copies Kafka's jars to this directory. */
    static final String KAFKA_JARS = "../programs/kafka/target/lib/*";

    final String readyLine;

    /** The directory with the partitions, relative to the data directory. */
    final String partitionsDirectory;

    Product(String readyLine, String partitionsDirectory) {
        this.readyLine = readyLine;
        this.partitionsDirectory = partitionsDirectory;
    }

    /** Prepares the files of a node, and returns the command that starts it. */
    abstract List<String> command(NodeProcess node, ProcessCluster cluster) throws Exception;

    /** Runs a Java program that must succeed, and returns its output. */
    static String run(String classPath, List<String> arguments) throws Exception {
        List<String> command = java("256m", classPath);
        command.addAll(arguments);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("%s:%n%s", arguments, output).isZero();
        return output;
    }

    static List<String> java(String heap, String classPath) {
        return JavaCommand.withClassPath(classPath, "-Xmx" + heap);
    }

    private static List<String> kafkaSettings(NodeProcess node, ProcessCluster cluster) {
        Map<String, String> listenersByRole = new TreeMap<>();
        if (node.isBroker()) {
            listenersByRole.put("broker", "PLAINTEXT://" + node.address());
        }
        if (node.isVoter()) {
            listenersByRole.put("controller", "CONTROLLER://" + node.controllerAddress());
        }
        List<String> settings = new ArrayList<>(List.of(
                "node.id=" + node.id(),
                "process.roles=" + String.join(",", listenersByRole.keySet()),
                "listeners=" + String.join(",", listenersByRole.values()),
                "controller.listener.names=CONTROLLER",
                cluster.hasStaticVoters()
                        ? "controller.quorum.voters=" + cluster.quorum()
                        : "controller.quorum.bootstrap.servers=" + cluster.controllerAddresses(),
                "log.dirs=" + node.data(),
                // The remaining settings make rounds shorter and nodes smaller.
                "broker.heartbeat.interval.ms=500",
                "broker.session.timeout.ms=4000",
                "group.initial.rebalance.delay.ms=0",
                "log.cleaner.dedupe.buffer.size=2097152"));
        settings.addAll(node.settings());
        return settings;
    }
}
