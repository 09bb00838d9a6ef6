package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Later operators get each change of a table once and at its place, also if it expires, is joined or is restored. */
class TableChangesIT {
    private final Rig rig;
    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    TableChangesIT(@TempDir Path temp) {
        rig = new Rig(temp);
        List.of("rows", "others").forEach(topic -> rig.client.createTopic(topic, 2, Map.of()));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static Materialized<String, String, KeyValueStore<Bytes, byte[]>> expiring() {
        return Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("expiring")
                .withTtl(Duration.ofSeconds(10));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsDoNotOvertakeMoreDeletionsThanFitIntoTheCache(boolean hasWatermarks) throws Exception {
        rig.lines.writeKeys("rows", 25_000);
        rig.lines.write(new TopicPartition("rows", 0), "a", "first", 20_000);
        rig.lines.write(new TopicPartition("rows", 0), "b", "later", 20_001);
        rig.lines.write(new TopicPartition("rows", 1), "c", "later", 20_002);
        Consumed<String, String> plain = Consumed.<String, String>as("source").withProducerPartitioning();

        catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> builder.stream("rows", hasWatermarks ? plain.withWatermarks(Watermarks.ascending()) : plain)
                        .toTable(expiring())
                        .toStream()
                        .mapValues(value -> "" + value)
                        .repartition(Repartitioned.numberOfPartitions(1))
                        .filter((key, value) -> !value.equals("x"))
                        .to("out"),
                "statestore.cache.max.bytes",
                0));

        List<String> values = rig.lines.values("out");
        assertThat(values.size()).isEqualTo(25_003);
        assertThat(values.indexOf("later")).isEqualTo(25_001);
    }

    @Test
    void rowsExpireAlthoughTheyExceedAnEighthOfTheHeap() throws Exception {
        rig.lines.writeKeys("rows", 10_001);
        rig.lines.write(new TopicPartition("rows", 0), "a", "first", 20_000);
        String large = "x".repeat((int) (Runtime.getRuntime().maxMemory() / 8 / 8_000));

        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.stream(
                                "rows", Consumed.<String, String>as("source").withProducerPartitioning())
                        .mapValues(value -> large)
                        .toTable(expiring().withLoggingDisabled())
                        .toStream()
                        .filter((key, value) -> value == null)
                        .to("out"));

        catchUp(app);
        assertThat(rig.lines.records("out")).isEqualTo(10_001);
    }

    private static KTable<String, String> rows(StreamsBuilder builder) {
        return builder.<String, String>stream("rows")
                .mapValues(value -> value.equals("deleted") ? null : value)
                .toTable();
    }

    private void writeRows() {
        List.of("a", "b", "c", "d").forEach(key -> rig.lines.writeByKey("rows", key, "old", 1));
        List.of("a", "b", "c", "d").forEach(key -> rig.lines.writeByKey("rows", key, "new", 2));
        rig.lines.writeByKey("rows", "a", "deleted", 3);
    }

    private static KTable<String, String> derived(KTable<String, String> rows, String how) {
        return switch (how) {
            case "filter" -> rows.filter((key, value) -> !value.isEmpty());
            case "mapValues" -> rows.mapValues(value -> value);
            default -> rows.mapValues(value -> value, Materialized.as("mapped"));
        };
    }

    private void countByValue(KTable<String, String> table) {
        table.groupBy((key, value) -> KeyValue.pair(value, key))
                .count()
                .toStream()
                .foreach((value, count) -> counts.compute(value, (any, before) -> count == 0 ? null : count));
    }

    @ParameterizedTest
    @CsvSource({"filter, false", "mapValues, false", "store, false", "filter, true", "mapValues, true", "store, true"})
    void joinOfATableWithItselfCountsEachRowOnce(String how, boolean isStored) throws Exception {
        writeRows();

        catchUp(rig.start(Mode.EMBEDDED, builder -> {
            KTable<String, String> rows = rows(builder);
            KTable<String, String> other = derived(rows, how);
            countByValue(
                    isStored
                            ? rows.join(other, String::concat, Materialized.with(Serdes.String(), Serdes.String()))
                            : rows.join(other, String::concat));
        }));

        assertThat(counts).isEqualTo(Map.of("newnew", 3L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"filter", "mapValues", "store"})
    void joinOfATableWithItselfForwardsDeletions(String how) throws Exception {
        writeRows();

        catchUp(rig.start(Mode.EMBEDDED, builder -> {
            KTable<String, String> rows = rows(builder);
            rows.join(derived(rows, how), String::concat)
                    .toStream()
                    .filter((key, value) -> value == null)
                    .mapValues((key, value) -> key)
                    .to("out");
        }));

        assertThat(rig.lines.values("out")).containsOnly("a");
    }

    @Test
    void expiredRowOfAJoinIsSubtractedOnce() throws Exception {
        List.of("a", "b", "c", "d").forEach(key -> rig.lines.writeByKey("others", key, "!", 0));
        rig.lines.writeByKey("rows", "a", "old", 1);
        List.of("b", "c", "d").forEach(key -> rig.lines.writeByKey("rows", key, "old", 9_000));
        rig.lines.writeByKey("rows", "a", "new", 11_000);

        catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> countByValue(
                        rows(builder).join(builder.<String, String>table("others"), String::concat, expiring()))));

        assertThat(counts).isEqualTo(Map.of("old!", 3L, "new!", 1L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"future", "extractor"})
    void versionedTableIsRestoredWithItsTimesDespiteTheOptimization(String cause, @TempDir Path empty)
            throws Exception {
        long futureMs = System.currentTimeMillis() + 1_800_000;
        boolean isFuture = cause.equals("future");
        List<String> keys = List.of("a", "b", "c", "d");
        keys.forEach(key -> rig.lines.writeByKey("rows", key + key, "@9", isFuture ? futureMs : 1));
        keys.forEach(key -> rig.lines.writeByKey("rows", key, "@5", isFuture ? 90 : 500));
        Consumed<String, String> plain = Consumed.as("source");
        Consumer<StreamsBuilder> topology = builder -> builder.<String, String>stream("others")
                .join(
                        builder.table(
                                "rows",
                                isFuture ? plain : plain.withTimestampExtractor((record, previous) -> 0L),
                                Materialized.as(
                                        Stores.persistentVersionedKeyValueStore("prices", Duration.ofMinutes(1)))),
                        String::concat)
                .to("out");
        Properties settings = rig.settings("topology.optimization", "all", "timestamp.ahead.max.ms", 0);
        run(topology, settings);

        keys.forEach(key -> rig.lines.writeByKey("others", key, "order", 100));
        settings.put("state.dir", empty.toString());
        run(topology, settings);

        assertThat(rig.lines.values("out")).hasSize(4).containsOnly("order@5");
    }

    private void run(Consumer<StreamsBuilder> topology, Properties settings) throws InterruptedException {
        StreamsBuilder builder = new StreamsBuilder();
        topology.accept(builder);
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, builder.build(settings), settings)) {
            catchUp(app);
        }
    }
}
