package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.JavaProgram;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.compare.Metric;
import io.splashdam.shell.measure.Footprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** Runs the instances of a program in new JVMs until all have exited, and measures the processes from outside. */
final class ProgramRun {
    /** CPU time and memory can only be read while the process exists, so its last moments are not counted. */
    private static final long SAMPLE_INTERVAL_MS = 50;

    /** A program that hangs fails its workload instead of blocking the command. */
    private static final Duration MAX_TIME = Duration.ofHours(1);

    private ProgramRun() {}

    /**
     * Returns the figures of a run whose results are right. Leaves no file behind.
     *
     * @param instances the arguments of {@code java} for each instance. All start at once, in the same working directory
     * @throws IOException if the program fails, or has wrong results
     */
    static Map<Metric, Double> measure(List<List<String>> instances, JobInput input, Workspace workspace)
            throws IOException, InterruptedException {
        Path run = workspace.newDirectory("run");
        try {
            Path directory = Files.createDirectory(run.resolve("work"));
            List<Path> links = input.linkInto(directory);
            // Flink keeps its RocksDB in the temporary directory, which must therefore be on the measured disk.
            List<String> java = JavaProgram.java("-Djava.io.tmpdir=" + Files.createDirectory(run.resolve("tmp")));
            Map<Metric, Double> figures = run(java, instances, directory, run, workspace);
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
        run(JavaProgram.java(), List.of(arguments), directory, workspace.newDirectory("run"), workspace);
    }

    private static Map<Metric, Double> run(
            List<String> java, List<List<String>> arguments, Path directory, Path outputs, Workspace workspace)
            throws IOException, InterruptedException {
        List<ProgramInstance> instances = new ArrayList<>();
        long startNs = System.nanoTime();
        try {
            for (List<String> own : arguments) {
                var builder = new ProcessBuilder(new ArrayList<>(java)).directory(directory.toFile());
                builder.command().addAll(own);
                instances.add(ProgramInstance.start(builder, outputs.resolve("output-" + instances.size()), workspace));
            }
            long peakBytes = awaitExit(instances, startNs);
            return figures(instances, System.nanoTime() - startNs, peakBytes);
        } finally {
            instances.forEach(ProgramInstance::killIfAlive);
        }
    }

    /** Returns the greatest sum of the resident memory. Throws as soon as one instance fails, because the others may wait for it. */
    private static long awaitExit(List<ProgramInstance> instances, long startNs)
            throws IOException, InterruptedException {
        long peakBytes = 0;
        for (ProgramInstance awaited : instances) {
            while (!awaited.awaitExit(SAMPLE_INTERVAL_MS)) {
                if (System.nanoTime() - startNs > MAX_TIME.toNanos()) {
                    throw new IOException("the program has not ended within " + MAX_TIME.toMinutes() + " minutes");
                }
                long residentBytes = 0;
                for (ProgramInstance instance : instances) {
                    instance.requireNoFailure();
                    residentBytes += instance.sample();
                }
                peakBytes = Math.max(peakBytes, residentBytes);
            }
            awaited.requireNoFailure();
        }
        return peakBytes;
    }

    private static Map<Metric, Double> figures(List<ProgramInstance> instances, long elapsedNs, long peakBytes) {
        Map<Metric, Double> figures = new LinkedHashMap<>();
        figures.put(Metric.TIME, elapsedNs / 1e9);
        // Without /proc, the usage is unknown.
        if (peakBytes > 0) {
            LongSummaryStatistics cpuNs =
                    instances.stream().mapToLong(ProgramInstance::cpuNs).summaryStatistics();
            figures.put(Metric.CPU_TIME, cpuNs.getSum() / 1e9);
            if (instances.size() > 1) {
                figures.put(Metric.BUSIEST_CPU_TIME, cpuNs.getMax() / 1e9);
            }
            figures.put(Metric.PEAK_MEMORY, peakBytes / 1e6);
            figures.put(
                    Metric.DISK_WRITTEN,
                    instances.stream().mapToLong(ProgramInstance::writtenBytes).sum() / 1e6);
        }
        return figures;
    }
}
