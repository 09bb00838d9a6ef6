package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static io.splashdam.streams.Rig.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.QueryableStoreTypes;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import io.splashdam.streams.state.WindowStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntBinaryOperator;
import java.util.function.ToIntFunction;
import java.util.zip.CRC32;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Producers write 16 keys to 4 partitions for 40 seconds of event time, while an application with default settings counts them in windows
 * of 5 s with a grace period of 1 s. The application processes the records of each second before the next ones are written.
 */
class LaggingProducersIT {
    private static final int SECONDS = 40;
    private static final int KEYS = 16;
    private static final int PARTITIONS = 4;
    private static final int RECORDS = SECONDS * KEYS;

    private final long firstMs = System.currentTimeMillis() - 2 * SECONDS * 1_000;
    private final AtomicInteger received = new AtomicInteger();
    private final Map<Windowed<String>, Long> counts = new ConcurrentHashMap<>();
    private Rig rig;
    private int written;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp, Map.of("group.initial.rebalance.delay.ms", "0"));
        rig.client.createTopic("events", PARTITIONS, Map.of());
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "MEMBER, false"})
    void oneOfFourProducersLagsByTenSeconds(Mode mode, boolean isFinal) throws Exception {
        KafkaStreams app = start(mode, counting(true, isFinal));

        produce(LaggingProducersIT::ofJava, (key, second) -> key % 4 == 0 ? second + 10 : second);

        expectAllCounted(app);
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void onePartitionOfLibrdkafkaStallsForTenSeconds(Mode mode) throws Exception {
        KafkaStreams app = start(mode, counting(false, false));

        produce(LaggingProducersIT::ofLibrdkafka, (key, second) -> {
            boolean isStalled = ofLibrdkafka("k" + key) == 0 && second >= 15 && second < 25;
            return isStalled ? 25 : second;
        });

        expectAllCounted(app);
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "MEMBER, true"})
    void oneRecordIsDatedThirtyMinutesAhead(Mode mode, boolean isFinal) throws Exception {
        KafkaStreams app = start(mode, counting(true, isFinal));
        write(ofJava("k0"), "k0", System.currentTimeMillis() + 1_800_000);
        catchUp(app);
        long nowMs = System.currentTimeMillis();

        for (int key = 0; key < KEYS; key++) {
            write(ofJava("k" + key), "k" + key, nowMs);
        }

        expectAllCounted(app);
    }

    @Test
    void holdSurvivesARestart() throws Exception {
        KafkaStreams first = start(Mode.EMBEDDED, counting(true, false));
        write(ofJava("k0"), "k0", firstMs);
        write(ofJava("k0"), "k0", firstMs + 30_000);
        catchUp(first);
        first.close();
        KafkaStreams second = start(Mode.EMBEDDED, counting(true, false));

        write(ofJava("k0"), "k0", firstMs);

        expectAllCounted(second);
    }

    @Test
    void lateRecordIsReportedWithTheRecordThatHasClosedItsWindow() throws Exception {
        KafkaStreams app = start(Mode.EMBEDDED, counting(false, true));
        write(ofJava("k0"), "k0", firstMs);
        write(ofJava("k0"), "k0", firstMs + 30_000);
        catchUp(app);
        assertThat(counts.values()).containsExactly(1L);

        write(ofJava("k0"), "k0", firstMs);
        catchUp(app);

        assertThat(app.droppedRecords())
                .singleElement()
                .extracting(DroppedRecords::firstExample)
                .asString()
                .endsWith("advanced by the record at topic events, partition " + ofJava("k0") + ", offset 1");
    }

    @Test
    void windowsExpireAlthoughRecordsAreFrom1970OrFromNextYear() throws Exception {
        KafkaStreams app = start(Mode.EMBEDDED, counting(false, true));
        write(ofJava("k0"), "k0", 1_000);
        write(ofJava("k0"), "k0", firstMs + Duration.ofDays(365).toMillis());
        write(ofJava("k0"), "k0", firstMs - Duration.ofHours(1).toMillis());
        write(ofJava("k0"), "k0", firstMs);
        catchUp(app);
        write(ofJava("k0"), "k0", firstMs + 1);
        catchUp(app);

        assertThat(counts).as("the final results of 1970 and of an hour ago").hasSize(2);
        ReadOnlyWindowStore<String, Long> store =
                app.store(StoreQueryParameters.fromNameAndType("counts", QueryableStoreTypes.windowStore()));
        try (KeyValueIterator<Windowed<String>, Long> windows = store.all()) {
            assertThat(windows)
                    .toIterable()
                    .isNotEmpty()
                    .allMatch(each -> each.key.window().end() > firstMs);
        }
    }

    private Consumer<StreamsBuilder> counting(boolean regroups, boolean isFinal) {
        return builder -> {
            KStream<String, String> events = builder.<String, String>stream("events");
            KGroupedStream<String, String> grouped = regroups
                    ? events.selectKey((key, value) -> key + "!")
                            .repartition()
                            .peek((key, value) -> received.incrementAndGet())
                            .groupByKey()
                    : events.peek((key, value) -> received.incrementAndGet()).groupByKey();
            var table = grouped.windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofSeconds(5), Duration.ofSeconds(1)))
                    .count(Materialized.<String, Long, WindowStore<Bytes, byte[]>>as("counts")
                            .withCachingDisabled());
            (isFinal ? table.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())) : table)
                    .toStream()
                    .foreach(counts::put);
        };
    }

    private KafkaStreams start(Mode mode, Consumer<StreamsBuilder> topology) throws InterruptedException {
        KafkaStreams app = rig.start(mode, topology);
        catchUp(app);
        return app;
    }

    /** @param arrival returns the second in which the record of a key and a second is written */
    private void produce(ToIntFunction<String> partitioner, IntBinaryOperator arrival) {
        for (int now = 0; written < RECORDS; now++) {
            for (int second = 0; second < SECONDS; second++) {
                for (int key = 0; key < KEYS; key++) {
                    if (arrival.applyAsInt(key, second) == now) {
                        write(partitioner.applyAsInt("k" + key), "k" + key, firstMs + 1_000L * second);
                    }
                }
            }
            // A new plan processes some records twice.
            eventually(() -> assertThat(received).hasValueGreaterThanOrEqualTo(written));
        }
    }

    private void write(int partition, String key, long timestampMs) {
        rig.lines.write(new TopicPartition("events", partition), key, "v", timestampMs);
        written++;
    }

    private void expectAllCounted(KafkaStreams app) throws InterruptedException {
        assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
        assertThat(app.droppedRecords()).isEmpty();
        assertThat(counts.values().stream().mapToLong(count -> count).sum()).isEqualTo(written);
    }

    private static int ofJava(String key) {
        byte[] bytes = key.getBytes(UTF_8);
        return PartitionHash.partition(bytes, 0, bytes.length, PARTITIONS);
    }

    private static int ofLibrdkafka(String key) {
        CRC32 crc = new CRC32();
        crc.update(key.getBytes(UTF_8));
        return (int) (crc.getValue() % PARTITIONS);
    }
}
