package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A topology uses the name of one of its stores for something else, and starts although its definition differs, as with
 * the replacement of Kafka Streams. The files and the changelog must still be checked.
 */
class ChangedStoreIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** What the store "s" is. */
    private static final Map<String, Consumer<KGroupedStream<String, String>>> KINDS = Map.of(
            "count", in -> in.count(Materialized.as("s")),
            "text", in -> in.reduce((a, b) -> a + b, Materialized.as("s")),
            "ttl",
                    in -> in.count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("s")
                            .withTtl(MINUTE)),
            "window", in -> in.windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE)).count(Materialized.as("s")),
            "longer window",
                    in -> in.windowedBy(TimeWindows.ofSizeAndGrace(MINUTE, Duration.ofDays(1)))
                            .count(Materialized.as("s")),
            "closing window",
                    in -> in.windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                            .emitStrategy(EmitStrategy.onWindowClose())
                            .count(Materialized.as("s")),
            "session",
                    in -> in.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(MINUTE))
                            .count(Materialized.as("s")),
            "versioned",
                    in -> in.reduce(
                            (a, b) -> a + b, Materialized.as(Stores.persistentVersionedKeyValueStore("s", MINUTE))));

    @TempDir
    static Path temp;

    private static Splashdam splashdam;
    private static int cases;

    private String applicationId = "";

    @BeforeAll
    static void open() {
        splashdam = Splashdam.open(temp.resolve("data"));
    }

    @AfterAll
    static void close() {
        splashdam.close();
    }

    @BeforeEach
    void createTopic() {
        applicationId = "app-" + cases++;
        splashdam.client().createTopicIfAbsent(applicationId + "-in", 1, Map.of());
    }

    /** Runs the application over some records; returns why it failed, or an empty text. */
    private String run(String kind, boolean isStateDeleted) throws InterruptedException {
        Lines lines = new Lines(Broker.of(splashdam).client());
        for (int i = 0; i < 50; i++) {
            lines.writeByKey(applicationId + "-in", "key-" + i, "value", 1_700_000_000_000L + i);
        }
        StreamsBuilder builder = new StreamsBuilder();
        Objects.requireNonNull(KINDS.get(kind))
                .accept(builder.stream(applicationId + "-in", Consumed.with(Serdes.String(), Serdes.String()))
                        .groupByKey(Grouped.with(Serdes.String(), Serdes.String())));
        StreamsConfig config = StreamsConfig.of(applicationId)
                .with("state.dir", temp.resolve("state"))
                .with("state.changes", "warn");
        try (KafkaStreams app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam))) {
            if (isStateDeleted) {
                app.cleanUp();
            }
            app.start();
            try {
                assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
                return "";
            } catch (StreamsException e) {
                assertThat(e.getCause()).isSameAs(app.failure());
                return e.getCause().getMessage();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "count, window, key-value, window",
        "count, session, key-value, session",
        "count, text, long values, string values",
        "text, count, string values, long values",
        "ttl, text, long values, string values",
        "text, versioned, key-value, versioned",
        "window, count, window, key-value",
        "session, window, session, window",
        "versioned, text, versioned, key-value"
    })
    void anotherKindOfStoreUnderAnOldNameIsRefused(String before, String after, String oldKind, String newKind)
            throws Exception {
        assertThat(run(before, false)).isEmpty();
        assertThat(run(after, false))
                .containsSubsequence("Store s ", "was ", oldKind, "now has ", newKind, "another name", "reset");
        assertThat(run(before, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "count, window",
        "count, session",
        "window, count",
        "window, session",
        "session, count",
        "session, window"
    })
    void theChangelogOfAnotherKindOfStoreIsRefused(String before, String after) throws Exception {
        assertThat(run(before, false)).isEmpty();
        assertThat(run(after, true)).contains("changelog of store s ", "another name", "reset");
    }

    @ParameterizedTest
    @ValueSource(strings = {"count", "ttl", "window", "closing window", "session", "versioned"})
    void aStoreIsRestoredFromItsOwnChangelog(String kind) throws Exception {
        assertThat(run(kind, false)).isEmpty();
        assertThat(run(kind, true)).isEmpty();
    }

    /** The changelog is the same for both, so that the store can be restored from it. */
    @ParameterizedTest
    @CsvSource({"count, ttl", "ttl, count", "window, longer window", "longer window, window"})
    void aChangeThatTheChangelogSharesKeepsTheContent(String before, String after) throws Exception {
        assertThat(run(before, false)).isEmpty();
        assertThat(run(after, false)).isEmpty();
        Map<String, Long> counts = new Lines(Broker.of(splashdam).client()).readCounts(applicationId + "-s-changelog");
        assertThat(counts.values()).hasSize(50).containsOnly(2L);
    }
}
