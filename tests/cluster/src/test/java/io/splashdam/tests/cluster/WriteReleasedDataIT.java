package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adds the data of a release to those of {@link ReleasedDataIT}. Runs once for each release (docs/internals/releasing.md). The
 * current build writes the data, unless {@code -Dreleased.from} has the absolute path of another build's {@code .tar.gz}.
 *
 * <p>The processes that write have a clock that is five years behind. A test that depends on the age of its data therefore
 * fails at once instead of years later, and retries are due even on a machine whose clock is wrong.
 */
@EnabledIfSystemProperty(named = WriteReleasedDataIT.VERSION, matches = ".+")
class WriteReleasedDataIT {
    static final String VERSION = "released.version";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    /** Fills a directory with processes, whose commands the launcher changes. */
    private interface Writer {
        void write(Path directory, UnaryOperator<List<String>> launcher) throws Exception;
    }

    @Test
    void node() throws Exception {
        add(ReleasedNode.ARCHIVE, ReleasedNode::write);
    }

    @Test
    void nodeWithShareGroup() throws Exception {
        add(ReleasedNode.WITH_SHARE_GROUP, ReleasedNode::writeWithShareGroup);
    }

    @Test
    void cluster() throws Exception {
        add(ReleasedCluster.ARCHIVE, ReleasedCluster::write);
    }

    private void add(String name, Writer writer) throws Exception {
        Path archive = ReleasedArchives.RELEASES.resolve(System.getProperty(VERSION), name);
        assertThat(archive).as("the data of a release is never replaced").doesNotExist();
        Path data = Files.createDirectory(directory.resolve("data"));
        System.out.println("logs in " + data);

        writer.write(data, launcher());

        Files.createDirectories(archive.getParent());
        Files.write(archive, ReleasedArchives.pack(data));
    }

    private UnaryOperator<List<String>> launcher() throws Exception {
        String from = System.getProperty("released.from", "");
        String classPath = from.isEmpty()
                ? JavaCommand.CLASS_PATH
                : EarlierRelease.classPath(EarlierRelease.install(Path.of(from), directory.resolve("installation")));
        List<String> prefix = fiveYearsAgo();
        return usual -> {
            List<String> command = new ArrayList<>(prefix);
            command.addAll(usual);
            command.set(command.indexOf("-cp") + 1, classPath);
            return command;
        };
    }

    /** Only takes the library from the command {@code faketime}, because the command would not pass signals on. */
    private static List<String> fiveYearsAgo() throws IOException {
        Process faketime = new ProcessBuilder("faketime", "-m", "now", "printenv", "LD_PRELOAD").start();
        String library = new String(faketime.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(library).contains("libfaketime");
        return List.of(
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME=-5y",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0");
    }
}
