package io.splashdam.app.perf;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.Main;
import io.splashdam.perf.scale.Curve;
import io.splashdam.shell.Json;
import io.splashdam.shell.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Measures one point of each curve briefly. The command itself checks that the records are complete. */
@Tag("soak")
@EnabledOnOs(OS.LINUX)
class ScaleSoakIT {
    @ParameterizedTest
    @CsvSource({"PARTITIONS, 50", "CONNECTIONS, 100", "SIZE, 1000000", "STATE, 50000", "DEPTH, 9"})
    void aPointHasAllFiguresOfItsCurve(Curve curve, int size, @TempDir Path directory, @TempDir Path data)
            throws Exception {
        LinkedInstallation.use(directory);
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(
                InputStream.nullInputStream(), new PrintStream(out, false, StandardCharsets.UTF_8), System.err);

        int exitCode = Main.run(
                terminal,
                "perf",
                "scale",
                "--curves=" + curve,
                "--sizes=" + size,
                "--seconds=0.2",
                "--dir=" + data,
                "--results=" + directory,
                "--output=json");

        assertThat(exitCode).isZero();
        JsonNode points = Json.read(out.toString(StandardCharsets.UTF_8)).get("points");
        assertThat(points).hasSize(1);
        assertThat(points.get(0).get("size").asInt()).isEqualTo(size);
        assertThat(curve.figures())
                .allMatch(figure -> points.get(0).get("figures").has(figure.toString()));
        assertThat(directory.resolve("scale-" + curve + ".svg")).content().contains("<circle");
        assertThat(data).isEmptyDirectory();
    }
}
