package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.JavaProgram;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.compare.Metric;
import io.splashdam.shell.measure.Footprint;
import io.splashdam.shell.measure.ProcessFigures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs a program in a new JVM until it exits, and measures the process from outside. */
final class ProgramRun {
    /** CPU time and memory can only be read while the process exists, so its last moments are not counted. */
    private static final long SAMPLE_INTERVAL_MS = 50;

    /** A program that hangs fails its workload instead of blocking the command. */
    private static final Duration MAX_TIME = Duration.ofHours(1);

    private static final int SHOWN_OUTPUT_LINES = 20;

    private ProgramRun() {}

    /**
     * Returns the figures of a run whose results are right. Leaves no file behind.
     *
     * @param arguments those of {@code java}
     * @throws IOException if the program fails, or has wrong results
     */
    static Map<Metric, Double> measure(List<String> arguments, JobInput input, Workspace workspace)
            throws IOException, InterruptedException {
        Path run = workspace.newDirectory("run");
        try {
            Path directory = Files.createDirectory(run.resolve("work"));
            List<Path> links = input.linkInto(directory);
            // Flink keeps its RocksDB in the temporary directory, which must therefore be on the measured disk.
            List<String> command = JavaProgram.java("-Djava.io.tmpdir=" + Files.createDirectory(run.resolve("tmp")));
            command.addAll(arguments);
            Map<Metric, Double> figures =
                    run(new ProcessBuilder(command).directory(directory.toFile()), run.resolve("output"), workspace);
            links.forEach(Workspace::delete);
            figures.put(Metric.DISK_LEFT, Footprint.diskMb(directory));
            input.check(directory);
            return figures;
        } finally {
            Workspace.delete(run);
        }
    }

    /** Runs a program that prepares a directory. */
    static void runIn(Path directory, List<String> arguments, Workspace workspace)
            throws IOException, InterruptedException {
        List<String> command = JavaProgram.java();
        command.addAll(arguments);
        Path output = workspace.newDirectory("run").resolve("output");
        run(new ProcessBuilder(command).directory(directory.toFile()), output, workspace);
    }

    private static Map<Metric, Double> run(ProcessBuilder builder, Path output, Workspace workspace)
            throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        Process process = workspace.start(builder.redirectErrorStream(true).redirectOutput(output.toFile()));
        ProcessFigures peak = awaitExit(process, startNs);
        long elapsedNs = System.nanoTime() - startNs;
        if (process.exitValue() != 0) {
            throw new IOException("the program has exited with code " + process.exitValue() + ": " + end(output));
        }
        Map<Metric, Double> figures = new LinkedHashMap<>();
        figures.put(Metric.TIME, elapsedNs / 1e9);
        // Without /proc, the usage is unknown.
        if (peak.residentBytes() > 0) {
            figures.put(Metric.CPU_TIME, peak.cpuNs() / 1e9);
            figures.put(Metric.PEAK_MEMORY, peak.residentBytes() / 1e6);
            figures.put(Metric.DISK_WRITTEN, peak.writtenBytes() / 1e6);
        }
        return figures;
    }

    /** Returns the greatest value of each figure. */
    private static ProcessFigures awaitExit(Process process, long startNs) throws IOException, InterruptedException {
        var peak = new ProcessFigures(0, 0, 0);
        while (!process.waitFor(SAMPLE_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
            if (System.nanoTime() - startNs > MAX_TIME.toNanos()) {
                Workspace.kill(process);
                throw new IOException("the program has not ended within " + MAX_TIME.toMinutes() + " minutes");
            }
            ProcessFigures now = ProcessFigures.of(process.pid());
            peak = new ProcessFigures(
                    Math.max(peak.cpuNs(), now.cpuNs()),
                    Math.max(peak.residentBytes(), now.residentBytes()),
                    Math.max(peak.writtenBytes(), now.writtenBytes()));
        }
        return peak;
    }

    /** Returns the last lines of the output, without the frames of stack traces. */
    private static String end(Path output) throws IOException {
        List<String> lines = new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("\t"))
                .toList();
        return String.join(" / ", lines.subList(Math.max(0, lines.size() - SHOWN_OUTPUT_LINES), lines.size()));
    }
}
