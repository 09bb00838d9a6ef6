package io.splashdam.pipeline.internal.fingerprint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.splashdam.pipeline.internal.graph.ApplicationLoader;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.Topology;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.kafka.common.serialization.Serde;

/** Compiles and hashes the programs in the resources. Each has a class {@code Trips}, and gets a package for each version. */
final class Programs {
    private Programs() {}

    static String source(String resource) throws IOException {
        try (InputStream in = Programs.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    static void compile(Path target, Map<String, String> versions, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(options));
        String classPath = String.join(
                File.pathSeparator,
                Stream.of(Topology.class, CodeFingerprint.class, JsonProperty.class, Serde.class, StoreSpec.class)
                        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                        .map(location ->
                                Path.of(URI.create(location.toString())).toString())
                        .toList());
        arguments.addAll(List.of("-proc:none", "-nowarn", "-cp", classPath, "-d", target.toString()));
        for (Map.Entry<String, String> version : versions.entrySet()) {
            Path file =
                    Files.createDirectories(target.resolve(version.getKey())).resolve("Trips.java");
            Files.writeString(file, "package " + version.getKey() + "; " + version.getValue());
            arguments.add(file.toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    static Map<String, String> hashes(Path classes, String version) throws Exception {
        try (var loader = new ApplicationLoader(new URL[] {classes.toUri().toURL()})) {
            Map<String, String> hashes = new TreeMap<>();
            topologies(loader, version)
                    .forEach((name, topology) ->
                            hashes.put(name, CodeFingerprint.of(topology).orElseThrow()));
            return hashes;
        }
    }

    @SuppressWarnings("unchecked")
    static Map<String, Topology> topologies(ClassLoader loader, String version) throws Exception {
        return (Map<String, Topology>)
                loader.loadClass(version + ".Trips").getMethod("topologies").invoke(null);
    }
}
