package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies the counts and messages of dropped records, with an input of two partitions. */
class DroppedRecordsIT {
    private static final TimeWindows SECONDS = TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1));

    private final StreamsBuilder builder = new StreamsBuilder();

    @TempDir
    Path directory;

    /** Partition 0 is ahead. Partition 1 follows with two records in order, and one that is late in any case. */
    private final List<List<ProducerRecord<String, String>>> oneAhead = List.of(
            List.of(record(0, 60_000, "a")), List.of(record(1, 1_500, "a"), record(1, 5_000, "a"), record(1, 10, "a")));

    @Test
    void recordsOfAPartitionThatIsBehindAreReportedWithWatermarksAsTheRemedy() throws Exception {
        byValue(Consumed.as("in")).windowedBy(SECONDS).count(Named.as("count"));

        List<DroppedRecords> dropped = run("local", oneAhead);

        assertThat(dropped)
                .extracting(DroppedRecords::operator, DroppedRecords::cause, DroppedRecords::count)
                .containsExactly(tuple("count", Cause.LATE_PARTITION_BEHIND, 2L), tuple("count", Cause.LATE, 1L));
        assertThat(dropped.get(0).toString())
                .startsWith("Operator count count (DroppedRecordsIT.java:")
                .contains(
                        "topic in, partition 1, offset 0, timestamp 1970-01-01T00:00:01.500Z",
                        "window 1970-01-01T00:00:01Z to 1970-01-01T00:00:02Z, stream time 1970-01-01T00:01:00Z",
                        "closed by partition 0 of in",
                        "withWatermarks(Watermarks.outOfOrderness(");
    }

    @Test
    void theRemedyKeepsTheseRecords() throws Exception {
        byValue(Consumed.<String, String>as("in").withWatermarks(Watermarks.outOfOrderness(Duration.ZERO)))
                .windowedBy(SECONDS)
                .count();

        assertThat(run(
                        "local",
                        List.of(
                                oneAhead.get(0),
                                oneAhead.get(1).subList(0, 2),
                                oneAhead.get(1).subList(2, 3))))
                .singleElement()
                .returns(Cause.LATE, DroppedRecords::cause)
                .returns(1L, DroppedRecords::count);
    }

    @Test
    void behindARepartitionTopicTheMessageNamesWatermarksToo() throws Exception {
        byValue(Consumed.as("in")).windowedBy(SECONDS).count();

        assertThat(run("topic", oneAhead))
                .singleElement()
                .asString()
                .contains("3 so far", "exchange=packed", "withWatermarks");
    }

    @Test
    void recordsThatAreOlderThanTheirWholeTableAreReported(@TempDir Path directory) throws Exception {
        try (Rig joining = new Rig(directory)) {
            joining.lines.writeByKey("out", "k", "row", 100);
            LongStream.of(1, 2, 200).forEach(timeMs -> joining.lines.writeByKey("in", "k", "event", timeMs));
            joining.lines.writeByKey("in", "unknown", "event", 300);

            KafkaStreams app = joining.start(
                    Rig.Mode.EMBEDDED, join -> join.stream("in").join(join.table("out"), (event, row) -> row));
            Rig.catchUp(app);

            assertThat(app.droppedRecords())
                    .extracting(DroppedRecords::cause, DroppedRecords::count, DroppedRecords::firstExample)
                    .containsExactly(tuple(
                            Cause.BEFORE_TABLE,
                            2L,
                            "topic in, partition 0, offset 0, timestamp 1970-01-01T00:00:00.001Z"));
        }
    }

    @Test
    void eachOperatorAndCauseHasItsOwnCountAndSavedRecordsHaveNone() throws Exception {
        KGroupedStream<String, String> grouped = builder.<String, String>stream("in")
                .filter((key, value) -> !"secret".equals(value) || Integer.parseInt(value) > 0, Named.as("parse"))
                .groupByKey();
        grouped.windowedBy(SECONDS).withLateRecords("late").count(Named.as("saved"));
        grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(4)).advanceBy(Duration.ofSeconds(1)))
                .count(Named.as("hopping"));
        grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofSeconds(1)))
                .count(Named.as("sessions"));
        grouped.reduce((first, second) -> second, Named.as("last"), Materialized.as("last"));

        List<DroppedRecords> dropped = run(
                "local",
                List.of(List.of(
                        record(0, 10_000, "a"),
                        record(0, 8_000, "a"),
                        record(0, 10_000, null),
                        record(0, 10_000, "secret"))));

        assertThat(dropped)
                .extracting(DroppedRecords::operator, DroppedRecords::cause, DroppedRecords::count)
                .containsExactly(
                        tuple("hopping", Cause.LATE_FOR_SOME_WINDOWS, 1L),
                        tuple("sessions", Cause.LATE, 1L),
                        tuple("last", Cause.NULL_VALUE, 1L),
                        tuple("parse", Cause.HANDLER, 1L));
        assertThat(dropped.toString()).contains("NumberFormatException").doesNotContain("secret");
    }

    private KGroupedStream<String, String> byValue(Consumed<String, String> consumed) {
        return builder.stream("in", consumed).groupBy((key, value) -> value);
    }

    private static ProducerRecord<String, String> record(int partition, long timestampMs, String value) {
        return new ProducerRecord<>("in", partition, timestampMs, "key", value);
    }

    /** Lets the application process each step before the next is written. Returns the counts after its end. */
    private List<DroppedRecords> run(String exchange, List<List<ProducerRecord<String, String>>> steps)
            throws Exception {
        StreamsConfig config = StreamsConfig.of("drops")
                .with("default.key.serde", Serdes.String())
                .with("default.value.serde", Serdes.String())
                .with("processing.exception.handler", "continue")
                .with("create.missing.topics", true)
                .with("late.records.wait.ms", 0)
                .with("exchange", exchange);
        try (Splashdam splashdam = Splashdam.open(directory, Map.of("num.partitions", "2"));
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", splashdam.listen(0)),
                        new StringSerializer(),
                        new StringSerializer())) {
            KafkaStreams app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam));
            try (app) {
                app.start();
                for (List<ProducerRecord<String, String>> step : steps) {
                    step.forEach(producer::send);
                    producer.flush();
                    assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
                }
            }
            return app.droppedRecords();
        }
    }
}
