package io.splashdam.streams.everywhere;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Over TCP, our topics accept event times in the future, and the error for any other topic has a remedy
 * (docs/internals/design/time.md).
 */
class FutureEventTimesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Serde<String> TEXT = Serdes.String();
    private static final String LIMIT = "message.timestamp.after.max.ms";
    private static final Pattern REMEDY =
            Pattern.compile("`splashdam configs --alter --topic (\\S+) --add-config (\\S+)=(\\d+)`");

    private final Splashdam splashdam = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"));
    private String bootstrap = splashdam.listen(0);

    @TempDir
    Path temp;

    @AfterEach
    void close() {
        splashdam.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"packed", "topic"})
    void topicsOfTheApplicationAcceptThem(String exchange) throws Exception {
        writeEvents("app");
        expectAllEvents("app", config("app").with("exchange", exchange));
    }

    @ParameterizedTest
    @CsvSource({
        "app-out, exactly_once_v2",
        "app-counts-changelog, exactly_once_v2",
        "app-counts-changelog, at_least_once"
    })
    void errorForAnExistingTopicHasARemedy(String topic, String guarantee) throws Exception {
        writeEvents("app");
        followRemedy("app", topic, config("app").with("processing.guarantee", guarantee), LIMIT + "=3600000");
    }

    @Test
    @Tag("soak")
    void onApacheKafka() throws Exception {
        try (KafkaProcess kafka = KafkaProcess.start(Files.createDirectories(temp.resolve("kafka")))) {
            bootstrap = kafka.bootstrap();
            writeEvents("new");
            expectAllEvents("new", config("new"));
            writeEvents("user");
            followRemedy("user", "user-out", config("user"), LIMIT + "=3600000");
            writeEvents("old");
            followRemedy("old", "old-counts-changelog", config("old"), "The timestamp should be within");
        }
    }

    private void followRemedy(String id, String topic, StreamsConfig config, String limit) throws Exception {
        try (LogClient log = logClient()) {
            log.createTopicIfAbsent(topic, 1, Map.of("cleanup.policy", "compact"));
            String message;
            try (KafkaStreams app = start(id, config)) {
                assertThat(app.await(KafkaStreams.State.ERROR, TIMEOUT)).isTrue();
                message = app.failure().getMessage();
            }
            assertThat(message).contains("topic " + topic, limit);
            assertThat(log.topicSettings(topic)).containsEntry(LIMIT, "3600000");

            Matcher remedy = REMEDY.matcher(message);
            assertThat(remedy.find()).as(message).isTrue();
            log.setTopicSetting(remedy.group(1), remedy.group(2), remedy.group(3));
        }
        expectAllEvents(id, config);
    }

    private void expectAllEvents(String id, StreamsConfig config) throws InterruptedException {
        try (KafkaStreams app = start(id, config)) {
            assertThat(app.awaitCaughtUp(TIMEOUT))
                    .as("failure: %s", app.failure())
                    .isTrue();
            assertThat(app.store("counts").get("by a")).isEqualTo(1L);
            assertThat(app.store("counts").get("by b")).isEqualTo(1L);
            assertThat(app.store("counts").get("by c")).isEqualTo(1L);
        }
    }

    /** Writes an event of the present, one in two hours and one in a year. Their values are their times. */
    private void writeEvents(String id) {
        try (LogClient log = logClient()) {
            log.createTopicIfAbsent(id + "-in", 1, Map.of());
        }
        Map<String, Object> client = Map.of("bootstrap.servers", bootstrap);
        try (var producer = new KafkaProducer<>(client, TEXT.serializer(), TEXT.serializer())) {
            Map.of("a", Duration.ZERO, "b", Duration.ofHours(2), "c", Duration.ofDays(365))
                    .forEach((key, ahead) -> {
                        String timeMs = String.valueOf(System.currentTimeMillis() + ahead.toMillis());
                        var _ = producer.send(new ProducerRecord<>(id + "-in", key, timeMs));
                    });
        }
    }

    private StreamsConfig config(String id) {
        return StreamsConfig.of(id).with("state.dir", temp).with("create.missing.topics", true);
    }

    private KafkaStreams start(String id, StreamsConfig config) {
        StreamsBuilder builder = new StreamsBuilder();
        Consumed<String, String> events = Consumed.with(TEXT, TEXT)
                .withTimestampExtractor((record, partitionTime) -> Long.parseLong((String) record.value()));
        builder.stream(id + "-in", events)
                .groupBy((key, event) -> "by " + key, Grouped.with(TEXT, TEXT))
                .count(Materialized.as("counts"))
                .toStream()
                .to(id + "-out", Produced.with(TEXT, Serdes.Long()));
        KafkaStreams app = new KafkaStreams(builder.build(), config, logClient());
        app.start();
        return app;
    }

    private LogClient logClient() {
        return KafkaCluster.at(bootstrap, Map.of());
    }
}
