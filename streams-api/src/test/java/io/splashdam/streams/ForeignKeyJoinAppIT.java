package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.state.KeyValueIterator;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A foreign-key join of tables with different partition counts ends, after any changes and a restart, where SQL would. */
class ForeignKeyJoinAppIT {
    @TempDir
    Path temp;

    private final Random random = new Random(7);
    private final Map<String, String> left = new TreeMap<>();
    private final Map<String, String> right = new TreeMap<>();

    private static Topology topology(boolean isLeft) {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> orders = builder.table("orders", Consumed.with(Serdes.String(), Serdes.String()));
        KTable<String, String> customers = builder.table("customers", Consumed.with(Serdes.String(), Serdes.String()));
        Materialized<String, String, StateStore> kept =
                Materialized.<String, String, StateStore>as("kept").withValueSerde(Serdes.String());
        (isLeft
                        ? orders.leftJoin(customers, v -> v, (l, r) -> l + "=" + r, TableJoined.as("fk"), kept)
                        : orders.join(customers, v -> v, (l, r) -> l + "=" + r, TableJoined.as("fk"), kept))
                .toStream()
                .to("out", Produced.with(Serdes.String(), Serdes.String()));
        return builder.build();
    }

    private void change(LocalClient client, int times) {
        for (int i = 0; i < times; i++) {
            boolean isOrder = random.nextBoolean();
            String key = isOrder ? "o" + random.nextInt(40) : "c" + random.nextInt(8);
            String value = random.nextInt(5) == 0 ? null : isOrder ? "c" + random.nextInt(8) : "v" + random.nextInt(99);
            put(client, isOrder ? "orders" : "customers", key, value);
            (isOrder ? left : right).put(key, value);
        }
    }

    private static void put(LocalClient client, String topic, String key, @Nullable String value) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        BatchBuilder builder = new BatchBuilder(1 << 16);
        builder.begin(ByteBuffer.allocate(1024));
        builder.append(1L, bytes, value == null ? null : value.getBytes(StandardCharsets.UTF_8));
        client.append(
                topic, PartitionHash.partition(bytes, 0, bytes.length, client.partitionCount(topic)), builder.build());
    }

    private Map<String, String> expected(boolean isLeft) {
        Map<String, String> joined = new TreeMap<>();
        left.forEach((key, value) -> {
            String other = value == null ? null : right.get(value);
            if (value != null && (isLeft || other != null)) {
                joined.put(key, value + "=" + other);
            }
        });
        return joined;
    }

    private static Map<String, String> written(LocalClient client) {
        Map<String, String> last = new TreeMap<>();
        BatchView view = new BatchView();
        RecordCursor cursor = new RecordCursor();
        for (int partition = 0; partition < client.partitionCount("out"); partition++) {
            try (LocalReader reader = client.reader("out", partition, 0)) {
                while (!reader.isAtEnd()) {
                    ByteBuffer batches = reader.poll(1 << 20, 0);
                    for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
                        cursor.open(view.wrap(batches, at));
                        while (!view.isControl() && cursor.next()) {
                            String key = new String(cursor.record().keyCopy(), StandardCharsets.UTF_8);
                            if (cursor.record().valueBytes() < 0) {
                                last.remove(key);
                            } else {
                                last.put(key, new String(cursor.record().valueCopy(), StandardCharsets.UTF_8));
                            }
                        }
                    }
                }
            }
        }
        return last;
    }

    private static Map<String, String> kept(KafkaStreams app) {
        Map<String, String> all = new TreeMap<>();
        try (KeyValueIterator<String, String> entries =
                app.<String, String>store("kept").all()) {
            entries.forEachRemaining(entry -> all.put(entry.key, entry.value));
        }
        return all;
    }

    @ParameterizedTest
    @CsvSource({"true, LOCAL, 0", "true, TOPIC, 1000000"})
    void endsWhereSqlWould(boolean isLeft, ExchangeMode exchange, long cacheBytes) {
        StreamsConfig config = StreamsConfig.of("fk-app")
                .with("state.dir", temp.resolve("state"))
                .with("commit.interval.ms", 5)
                .with("statestore.cache.max.bytes", cacheBytes)
                .with("exchange", exchange.name());
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopicIfAbsent("orders", 3, Map.of());
            client.createTopicIfAbsent("customers", 2, Map.of());
            client.createTopicIfAbsent("out", 2, Map.of());
            for (int run = 0; run < 2; run++) {
                change(client, 300);
                try (KafkaStreams app = new KafkaStreams(topology(isLeft), config, Embedded.on(splashdam))) {
                    app.start();
                    change(client, 300);
                    await().atMost(Duration.ofSeconds(20)).untilAsserted(() -> {
                        assertThat(app.failure()).isNull();
                        assertThat(written(client)).isEqualTo(expected(isLeft));
                        assertThat(kept(app)).isEqualTo(expected(isLeft));
                    });
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, LOCAL, 1000000", "false, TOPIC, 0"})
    @Tag("soak")
    void endsWhereSqlWouldInFurtherCases(boolean isLeft, ExchangeMode exchange, long cacheBytes) {
        endsWhereSqlWould(isLeft, exchange, cacheBytes);
    }

    /** A row that appears and disappears within one commit must not hide the response to its earlier deletion. */
    @ParameterizedTest
    @ValueSource(booleans = {false})
    void rowsThatComeAndGoLeaveNoResult(boolean isLeft) throws InterruptedException {
        StreamsConfig config = StreamsConfig.of("fk-app")
                .with("state.dir", temp.resolve("state"))
                .with("commit.interval.ms", 5)
                .with("default.timestamp.extractor", Slow.class)
                .with("exchange", "packed");
        // Forcing each of these records to disk would take most of the time.
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"), Map.of("durability", "os"))) {
            LocalClient client = Broker.of(splashdam).client();
            List.of("orders", "customers", "out").forEach(topic -> client.createTopicIfAbsent(topic, 2, Map.of()));
            put(client, "customers", "c", "v");
            for (int i = 0; i < 4_000; i++) {
                put(client, "orders", "o" + (i / 20 + 20), "c");
                put(client, "orders", "o" + (i / 20 + random.nextInt(20)), i % 2 == 0 ? "c" : null);
                if (i % 20 == 19) {
                    put(client, "orders", "o" + i / 20, null);
                }
            }
            IntStream.range(200, 220).forEach(key -> put(client, "orders", "o" + key, null));
        }

        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            LocalClient client = Broker.of(splashdam).client();
            try (KafkaStreams app = new KafkaStreams(topology(isLeft), config, Embedded.on(splashdam))) {
                app.start();
                assertThat(app.awaitCaughtUp(Duration.ofMinutes(2))).isTrue();
            }

            assertThat(written(client)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true})
    @Tag("soak")
    void rowsThatComeAndGoLeaveNoResultInALeftJoin(boolean isLeft) throws InterruptedException {
        rowsThatComeAndGoLeaveNoResult(isLeft);
    }

    /** Spreads the input over many commits. */
    public static final class Slow implements TimestampExtractor {
        @Override
        public long extract(ConsumerRecord<Object, Object> record, long previous) {
            LockSupport.parkNanos(50_000);
            return record.offset();
        }
    }
}
