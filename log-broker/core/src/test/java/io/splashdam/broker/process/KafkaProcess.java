package io.splashdam.broker.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

/** Runs Apache Kafka in a separate process, as a single node that is both broker and controller. */
public final class KafkaProcess implements AutoCloseable {
    /** The directory to which the Maven profile {@code soak} copies Kafka's jars. */
    public static final Path JARS = jars();

    private static final int READY_WITHIN_S = 120;

    private final Process process;
    private final String bootstrap;

    private KafkaProcess(Process process, String bootstrap) {
        this.process = process;
        this.bootstrap = bootstrap;
    }

    /** Finds the path regardless of the module in which the tests run. */
    private static Path jars() {
        Path inside = Path.of("tests", "programs", "kafka", "target", "lib");
        Path folder = Path.of("").toAbsolutePath();
        while (folder.getParent() != null && !Files.isDirectory(folder.resolve("log-broker"))) {
            folder = folder.getParent();
        }
        return folder.resolve(inside);
    }

    /** Formats the data directory, starts Kafka and waits until it accepts requests. */
    public static KafkaProcess start(Path directory, String... settings) throws Exception {
        return start(List.of(), directory, settings);
    }

    /** Starts Kafka with a plug-in of the test, such as a policy, on its class path. */
    public static KafkaProcess startWith(Class<?> plugin, Path directory, String... settings) throws Exception {
        Path classes = Path.of(
                plugin.getProtectionDomain().getCodeSource().getLocation().toURI());
        return start(List.of(classes), directory, settings);
    }

    private static KafkaProcess start(List<Path> plugins, Path directory, String... settings) throws Exception {
        if (!Files.isDirectory(JARS)) {
            return Programs.missing("jars of Apache Kafka, which -Psoak -am fetches,");
        }
        int port = FreePorts.next();
        Path properties = directory.resolve("server.properties");
        List<String> lines = new ArrayList<>(List.of(
                "process.roles=broker,controller",
                "node.id=1",
                "controller.quorum.voters=1@127.0.0.1:" + FreePorts.next(),
                "listeners=PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:0",
                "advertised.listeners=PLAINTEXT://127.0.0.1:" + port,
                "controller.listener.names=CONTROLLER",
                "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
                "log.dirs=" + directory.resolve("data"),
                "offsets.topic.replication.factor=1",
                "transaction.state.log.replication.factor=1",
                "transaction.state.log.min.isr=1",
                "share.coordinator.state.topic.replication.factor=1",
                "share.coordinator.state.topic.min.isr=1"));
        lines.addAll(List.of(settings));
        int controllerPort =
                Integer.parseInt(lines.get(2).substring(lines.get(2).lastIndexOf(':') + 1));
        lines.set(3, "listeners=PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort);
        Files.write(properties, lines);
        Process format = java(
                plugins,
                directory.resolve("format.log"),
                "kafka.tools.StorageTool",
                "format",
                "-t",
                "AAAAAAAAAAAAAAAAAAAAAQ",
                "-c",
                properties.toString());
        if (!format.waitFor(READY_WITHIN_S, TimeUnit.SECONDS) || format.exitValue() != 0) {
            format.destroyForcibly();
            throw new IOException(
                    "Kafka's storage was not formatted:\n" + Files.readString(directory.resolve("format.log")));
        }
        Path output = directory.resolve("server.log");
        Process process = java(plugins, output, "kafka.Kafka", properties.toString());
        awaitReady(process, output);
        return new KafkaProcess(process, "127.0.0.1:" + port);
    }

    private static Process java(List<Path> plugins, Path output, String... command) throws IOException {
        var classPath =
                new StringJoiner(File.pathSeparator).add(JARS.toAbsolutePath().normalize() + "/*");
        plugins.forEach(each -> classPath.add(each.toString()));
        List<String> all = JavaCommand.withClassPath(classPath.toString(), "-Xmx512m", "-Dlog4j2.level=INFO");
        all.addAll(List.of(command));
        return new ProcessBuilder(all)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private static void awaitReady(Process process, Path output) throws Exception {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_WITHIN_S);
        while (process.isAlive() && System.nanoTime() < deadlineNs) {
            if (Files.readString(output).contains("Kafka Server started")) {
                return;
            }
            process.waitFor(100, TimeUnit.MILLISECONDS);
        }
        process.destroyForcibly();
        throw new IOException("Kafka did not become ready:\n" + Files.readString(output));
    }

    public String bootstrap() {
        return bootstrap;
    }

    @Override
    public void close() throws Exception {
        process.destroyForcibly().waitFor();
    }
}
