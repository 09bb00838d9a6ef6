package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.log.disk.FileDisk;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The broker's clock makes a thread hang or die, because every thread reads it. */
@Timeout(60)
class SupervisionIT {
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private volatile String victim = "nobody";
    private volatile Runnable fault = released::join;
    private Broker broker;

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws IOException {
        broker = open();
        broker.markReady();
    }

    private Broker open() throws IOException {
        var config = BrokerConfig.of(Map.of(
                "console.listener", "127.0.0.1:0",
                "journal.bytes", "8mb",
                "log.cleaner.backoff.ms", "10",
                "thread.stall.timeout.ms", "200"));
        return Broker.start(config, new FileDisk(directory), Broker.Threads.OWN, this::now, new Random());
    }

    private Instant now() {
        if (Thread.currentThread().getName().startsWith(victim)) {
            fault.run();
        }
        return Instant.now();
    }

    @AfterEach
    void stop() {
        released.complete(null);
        broker.close();
    }

    private void awaitHealth(String expected) {
        await().pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertThat(health()).contains(expected));
    }

    private String health() throws IOException {
        var page = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + broker.console().port() + "/health")
                        .toURL()
                        .openConnection();
        int status = page.getResponseCode();
        try (var body = status == 200 ? page.getInputStream() : page.getErrorStream()) {
            return status + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"group-coordinator", "splashdam-transactions", "splashdam-cleaner"})
    void healthFailsWhenAThreadHasDied(String thread) {
        fault = () -> {
            throw new StackOverflowError("expected by the test");
        };
        victim = thread;
        // Resigning wakes the coordinators up.
        broker.groups().resign(0);
        broker.transactions().resign(0);

        awaitHealth("503 ");
        awaitHealth(thread + " has died of java.lang.StackOverflowError");
        broker.close();
        assertThat(broker.isAbandoned()).isFalse();
    }

    @Test
    void aStuckNetworkThreadFailsHealthAndDoesNotPreventACleanStop() throws IOException {
        broker.client().createTopicIfAbsent("lines", 1, Map.of());
        int port = broker.listen("127.0.0.1", 0).port();
        var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", "127.0.0.1:" + port, "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(List.of(new TopicPartition("lines", 0)));
        victim = "splashdam-net";

        await().pollInterval(Duration.ofMillis(1)).until(() -> {
            consumer.poll(Duration.ofMillis(10));
            return health().matches("(?s)503 .*splashdam-net.* has made no progress.*");
        });
        broker.close();
        released.complete(null);
        consumer.close(CloseOptions.timeout(Duration.ZERO));

        broker = open();
        assertThat(broker.recoveryReport().isClean()).isTrue();
    }

    @Test
    void healthReturnsWhenAThreadResumes() {
        broker.ring().run(nowMs -> released.join());
        awaitHealth("splashdam-append has made no progress");
        released.complete(null);
        awaitHealth("200 ");
    }

    @Test
    void aStopLeavesTheDirectoryLockedWhileAStuckThreadCouldWrite() throws IOException {
        broker.ring().run(nowMs -> released.join());
        broker.close();

        assertThat(broker.isAbandoned()).isTrue();
        assertThatThrownBy(this::open).hasMessageContaining("in use");
        released.complete(null);
        broker.ring().close();
        broker.directory().close();
    }
}
