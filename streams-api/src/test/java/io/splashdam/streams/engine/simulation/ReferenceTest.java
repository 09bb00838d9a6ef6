package io.splashdam.streams.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.simulation.QuietLogging;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.TimeWindows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks the {@link Reference} against plain loops over its input, which is generated in the order of positions. */
@ExtendWith(QuietLogging.class)
class ReferenceTest {
    private static final int SEEDS = 20;
    private static final long WINDOW_MS = 1_000;
    private static final long GRACE_MS = 300;

    @Test
    void windowsCountWhatArrivesBeforeTheyClose() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("orders")
                .groupBy((key, value) -> "all")
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(WINDOW_MS), Duration.ofMillis(GRACE_MS)))
                .withLateRecords("records")
                .count()
                .toStream()
                .map((key, count) -> KeyValue.pair(Long.toString(key.window().start()), count.toString()))
                .to("rows");

        check(builder, (input, records, rows) -> {
            long streamTimeMs = 0;
            for (SourceRecord record : input) {
                long timeMs = record.message().timestampMs();
                long startMs = timeMs - timeMs % WINDOW_MS;
                streamTimeMs = Math.max(streamTimeMs, timeMs);
                if (startMs + WINDOW_MS + GRACE_MS <= streamTimeMs) {
                    records.add("all=" + record.message().valueText() + "@" + timeMs);
                } else {
                    rows.merge(Long.toString(startMs), "1", (count, one) -> Long.toString(Long.parseLong(count) + 1));
                }
            }
        });
    }

    @Test
    void aRecordMeetsTheRowOfItsPositionBehindAnOwnTopic() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>table("prices").toStream().to("own");
        builder.<String, String>stream("orders")
                .selectKey((key, value) -> Values.key(value, 0))
                .leftJoin(builder.<String, String>table("own"), (order, price) -> order + " for " + price)
                .to("records");

        check(builder, (input, records, rows) -> {
            Map<String, String> prices = new HashMap<>();
            for (SourceRecord record : input) {
                Message message = record.message();
                if (record.partition().topic().equals("prices")) {
                    prices.put(message.keyText(), message.valueText());
                } else {
                    String key = Values.key(message.valueText(), 0);
                    records.add(
                            key + "=" + message.valueText() + " for " + prices.get(key) + "@" + message.timestampMs());
                }
            }
        });
    }

    @Test
    void aTableKeepsTheValueWithTheLatestPosition() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("orders")
                .selectKey((key, value) -> Values.key(value, 0))
                .toTable()
                .toStream()
                .to("rows");

        check(
                builder,
                (input, records, rows) -> input.stream()
                        .map(record -> record.message().valueText())
                        .forEach(value -> rows.put(Values.key(value, 0), value)));
    }

    @Test
    void positionsAreOrderedByLogicalTimeWithTablesFirst() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders").to("records");
        builder.table("prices").toStream().to("rows");
        List<SourceRecord> ordered = List.of(
                record("orders", 1, 10, 10),
                record("prices", 2, 30, 30),
                record("orders", 0, 30, 30),
                record("orders", 0, 30, 20),
                record("orders", 1, 30, 30));

        assertThat(Stream.of(2, 3, 0, 4, 1)
                        .map(ordered::get)
                        .sorted(pipeline(builder).orderOfPositions()))
                .containsExactlyElementsOf(ordered);
    }

    private static SourceRecord record(String topic, int partition, long logicalTimeMs, long timestampMs) {
        return new SourceRecord(new TopicPartition(topic, partition), logicalTimeMs, Message.of(timestampMs, "k", "v"));
    }

    /** Computes the expected content of the topics {@code records} and {@code rows}. */
    private interface Loop {
        void run(List<SourceRecord> input, List<String> records, Map<String, String> rows);
    }

    private static void check(StreamsBuilder builder, Loop loop) {
        Pipeline pipeline = pipeline(builder);
        for (int seed = 0; seed < SEEDS; seed++) {
            List<SourceRecord> input = RandomInput.of(pipeline, new Random(seed), false, seed % 3 * 1_000);
            List<String> records = new ArrayList<>();
            Map<String, String> rows = new TreeMap<>();
            loop.run(input, records, rows);

            Map<String, List<String>> found = Reference.run(pipeline, input).lines();

            assertThat(found.get("records")).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(records);
            assertThat(found.get("rows"))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(
                            rows.entrySet().stream().map(Object::toString).toList());
        }
    }

    private static Pipeline pipeline(StreamsBuilder builder) {
        Pipeline pipeline = new Pipeline();
        ProcessorTopology topology = builder.build().snapshot();
        pipeline.applications().put("app", topology);
        List.of("orders", "prices", "own", "records", "rows")
                .forEach(topic -> pipeline.partitions().put(topic, 3));
        pipeline.inputs().putAll(Map.of("orders", Pipeline.Kind.STREAM, "prices", Pipeline.Kind.TABLE));
        pipeline.inputs().keySet().retainAll(topology.sourceTopics());
        pipeline.outputs().putAll(Map.of("records", Pipeline.Kind.STREAM, "rows", Pipeline.Kind.TABLE));
        return pipeline;
    }
}
