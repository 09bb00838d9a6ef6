package io.splashdam.pipeline.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.TimeWindows;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs pipelines with {@code --look}. The topic {@code in} gets a record for each of the keys k0 to k23. */
class LookIT extends SavedStateFixture {
    private String errors = "";
    private String address = "";

    @Test
    void printsTheFirstRecordsWithTheirOutputsAndReasons() {
        write("a b", 5);
        PipelineBuilder program = pipeline(builder -> in(builder)
                .filter((key, value) -> !key.equals("k1"))
                .flatMapValues(value -> List.of(value.split(" ")), Named.as("words"))
                .to("out"));

        String text = run(program, 0, "--look", "filter", "--look", "words");

        assertThat(text).containsPattern("filter \\(LookIT.java:\\d+\\)\\R").contains("""
                  in  key=k0 value=a b time=1970-01-01T00:00:00.005Z origin=in-0@0
                   -> unchanged
                  in  key=k1 value=a b time=1970-01-01T00:00:00.005Z origin=in-0@1
                      (filtered out)
                """, """
                  in  key=k2 value=a b time=1970-01-01T00:00:00.005Z origin=in-0@2
                   -> key=k2 value=a time=1970-01-01T00:00:00.005Z origin=in-0@2
                   -> key=k2 value=b time=1970-01-01T00:00:00.005Z origin=in-0@2
                """);
        assertThat(text.lines().filter(line -> line.startsWith("  in "))).hasSize(2 * 20);
        assertThat(values("out")).hasSize(2 * (KEYS - 1));

        run(program, 0, "--look", "words");
        assertThat(errors).contains("No record has reached flatMapValues words (LookIT.java:");
    }

    @Test
    void showsWindowsAndDropsAroundARepartitioning() throws IOException {
        write("a", 5);
        PipelineBuilder program = pipeline(builder -> in(builder)
                .groupBy((key, value) -> key.equals("k0") ? null : value)
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count(Materialized.as("counts"))
                .toStream()
                .foreach((key, count) -> {}));

        List<JsonNode> entries = entries(run(program, 0, "--look", "counts", "--close-windows", "-o", "json"));

        assertThat(entries).anySatisfy(entry -> {
            assertThat(entry.get("reason").asString()).isEqualTo("null_key");
            assertThat(entry.at("/input/origin").asString()).isEqualTo("in-0@0");
        });
        assertThat(entries).anySatisfy(entry -> {
            assertThat(entry.at("/outputs/0/key").asString()).isEqualTo("a");
            assertThat(entry.at("/outputs/0/window/end_ms").asLong()).isEqualTo(60_000);
        });
    }

    @Test
    void showsWhatAJoinDropsAndWhatASinkWrites() throws IOException {
        broker.client().createTopic("names", 1, Map.of());
        try (var writer = TopicWriter.of(broker, "names", TEXT, TEXT)) {
            writer.write("k1", "ann", 1);
        }
        write("a", 5);
        PipelineBuilder program = pipeline(builder -> in(builder)
                .join(builder.table("names"), (String value, Object name) -> value + name)
                .to("out"));

        List<JsonNode> entries = entries(run(program, 0, "--look", "join", "--look", "to out", "-o", "json"));

        assertThat(entries.stream().map(LookIT::outcome)).contains("k0 a no_partner", "k1 a aann", "k1 aann aann");
    }

    @Test
    void aReleasedRecordIsNoOutputOfTheRecordThatReleasesIt() throws IOException {
        broker.client().createTopic("other", 1, Map.of());
        try (var writer = TopicWriter.of(broker, "in", TEXT, TEXT)) {
            writer.write("early", "a", 5);
            writer.write("late", "b", 60_000);
        }
        PipelineBuilder program = pipeline(builder -> in(builder)
                        .leftJoin(
                                builder.<String, String>stream("other"),
                                (left, right) -> left + right,
                                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(1)))
                        .to("out"))
                .set("processing.order", "arrival");

        List<JsonNode> entries = entries(run(program, 0, "--look", "leftJoin", "--close-windows", "-o", "json"));

        assertThat(entries)
                .filteredOn(entry -> !entry.get("outputs").isEmpty())
                .hasSize(2)
                .allSatisfy(entry -> {
                    assertThat(entry.hasNonNull("input")).isFalse();
                    assertThat(entry.get("reason").asString()).isEqualTo("kept_no_partner");
                });
    }

    @Test
    void showsTheRecordThatEndsARun() {
        write("a", 5);
        PipelineBuilder program = pipeline(builder ->
                in(builder).mapValues(value -> "" + Integer.parseInt(value)).to("out"));

        assertThat(run(program, 1, "--look", "mapValues"))
                .contains("in  key=k0 value=a", "(failed: java.lang.NumberFormatException");
    }

    @Test
    void anUnknownStepIsRefusedWithTheExistingOnes() {
        write("a", 5);
        run(pipeline(builder -> concat(in(builder))), 2, "--look", "filter");

        assertThat(errors).contains("--look filter: there is no such step", "stream in (", "reduce all (", "to out (");
    }

    private static String outcome(JsonNode entry) {
        return entry.at("/input/key").asString() + " "
                + entry.at("/input/value").asString() + " "
                + entry.at("/outputs/0/value").asString() + entry.get("reason").asString();
    }

    /** The last line is the summary. */
    private static List<JsonNode> entries(String output) throws IOException {
        List<JsonNode> entries = new ArrayList<>();
        List<String> lines = output.lines().toList();
        for (String line : lines.subList(0, lines.size() - 1)) {
            entries.add(new ObjectMapper().readTree(line).get("look"));
        }
        return entries;
    }

    private String run(PipelineBuilder program, int exitCode, String... options) {
        address = address.isEmpty() ? broker.listen(0) : address;
        List<String> args = new ArrayList<>(List.of("run", "--bootstrap", address));
        args.addAll(List.of(options));
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int actual = program.execute(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                args.toArray(String[]::new));
        errors = err.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(errors).isEqualTo(exitCode);
        return out.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }
}
