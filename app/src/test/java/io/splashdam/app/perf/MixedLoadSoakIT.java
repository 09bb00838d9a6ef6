package io.splashdam.app.perf;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.Main;
import io.splashdam.shell.Json;
import io.splashdam.shell.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs {@code perf soak} for {@code -Dsoak.minutes}. The figures and their plot stay in {@code target/soak}. */
@Tag("soak")
@EnabledOnOs(OS.LINUX)
class MixedLoadSoakIT {
    private static final int MINUTES = Integer.getInteger("soak.minutes", 7);
    private static final int INTERVAL_S = MINUTES < 30 ? 20 : 60;
    private static final Path RESULTS = Path.of("target", "soak");

    @Test
    @Timeout(value = 7, unit = TimeUnit.DAYS)
    void nothingIsLostAndNeitherMemoryNorFilesGrow(@TempDir Path installation, @TempDir Path data) throws Exception {
        LinkedInstallation.use(installation);
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(
                InputStream.nullInputStream(), new PrintStream(out, false, StandardCharsets.UTF_8), System.err);

        int exitCode = Main.run(
                terminal,
                "perf",
                "soak",
                "--minutes=" + MINUTES,
                "--interval-s=" + INTERVAL_S,
                "--ignore-times",
                "--dir=" + data,
                "--results=" + RESULTS,
                "--output=json");

        String report = out.toString(StandardCharsets.UTF_8);
        assertThat(exitCode).as(report).isZero();
        JsonNode growth = Json.read(report).get("growth");
        assertThat(growth)
                .filteredOn(row -> !row.get("quantity").asString().matches("cpu_.*|p\\d+_ms"))
                .hasSize(10)
                .allMatch(row -> row.get("verdict").asString().equals("STEADY"));
        assertThat(Files.readAllLines(RESULTS.resolve("soak.csv"))).hasSize(1 + MINUTES * 60 / INTERVAL_S);
        assertThat(data).isEmptyDirectory();
        assertThat(ProcessHandle.current().children()).isEmpty();
    }
}
