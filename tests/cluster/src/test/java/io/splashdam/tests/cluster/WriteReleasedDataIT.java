package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adds the data of the current build to those of {@link ReleasedDataIT}. Runs once for each release (docs/internals/releasing.md).
 *
 * <p>The processes that write have a clock that is five years behind. A test that depends on the age of its data therefore
 * fails at once instead of years later, and retries are due even on a machine whose clock is wrong.
 */
@EnabledIfSystemProperty(named = WriteReleasedDataIT.VERSION, matches = ".+")
class WriteReleasedDataIT {
    static final String VERSION = "released.version";

    /** Matches the output of processes, a megabyte of random bytes, and the addresses and certificates of this run. */
    private static final Pattern LEFT_OUT =
            Pattern.compile("[^/]*\\.log|hosts|.*/reserve|.*/security/(.*\\.pem|client\\.properties|kcat\\.conf)");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void write() throws Exception {
        Path release = ReleasedDataIT.RELEASES.resolve(System.getProperty(VERSION));
        assertThat(release).as("the data of a release is never replaced").doesNotExist();
        System.out.println("logs in " + directory);
        UnaryOperator<List<String>> launcher = fiveYearsAgo();

        Map<String, byte[]> archives = Map.of(
                ReleasedShop.ARCHIVE, pack(ReleasedShop.write(create("shop"), launcher)),
                ReleasedNode.ARCHIVE, pack(ReleasedNode.write(create("node"), launcher)),
                ReleasedCluster.ARCHIVE, pack(ReleasedCluster.write(create("cluster"), launcher)),
                ReleasedPipeline.ARCHIVE, pack(ReleasedPipeline.write(create("pipeline"), launcher)));

        Files.createDirectories(release);
        for (var archive : archives.entrySet()) {
            Files.write(release.resolve(archive.getKey()), archive.getValue());
        }
    }

    private Path create(String name) throws IOException {
        return Files.createDirectory(directory.resolve(name));
    }

    /** Only takes the library from the command {@code faketime}, because the command would not pass signals on. */
    private static UnaryOperator<List<String>> fiveYearsAgo() throws IOException {
        Process faketime = new ProcessBuilder("faketime", "-m", "now", "printenv", "LD_PRELOAD").start();
        String library = new String(faketime.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(library).contains("libfaketime");
        List<String> prefix = List.of(
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME=-5y",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0");
        return command -> Stream.concat(prefix.stream(), command.stream()).toList();
    }

    private byte[] pack(Path root) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes);
                Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.skip(1).sorted().toList()) {
                String name = root.relativize(path).toString();
                if (Files.isDirectory(path)) {
                    zip.putNextEntry(new ZipEntry(name + "/"));
                } else if (!LEFT_OUT.matcher(name).matches()) {
                    zip.putNextEntry(new ZipEntry(name));
                    Files.copy(path, zip);
                }
            }
        }
        return bytes.toByteArray();
    }
}
