package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.state.KeyValueStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Later operators get each change of a table once and at its place, also if it expires, is joined or is restored. */
class TableChangesIT {
    private final Rig rig;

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
        Consumed<String, String> plain = Consumed.as("source");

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
    void deletionsThatDoNotFitIntoTheHeapStopTheApplication() throws Exception {
        rig.lines.writeKeys("rows", 10_001);
        rig.lines.write(new TopicPartition("rows", 0), "a", "first", 20_000);
        String large = "x".repeat((int) (Runtime.getRuntime().maxMemory() / 8 / 8_000));

        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream("rows")
                        .mapValues(value -> large)
                        .toTable(expiring().withLoggingDisabled())
                        .toStream()
                        .filter((key, value) -> value == null)
                        .to("out"),
                "processing.exception.handler",
                LogAndContinueProcessingExceptionHandler.class);

        assertThat(Rig.failureOf(app)).hasMessageContainingAll("store expiring", "Increase -Xmx");
        assertThat(rig.lines.records("out")).isZero();
    }
}
