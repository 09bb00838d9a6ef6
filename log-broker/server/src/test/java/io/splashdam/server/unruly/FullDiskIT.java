package io.splashdam.server.unruly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a broker on a small file system that fills up. Skipped if the user must not mount one. */
@Timeout(180)
class FullDiskIT {
    private static final Map<String, String> SETTINGS = Map.of("journal.bytes", "4mb");
    private static final int RECORD_BYTES = 100_000;

    @TempDir
    Path directory;

    private boolean isMounted;

    @BeforeEach
    void mount() throws Exception {
        isMounted = run("mount", "-t", "tmpfs", "-o", "size=24m", "tmpfs", directory.toString());
        if (!isMounted) {
            System.out.println("skipped: this user may not mount a file system here");
            Assumptions.abort("no mount");
        }
    }

    @AfterEach
    void unmount() throws Exception {
        if (isMounted) {
            run("umount", directory.toString());
        }
    }

    private static boolean run(String... command) throws Exception {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (IOException absent) {
            return false;
        }
    }

    @Test
    void writesFailAndReadsWorkUntilThereIsSpace() throws Exception {
        Path data = directory.resolve("data");
        long sent;
        try (Splashdam splashdam = Splashdam.open(data, SETTINGS)) {
            String bootstrap = splashdam.listen(0);
            try (var producer = producer(bootstrap)) {
                sent = fill(producer);
                assertThatThrownBy(() -> send(producer)).hasCauseInstanceOf(KafkaStorageException.class);
                assertThat(count(bootstrap)).isEqualTo(sent);
                // A twentieth of the disk is 1.2 MiB.
                assertThat(directory.toFile().getUsableSpace()).isGreaterThan(1 << 20);
                assertThat(run("mount", "-o", "remount,size=32m", directory.toString()))
                        .isTrue();
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> Broker.of(splashdam).status().isReady());
                send(producer);
                sent++;
                assertThat(count(bootstrap)).isEqualTo(sent);
                sent += fill(producer);
            }
        }
        assertThat(run("mount", "-o", "remount,size=48m", directory.toString())).isTrue();
        try (Splashdam splashdam = Splashdam.open(data, SETTINGS)) {
            String bootstrap = splashdam.listen(0);
            assertThat(count(bootstrap)).isEqualTo(sent);
            try (var producer = producer(bootstrap)) {
                send(producer);
            }
            assertThat(count(bootstrap)).isEqualTo(sent + 1);
        }
    }

    /** Readiness must recover without writes, because a load balancer may have removed all clients. */
    @Test
    void fullDiskChangesReadinessButNotLiveness() throws Exception {
        Map<String, String> settings = Map.of("journal.bytes", "4mb", "console.listener", "127.0.0.1:0");
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"), settings);
                var producer = producer(splashdam.listen(0))) {
            assertThat(page(splashdam, "/ready").statusCode()).isEqualTo(200);
            fill(producer);

            assertThat(page(splashdam, "/ready").statusCode()).isEqualTo(503);
            assertThat(page(splashdam, "/ready").body()).contains("writes.refused", "No space left");
            assertThat(page(splashdam, "/health").statusCode()).isEqualTo(200);
            assertThat(page(splashdam, "/metrics").body())
                    .contains("splashdam_ready 0", "splashdam_healthy 1", "{problem=\"writes.refused\"} 1");

            assertThat(run("mount", "-o", "remount,size=32m", directory.toString()))
                    .isTrue();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> page(splashdam, "/ready").statusCode() == 200);
            send(producer);
        }
    }

    /** The journal has only created the files that it needed so far. */
    @Test
    void writesFailWhileAnotherProgramFillsTheDisk() throws Exception {
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"), Map.of("journal.bytes", "16mb"));
                var producer = producer(splashdam.listen(0))) {
            send(producer);
            Path other = directory.resolve("other");
            writeUntilFull(other);
            assertThatThrownBy(() -> sendAll(producer, 200)).hasCauseInstanceOf(KafkaStorageException.class);

            Files.delete(other);
            await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
                send(producer);
                return true;
            });
            sendAll(producer, 40);
            assertThat(Broker.of(splashdam).directory().isFailed()).isFalse();
        }
    }

    /** The usual way to free space without another disk. Deleted segments need a new checkpoint first. */
    @Test
    void deletingRecordsFreesSpaceOnAFullDisk() throws Exception {
        Map<String, String> settings =
                Map.of("journal.bytes", "4mb", "log.segment.bytes", "1mb", "log.segment.delete.delay.ms", "0");
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"), settings)) {
            String bootstrap = splashdam.listen(0);
            try (var producer = producer(bootstrap);
                    var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
                sendAll(producer, 80);
                writeUntilFull(directory.resolve("other"));
                assertThatThrownBy(() -> sendAll(producer, 100)).hasCauseInstanceOf(KafkaStorageException.class);

                admin.deleteRecords(Map.of(new TopicPartition("full", 0), RecordsToDelete.beforeOffset(70)))
                        .all()
                        .get(30, TimeUnit.SECONDS);

                await().atMost(Duration.ofSeconds(30))
                        .until(() -> Broker.of(splashdam).status().isReady());
                send(producer);
            }
        }
    }

    private static void writeUntilFull(Path file) throws IOException {
        byte[] some = new byte[4096];
        try (var out = Files.newOutputStream(file)) {
            for (int i = 0; i < 100_000; i++) {
                out.write(some);
            }
        } catch (IOException full) {
            return;
        }
        throw new IOException("Expected the disk to become full, but it did not");
    }

    private static void sendAll(KafkaProducer<byte[], byte[]> producer, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            send(producer);
        }
    }

    private static HttpResponse<String> page(Splashdam splashdam, String path) throws Exception {
        URI address =
                URI.create("http://127.0.0.1:" + Broker.of(splashdam).console().port() + path);
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
    }

    /** Produces until the disk is full. Returns the number of acknowledged records. */
    private static long fill(KafkaProducer<byte[], byte[]> producer) throws Exception {
        for (long sent = 0; ; sent++) {
            assertThat(sent * RECORD_BYTES).as("bytes sent").isLessThan(64L << 20);
            try {
                send(producer);
            } catch (ExecutionException e) {
                assertThat(e).hasCauseInstanceOf(KafkaStorageException.class);
                return sent;
            }
        }
    }

    private static void send(KafkaProducer<byte[], byte[]> producer) throws Exception {
        byte[] value = new byte[RECORD_BYTES];
        new Random(1).nextBytes(value);
        producer.send(new ProducerRecord<>("full", 0, null, value)).get(30, TimeUnit.SECONDS);
    }

    private static KafkaProducer<byte[], byte[]> producer(String bootstrap) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "retries", "0", "enable.idempotence", "false"),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /** Reads all records and returns their number. */
    private static long count(String bootstrap) {
        TopicPartition partition = new TopicPartition("full", 0);
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            long count = 0;
            while (consumer.position(partition) < end) {
                count += consumer.poll(Duration.ofSeconds(1)).count();
            }
            return count;
        }
    }
}
