package io.splashdam.connect.internal.http.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.Soak;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.connect.http.BulkIndex;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.http.HttpTarget;
import io.splashdam.connect.http.SearchServer;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.task.PartitionHash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Writes random records to a server that fails at random, and restarts the connector from time to time. To repeat a
 * run, use {@code mvn -pl connectors -am verify -Dtest=BulkWalkIT}; the seed
 * is part of the test's name.
 */
class BulkWalkIT {
    private static final int PARTITIONS = 3;
    private static final long TIMESTAMP_MS = 1_700_000_000_000L;
    private static final ConnectSettings SETTINGS = ConnectSettings.parse(Map.of(
            "commit.max.bytes", "8000",
            "commit.interval.ms", "5",
            "errors.tolerance", "all",
            "errors.dead.letter.queue.topic.name", "dead",
            "errors.retry.delay.max.ms", "2"));

    @TempDir
    Path temp;

    private static void append(Splashdam splashdam, byte @Nullable [] key, @Nullable String value, int partition) {
        BatchBuilder batch = new BatchBuilder(1 << 20);
        batch.begin(ByteBuffer.allocate(1024));
        batch.append(
                TIMESTAMP_MS,
                key == null ? null : ByteBuffer.wrap(key),
                value == null ? null : ByteBuffer.wrap(value.getBytes(StandardCharsets.UTF_8)),
                List.of());
        Broker.of(splashdam).client().append("rows", partition, batch.build());
    }

    private static byte[] key(Random random) {
        int number = random.nextInt(40);
        return switch (number % 4) {
            case 0 -> ByteBuffer.allocate(8).putLong(number).array();
            case 1 -> ("long-" + "x".repeat(600) + number).getBytes(StandardCharsets.UTF_8);
            case 2 -> ("ключ \"" + number).getBytes(StandardCharsets.UTF_8);
            default -> ("key-" + number).getBytes(StandardCharsets.UTF_8);
        };
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Soak.size(60, 3));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("scaled")
    void theDocumentsAreTheLastValuesOfTheirKeys(long seed) throws Exception {
        Random random = new Random(seed);
        boolean isDataStream = seed % 3 == 0;
        BulkIndex index =
                isDataStream ? new BulkIndex("rows", false, BulkIndex.NullValues.IGNORE, true) : BulkIndex.of("rows");
        Map<String, String> expected = new TreeMap<>();
        int poisoned = 0;
        try (SearchServer server = new SearchServer(new Random(seed));
                Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            splashdam.client().createTopicIfAbsent("rows", PARTITIONS, Map.of());
            HttpTarget target = new HttpTarget(server.url(), Map.of(), random.nextBoolean(), 5_000);
            HttpSink sink = new HttpSink(target, HttpSink.Format.BULK, index, InstantSource.system());
            String topicId = Embedded.on(splashdam).unwrap(LogClient.class).topicId("rows");
            long[] offsets = new long[PARTITIONS];
            for (int run = 0; run < 4; run++) {
                try (ConnectRunner runner = new ConnectRunner("app", Embedded.on(splashdam))) {
                    runner.sink("out", List.of("rows"), sink, SETTINGS);
                    for (int i = 0; i < 150; i++) {
                        byte[] key = random.nextInt(10) == 0 ? null : key(random);
                        boolean isPoisoned = random.nextInt(30) == 0;
                        String value = random.nextInt(5) == 0
                                ? null
                                : "{\"n\":" + run + "." + i + (isPoisoned ? ",\"poison\":1" : "")
                                        + ",\"@timestamp\":\"2026-01-01\"}";
                        int partition = key == null
                                ? random.nextInt(PARTITIONS)
                                : PartitionHash.partition(key, 0, key.length, PARTITIONS);
                        append(splashdam, key, value, partition);
                        String id = key == null || isDataStream
                                ? new SinkRecord(
                                                new TopicPartition("rows", partition),
                                                offsets[partition],
                                                TIMESTAMP_MS,
                                                key,
                                                value == null ? null : value.getBytes(StandardCharsets.UTF_8),
                                                List.of(),
                                                topicId)
                                        .id()
                                : DocumentId.of(key);
                        offsets[partition]++;
                        if (value == null) {
                            expected.remove(id);
                        } else if (isPoisoned) {
                            poisoned++;
                        } else {
                            expected.put(id, value);
                        }
                    }
                    if (run == 3) {
                        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
                            assertThat(runner.status("out").error()).isNull();
                            assertThat(runner.isWritten()).isTrue();
                        });
                    }
                }
            }
            assertThat(server.documents()).isEqualTo(expected);
            List<Long> dead = new ArrayList<>();
            dead.add(splashdam.client().endOffset("dead", 0));
            assertThat(dead.get(0)).isGreaterThanOrEqualTo(poisoned);
        }
    }
}
