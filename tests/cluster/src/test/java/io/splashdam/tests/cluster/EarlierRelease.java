package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs an earlier build, such as the one from which {@link UpgradeIT} upgrades. */
final class EarlierRelease {
    /** Contains the tag or commit of the last release, which is built unless {@code -Dupgrade.from} names an archive. */
    private static final Path REVISION = Path.of("last-release");

    /** Builds the revision {@code $1} in the directory {@code $2}, and moves its archive to {@code $3}. */
    private static final String BUILD = """
            rm -rf "$2" && mkdir -p "$2"
            git -C ../.. archive --output "$2/source.tar" "$1"
            cd "$2" && tar xf source.tar
            $(command -v mvn || echo ./mvnw) -B -q -Dfast -Dmaven.test.skip -Pdist -pl app/distribution -am package
            mv app/distribution/target/splashdam-*.tar.gz "$3"
            cd .. && rm -rf "$2"
            """;

    private EarlierRelease() {}

    /** Unpacks the last release into a new directory, and returns its jars. */
    static List<Path> install(Path directory) throws Exception {
        String given = System.getProperty("upgrade.from", "");
        Path archive = given.isEmpty() ? build() : Path.of(given);
        System.out.println("upgrade from " + archive);
        return install(archive, directory);
    }

    /** Unpacks a {@code .tar.gz} into a new directory, and returns its jars. */
    static List<Path> install(Path archive, Path directory) throws Exception {
        shell("mkdir \"$2\" && tar xzf \"$1\" -C \"$2\" --strip-components=1", archive, directory);
        try (Stream<Path> jars = Files.list(directory.resolve("lib"))) {
            return jars.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    static String classPath(List<Path> jars) {
        return jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static Path build() throws Exception {
        String revision = Files.readString(REVISION).strip();
        Path archive = Path.of("target", "upgrade", revision + ".tar.gz").toAbsolutePath();
        if (!Files.exists(archive)) {
            shell(BUILD, revision, archive.resolveSibling("source"), archive);
        }
        return archive;
    }

    private static void shell(String script, Object... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "-ec", script, "sh"));
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor())
                .withFailMessage(
                        "The earlier release %s is not available. Fetch the whole history of the repository, or pass the"
                                + " absolute path of its archive with -Dupgrade.from=PATH.tar.gz.%n%s",
                        arguments[0], output)
                .isZero();
    }
}
