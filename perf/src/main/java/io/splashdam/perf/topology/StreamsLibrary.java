package io.splashdam.perf.topology;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.jars.KafkaJars;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
     * Prepares the topologies for Kafka Streams. No class of Splashdam's engine, and none of its dependencies, is on
     * the resulting class path.
     *
     * @param jars the files of {@link KafkaJars#STREAMS}
     */
    public static StreamsLibrary kafkaStreams(List<Path> jars, Workspace workspace) throws IOException {
        Path classes = workspace.newDirectory("topologies");
        RelocatedClasses.writeTo(classes);
        return new StreamsLibrary(
                "Kafka Streams " + KafkaJars.VERSION,
                Stream.concat(Stream.of(classes), jars.stream())
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator)));
    }
}
