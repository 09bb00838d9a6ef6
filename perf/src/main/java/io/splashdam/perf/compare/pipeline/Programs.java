package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.Peer;
import io.splashdam.perf.cluster.SourceResource;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.compare.Bench;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds the compiled programs of both sides, and provides the arguments of {@code java} that run them. */
record Programs(String splashdamClassPath, String flinkClassPath) {
    private static final String FLINK_MAIN = "FlinkPipelines";

    /** Downloads Flink unless it is in the cache, and compiles the programs. */
    static Programs prepare(Bench bench) throws IOException {
        List<Path> ourJars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .toList();
        List<Path> flinkJars = new ArrayList<>(bench.jars().apply(Peer.FLINK_WITH_FILES));
        // Both sides write to SQLite with the same driver.
        ourJars.stream()
                .filter(jar -> String.valueOf(jar.getFileName()).startsWith("sqlite-jdbc"))
                .forEach(flinkJars::add);
        return new Programs(
                compile(
                        List.of(RevenueJob.WITHOUT_WINDOWS.source(), RevenueJob.WITH_WINDOWS.source()),
                        ourJars,
                        bench.workspace()),
                compile(List.of(FLINK_MAIN + ".java"), flinkJars, bench.workspace()));
    }

    /** Returns the class path of the programs. */
    private static String compile(List<String> fileNames, List<Path> jars, Workspace workspace) throws IOException {
        Path classes = workspace.newDirectory("classes");
        String classPath = Stream.concat(Stream.of(classes), jars.stream())
                .map(entry -> entry.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        for (String fileName : fileNames) {
            SourceResource.compile(Programs.class, fileName, classPath, classes);
        }
        return classPath;
    }

    List<String> splashdam(PipelineJob job) {
        List<String> arguments = new ArrayList<>(List.of("-cp", splashdamClassPath));
        arguments.addAll(job.splashdamProgram());
        return arguments;
    }

    List<String> flink(PipelineWorkload workload) {
        return List.of("-cp", flinkClassPath, FLINK_MAIN, workload.job().name(), workload.state().backend);
    }
}
