package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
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
        return builder -> {
            KStream<String, String> in = builder.stream("wide");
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
        run(mode, counts(!isAdded));

        assertThatThrownBy(() -> run(mode, counts(isAdded)))
                .hasMessageContainingAll("counts", "producers of wide", "mapValues");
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
