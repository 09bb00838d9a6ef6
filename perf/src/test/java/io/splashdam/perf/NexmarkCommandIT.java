package io.splashdam.perf;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.shell.Json;
import io.splashdam.shell.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The command compares every run with the reference, so its exit code says whether the results were right. */
class NexmarkCommandIT {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    @Test
    void anEmbeddedQueryRunsColdAndWarm() throws IOException {
        List<JsonNode> lines = lines("--queries 4 --events 2000 --embedded " + directory);

        assertThat(lines).extracting(line -> line.get("run").asString()).containsExactly("cold", "warm");
        assertThat(lines.get(1).get("query").asString()).isEqualTo("q4");
        assertThat(lines.get(1).get("events").asLong()).isEqualTo(2000);
        assertThat(lines.get(1).get("events_per_s").asDouble()).isPositive();
    }

    /** Kafka Streams is on the class path of the tests. {@code CompareSoakIT} tests its download. */
    @Test
    @Tag("soak")
    void allQueriesAreRightOnBothLibraries() throws IOException {
        try (Splashdam broker = Splashdam.open(directory)) {
            List<JsonNode> lines = lines(
                    "--events 20000 --warm-runs 0 --libraries splashdam,kafka-streams --bootstrap " + broker.listen(0));

            assertThat(lines).hasSize(20);
            assertNothingIsLeft(broker);
        }
    }

    @Test
    @Tag("soak")
    void theFailureOfAnApplicationIsReported() {
        try (Splashdam broker = Splashdam.open(directory)) {
            int exitCode =
                    run("--queries 0 --events 100 --libraries kafka-streams --kafka-app poll.ms=soon --bootstrap "
                            + broker.listen(0));

            assertThat(exitCode).isEqualTo(1);
            assertThat(err.toString(StandardCharsets.UTF_8)).contains("q0 on Kafka Streams", "poll.ms", "soon");
            assertNothingIsLeft(broker);
        }
    }

    private static void assertNothingIsLeft(Splashdam broker) {
        assertThat(Broker.of(broker).client().cluster().topics())
                .noneMatch(topic -> topic.name().startsWith("perf-"));
        assertThat(ProcessHandle.current().children()).isEmpty();
    }

    private List<JsonNode> lines(String options) throws IOException {
        int exitCode = run("-o json " + options);
        assertThat(exitCode).as(err.toString(StandardCharsets.UTF_8)).isZero();
        List<JsonNode> lines = new ArrayList<>();
        for (String line : out.toString(StandardCharsets.UTF_8).lines().toList()) {
            lines.add(Json.read(line));
        }
        return lines;
    }

    private int run(String options) {
        var terminal = new Terminal(
                InputStream.nullInputStream(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return PerfRun.run(terminal, ("nexmark " + options).split(" ", -1));
    }
}
