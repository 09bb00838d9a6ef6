package io.splashdam.server.unruly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Writes to many more partitions than the number of files that the process may open. */
@Timeout(180)
@DisabledOnOs(OS.WINDOWS)
class FileHandlesIT {
    private static final int PARTITIONS = 300;
    private static final int ROUNDS = 3;

    @TempDir
    Path directory;

    @Test
    void allPartitionsAreWrittenAndTheLimitIsLoggedOnce() throws Exception {
        try (LimitedBroker broker = LimitedBroker.start(directory, "-n 220", "journal.bytes=8mb")) {
            createTopic(broker);
            try (var producer = producer(broker)) {
                for (int round = 0; round < ROUNDS; round++) {
                    writeToEveryPartition(producer);
                }
            }
            assertThat(broker.output())
                    .containsOnlyOnce("segment files are written at the same time")
                    .doesNotContain("Too many open files", "ERROR");
            assertThat(broker.output().lines().count()).isLessThan(100);
        }
        try (LimitedBroker broker = LimitedBroker.start(directory, "-n 220", "journal.bytes=8mb")) {
            assertThat(broker.output()).containsOnlyOnce("event=files.limited partitions=" + PARTITIONS);
            assertThat(ends(broker).values()).hasSize(PARTITIONS).containsOnly((long) ROUNDS);
        }
    }

    @Test
    void tooLowLimitFailsTheStartWithARemedy() {
        assertThatThrownBy(() -> LimitedBroker.start(directory, "-n 120", "journal.bytes=8mb"))
                .hasMessageContaining("a broker needs a limit of at least")
                .hasMessageContaining("ulimit -n");
    }

    private static void writeToEveryPartition(KafkaProducer<String, String> producer) throws Exception {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            sent.add(producer.send(new ProducerRecord<>("many", partition, null, "v")));
        }
        for (Future<RecordMetadata> each : sent) {
            each.get(60, TimeUnit.SECONDS);
        }
    }

    private static void createTopic(LimitedBroker broker) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("many", PARTITIONS, (short) 1)))
                    .all()
                    .get(60, TimeUnit.SECONDS);
        }
    }

    private static KafkaProducer<String, String> producer(LimitedBroker broker) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrap(), "retries", "0", "enable.idempotence", "false"),
                new StringSerializer(),
                new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(LimitedBroker broker) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker.bootstrap(), "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static Map<TopicPartition, Long> ends(LimitedBroker broker) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (int number = 0; number < PARTITIONS; number++) {
            partitions.add(new TopicPartition("many", number));
        }
        try (var consumer = consumer(broker)) {
            return consumer.endOffsets(partitions);
        }
    }
}
