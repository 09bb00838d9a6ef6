package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes random amounts to a file and a topic, and follows the committed sums of the programs. A sum must rise with each
 * update, and never exceed what was written.
 */
final class CheckedSums extends PacedClient {
    private static final int KEYS = 12;
    private static final String CONNECT_TIMEOUT = "socket.connection.setup.timeout.ms";

    private final Path file;
    private final List<String> outputs;
    private final Random random;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, Long> consumer;
    private final Map<String, Long> written = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Long>> sums = new HashMap<>();
    private volatile boolean isWriting = true;
    private volatile boolean hasStoppedWriting;

    CheckedSums(ProcessCluster cluster, Path file, long seed, String... outputs) throws IOException {
        super("the sums", 100);
        this.file = file;
        this.outputs = List.of(outputs);
        this.random = new Random(seed);
        producer = new KafkaProducer<>(
                cluster.clientConfig(Map.of("delivery.timeout.ms", Integer.MAX_VALUE, CONNECT_TIMEOUT, 2_000)),
                new StringSerializer(),
                new StringSerializer());
        consumer = new KafkaConsumer<>(
                cluster.clientConfig(Map.of(
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "metadata.max.age.ms",
                        1_000,
                        CONNECT_TIMEOUT,
                        2_000,
                        // If each poll reconnects to a dead leader, the consumer does not ask another broker for
                        // metadata.
                        "reconnect.backoff.ms",
                        500,
                        "reconnect.backoff.max.ms",
                        500)),
                new StringDeserializer(),
                new LongDeserializer());
        consumer.assign(cluster.partitions().stream()
                .map(each -> each.topicPartition)
                .filter(each -> this.outputs.contains(each.topic()))
                .toList());
        this.outputs.forEach(output -> sums.put(output, new ConcurrentHashMap<>()));
    }

    @Override
    void step() throws IOException {
        if (isWriting) {
            write();
        } else {
            hasStoppedWriting = true;
        }
        for (var record : consumer.poll(Duration.ofMillis(10))) {
            Long before = sums.get(record.topic()).put(record.key(), record.value());
            assertThat(record.value())
                    .as("%s", record)
                    .isGreaterThan(before == null ? 0 : before)
                    .isLessThanOrEqualTo(written.get(record.key()));
        }
    }

    private void write() throws IOException {
        List<String> lines = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            long amount = random.nextInt(1, 1_000_000);
            written.merge("k" + key, amount, Long::sum);
            lines.add("k" + key + " " + amount);
        }
        Files.write(file, lines, StandardOpenOption.APPEND);
        if (outputs.contains(SumPrograms.PROTOCOL)) {
            for (String line : lines) {
                var _ = producer.send(
                        new ProducerRecord<>(SumPrograms.INPUT, line, line),
                        (metadata, failure) -> Optional.ofNullable(failure).ifPresent(this::fail));
            }
        }
    }

    @Override
    BooleanSupplier nextProgress() {
        Map<String, Long> mark = Map.copyOf(written);
        return () -> notBeyond(mark).isEmpty();
    }

    private List<String> notBeyond(Map<String, Long> mark) {
        return outputs.stream()
                .filter(output -> sums.get(output).size() < KEYS
                        || mark.keySet().stream()
                                .anyMatch(key -> sums.get(output).get(key) <= mark.get(key)))
                .toList();
    }

    /** Waits until each sum of each program exceeds what has been written so far. Returns the wait of each in ms. */
    Map<String, Long> awaitProgress(Runnable requireAlive) {
        Map<String, Long> mark = Map.copyOf(written);
        Map<String, Long> waitedMs = new TreeMap<>();
        long startNs = System.nanoTime();
        Eventually.holds("all programs make progress", () -> {
            requireNoFailure();
            requireAlive.run();
            List<String> behind = notBeyond(mark);
            behind.forEach(output -> waitedMs.put(output, (System.nanoTime() - startNs) / 1_000_000));
            assertThat(behind).isEmpty();
        });
        return waitedMs;
    }

    void stopAndVerify() throws InterruptedException {
        isWriting = false;
        Eventually.holds("all sums are exact", () -> {
            requireNoFailure();
            assertThat(hasStoppedWriting).isTrue();
            sums.forEach((output, found) -> assertThat(found).as(output).isEqualTo(written));
        });
        stop();
    }

    @Override
    void release() {
        producer.close(Duration.ZERO);
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
