package io.splashdam.streams.group;

import io.splashdam.broker.process.JavaCommand;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.processor.StateRestoreListener;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Runs one instance in a child process. Tracks which of its existing stores were nevertheless restored from the
 * beginning.
 */
final class Instance {
    private static final int EXIT_CODE_OF_SIGTERM = 143;
    private static final int DESCRIBED_LINES = 15;

    private final Path directory;
    private final String bootstrap;
    private final int standbys;
    private final Set<String> had = ConcurrentHashMap.newKeySet();
    private final ConcurrentLinkedQueue<String> rebuilt = new ConcurrentLinkedQueue<>();
    private final List<String> said = new ArrayList<>();
    private final Set<String> steps = ConcurrentHashMap.newKeySet();
    private Process process;
    private boolean shouldRun;

    Instance(Path directory, String bootstrap, int standbys) {
        this.directory = directory;
        this.bootstrap = bootstrap;
        this.standbys = standbys;
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    void start() throws IOException {
        Files.createDirectories(directory);
        steps.clear();
        had.clear();
        had.addAll(onDisk());
        process = new ProcessBuilder(JavaCommand.of(
                        "-Dlogback.configurationFile=logback-test.xml",
                        "-Dengine.log.level=INFO",
                        Instance.class,
                        directory,
                        bootstrap,
                        standbys))
                .redirectError(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start();
        shouldRun = true;
        Thread reader = new Thread(() -> read(process), "instance-output");
        reader.setDaemon(true);
        reader.start();
    }

    /** Returns the tasks whose stores have durable data. */
    Set<String> onDisk() throws IOException {
        Path stores = directory.resolve(Shared.APPLICATION);
        if (!Files.isDirectory(stores)) {
            return Set.of();
        }
        Set<String> tasks = new HashSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(stores, "*.position")) {
            for (Path file : files) {
                String position = Files.readString(file).trim();
                if (!position.isEmpty() && Long.parseLong(position) > 0) {
                    tasks.add(file.getFileName().toString().replace(".position", ""));
                }
            }
        }
        return tasks;
    }

    private void read(Process of) {
        try (BufferedReader out = of.inputReader(StandardCharsets.UTF_8)) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                hear(line);
            }
        } catch (IOException e) {
            // it was killed
        }
    }

    /** {@code restore STORE PARTITION FROM TO REASON}: there is no reason where only the tail is replayed. */
    private void hear(String line) {
        synchronized (said) {
            said.add(line);
        }
        steps.add(line);
        String[] words = line.split(" ", 6);
        if (words[0].equals("restore")) {
            String task = (words[1].equals("counts") ? "1_" : "0_") + words[2];
            String store = words[1] + " " + words[2];
            boolean isFull = !words[5].isEmpty() && Long.parseLong(words[4]) > Long.parseLong(words[3]);
            boolean isNew = !had.contains(task) & had.add(store);
            if (!isNew && isFull) {
                rebuilt.add(directory.getFileName() + ": " + line);
            }
        }
    }

    /** Returns the full restores of stores that already existed. */
    List<String> rebuilt() {
        return List.copyOf(rebuilt);
    }

    /** Returns the number of different states and restores that the current process has reported. */
    int steps() {
        return steps.size();
    }

    List<String> said() {
        synchronized (said) {
            return List.copyOf(said);
        }
    }

    void kill() throws InterruptedException {
        shouldRun = false;
        process.destroyForcibly().waitFor();
    }

    /** Returns whether the process shut down cleanly. */
    boolean stop() throws InterruptedException {
        // Before its first state, a process may not have its shutdown hook yet.
        boolean isStarting = steps.isEmpty();
        shouldRun = false;
        process.destroy();
        return process.waitFor() == 0 || (isStarting && process.exitValue() == EXIT_CODE_OF_SIGTERM);
    }

    /** Returns whether the process was running and then exited because of its own failure. */
    boolean hasFailed() {
        return shouldRun && !process.isAlive();
    }

    /** Returns the state of the process and the end of its log. The stacks of its threads are written to a file. */
    String describe() throws IOException, InterruptedException {
        if (!shouldRun) {
            return directory + " is down";
        }
        String state;
        if (process.isAlive()) {
            state = "has used "
                    + process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() + " ms of CPU";
            new ProcessBuilder(JavaCommand.of("-m", "jdk.jcmd/sun.tools.jcmd.JCmd", process.pid(), "Thread.print"))
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("threads").toFile())
                    .start()
                    .waitFor();
        } else {
            state = "has exited with " + process.exitValue();
        }
        return String.join("\n", directory + " " + state, end(said()), end(Files.readAllLines(log())));
    }

    private static String end(List<String> lines) {
        return String.join("\n", lines.subList(Math.max(0, lines.size() - DESCRIBED_LINES), lines.size()));
    }

    private Path log() {
        return directory.resolve("instance.err");
    }

    public static void main(String[] args) throws Exception {
        KafkaStreams app =
                Shared.app(Path.of(args[0]), KafkaCluster.at(args[1], Map.of()), 1, Integer.parseInt(args[2]));
        app.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onRestoreStart(
                    org.apache.kafka.common.TopicPartition changelog, String store, long from, long to, String reason) {
                System.out.println(
                        "restore " + store + " " + changelog.partition() + " " + from + " " + to + " " + reason);
            }
        });
        app.setStateListener((to, from) -> {
            if (to == KafkaStreams.State.PENDING_ERROR) {
                app.failure().printStackTrace();
                Runtime.getRuntime().halt(3);
            }
            System.out.println("state " + to);
        });
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            app.close();
            Runtime.getRuntime().halt(0);
        }));
        app.start();
        Thread.currentThread().join();
    }
}
