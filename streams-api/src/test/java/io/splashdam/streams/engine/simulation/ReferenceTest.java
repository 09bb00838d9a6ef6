package io.splashdam.streams.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.simulation.QuietLogging;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.state.Stores;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the {@link Reference} against SQL. The database gets partitions, offsets and timestamps, and derives the order. */
@ExtendWith(QuietLogging.class)
class ReferenceTest {
    private static final int SEEDS = Integer.getInteger("reference.seeds", 12);
    private static final int PARTITIONS = 3;

    /** The rule of docs/guides/time.md. {@code task} is the partition of {@code new_key}. */
    private static final String ORDERED = """
            WITH timed AS (SELECT *, MAX(ts) OVER (PARTITION BY topic, part ORDER BY log_offset) AS logical FROM log),
            placed AS (SELECT *, ROW_NUMBER() OVER (ORDER BY logical, topic <> 'prices', part, log_offset) AS place FROM timed),
            orders AS (SELECT * FROM placed WHERE topic = 'orders'),
            prices AS (SELECT * FROM placed WHERE topic = 'prices')
            """;

    private final StreamsBuilder builder = new StreamsBuilder();

    @ParameterizedTest
    @ValueSource(ints = {1_000, 500})
    void windowsCountWhatArrivesBeforeTheyClose(int advanceMs) throws SQLException {
        ordersWithNewKeys()
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(1_000), Duration.ofMillis(300))
                        .advanceBy(Duration.ofMillis(advanceMs)))
                .withLateRecords("records")
                .count()
                .toStream()
                .map((key, count) ->
                        KeyValue.pair(key.key() + "/" + key.window().start(), count.toString()))
                .to("rows");
        String admitted = """
                , clocked AS (SELECT *, MAX(ts) OVER (PARTITION BY task ORDER BY place) AS stream_time FROM orders),
                windows AS (SELECT *, (ts / %1$d - column1) * %1$d AS start FROM clocked, (VALUES (0), (1))),
                admitted AS (SELECT * FROM windows WHERE ts < start + 1000 AND stream_time < start + 1000 + 300)
                """.formatted(advanceMs);

        check(
                "rows",
                admitted + "SELECT new_key || '/' || start || '=' || COUNT(*) FROM admitted GROUP BY new_key, start");
        check("records", admitted + """
                SELECT new_key || '=' || value || '@' || ts FROM orders WHERE place NOT IN (SELECT place FROM admitted)
                """);
    }

    @Test
    void aRecordMeetsTheRowOfItsPositionBehindAnOwnTopic() throws SQLException {
        builder.table("prices").toStream().to("own");
        ordersWithNewKeys()
                .leftJoin(builder.<String, String>table("own"), (order, price) -> order + " for " + price)
                .to("records");

        check("records", priced("p.place < o.place ORDER BY p.place DESC"));
    }

    @Test
    void aRecordMeetsTheVersionOfItsTimestamp() throws SQLException {
        var versions = Stores.persistentVersionedKeyValueStore("versions", Duration.ofHours(1));
        ordersWithNewKeys()
                .leftJoin(
                        builder.table("prices", Materialized.<String, String>as(versions)),
                        (order, price) -> order + " for " + price)
                .to("records");

        check("records", priced("p.place < o.place AND p.ts <= o.ts ORDER BY p.ts DESC, p.place DESC"));
    }

    private static String priced(String choice) {
        return """
                SELECT new_key || '=' || value || ' for '
                    || COALESCE((SELECT p.value FROM prices p WHERE p.key = o.new_key AND %s LIMIT 1), 'null') || '@' || ts
                FROM orders o
                """.formatted(choice);
    }

    @Test
    void aTableKeepsTheValueWithTheLatestPosition() throws SQLException {
        ordersWithNewKeys().toTable().toStream().to("rows");

        check("rows", """
                SELECT new_key || '=' || value FROM orders WHERE place IN (SELECT MAX(place) FROM orders GROUP BY new_key)
                """);
    }

    @Test
    void positionsAreOrderedByLogicalTimeWithTablesFirst() {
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

    private KStream<String, String> ordersWithNewKeys() {
        return builder.<String, String>stream("orders").selectKey((key, value) -> Values.key(value, 0));
    }

    private void check(String topic, String query) throws SQLException {
        Pipeline pipeline = pipeline(builder);
        int lines = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            // Neither side is given the order among the partitions.
            List<SourceRecord> input = RandomInput.of(pipeline, new Random(seed), false, seed % 4 * 1_500).stream()
                    .sorted(Comparator.comparing(
                                    (SourceRecord record) -> -record.partition().partition())
                            .thenComparing(record -> record.partition().topic()))
                    .toList();
            List<String> expected = select(input, query);

            assertThat(Reference.run(pipeline, input).lines().get(topic))
                    .as("%s of seed %d", topic, seed)
                    .containsExactlyInAnyOrderElementsOf(expected);
            lines += expected.size();
        }
        assertThat(lines).as("the lines of %s", topic).isPositive();
    }

    private static List<String> select(List<SourceRecord> input, String query) throws SQLException {
        try (Connection database = DriverManager.getConnection("jdbc:sqlite::memory:");
                Statement statement = database.createStatement()) {
            statement.execute(
                    "CREATE TABLE log (log_offset INTEGER PRIMARY KEY, topic, part, ts, key, value, new_key, task)");
            for (SourceRecord record : input) {
                Message message = record.message();
                String newKey = Values.key(message.valueText(), 0);
                statement.execute("INSERT INTO log VALUES (NULL, '%s', %d, %d, '%s', NULLIF('%s', 'null'), '%s', %d)"
                        .formatted(
                                record.partition().topic(),
                                record.partition().partition(),
                                message.timestampMs(),
                                message.keyText(),
                                message.valueText(),
                                newKey,
                                Utils.toPositive(Utils.murmur2(newKey.getBytes(StandardCharsets.UTF_8))) % PARTITIONS));
            }
            List<String> lines = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery(ORDERED + query)) {
                while (rows.next()) {
                    lines.add(rows.getString(1));
                }
            }
            return lines;
        }
    }

    private static Pipeline pipeline(StreamsBuilder builder) {
        Pipeline pipeline = new Pipeline();
        ProcessorTopology topology =
                builder.build().unwrap(ProcessorTopology.class).immutableCopy();
        pipeline.applications().put("app", topology);
        List.of("orders", "prices", "own", "records", "rows")
                .forEach(topic -> pipeline.partitions().put(topic, PARTITIONS));
        pipeline.inputs().putAll(Map.of("orders", Pipeline.Kind.STREAM, "prices", Pipeline.Kind.TABLE));
        pipeline.inputs().keySet().retainAll(topology.sourceTopics());
        pipeline.outputs().putAll(Map.of("records", Pipeline.Kind.STREAM, "rows", Pipeline.Kind.TABLE));
        return pipeline;
    }
}
