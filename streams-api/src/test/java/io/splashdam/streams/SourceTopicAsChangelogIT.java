package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code reuse.ktable.source.topics}, a table is restored from its input, up to the committed offset. */
class SourceTopicAsChangelogIT {
    private static final Serde<String> STRING = Serdes.String();

    @TempDir
    Path temp;

    @Test
    void restoresOnAnEmbeddedBroker() throws InterruptedException {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            movesPeopleBetweenRuns(splashdam, () -> Embedded.on(splashdam));
        }
    }

    @Test
    @Tag("soak")
    void restoresWithKafkasClients() throws InterruptedException {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            String bootstrap = splashdam.listen(0);
            movesPeopleBetweenRuns(splashdam, () -> KafkaCluster.at(bootstrap, Map.of()));
        }
    }

    @Test
    void optimizationCanBeSwitchedOnWithAConfirmationAndOffAgain() throws InterruptedException {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("people", 1, Map.of());
            splashdam.client().createTopicIfAbsent("inhabitants", 1, Map.of());
            move(splashdam, "ada", "oslo");
            run(Embedded.on(splashdam), "state", StreamsConfig.NO_OPTIMIZATION);
            move(splashdam, "ada", "rome");
            assertThatThrownBy(() -> run(Embedded.on(splashdam), "state"))
                    .hasStackTraceContaining("would be rebuilt from its input")
                    .hasStackTraceContaining("state.changes.allow=cities@input");
            run(Embedded.on(splashdam), "state", StreamsConfig.NO_OPTIMIZATION);
            run(Embedded.on(splashdam), "state", StreamsConfig.OPTIMIZE, "cities@input");

            move(splashdam, "ada", "lima");
            run(Embedded.on(splashdam), "state");
            assertThat(inhabitants(splashdam)).isEqualTo(Map.of("oslo", 0L, "rome", 0L, "lima", 1L));

            // The changelog of the first runs still says rome.
            run(Embedded.on(splashdam), "state", StreamsConfig.NO_OPTIMIZATION);
            move(splashdam, "ada", "oslo");
            run(Embedded.on(splashdam), "empty", StreamsConfig.NO_OPTIMIZATION);
            assertThat(inhabitants(splashdam)).isEqualTo(Map.of("oslo", 1L, "rome", 0L, "lima", 0L));
        }
    }

    /** A city loses an inhabitant only if the restored table has exactly the records that have been processed. */
    private void movesPeopleBetweenRuns(Splashdam splashdam, Supplier<LogConnection> log) throws InterruptedException {
        splashdam.client().createTopicIfAbsent("people", 1, Map.of());
        splashdam.client().createTopicIfAbsent("inhabitants", 1, Map.of());
        move(splashdam, "ada", "oslo");
        move(splashdam, "bob", "oslo");
        run(log.get(), "first");

        move(splashdam, "ada", "rome");
        run(log.get(), "empty");
        assertThat(inhabitants(splashdam)).isEqualTo(Map.of("oslo", 1L, "rome", 1L));

        move(splashdam, "ada", "lima");
        run(log.get(), "first");
        assertThat(inhabitants(splashdam)).isEqualTo(Map.of("oslo", 1L, "rome", 0L, "lima", 1L));
        assertThat(Broker.of(splashdam).client().cluster().topic("census-counts-changelog"))
                .isNotNull();
        assertThat(Broker.of(splashdam).client().cluster().topic("census-cities-changelog"))
                .isNull();
    }

    private void run(LogConnection log, String stateDirectory) throws InterruptedException {
        run(log, stateDirectory, StreamsConfig.REUSE_KTABLE_SOURCE_TOPICS);
    }

    private void run(LogConnection log, String stateDirectory, String optimization, String... accepted)
            throws InterruptedException {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("people", Consumed.with(STRING, STRING).withProducerPartitioning(), Materialized.as("cities"))
                .groupBy((name, city) -> KeyValue.pair(city, name), Grouped.with(STRING, STRING))
                .count(Materialized.as("counts"))
                .toStream()
                .to("inhabitants");
        Properties settings = new Properties();
        settings.put(StreamsConfig.TOPOLOGY_OPTIMIZATION_CONFIG, optimization);
        StreamsConfig config = StreamsConfig.of("census")
                .with("state.dir", temp.resolve(stateDirectory))
                .with("state.changes.allow", String.join(",", accepted));
        try (KafkaStreams app = new KafkaStreams(builder.build(settings), config, log)) {
            app.start();
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(60)))
                    .as(() -> "failure: " + app.failure())
                    .isTrue();
        }
    }

    private static void move(Splashdam splashdam, String name, String city) {
        try (var people = TopicWriter.of(splashdam, "people", STRING, STRING)) {
            people.write(name, city, 1);
        }
    }

    private static Map<String, Long> inhabitants(Splashdam splashdam) {
        return TopicReader.latest(splashdam, "inhabitants", STRING, Serdes.Long());
    }
}
