package io.splashdam.perf.topology;

import io.splashdam.perf.cluster.JavaProgram;
import io.splashdam.perf.cluster.Peer;
import io.splashdam.perf.cluster.SourceResource;
import io.splashdam.perf.cluster.Workspace;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a library on which jobs can run.
 *
 * @param name the name for people
 * @param mainClass {@link TopologyProgram}, or a program with the same commands
 */
public record StreamsLibrary(String name, String classPath, String mainClass) {
    /** Returns the library of this process. */
    public static StreamsLibrary splashdam() {
        return new StreamsLibrary("Splashdam", System.getProperty("java.class.path"), TopologyProgram.class.getName());
    }

    /** Prepares the topologies for the jars of {@link Peer#KAFKA_STREAMS}. */
    public static StreamsLibrary kafkaStreams(List<Path> jars, Workspace workspace) throws IOException {
        Path classes = workspace.newDirectory("topologies");
        RelocatedClasses.writeTo(classes);
        return new StreamsLibrary(
                Peer.KAFKA_STREAMS.title(),
                classPath(classes, jars),
                splashdam().mainClass());
    }

    /** Compiles the variation with final results for the jars of {@link Peer#FLINK}. */
    public static StreamsLibrary flink(List<Path> jars, Workspace workspace) throws IOException {
        return flink("workload", "FlinkOrders", jars, workspace);
    }

    /** Compiles the queries of Nexmark for the jars of {@link Peer#FLINK}. */
    public static StreamsLibrary flinkForNexmark(List<Path> jars, Workspace workspace) throws IOException {
        return flink("nexmark", "FlinkNexmark", jars, workspace);
    }

    private static StreamsLibrary flink(String ofPackage, String program, List<Path> jars, Workspace workspace)
            throws IOException {
        Path classes = workspace.newDirectory("flink");
        String classPath = classPath(classes, jars);
        SourceResource.compile(StreamsLibrary.class, "FlinkProgram.java", classPath, classes);
        SourceResource.compile(StreamsLibrary.class, program + ".java", classPath, classes);
        return new StreamsLibrary(Peer.FLINK.title(), classPath, "io.splashdam.perf." + ofPackage + "." + program);
    }

    /**
     * Returns the jars of a peer, followed by ours, which only provide the serdes. Its version of Jackson is left out, so that both
     * libraries run the same code for JSON.
     */
    public static List<Path> withOurSerdes(List<Path> jars) {
        Stream<Path> theirs =
                jars.stream().filter(jar -> !String.valueOf(jar.getFileName()).startsWith("jackson-"));
        return Stream.concat(theirs, JavaProgram.classPath().stream()).toList();
    }

    private static String classPath(Path classes, List<Path> jars) {
        return Stream.concat(Stream.of(classes), withOurSerdes(jars).stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
