package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.record.CheckedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The directories contain nothing but their version, so that any file or folder that is created stands out. */
@Timeout(120)
class NewerDataDirectoryIT {
    private static final String[] REFUSAL = {"format version 4", "reads up to 3", "use the newer version"};

    @TempDir
    Path temp;

    @ParameterizedTest
    @CsvSource({
        "splashdam.properties, repair --data DIR/data --execute",
        "splashdam.properties, backup --data DIR/data DIR/copy",
        "splashdam.properties, restore --data DIR/copy DIR/data",
        "splashdam.properties, secure --data DIR/data",
        "splashdam.properties, users --add ann --data DIR/data",
        "splashdam.properties, reset --application-id app --embedded DIR/data --execute",
        "quorum/node.properties, rebuild-quorum --data DIR/data --execute",
        "quorum/node.properties, secure --data DIR/data"
    })
    void commandIsRefusedAndChangesNothing(String file, String command) throws IOException {
        Map<Path, String> before = write(file);

        CommandRun run = CommandRun.of(Stream.of(command.split(" "))
                .map(word -> word.replace("DIR", temp.toString()))
                .toArray(String[]::new));

        assertThat(run.err()).contains(REFUSAL).hasLineCount(1);
        assertThat(run.exitCode()).isNotZero();
        assertThat(content()).isEqualTo(before);
    }

    @Test
    void singleNodeIsRefusedAndChangesNothing() throws IOException {
        Map<Path, String> before = write("splashdam.properties");

        assertThatThrownBy(() -> Splashdam.open(temp.resolve("data"))).hasMessageContainingAll(REFUSAL);

        assertThat(content()).isEqualTo(before);
    }

    private Map<Path, String> write(String file) throws IOException {
        Path path = temp.resolve("data").resolve(file);
        Files.createDirectories(path.getParent());
        Files.write(path, CheckedText.encode("format.version=4\n").array());
        return content();
    }

    private Map<Path, String> content() throws IOException {
        Map<Path, String> content = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(temp)) {
            for (Path path : paths.toList()) {
                content.put(path, Files.isDirectory(path) ? "" : HexFormat.of().formatHex(Files.readAllBytes(path)));
            }
        }
        return content;
    }
}
