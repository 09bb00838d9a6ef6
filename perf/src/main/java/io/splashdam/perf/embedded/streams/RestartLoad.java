package io.splashdam.perf.embedded.streams;

import io.splashdam.perf.cluster.JavaProgram;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.streams.StreamsConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Kills a process with a broker and an application, starts it again, and measures the time until new results are
 * visible. Each run starts with an empty directory.
 */
public final class RestartLoad {
    private final Path directory;
    private final Map<String, String> brokerSettings;
    private final Map<String, String> applicationSettings;
    private final long keys;
    private final long idleMs;

    /**
     * Creates a load.
     *
     * @param keys number of keys in the state store
     * @param idleMs time between the last result and the kill; with 0 most of the state exists only in memory
     */
    public RestartLoad(
            Path directory,
            Map<String, String> brokerSettings,
            Map<String, String> applicationSettings,
            long keys,
            long idleMs) {
        this.directory = directory;
        this.brokerSettings = Map.copyOf(brokerSettings);
        this.applicationSettings = Map.copyOf(applicationSettings);
        this.keys = keys;
        this.idleMs = idleMs;
    }

    /** Runs the measurement several times and returns the median run. */
    public RestartFigures run(int runs, PrintStream progress) throws LoadFailure, IOException, InterruptedException {
        List<RestartFigures> all = new ArrayList<>();
        for (int run = 1; run <= runs; run++) {
            Path own = Files.createDirectories(directory).resolve("restart-" + run);
            delete(own);
            RestartFigures figures = runOnce(own);
            delete(own);
            progress.printf(
                    "run %d of %d: %,d keys in %.1f s; after kill -9 broker %.0f ms, running %.0f ms, first result"
                            + " %.0f ms, all %.0f ms, %,d replayed%n",
                    run,
                    runs,
                    keys,
                    figures.firstRunS(),
                    figures.brokerMs(),
                    figures.runningMs(),
                    figures.firstMs(),
                    figures.allMs(),
                    figures.replayed());
            all.add(figures);
        }
        return RestartFigures.median(all);
    }

    private RestartFigures runOnce(Path own) throws LoadFailure, IOException, InterruptedException {
        double firstRunS;
        try (Child child = start(own, "first")) {
            firstRunS = (child.await("counted") - child.await("running")) / 1e3;
            child.process.waitFor(idleMs, TimeUnit.MILLISECONDS);
        }
        try (Child child = start(own, "again")) {
            double allMs = child.after("all");
            return new RestartFigures(
                    "restart",
                    applicationSettings.getOrDefault("processing.guarantee", "exactly_once"),
                    brokerSettings.getOrDefault("durability", "fsync"),
                    commitMs(),
                    keys,
                    child.replayed,
                    child.after("open"),
                    child.after("running"),
                    child.after("first"),
                    allMs,
                    child.await("rss") / 1e6,
                    firstRunS);
        }
    }

    private long commitMs() {
        Map<String, String> settings = new HashMap<>(applicationSettings);
        settings.put("application.id", "any");
        return new StreamsConfig(settings).getLong("commit.interval.ms");
    }

    private Child start(Path own, String how) throws IOException {
        List<String> command = JavaProgram.java();
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> !argument.startsWith("-agentlib") && !argument.startsWith("-javaagent"))
                .forEach(command::add);
        command.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                RestartedProgram.class.getName(),
                own.toString(),
                how,
                Long.toString(keys)));
        brokerSettings.forEach((key, value) -> command.add("broker:" + key + "=" + value));
        applicationSettings.forEach((key, value) -> command.add("app:" + key + "=" + value));
        long beginMs = System.currentTimeMillis();
        return new Child(
                new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start(),
                beginMs);
    }

    /** The measured process and the values that it has printed. */
    private static final class Child implements AutoCloseable {
        private final Process process;
        private final long beginMs;
        private final BufferedReader out;
        private final Map<String, Long> printed = new HashMap<>();
        private long replayed;

        Child(Process process, long beginMs) {
            this.process = process;
            this.beginMs = beginMs;
            this.out = process.inputReader(StandardCharsets.UTF_8);
        }

        /** Returns the number after a word in the output. Waits until the process has printed it. */
        long await(String word) throws LoadFailure, IOException {
            while (!printed.containsKey(word)) {
                String line = out.readLine();
                if (line == null) {
                    throw new LoadFailure(
                            "the process ended before it printed '" + word + "'; see standard error for the reason",
                            null);
                }
                String[] words = line.split(" ", 3);
                if (words[0].equals("replay")) {
                    replayed += Long.parseLong(words[1]);
                } else {
                    printed.put(words[0], Long.parseLong(words[1]));
                }
            }
            return printed.get(word);
        }

        double after(String word) throws LoadFailure, IOException {
            return await(word) - beginMs;
        }

        @Override
        public void close() throws InterruptedException {
            process.destroyForcibly().waitFor();
        }
    }

    private static void delete(Path own) throws IOException {
        if (Files.exists(own)) {
            try (Stream<Path> files = Files.walk(own)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
