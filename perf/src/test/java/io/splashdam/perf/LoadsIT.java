package io.splashdam.perf;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.shell.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs each load with few records, and checks the number of records and the JSON object in the last line. */
@Tag("soak")
class LoadsIT {
    private static final List<String> CONTRACT = List.of(
            "name",
            "durability",
            "records",
            "seconds",
            "records_per_s",
            "mb_per_s",
            "p50_us",
            "p95_us",
            "p99_us",
            "p999_us",
            "max_us",
            "cpu_s_per_million",
            "rss_mb");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "produce --durability fsync",
                "produce --durability os --rate 20000",
                "produce --producers 3 --keys uniform --partitions 50 --record-size 0-300 --batch-size 1000",
                "transactions --producers 4 --partitions 2 --durability os",
                "writer --keys uniform",
                "consume",
                "consume --compression-type zstd --fetch-size 100 --batch-size 1000",
                "latency --rate 2000 --keys zipf --partitions 2 --compression-type gzip --record-size 1-20",
                "latency --one-in-flight",
            })
    void embeddedLoadsCountEveryRecord(String load) throws Exception {
        JsonNode figures = figures(load, "--embedded", directory.toString());

        assertThat(figures.get("records").asLong()).isEqualTo(500);
        assertThat(figures.get("name").asString()).isEqualTo(load.split(" ")[0] + "-embedded");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders",
                "wordcount",
                "map",
                "count",
                "largestate",
                "window",
                "sessions",
                "tablejoin",
                "streamjoin",
                "foreignkey",
                "latency"
            })
    void topologiesAccountForEveryInput(String workload) throws Exception {
        JsonNode figures = lastLine(
                ("streams --records 500 --rate 5000 -o json --workload " + workload + " --embedded " + directory)
                        .split(" "));

        assertThat(figures.get("name").asString()).isEqualTo(workload);
        assertThat(figures.get("records_per_s").asDouble()).isPositive();
        assertThat(figures.get("outputs").asLong()).isPositive();
        assertThat(figures.get("rate_to_loop").asDouble() > 0).isEqualTo(!workload.equals("latency"));
    }

    @Test
    void durabilityIsReadFromTheTopic() throws Exception {
        assertThat(figures("produce --durability os", "--embedded", directory.toString())
                        .get("durability")
                        .asString())
                .isEqualTo("os");
        assertThat(figures("produce", "--embedded", directory.toString())
                        .get("durability")
                        .asString())
                .isEqualTo("fsync");
    }

    @Test
    void compactionKeepsTheLastRecordOfEachKey() throws Exception {
        JsonNode figures =
                lastLine(("compact --updates 30000 --keys 10 --segment-bytes 1048576 --seconds 0.1 -o json --embedded "
                                + directory)
                        .split(" "));

        assertThat(figures.get("bytes_before").asLong()).isGreaterThan(3_000_000);
        // The active segment is not compacted.
        assertThat(figures.get("bytes_after").asLong()).isLessThan(1_500_000);
        assertThat(figures.get("p99_during_us").asLong()).isPositive();
    }

    @Test
    void countsContinueAfterKill() throws Exception {
        JsonNode figures = lastLine(("restart --keys 2000 --idle-ms 0 -o json --embedded " + directory).split(" "));

        assertThat(figures.get("first_ms").asDouble())
                .isGreaterThan(figures.get("broker_ms").asDouble());
        assertThat(figures.get("all_ms").asDouble()).isNotNegative();
        assertThat(figures.get("replayed").asLong()).isBetween(0L, 2100L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "produce --linger-ms 0",
                "consume",
                "transactions --producers 8 --partitions 2",
                "latency --rate 500"
            })
    void loadsThroughKafkasClientCountEveryRecord(String load) throws Exception {
        try (var splashdam = Splashdam.inMemory()) {
            JsonNode figures = figures(load, "--bootstrap", splashdam.listen(0));

            assertThat(figures.get("records").asLong()).isEqualTo(500);
            assertThat(figures.get("durability").asString()).isEqualTo("fsync");
            assertThat(Broker.of(splashdam).client().cluster().topics().stream().map(topic -> topic.name()))
                    .as("topics made for a run are removed")
                    .noneMatch(name -> name.startsWith("perf-"));
        }
    }

    private static JsonNode figures(String load, String where, String value) throws Exception {
        JsonNode last = lastLine(Stream.concat(
                        Arrays.stream(load.split(" ")),
                        Stream.of(where, value, "--records", "500", "--warmup", "0", "-o", "json"))
                .toArray(String[]::new));
        assertThat(last.propertyNames()).containsAll(CONTRACT);
        return last;
    }

    static JsonNode lastLine(String... words) throws Exception {
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(
                InputStream.nullInputStream(),
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));

        assertThat(PerfRun.run(terminal, words)).isZero();

        List<String> lines = out.toString(StandardCharsets.UTF_8).lines().toList();
        return new ObjectMapper().readTree(lines.getLast());
    }
}
