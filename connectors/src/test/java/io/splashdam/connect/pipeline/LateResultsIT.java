package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.SessionWindows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The second run gets a record that would have changed a result of the first one (docs/internals/design/time.md). An
 * input such as {@code a@12:00} is an order with the key a, and {@code a$12:10} is its payment.
 */
@Timeout(120)
class LateResultsIT {
    private static final Duration SIZE = Duration.ofMinutes(30);
    private static final JoinWindows NEAR = JoinWindows.ofTimeDifferenceWithNoGrace(SIZE);

    @TempDir
    private Path directory;

    record Event(String name, Instant at) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # operator  | first run       | second run | results of SQL that are final
        leftJoin    | a@12:00 b@12:35 | a$12:10    | a@12:00+a$12:10
        outerJoin   | a$12:00 b@12:35 | a@12:10    | a@12:10+a$12:00
        sessions    | a@12:00 b@12:35 | a@12:10    | ''
        deduplicate | a@12:00 b@13:05 | a@12:10    | a@12:00 b@13:05
        """)
    void recordIsReportedAndAReplayGivesTheResultsOfSql(String operator, String first, String second, String results)
            throws Exception {
        run(pipeline(operator), first);

        assertThatThrownBy(() -> run(pipeline(operator), second))
                .isInstanceOf(PipelineException.class)
                .hasMessageContainingAll("after a result that they could have changed", "T12:10:00Z");

        assertThat(run(pipeline(operator).recalculateOnChange(), "")).isEqualTo(results);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # operator  | first run       | second run      | results
        join        | a@12:00 b@13:00 | a$12:30         | a@12:00+a$12:30
        leftJoin    | a@12:00 b@12:35 | b$12:10 c$12:10 | a@12:00+null b@12:35+b$12:10
        sessions    | a@12:00 b@12:35 | b@12:10 c@12:10 | a@12:00
        deduplicate | a@12:00 b@12:35 | a@12:10 c@12:10 | a@12:00 b@12:35 c@12:10
        """)
    void recordThatChangesNoReleasedResultIsNotReported(String operator, String first, String second, String results)
            throws Exception {
        run(pipeline(operator), first);

        assertThat(run(pipeline(operator), second)).isEqualTo(results);
    }

    @ParameterizedTest
    @CsvSource({"a@12:31", "a@13:00", "a@13:01"})
    void newSessionAfterARunThatHasClosedAllWindowsIsNotReported(String second) throws Exception {
        append("a@12:00");
        try (var log = openLog();
                var pipeline = pipeline("sessions").build(Embedded.on(log))) {
            pipeline.run(new RunOptions().closeWindows());
        }

        assertThat(run(pipeline("sessions"), second)).isEqualTo("a@12:00");
    }

    private PipelineBuilder pipeline(String operator) {
        return Pipeline.builder("shop")
                .source(
                        "orders",
                        DataFiles.feed(directory.resolve("orders.csv")).as(CsvLines.of("id")))
                .source(
                        "payments",
                        DataFiles.feed(directory.resolve("payments.csv")).as(CsvLines.of("id")))
                .application(
                        "app",
                        builder -> results(builder.withTypes(Event.class), operator)
                                .to("results"));
    }

    private static KStream<String, String> results(StreamsBuilder builder, String operator) {
        KStream<String, String> orders = names(builder, "orders");
        KStream<String, String> payments = names(builder, "payments");
        return switch (operator) {
            case "join" -> orders.join(payments, (order, payment) -> order + "+" + payment, NEAR);
            case "leftJoin" -> orders.leftJoin(payments, (order, payment) -> order + "+" + payment, NEAR);
            case "outerJoin" -> orders.outerJoin(payments, (order, payment) -> order + "+" + payment, NEAR);
            case "deduplicate" -> orders.merge(payments).deduplicate(SIZE);
            default ->
                orders.merge(payments)
                        .groupByKey()
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(SIZE))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .reduce(String::concat)
                        .toStream((session, names) -> session.key());
        };
    }

    private static KStream<String, String> names(StreamsBuilder builder, String topic) {
        return builder.stream(topic, Consumed.of(Event.class).withEventTime(Event::at))
                .mapValues(Event::name);
    }

    /** Adds input, and runs the pipeline. Expects no report, and returns the results of all runs. */
    private String run(PipelineBuilder definition, String input) throws Exception {
        append(input);
        try (var log = openLog();
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.run();
            assertThat(pipeline.app().droppedRecords()).isEmpty();
            List<String> results = new ArrayList<>();
            TopicReader.forEach(log, "results", Serdes.String(), Serdes.String(), (key, value) -> results.add(value));
            return String.join(" ", results.stream().sorted().toList());
        }
    }

    private void append(String input) throws IOException {
        append(directory.resolve("orders.csv"), input, "@");
        append(directory.resolve("payments.csv"), input, "$");
    }

    private static void append(Path file, String input, String kind) throws IOException {
        StringBuilder lines = new StringBuilder(Files.exists(file) ? "" : "id,name,at\n");
        for (String name : input.split(" ", -1)) {
            if (name.contains(kind)) {
                lines.append(name.charAt(0) + "," + name + ",2026-03-02T" + name.substring(2) + ":00Z\n");
            }
        }
        Files.writeString(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private Splashdam openLog() throws IOException {
        return Splashdam.open(directory.resolve("data"));
    }
}
