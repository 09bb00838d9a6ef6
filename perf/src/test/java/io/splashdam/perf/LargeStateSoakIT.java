package io.splashdam.perf;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.shell.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Processes state that is many times larger than the memory. Every input must be counted, and the process must stay
 * within its memory limits.
 */
@Tag("soak")
class LargeStateSoakIT {
    private static final long RECORDS = Long.getLong("largestate.records", 6_000_000);
    private static final long STATE_MEMORY_MB = 16;

    /** Memory for the JVM itself, the broker's buffers, and RocksDB apart from its cache. */
    private static final long BESIDE_MB = 500;

    @TempDir
    Path directory;

    @Test
    void stateLargerThanItsMemoryIsCountedWithinBounds() throws Exception {
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(
                InputStream.nullInputStream(), new PrintStream(out, false, StandardCharsets.UTF_8), System.err);

        int exitCode = PerfRun.run(
                terminal,
                "streams",
                "--embedded",
                directory.toString(),
                "--workload",
                "largestate",
                "--records",
                Long.toString(RECORDS),
                "--app",
                "state.memory=" + STATE_MEMORY_MB + "mb",
                "-o",
                "json");

        assertThat(exitCode).isZero();
        List<String> lines = out.toString(StandardCharsets.UTF_8).lines().toList();
        JsonNode figures = new ObjectMapper().readTree(lines.getLast());
        System.err.println("largestate: " + figures);
        assertThat(figures.get("state_mb").asDouble()).isGreaterThan(STATE_MEMORY_MB);
        assertThat(figures.get("rss_mb").asDouble())
                .isLessThan(Runtime.getRuntime().maxMemory() / 1e6 + STATE_MEMORY_MB + BESIDE_MB);
    }
}
