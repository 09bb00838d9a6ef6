package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.JavaProgram;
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

/** Holds the compiled programs of both sides for a job, and provides the arguments of {@code java} that run them. */
record Programs(PipelineJob job, String splashdamClassPath, String flinkClassPath) {
    /** Downloads Flink unless it is in the cache, and compiles the programs. */
    static Programs prepare(PipelineJob job, Bench bench) throws IOException {
        List<Path> ourJars = JavaProgram.classPath();
        List<Path> flinkJars = new ArrayList<>(bench.jars().apply(job.flink()));
        // Both sides write to SQLite with the same driver.
        ourJars.stream()
                .filter(jar -> String.valueOf(jar.getFileName()).startsWith("sqlite-jdbc"))
                .forEach(flinkJars::add);
        return new Programs(
                job,
                compile(Stream.ofNullable(job.splashdamSource()).toList(), ourJars, bench.workspace()),
                compile(List.of("FlinkJob.java", job.flinkSource()), flinkJars, bench.workspace()));
    }

    /** Returns the class path of the programs. */
    static String compile(List<String> fileNames, List<Path> jars, Workspace workspace) throws IOException {
        Path classes = workspace.newDirectory("classes");
        String classPath = Stream.concat(Stream.of(classes), jars.stream())
                .map(entry -> entry.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        for (String fileName : fileNames) {
            SourceResource.compile(Programs.class, fileName, classPath, classes);
        }
        return classPath;
    }

    List<String> splashdam() {
        return arguments(job, splashdamClassPath, job.splashdamProgram());
    }

    List<String> flink(FlinkState state) {
        return arguments(job, flinkClassPath, List.of(flinkMain(), job.id(), state.backend));
    }

    /** See {@link PipelineJob#needsConversion}. */
    List<String> conversion() {
        return arguments(job, flinkClassPath, List.of(flinkMain(), "convert"));
    }

    private String flinkMain() {
        return job.flinkSource().replace(".java", "");
    }

    /** Returns the arguments of {@code java} for a main class and its arguments. */
    static List<String> arguments(PipelineJob job, String classPath, List<String> program) {
        return Stream.of(job.javaOptions(), List.of("-cp", classPath), program)
                .flatMap(List::stream)
                .toList();
    }
}
