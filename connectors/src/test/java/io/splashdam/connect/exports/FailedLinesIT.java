package io.splashdam.connect.exports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.serde.JsonSerde;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that errors and dead letters name the file, the line, the column and the value. */
@Timeout(60)
class FailedLinesIT {
    private static final String HEADER = "id,note,unit_count,created_at\n";
    private static final String TWO_LINES = "a,\"two\nlines\",1,2026-01-01 00:46:40\n";
    private static final String BAD = "b,,lots,2026-01-01 00:46:41\n";

    private static Splashdam splashdam;
    private static String bootstrap;

    @TempDir
    Path temp;

    record Order(String note, long unitCount, LocalDateTime createdAt) {}

    @BeforeAll
    static void open(@TempDir Path data) {
        splashdam = Splashdam.open(data, Map.of("group.initial.rebalance.delay.ms", "0"));
        bootstrap = splashdam.listen(0);
    }

    @AfterAll
    static void close() {
        splashdam.close();
    }

    @Test
    void anUnreadableValueStopsThePipelineWithItsLine() throws IOException {
        PipelineBuilder pipeline = reading(
                "stream",
                HEADER + TWO_LINES + "\n" + BAD,
                builder -> builder.stream("stream", Consumed.of(Order.class))
                        .mapValues(Order::note)
                        .to("notes", Produced.valueSerde(Serdes.String())));

        assertFails(pipeline, "orders.csv line 5", "unit_count", "lots");
    }

    @Test
    void aRowOfATableFailsWithItsOwnLineAndNotInALaterLookup() throws IOException {
        PipelineBuilder pipeline = reading(
                "table",
                HEADER + BAD,
                builder -> builder.table("table", Consumed.of(Order.class), Materialized.as("rows")));

        assertFails(pipeline, "orders.csv line 2", "unit_count", "lots");
    }

    @Test
    void aRowOfAGlobalTableFailsWithItsLine() throws IOException {
        PipelineBuilder pipeline = reading("global", HEADER + BAD, builder -> {
            var rows = builder.globalTable("global", Consumed.of(Order.class), Materialized.as("rows"));
            builder.stream("keys", Consumed.with(Serdes.String(), Serdes.String()))
                    .join(rows, (key, text) -> key, (text, order) -> text)
                    .to("joined", Produced.valueSerde(Serdes.String()));
        });
        Path keys = Files.writeString(temp.resolve("keys.csv"), "id\nb\n");
        pipeline.source("keys", LogFiles.of(keys).as(CsvLines.of("id")));

        assertFails(pipeline, "orders.csv line 2", "unit_count", "lots");
    }

    @Test
    void aFailureBehindARepartitioningNamesTheLine() throws IOException {
        PipelineBuilder pipeline = reading(
                "grouped",
                HEADER + TWO_LINES,
                builder -> builder.stream("grouped", Consumed.of(Order.class))
                        .selectKey((id, order) -> order.note())
                        .groupByKey(Grouped.with(Serdes.String(), JsonSerde.of(Order.class)))
                        .aggregate(
                                () -> 0L,
                                (note, order, sum) -> order.unitCount() / sum,
                                Materialized.with(Serdes.String(), Serdes.Long())));

        assertFails(pipeline.topic("grouped", 2), "orders.csv line 2", "by zero");
    }

    @Test
    void aRowThatThePlannerMovesToTheTaskOfItsKeyKeepsItsLine() throws IOException {
        PipelineBuilder pipeline = reading(
                "moved",
                HEADER + TWO_LINES + BAD,
                builder -> builder.stream("moved", Consumed.of(Order.class))
                        .join(
                                builder.table(
                                        "wider",
                                        Consumed.with(Serdes.String(), Serdes.String()),
                                        Materialized.as("rows")),
                                (order, row) -> order.note())
                        .to("joined-notes", Produced.valueSerde(Serdes.String())));
        Path keys = Files.writeString(temp.resolve("keys.csv"), "id\na\nb\n");
        pipeline.source("wider", LogFiles.of(keys).as(CsvLines.of("id")));

        assertFails(pipeline.topic("moved", 2).topic("wider", 3), "orders.csv line 4", "unit_count", "lots");
    }

    record Sparse(String note, String city, Optional<String> country) {}

    @Test
    void aMissingColumnFailsUnlessItsFieldIsOptional() throws Exception {
        Consumer<StreamsBuilder> copy =
                builder -> builder.stream("sparse", Consumed.of(Sparse.class)).to("copies");
        PipelineBuilder pipeline = reading("sparse", "id,note,city\na,b,\n", copy);
        runBounded(pipeline);
        assertThat(read("copies")).hasSize(1);

        assertFails(
                reading(
                        "narrow",
                        "id,note\na,b\n",
                        builder -> builder.stream("narrow", Consumed.of(Sparse.class))
                                .to("copies")),
                "orders.csv line 2",
                "no column for Sparse.city");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stream", "table", "global"})
    void aRenamedColumnFailsAndCannotBeSkipped(String reader) throws Exception {
        String topic = "renamed-" + reader;
        Path inbox = Files.createDirectory(temp.resolve("inbox"));
        Files.writeString(inbox.resolve("1.csv"), "id,note,city\na,b,Oslo\n");
        PipelineBuilder pipeline = Pipeline.builder(topic)
                .source(topic, DataFiles.feed(inbox).as(CsvLines.of("id")).withSettleMs(0))
                .application("app", builder -> {
                    var rows = Consumed.of(Sparse.class);
                    switch (reader) {
                        case "stream" -> builder.stream(topic, rows).foreach((id, row) -> {});
                        case "table" -> builder.table(topic, rows, Materialized.as("rows"));
                        default -> builder.globalTable(topic, rows, Materialized.as("rows"));
                    }
                });
        runBounded(pipeline);
        Files.writeString(inbox.resolve("2.csv"), "id,note,town\nc,d,Bergen\ne,f,Oslo\n");

        assertFails(pipeline.set("skip", "city"), "2.csv line 2", "Sparse.city, but has id, town", "@JsonAlias");
    }

    record Visit(String page, Instant at) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        renamed  | {"page":"a","time":"2026-03-02T12:00:00Z"} | Visit has no value in at
        old      | {"at":"1969-12-31T23:59:59.999Z"}          | before 1970
        extracted| {"at":"1900-01-01T00:00:00Z"}              | before 1970
        """)
    void aRecordWithoutAValidEventTimeFailsAndCanBeSkipped(String topic, String json, String cause) throws Exception {
        String optional = "{\"at\":\"2026-03-02T12:00:00Z\"}\n";
        Path file = Files.writeString(temp.resolve("visits.json"), optional + json + "\n");
        Consumed<String, Visit> plain = Consumed.of(Visit.class);
        Consumed<String, Visit> visits = topic.equals("extracted")
                ? plain.withTimestampExtractor(
                        (record, previous) -> ((Visit) record.value()).at().toEpochMilli())
                : plain.withEventTime(Visit::at);
        PipelineBuilder pipeline = Pipeline.builder(topic)
                .source(topic, LogFiles.of(file).as(new JsonLines(null)))
                .application("app", builder -> builder.stream(topic, visits).to(topic + "-copies"));

        assertFails(pipeline, "visits.json line 2", cause);

        runBounded(pipeline.set("skip", cause));
        assertThat(read(topic + "-copies")).hasSize(1);
        assertThat(read(topic + "-dead-letters")).map(ConsumerRecord::value).containsExactly(json);
    }

    record Required(@JsonProperty(required = true) String city) {}

    @Test
    void aRenamedJsonFieldFailsIfItIsRequired() throws IOException {
        Path file = Files.writeString(temp.resolve("visits.json"), "{\"city\":null}\n{\"town\":\"Oslo\"}\n");
        PipelineBuilder pipeline = Pipeline.builder("required")
                .source("required", LogFiles.of(file).as(new JsonLines(null)))
                .application(
                        "app",
                        builder -> builder.stream("required", Consumed.of(Required.class))
                                .foreach((id, row) -> {}));

        assertFails(pipeline, "visits.json line 2", "city");
    }

    @Test
    void aMisspelledColumnFailsAtTheFirstRow() throws IOException {
        PipelineBuilder pipeline = reading(
                "misspelled",
                "id,note,ctiy\na,b,Oslo\n",
                builder ->
                        builder.stream("misspelled", Consumed.of(Sparse.class)).foreach((id, row) -> {}));

        assertFails(pipeline, "orders.csv line 2", "no column for Sparse.city, but has ctiy");
    }

    @Test
    void aSinkNamesTheLineOfARecordThatItRejects() throws IOException {
        Path file = Files.writeString(temp.resolve("orders.csv"), HEADER + TWO_LINES + BAD);
        PipelineBuilder pipeline = Pipeline.builder("copy")
                .source("copy", LogFiles.of(file).as(CsvLines.of("id")))
                .sink(
                        "copy",
                        FileSink.into(temp.resolve("out"))
                                .as(FileSink.Format.CSV)
                                .withType("unit_count", "long"));

        assertFails(pipeline, "orders.csv line 4", "unit_count", "lots");
    }

    @Test
    void deadLettersNameTheirLinesAlsoAfterARestartAndResultsDoNot() throws Exception {
        Path inbox = Files.createDirectory(temp.resolve("inbox"));
        Files.writeString(inbox.resolve("day-1.json"), """
                [{"note":"early","unit_count":1,"created_at":"1999-01-01 00:00:00"},

                {"note":"half","unit_count":1.5,"created_at":"2026-01-01 00:00:00"}]
                """);
        PipelineBuilder pipeline = reading("tail", HEADER + TWO_LINES.strip(), FailedLinesIT::copyWithTimes)
                .source(
                        "inbox",
                        DataFiles.feed(inbox)
                                .movingTo(inbox.resolve("done"))
                                .as(new JsonLines(null))
                                .withSettleMs(0))
                .set("deserialization.exception.handler", "continue")
                .set("errors.dead.letter.queue.topic.name", "letters");
        runBounded(pipeline);
        Files.writeString(temp.resolve("orders.csv"), "\n" + BAD, StandardOpenOption.APPEND);
        runBounded(pipeline);

        assertThat(read("letters"))
                .map(letter -> header(letter, "place") + ": " + header(letter, "message"))
                .satisfiesExactly(
                        text -> assertThat(text).isEqualTo("day-1.json line 1: too early"),
                        text -> assertThat(text)
                                .startsWith("day-1.json line 3: ")
                                .contains("unit_count", "1.5"),
                        text -> assertThat(text)
                                .startsWith("orders.csv line 4: ")
                                .contains("unit_count", "lots"));
        assertThat(read("results")).singleElement().satisfies(result -> {
            assertThat(Instant.ofEpochMilli(result.timestamp())).isEqualTo("2025-12-31T23:46:40Z");
            assertThat(result.headers()).noneMatch(header -> new String(header.value(), UTF_8).contains("orders.csv"));
        });
    }

    private static void copyWithTimes(StreamsBuilder builder) {
        Consumed<String, Order> orders =
                Consumed.of(Order.class).withEventTime(FailedLinesIT::checkedTime, ZoneId.of("Europe/Berlin"));
        builder.stream(List.of("tail", "inbox"), orders).to("results");
    }

    private static LocalDateTime checkedTime(Order order) {
        if (order.createdAt().getYear() < 2000) {
            throw new IllegalArgumentException("too early");
        }
        return order.createdAt();
    }

    private PipelineBuilder reading(String topic, String csv, Consumer<StreamsBuilder> topology) throws IOException {
        Path file = Files.writeString(temp.resolve("orders.csv"), csv);
        return Pipeline.builder(topic)
                .source(topic, LogFiles.of(file).as(CsvLines.of("id")))
                .application("app", topology);
    }

    private static void assertFails(PipelineBuilder definition, String... parts) {
        assertThatThrownBy(() -> runBounded(definition)).hasMessageContainingAll(parts);
    }

    private static void runBounded(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(splashdam))) {
            pipeline.run(new RunOptions().closeWindows());
        }
    }

    private static String header(ConsumerRecord<?, ?> letter, String name) {
        return new String(
                letter.headers().lastHeader("__streams.errors." + name).value(), UTF_8);
    }

    /** Reads with Kafka's consumer, which hides no header. */
    private static List<ConsumerRecord<String, String>> read(String topic) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "fetch.max.wait.ms", 10);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            var partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
            return records;
        }
    }
}
