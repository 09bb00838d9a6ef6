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
 * Builds {@code samples/starter} and the pom of library.md outside of the source tree, with a local repository of its own that contains what {@code mvn install}
 * would put there. Everything else comes from the local repository of this build, and Maven downloads what a user's project
 * needs in addition.
 *
 * <p>Artifacts and their published poms exist only after {@code mvn verify} of the other modules. In an IDE the test is skipped.
 */
@Tag("soak")
class StarterProjectIT {
    private static final String VERSION = System.getProperty("starter.version", "");
    private static final Map<String, String> INSTALLED = Map.ofEntries(
            Map.entry("splashdam", "support/splashdam"),
            Map.entry("splashdam-bom", "support/bom"),
            Map.entry("splashdam-shell", "support/shell"),
            Map.entry("splashdam-http-client", "support/http-client"),
            Map.entry("splashdam-core", "log-broker/core"),
            Map.entry("splashdam-server", "log-broker/server"),
            Map.entry("splashdam-kraft", "log-broker/kraft"),
            Map.entry("splashdam-junit", "log-broker/junit"),
            Map.entry("splashdam-state-store", "state-store"),
            Map.entry("splashdam-streams-api", "streams-api"),
            Map.entry("splashdam-schemas", "schemas/formats"),
            Map.entry("splashdam-registry", "schemas/registry"),
            Map.entry("splashdam-pipeline", "pipeline"),
            Map.entry("splashdam-connectors", "connectors"),
            Map.entry("splashdam-parquet", "connectors/parquet"),
            Map.entry("splashdam-console", "console"));

    @Test
    void starterProjectBuildsWithInstalledArtifacts(@TempDir Path directory) throws Exception {
        Path project = directory.resolve("project");
        copy(Path.of("starter"), project);

        assertThat(build(project)).contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void documentedPomMakesOneJarOfTheFirstPipeline(@TempDir Path directory) throws Exception {
        Path project = directory.resolve("project");
        Path sources = Files.createDirectories(project.resolve("src/main/java"));
        Files.writeString(project.resolve("pom.xml"), block("library.md", "xml", 1));
        Files.writeString(sources.resolve("Revenue.java"), block("first-pipeline.md", "java", 1));
        Files.writeString(project.resolve("shops.csv"), block("first-pipeline.md", "csv", 1));
        Files.writeString(project.resolve("orders.csv"), block("first-pipeline.md", "csv", 2));
        build(project);

        String java = System.getProperty("java.home") + "/bin/java";
        assertThat(run(project, java, "-jar", "target/revenue.jar", "--listen", "0.0.0.0:0"))
                .contains("WARN --listen", "app.daily: 7 read")
                .doesNotContain("INFO", "SLF4J");
    }

    private static String block(String page, String language, int number) throws IOException {
        return Files.readString(Path.of("../docs/start", page))
                .split("```" + language + "\n", -1)[number]
                .split("```", -1)[0];
    }

    private static String build(Path project) throws Exception {
        Path directory = project.getParent();
        Path repository = directory.resolve("repository");
        for (var module : INSTALLED.entrySet()) {
            install(module.getKey(), Path.of("..", module.getValue()), repository);
        }
        Path shared = Path.of(System.getProperty("starter.repository"));
        linkOthers(shared, repository);
        linkOthers(shared.resolve("io"), repository.resolve("io"));

        String log = run(
                project,
                System.getProperty("starter.maven") + "/bin/mvn",
                "-B",
                "-Dmaven.repo.local=" + repository,
                "package");
        assertThat(repository.resolve("io/splashdam/build"))
                .as("artifacts that exist only in the source tree")
                .doesNotExist();
        return log;
    }

    /** Links the entries of a directory that the target does not have. */
    private static void linkOthers(Path from, Path to) throws IOException {
        try (var entries = Files.newDirectoryStream(from)) {
            for (Path entry : entries) {
                Path link = to.resolve(entry.getFileName());
                if (!Files.exists(link)) {
                    Files.createSymbolicLink(link, entry);
                }
            }
        }
    }

    /** Returns the output of a command that has to succeed. */
    private static String run(Path project, String... command) throws Exception {
        Path log = project.resolveSibling("log");
        Process process = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        return Files.readString(log);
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
