package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Topics are found by their names when an application starts. */
class TopicPatternIT {
    @TempDir
    Path temp;

    static Stream<Function<Splashdam, LogConnection>> bindings() {
        return Stream.of(Embedded::on, splashdam -> KafkaCluster.at(splashdam.listen(0), Map.of()));
    }

    private static Topology copying(String... patterns) {
        StreamsBuilder builder = new StreamsBuilder();
        for (String pattern : patterns) {
            builder.stream(Pattern.compile(pattern), Consumed.with(Serdes.String(), Serdes.String()))
                    .to("out", Produced.with(Serdes.String(), Serdes.String()));
        }
        return builder.build();
    }

    private KafkaStreams app(Topology topology, LogConnection logClient) {
        return new KafkaStreams(
                topology, StreamsConfig.of("copier").with("state.dir", temp.resolve("state")), logClient);
    }

    private static Splashdam withTopics(String... topics) {
        Splashdam splashdam = Splashdam.inMemory();
        for (String topic : topics) {
            splashdam.client().createTopicIfAbsent(topic, 2, Map.of());
            try (var in = TopicWriter.of(splashdam, topic, Serdes.String(), Serdes.String())) {
                in.write(topic, "v", 1);
            }
        }
        splashdam.client().createTopicIfAbsent("out", 1, Map.of());
        return splashdam;
    }

    @ParameterizedTest
    @MethodSource("bindings")
    void allTopicsWhoseNamesMatchAreRead(Function<Splashdam, LogConnection> on) throws InterruptedException {
        try (Splashdam splashdam = withTopics("orders-de", "orders-fr", "bills");
                KafkaStreams app = app(copying("orders-.*"), on.apply(splashdam))) {
            app.start();
            assertThat(app.await(State.RUNNING, Duration.ofSeconds(30))).isTrue();
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
            assertThat(TopicReader.latest(splashdam, "out", Serdes.String(), Serdes.String()))
                    .containsOnlyKeys(List.of("orders-de", "orders-fr"));
        }
    }

    @Test
    void aPatternThatFindsNothingOrWhatAnotherHasIsRefused() {
        try (Splashdam splashdam = withTopics("orders-de");
                KafkaStreams nothing = app(copying("payments-.*"), Embedded.on(splashdam));
                KafkaStreams twice = app(copying("orders-.*", ".*-de"), Embedded.on(splashdam))) {
            assertThatThrownBy(nothing::start)
                    .isInstanceOf(StartFailure.class)
                    .hasMessageContaining("No topic has a name like payments-.*")
                    .hasMessageContaining("(TopicPatternIT.java:");
            assertThatThrownBy(twice::start)
                    .isInstanceOf(StartFailure.class)
                    .hasMessageContaining("Topic orders-de has a name that");
        }
    }
}
