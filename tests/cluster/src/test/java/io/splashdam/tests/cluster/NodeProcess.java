package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/** A node that keeps its id, ports, data directory and log file while its processes come and go. Used by the test's thread. */
final class NodeProcess {
    /** The values of {@code process.roles}. */
    enum Roles {
        BROKER,
        CONTROLLER,
        BOTH
    }

    private final ProcessCluster cluster;
    private final int id;
    private final Roles roles;
    private final List<String> settings;
    private int port = FreePorts.next();
    private final int controllerPort = FreePorts.next();
    private Product product;
    private String host = "127.0.0.1";
    private UnaryOperator<List<String>> launcher = UnaryOperator.identity();
    private Process process;
    private int logCharsAtStart;
    private boolean isUp;

    NodeProcess(ProcessCluster cluster, int id, Product product, Roles roles, List<String> settings) {
        this.cluster = cluster;
        this.id = id;
        this.product = product;
        this.roles = roles;
        this.settings = new ArrayList<>(settings);
    }

    /** Starts a process, without waiting for it: a voter only gets ready together with others. */
    void launch(String... javaOptions) throws Exception {
        List<String> command = product.command(this, cluster);
        command.addAll(command.indexOf("-cp"), List.of(javaOptions));
        logCharsAtStart = log().length();
        process = new ProcessBuilder(launcher.apply(command))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()))
                .start();
        isUp = true;
    }

    /** Changes the address and the command of the following processes. */
    void runAt(String newHost, UnaryOperator<List<String>> newLauncher) {
        host = newHost;
        launcher = newLauncher;
    }

    void awaitReady() {
        Eventually.holds(this + " is ready", () -> {
            requireAlive();
            assertThat(log().indexOf(product.readyLine, logCharsAtStart)).isNotNegative();
        });
    }

    /** Sets the port for clients, if the command of {@link #runAt} has its own. */
    void listenOn(int fixedPort) {
        port = fixedPort;
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    void requireAlive() {
        if (!isAlive()) {
            throw new IllegalStateException("Expected " + this + " to run, but it has exited; see " + logFile());
        }
    }

    /** Sends SIGKILL. The result completes when the process has ended. */
    CompletableFuture<?> kill() {
        isUp = false;
        return process == null
                ? CompletableFuture.completedFuture(null)
                : process.destroyForcibly().onExit();
    }

    /** Sends SIGTERM, and waits for the end of the controlled shutdown. */
    void stop() throws InterruptedException {
        isUp = false;
        process.destroy();
        assertThat(process.waitFor(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .as("%s stops", this)
                .isTrue();
    }

    void pause() throws Exception {
        isUp = false;
        signal("STOP");
    }

    void resume() throws Exception {
        signal("CONT");
        isUp = true;
    }

    private void signal(String name) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    /** Gives the stopped node an empty disk, for the same program or another one. */
    void reinstall(Product next) throws IOException {
        Files.move(
                data(),
                Files.createTempDirectory(cluster.directory(), id + "-replaced-")
                        .resolve("data"));
        product = next;
    }

    /** Returns this broker's own view of all topics. Kafka's clients would choose a broker themselves. */
    MetadataResponse metadata() throws IOException {
        MetadataRequest request = MetadataRequest.Builder.allTopics().build();
        try (var connection = NodeConnection.open(address(), Duration.ofSeconds(5))) {
            return (MetadataResponse) connection.ask(request.data(), request.version());
        }
    }

    /** Returns the CPU time that the process has used. */
    long cpuMs() {
        return process.info().totalCpuDuration().orElseThrow().toMillis();
    }

    /** Returns the size of the objects that remain after a full garbage collection. */
    long liveHeapBytes() throws Exception {
        String histogram = Product.run(
                        "",
                        List.of(
                                "-m",
                                "jdk.jcmd/sun.tools.jcmd.JCmd",
                                String.valueOf(process.pid()),
                                "GC.class_histogram"))
                .strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }

    Product product() {
        return product;
    }

    int id() {
        return id;
    }

    /** Returns false if the test has killed, stopped or paused the node. */
    boolean isUp() {
        return isUp;
    }

    boolean isBroker() {
        return roles != Roles.CONTROLLER;
    }

    boolean isVoter() {
        return roles != Roles.BROKER;
    }

    /** Adds settings for the next start. */
    void addSettings(List<String> further) {
        settings.addAll(further);
    }

    List<String> settings() {
        return settings;
    }

    String address() {
        return host + ":" + port;
    }

    String controllerAddress() {
        return host + ":" + controllerPort;
    }

    Path data() {
        return cluster.directory().resolve(id + "-data");
    }

    Path directoryOf(TopicPartition partition) {
        return data().resolve(product.partitionsDirectory).resolve(partition.toString());
    }

    private Path logFile() {
        return cluster.directory().resolve(id + ".log");
    }

    String log() throws IOException {
        return Files.exists(logFile()) ? Files.readString(logFile(), ISO_8859_1) : "";
    }

    @Override
    public String toString() {
        return "node " + id + " (" + product + ")";
    }
}
