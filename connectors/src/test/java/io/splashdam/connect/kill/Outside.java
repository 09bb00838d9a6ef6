package io.splashdam.connect.kill;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.JavaCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/** Runs the HTTP server and the other cluster that the connectors use. */
final class Outside implements AutoCloseable {
    private final Path temp;
    private final Process receiver;
    private final int clusterPort;
    private Process cluster;
    private int receiverPort;
    private int clusterKills;

    private Outside(Path temp, Process receiver, Process cluster, int clusterPort) {
        this.temp = temp;
        this.receiver = receiver;
        this.cluster = cluster;
        this.clusterPort = clusterPort;
    }

    /** Starts the servers. Use {@link #await} to wait until they are ready. */
    static Outside start(Path temp, Random random) throws IOException {
        Process receiver = java(temp, Receiver.class, taken(temp).toString(), Long.toString(random.nextLong()));
        int port = FreePorts.next();
        return new Outside(temp, receiver, cluster(temp, port), port);
    }

    void await() throws IOException {
        receiverPort = Integer.parseInt(firstLine(receiver, temp));
        assertThat(firstLine(cluster, temp)).isEqualTo("running");
    }

    private static Process cluster(Path temp, int port) throws IOException {
        return java(temp, There.class, temp.toString(), Integer.toString(port));
    }

    /** Kills the other cluster and restarts it on the same port, without waiting until it is ready. */
    void killCluster() throws IOException, InterruptedException {
        cluster.destroyForcibly().waitFor();
        clusterKills++;
        cluster = cluster(temp, clusterPort);
    }

    int clusterKills() {
        return clusterKills;
    }

    URI receiver(String path) {
        return URI.create("http://127.0.0.1:" + receiverPort + "/" + path);
    }

    String bootstrap() {
        return "127.0.0.1:" + clusterPort;
    }

    private static Path taken(Path temp) {
        return temp.resolve("taken");
    }

    /**
     * Returns the values that the receiver has accepted from a topic with one partition, in offset order and without
     * duplicates.
     */
    List<String> taken(String topic) throws IOException {
        Map<Long, String> values = new HashMap<>();
        String prefix = topic + "-0-";
        for (String line : Files.readAllLines(taken(temp))) {
            if (line.startsWith(prefix) && line.indexOf('\t') > 0) {
                String[] idAndValue = line.split("\t", 2);
                String offset = idAndValue[0].substring(prefix.length()).split("-", 2)[0];
                String before = values.put(Long.parseLong(offset), idAndValue[1]);
                assertThat(before).as("the earlier value with the same id").isIn(null, idAndValue[1]);
            }
        }
        List<Long> offsets = new ArrayList<>(values.keySet());
        offsets.sort(Comparator.naturalOrder());
        return offsets.stream().map(values::get).toList();
    }

    /** Returns the number of received records, including duplicates. */
    long takenCount() throws IOException {
        return Files.readAllLines(taken(temp)).size();
    }

    /** Starts a class of this package in a separate process. */
    static Process java(Path temp, Class<?> main, String... args) throws IOException {
        List<String> command = JavaCommand.of(main);
        command.addAll(List.of(args));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        temp.resolve("child.err").toFile()))
                .start();
    }

    static String firstLine(Process child, Path temp) throws IOException {
        BufferedReader reader = child.inputReader(StandardCharsets.UTF_8);
        return Objects.requireNonNullElse(
                reader.readLine(), "the process has ended; its error output is in " + temp.resolve("child.err"));
    }

    @Override
    public void close() throws InterruptedException {
        receiver.destroyForcibly().waitFor();
        cluster.destroyForcibly().waitFor();
    }
}
