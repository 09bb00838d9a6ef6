package io.splashdam.perf.topology;

import io.splashdam.streams.engine.testing.Relocation;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Copies the classes of the measured topologies, and makes the copies call Kafka Streams
 * (docs/internals/design/benchmarks.md).
 */
final class RelocatedClasses {
    private static final List<String> PACKAGES = List.of("workload", "nexmark", "topology", "kafka");
    private static final String PERF = "io/splashdam/perf/";
    private static final String OUR_API = "io/splashdam/streams/";
    private static final String OUR_SERDES = OUR_API + "serde/";
    private static final String KAFKAS_API = "org/apache/kafka/streams/";

    private static final Relocation TO_KAFKA = new Relocation(OUR_API, KAFKAS_API, name -> name.startsWith(OUR_SERDES));

    private RelocatedClasses() {}

    /** Writes the copies to a directory, which can then be on a class path. */
    static void writeTo(Path directory) throws IOException {
        Path source = codeSource();
        if (Files.isDirectory(source)) {
            copy(source, directory);
            return;
        }
        try (FileSystem jar = FileSystems.newFileSystem(source)) {
            copy(jar.getPath("/"), directory);
        }
    }

    private static Path codeSource() throws IOException {
        try {
            return Path.of(RelocatedClasses.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IOException("cannot find the classes of the topologies", e);
        }
    }

    private static void copy(Path root, Path directory) throws IOException {
        for (String name : PACKAGES) {
            Path target = Files.createDirectories(directory.resolve(PERF + name));
            try (Stream<Path> files = Files.list(root.resolve(PERF + name))) {
                for (Path file :
                        files.filter(f -> f.toString().endsWith(".class")).toList()) {
                    Files.write(
                            target.resolve(file.getFileName().toString()), TO_KAFKA.applyTo(Files.readAllBytes(file)));
                }
            }
        }
    }
}
