package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.state.WindowStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes that leave the stores as they are, but not where keys go, what is emitted, or what time it is. */
class ChangedMeaningIT {
    private final Rig rig;

    ChangedMeaningIT(@TempDir Path temp) {
        rig = new Rig(temp);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void run(Mode mode, Consumer<StreamsBuilder> topology) throws InterruptedException {
        try (KafkaStreams app = rig.start(mode, topology)) {
            Rig.catchUp(app);
        }
    }

    private static Consumer<StreamsBuilder> counts(boolean hasMap) {
        return counts(hasMap, Consumed.with(null, null));
    }

    private static Consumed<String, String> ofProducers() {
        return Consumed.<String, String>with(null, null).withProducerPartitioning();
    }

    private static Consumer<StreamsBuilder> counts(boolean hasMap, Consumed<String, String> consumed) {
        return builder -> {
            KStream<String, String> in = builder.stream("wide", consumed);
            (hasMap ? in.map(KeyValue::pair) : in)
                    .groupByKey()
                    .count(Materialized.as("counts"))
                    .toStream()
                    .mapValues(count -> "" + count)
                    .to("out");
        };
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, true", "EMBEDDED, false", "MEMBER, true"})
    void repartitioningMustNotMoveTheKeysOfAnotherProducer(Mode mode, boolean isAdded) throws Exception {
        rig.client.createTopic("wide", 4, Map.of());
        IntStream.range(0, 100).forEach(key -> writeByCrc(rig, "wide", 4, "k" + key, "v", 1));
        run(mode, counts(!isAdded, ofProducers()));

        assertThatThrownBy(() -> run(mode, counts(isAdded, ofProducers())))
                .hasMessageContainingAll("counts", "producers of wide", "mapValues");
    }

    @Test
    void repartitioningMayComeAndGoBeforeAStoreWithItsOwnPartitioning() throws Exception {
        rig.client.createTopic("wide", 4, Map.of());

        for (boolean hasMap : List.of(false, true, false)) {
            IntStream.range(0, 100).forEach(key -> writeByCrc(rig, "wide", 4, "k" + key, "v", 1));
            run(Mode.EMBEDDED, counts(hasMap));
        }

        assertThat(rig.lines.values("out")).filteredOn("3"::equals).hasSize(100);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true", "true, true"})
    void aPatternOrAnEmptiedTopicIsJudgedToo(boolean isPattern, boolean isEmptied) throws Exception {
        for (String topic : List.of("hashed", "other")) {
            rig.client.createTopic(topic, 4, Map.of());
        }
        IntStream.range(0, 100).forEach(key -> rig.lines.writeByKey("hashed", "k" + key, "v", 1));
        IntStream.range(0, 100).forEach(key -> writeByCrc(rig, "other", 4, "k" + key, "v", 1));
        Function<Set<String>, Consumer<StreamsBuilder>> withMaps = mapped -> builder -> {
            for (String topic : List.of("hashed", "other")) {
                KStream<String, String> in = isPattern
                        ? builder.stream(Pattern.compile(topic + "[0-9]*"), ofProducers())
                        : builder.stream(topic, ofProducers());
                (mapped.contains(topic) ? in.map(KeyValue::pair) : in)
                        .groupByKey()
                        .count(Materialized.as(topic));
            }
        };
        run(Mode.EMBEDDED, withMaps.apply(Set.of()));
        for (int partition = 0; isEmptied && partition < 4; partition++) {
            for (String topic : List.of("hashed", "other")) {
                rig.client
                        .deleteRecordsBefore(topic, partition, rig.client.endOffset(topic, partition))
                        .join();
            }
        }

        run(Mode.EMBEDDED, withMaps.apply(Set.of("hashed")));
        assertThatThrownBy(() -> run(Mode.EMBEDDED, withMaps.apply(Set.of("hashed", "other"))))
                .hasMessageContainingAll("store other", "partitioning");
    }

    @Test
    void delayedRecordsMustNotSkipTheirRepartitioning() throws Exception {
        rig.client.createTopic("wide", 4, Map.of());
        IntStream.range(0, 20).forEach(key -> rig.lines.writeByKey("wide", "k" + key, "v", 1));
        Function<Boolean, Consumer<StreamsBuilder>> topology = isFirst -> builder -> {
            KStream<String, String> in = builder.<String, String>stream("wide").selectKey((key, value) -> value);
            UnaryOperator<KStream<String, String>> delay =
                    stream -> stream.delayUntil((key, value) -> Instant.now().plusSeconds(3_600), Held.as("wait"));
            Repartitioned<String, String> how = Repartitioned.as("by-value");
            (isFirst ? delay.apply(in).repartition(how) : delay.apply(in.repartition(how)))
                    .groupByKey()
                    .count(Materialized.as("counts"));
        };
        run(Mode.EMBEDDED, topology.apply(true));

        assertThatThrownBy(() -> run(Mode.EMBEDDED, topology.apply(false)))
                .hasMessageContainingAll("wait-store", "partitioning");
    }

    /** The run in between has no records, and must pass the times on. */
    @ParameterizedTest
    @CsvSource({"EMBEDDED, true", "EMBEDDED, false", "MEMBER, true", "MEMBER, false"})
    void windowsStayClosedAndEmittedInAnotherTask(Mode mode, boolean isAdded) throws Exception {
        Function<Boolean, Consumer<StreamsBuilder>> topology = hasMap -> builder -> {
            KStream<String, String> in = builder.stream("in");
            (hasMap ? in.map(KeyValue::pair) : in)
                    .groupByKey()
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1)))
                    .emitStrategy(EmitStrategy.onWindowClose())
                    .reduce(
                            String::concat,
                            Materialized.<String, String, WindowStore<Bytes, byte[]>>as("seconds")
                                    .withRetention(Duration.ofDays(1)))
                    .toStream((key, value) -> key.key())
                    .to("out");
        };
        rig.lines.writeByKey("in", "k", "a", 1);
        rig.lines.writeByKey("in", "k", "b", 5_000);
        run(mode, topology.apply(!isAdded));
        run(mode, topology.apply(isAdded));

        rig.lines.writeByKey("in", "k", "late", 2);
        rig.lines.writeByKey("in", "k", "c", 9_000);
        run(mode, topology.apply(isAdded));

        assertThat(rig.lines.values("out")).containsExactly("a", "b");
    }

    @Test
    void aCachedWindowHasNoOldValueBeforeItsFirstRecord() throws Exception {
        rig.lines.writeByKey("in", "k", "a", 1);
        run(
                Mode.EMBEDDED,
                builder -> builder.stream(
                                "in", Consumed.<String, String>as("in").withWatermarks(Watermarks.ascending()))
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1)))
                        .count()
                        .groupBy(
                                (window, count) -> KeyValue.pair("windows", "one"),
                                Grouped.with(Serdes.String(), Serdes.String()))
                        .count()
                        .toStream()
                        .mapValues(count -> "" + count)
                        .to("out"));

        assertThat(rig.lines.values("out")).containsExactly("1");
    }

    /** Partitions as librdkafka does. */
    static void writeByCrc(Rig rig, String topic, int partitions, String key, String value, long timeMs) {
        CRC32 crc = new CRC32();
        crc.update(key.getBytes(StandardCharsets.UTF_8));
        rig.lines.write(new TopicPartition(topic, (int) (crc.getValue() % partitions)), key, value, timeMs);
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, true", "MEMBER, false"})
    void repartitioningMayChangeIfTheProducerHashesAlike(Mode mode, boolean isAdded) throws Exception {
        rig.client.createTopic("wide", 4, Map.of());
        for (boolean hasMap : List.of(!isAdded, isAdded)) {
            IntStream.range(0, 100).forEach(key -> rig.lines.writeByKey("wide", "k" + key, "v", 1));
            run(mode, counts(hasMap));
        }

        assertThat(rig.lines.values("out")).filteredOn("2"::equals).hasSize(100);
    }

    private static Consumer<StreamsBuilder> minutes(Consumed<String, String> consumed) {
        return builder -> builder.stream("in", consumed)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .reduce(String::concat)
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                .toStream((key, value) -> key.key())
                .to("out");
    }

    @Test
    void watermarksDoNotOpenClosedWindowsAgain() throws Exception {
        Consumed<String, String> plain = Consumed.as("in");
        var withWatermarks = minutes(plain.withWatermarks(Watermarks.outOfOrderness(Duration.ofHours(1))));
        rig.lines.writeByKey("in", "k", "a", 1);
        rig.lines.writeByKey("in", "k", "b", 600_000);
        run(Mode.EMBEDDED, minutes(plain));
        run(Mode.EMBEDDED, withWatermarks);

        rig.lines.writeByKey("in", "k", "late", 2);
        rig.lines.writeByKey("in", "k", "c", 9_000_000);
        run(Mode.EMBEDDED, withWatermarks);

        assertThat(rig.lines.values("out")).containsExactly("a", "b");
    }
}
