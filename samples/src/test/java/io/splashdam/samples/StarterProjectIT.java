package io.splashdam.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds {@code samples/starter} outside of the source tree, with a local repository of its own that contains what {@code mvn install}
 * would put there. Everything else comes from the local repository of this build, so the test needs no network.
 *
 * <p>Artifacts and their published poms exist only after {@code mvn verify} of the other modules. In an IDE the test is skipped.
 */
@Tag("soak")
class StarterProjectIT {
    private static final String VERSION = System.getProperty("starter.version", "");
    private static final Map<String, String> INSTALLED = Map.of(
            "splashdam-bom", "support/bom",
            "splashdam-core", "log-broker/core",
            "splashdam-server", "log-broker/server",
            "splashdam-junit", "log-broker/junit",
            "splashdam-state-store", "state-store",
            "splashdam-streams-api", "streams-api");

    @Test
    void starterProjectBuildsWithInstalledArtifacts(@TempDir Path directory) throws Exception {
        Path repository = directory.resolve("repository");
        for (var module : INSTALLED.entrySet()) {
            install(module.getKey(), Path.of("..", module.getValue()), repository);
        }
        Path project = directory.resolve("project");
        copy(Path.of("starter"), project);
        Path settings = Files.writeString(directory.resolve("settings.xml"), """
                <settings>
                  <localRepository>%s</localRepository>
                  <mirrors><mirror><id>build</id><mirrorOf>*</mirrorOf><url>%s</url></mirror></mirrors>
                </settings>
                """.formatted(
                repository, Path.of(System.getProperty("starter.repository")).toUri()));

        Path log = directory.resolve("log");
        Process maven = new ProcessBuilder(
                        System.getProperty("starter.maven") + "/bin/mvn", "-B", "-s", settings.toString(), "package")
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(maven.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            maven.destroyForcibly();
        }
        assertThat(Files.readString(log)).contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0", "BUILD SUCCESS");
        assertThat(repository.resolve("io/splashdam/build"))
                .as("artifacts that exist only in the source tree")
                .doesNotExist();
    }

    /** Copies the jar and the published pom of a module to where {@code mvn install} puts them. */
    private static void install(String artifact, Path module, Path repository) throws IOException {
        Path pom = module.resolve(".flattened-pom.xml");
        assumeTrue(Files.exists(pom), "requires mvn verify of all modules");
        Path target = Files.createDirectories(
                repository.resolve("io/splashdam").resolve(artifact).resolve(VERSION));
        String name = artifact + "-" + VERSION;
        Files.copy(pom, target.resolve(name + ".pom"));
        Path jar = module.resolve("target").resolve(name + ".jar");
        if (Files.exists(jar)) {
            Files.copy(jar, target.resolve(name + ".jar"));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
