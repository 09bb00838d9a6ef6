package io.splashdam.perf.topology;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.jars.KafkaJars;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes a library on which {@link TopologyProgram} can run.
 *
 * @param name the name for people
 */
public record StreamsLibrary(String name, String classPath) {
    /** Returns the library of this process. */
    public static StreamsLibrary splashdam() {
        return new StreamsLibrary("Splashdam", System.getProperty("java.class.path"));
    }

    /**
     * Prepares the topologies for Kafka Streams. Its jars come before ours on the class path, which only provide
     * {@code JsonSerde}. Its version of Jackson is left out, so that both libraries run the same code for JSON.
     *
     * @param jars the files of {@link KafkaJars#STREAMS}
     */
    public static StreamsLibrary kafkaStreams(List<Path> jars, Workspace workspace) throws IOException {
        Path classes = workspace.newDirectory("topologies");
        RelocatedClasses.writeTo(classes);
        String theirs = jars.stream()
                .filter(jar -> !String.valueOf(jar.getFileName()).startsWith("jackson-"))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        return new StreamsLibrary(
                "Kafka Streams " + KafkaJars.VERSION,
                String.join(
                        File.pathSeparator,
                        classes.toString(),
                        theirs,
                        splashdam().classPath()));
    }
}
