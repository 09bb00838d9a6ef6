package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code bin/splashdam} with only the tools of a stock Mac, and with a {@code java} that prints its arguments. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The launcher needs bash.")
class LauncherIT {
    private static final Path BIN = Path.of("../bin");
    private static final List<String> TOOLS =
            List.of("cksum", "find", "head", "mkdir", "mktemp", "mv", "rm", "sed", "touch");

    private Path root;
    private Path path;

    @BeforeEach
    void install(@TempDir Path temp) throws IOException {
        root = Files.createDirectories(temp.resolve("my files")).toRealPath();
        Path bin = Files.createDirectory(root.resolve("bin"));
        for (String name : List.of("splashdam", "java-options", "Build.java")) {
            Files.copy(BIN.resolve(name), bin.resolve(name));
        }
        path = Files.createDirectory(temp.resolve("path"));
        for (String tool : TOOLS) {
            Files.createSymbolicLink(path.resolve(tool), find(tool));
        }
        Files.createSymbolicLink(path.resolve("splashdam"), bin.resolve("splashdam"));
        script("readlink", "[ $# = 1 ] && exec " + find("readlink") + " \"$1\"");
        script("java", """
                for word; do
                    case $word in
                    -version) echo 'openjdk version "25.0.1" 2025-10-21' >&2; exit ;;
                    -XX:AOTCacheOutput=*) echo classes >"${word#*=}"; exit ;;
                    *Build.java) exec '%s/bin/java' "$@" ;;
                    esac
                done
                echo "$@"
                """.formatted(System.getProperty("java.home")));
    }

    private static Path find(String tool) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, tool))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow();
    }

    private void script(String name, String text) throws IOException {
        Path file = Files.writeString(path.resolve(name), "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** {@code /bin/bash} is version 3.2 on macOS. A newer one imitates that version as far as it can. */
    private String launch(String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("/bin/bash", path.resolve("splashdam").toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", path.toString(), "BASH_COMPAT", "3.2"));
        return builder.start().inputReader().readAllAsString();
    }

    @Test
    void theFirstStartMakesTheClassArchive() throws IOException {
        Path lib = Files.createDirectory(root.resolve("lib"));

        assertThat(launch())
                .contains("caching the classes", "-XX:AOTCache=" + lib.resolve("25.0.1.archive"))
                .endsWith(" io.splashdam.app.Main\n");
        assertThat(launch("topics")).doesNotContain("splashdam:").endsWith(" io.splashdam.app.Main topics\n");
        assertThat(lib.toFile().list()).containsExactly("25.0.1.archive");
    }

    /** No mode of a newer bash refuses these, or fails at an empty array under {@code set -u} as 3.2 does. */
    @Test
    void theScriptUsesNothingThatAStockMacLacks() {
        assertThat(BIN.resolve("splashdam"))
                .content()
                .doesNotContainPattern("set -[a-z]*u|set -o nounset|(declare|local) -[Agnlu]|mapfile|readarray|coproc")
                .doesNotContainPattern("\\|&|&>>|;;?&|\\[\\[ -v|\\$\\{\\w+(,|\\^|@|\\[-)|wait -n|globstar")
                .doesNotContainPattern("sed -[ir]|find .*-printf|(head|tail) -n -|\\b(mv|rm|mkdir|mktemp|touch) --");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics                    | +UseSerialGC                | +UseParallelGC
            topics --connect          | TieredStopAtLevel=1         | -Xmx
            demo                      | +UseParallelGC              | TieredStopAtLevel
            demo --console            | -Xmx256m                    | +UseSerialGC
            serve shop.properties     | GCTimeRatio=9               | TieredStopAtLevel
            perf pipeline             | GCTimeRatio=9               | +UseSerialGC
            perf compare pipeline     | -Dsplashdam.launcher=       | -XX:+Use
            broker                    | jdk.internal.classfile.*::* | -Xmx1g
            broker --data d --connect | -Xmx160m -Xms64m -Xmx1g     | TieredStopAtLevel
            """)
    void eachCommandGetsItsOptions(String command, String present, String absent) throws IOException {
        Files.createDirectory(root.resolve("lib"));

        assertThat(launch(command.split(" ")))
                .contains("--enable-native-access", present)
                .doesNotContain(absent);
    }

    @Test
    void theSourceTreeIsBuiltWhenASourceIsNewer() throws IOException {
        Path source = Files.createFile(
                Files.createDirectories(root.resolve("app/src/main")).resolve("Main.java"));
        script("mvn", """
                [ "$2" != --version ] || { echo Apache Maven 3.10.0; exit; }
                mkdir -p app/target/maven-archiver connectors/worker/target/lib connectors/installer/target/lib
                touch app/target/splashdam-app-1.jar connectors/worker/target/lib/worker.jar
                echo version=1 >app/target/maven-archiver/pom.properties
                printf /repository/library.jar >app/target/classpath
                """);

        assertThat(launch("demo")).contains("splashdam: building");
        Path build = root.resolve("target/launcher")
                .resolve(Files.readAllLines(root.resolve("target/launcher/current"))
                        .getFirst());
        String classPath = "/repository/library.jar:" + build.resolve("splashdam-app-1.jar");
        assertThat(launch("demo")).doesNotContain("splashdam:").contains("-cp " + classPath);
        assertThat(build.resolve("classpath.args")).hasContent("-cp \"" + classPath + "\"");
        assertThat(build.resolve("connect/worker/worker.jar")).exists();

        Files.setLastModifiedTime(source, FileTime.from(Instant.now()));
        script("mvn", "[ \"$2\" = --version ] && echo Apache Maven 3.10.0");
        assertThat(launch("demo")).contains("the build failed").doesNotContain("io.splashdam.app.Main");
    }
}
