package io.splashdam.connect.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Copies random records of another cluster and compares them, with restarts, new partitions and a topic that is deleted
 * and created again. To repeat a run, use {@code mvn -pl connectors -am verify -Dtest=TopicWalkIT
 *}; the seed is part of the test's name.
 */
class TopicWalkIT {
    private static final int MAX_PARTITIONS = 4;
    private static final ConnectSettings SETTINGS = ConnectSettings.parse(Map.of(
            "commit.max.bytes",
            "3000",
            "commit.interval.ms",
            "10",
            "topic.partitions",
            "4",
            "errors.retry.delay.max.ms",
            "50"));

    @TempDir
    Path temp;

    private final List<List<String>> expected = new ArrayList<>();
    private int written;

    private static String text(
            @Nullable String key, @Nullable String value, long timestampMs, @Nullable String header) {
        return key + "|" + value + "|" + timestampMs + "|" + header;
    }

    /** Creates a new producer, so that it knows the current partitions of the topic. */
    private void write(String bootstrap, Random random, int partitions) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "transactional.id", "writer"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            write(producer, random, partitions);
        }
    }

    private void write(KafkaProducer<String, String> producer, Random random, int partitions) {
        for (int transaction = 0; transaction < 5; transaction++) {
            boolean isAborted = random.nextInt(3) == 0;
            producer.beginTransaction();
            for (int i = random.nextInt(30); i >= 0; i--) {
                int partition = random.nextInt(partitions);
                String key = random.nextInt(4) == 0 ? null : "key-" + random.nextInt(9);
                String value = random.nextInt(5) == 0 ? null : "value-" + written++;
                String header = random.nextInt(3) == 0 ? "header-" + written : null;
                long timestampMs = 1_700_000_000_000L + random.nextInt(1_000_000);
                ProducerRecord<String, String> record =
                        new ProducerRecord<>("there", partition, timestampMs, key, value);
                if (header != null) {
                    record.headers().add("h", header.getBytes(StandardCharsets.UTF_8));
                }
                producer.send(record);
                if (!isAborted) {
                    expected.get(partition).add(text(key, value, timestampMs, header));
                }
            }
            // Without a flush, the client can end the transaction ahead of its records
            // (docs/reference/compatibility.md).
            producer.flush();
            if (isAborted) {
                producer.abortTransaction();
            } else {
                producer.commitTransaction();
            }
        }
    }

    private static List<List<String>> read(String bootstrap) {
        List<List<String>> read = new ArrayList<>();
        for (int partition = 0; partition < MAX_PARTITIONS; partition++) {
            List<String> records = new ArrayList<>();
            read.add(records);
            try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                    Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed"),
                    new StringDeserializer(),
                    new StringDeserializer())) {
                TopicPartition from = new TopicPartition("here", partition);
                consumer.assign(List.of(from));
                consumer.seekToBeginning(List.of(from));
                long end = consumer.endOffsets(List.of(from)).get(from);
                while (consumer.position(from) < end) {
                    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                        var header = record.headers().lastHeader("h");
                        String value = header == null ? null : new String(header.value(), StandardCharsets.UTF_8);
                        records.add(text(record.key(), record.value(), record.timestamp(), value));
                    }
                }
            }
        }
        return read;
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Soak.size(30, 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("scaled")
    void recordsComeOutAsTheyWentIn(long seed) throws Exception {
        Random random = new Random(seed);
        for (int i = 0; i < MAX_PARTITIONS; i++) {
            expected.add(new ArrayList<>());
        }
        try (Splashdam there = Splashdam.open(temp.resolve("there"));
                Splashdam here = Splashdam.open(temp.resolve("here"))) {
            String from = there.listen(0);
            String to = here.listen(0);
            int partitions = 2;
            there.client().createTopicIfAbsent("there", partitions, Map.of());
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", from))) {
                for (int run = 0; run < 4; run++) {
                    try (ConnectRunner copier = new ConnectRunner("copy", Embedded.on(here))) {
                        copier.source(
                                "mirror",
                                "here",
                                new TopicSource(() -> KafkaCluster.at(from, Map.of()), "there"),
                                SETTINGS);
                        write(from, random, partitions);
                        if (run == 1) {
                            partitions = MAX_PARTITIONS;
                            admin.createPartitions(Map.of("there", NewPartitions.increaseTo(partitions)))
                                    .all()
                                    .get();
                            write(from, random, partitions);
                        }
                        if (run > 0) {
                            await().atMost(Duration.ofSeconds(60))
                                    .untilAsserted(() -> assertThat(read(to)).isEqualTo(expected));
                        }
                    }
                    // All records have been copied. The new topic may have fewer or more offsets.
                    if (run == 2) {
                        there.client().deleteTopic("there");
                        there.client().createTopicIfAbsent("there", partitions, Map.of());
                    }
                }
            }
        }
    }
}
