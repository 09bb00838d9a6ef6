package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.state.KeyValueStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows with a time to live in an application that is started again. */
class TtlAppIT {
    private static final Serde<String> STRING = Serdes.String();

    @TempDir
    Path temp;

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table(
                        "in",
                        Consumed.with(STRING, STRING),
                        Materialized.<String, String, KeyValueStore<String, String>>as("rows")
                                .withTtl(Duration.ofMinutes(1)))
                .toStream()
                .to("out", Produced.with(STRING, STRING));
        return builder.build();
    }

    private KafkaStreams start(Splashdam splashdam) {
        StreamsConfig config = StreamsConfig.of("ttl").with("state.dir", temp.resolve("state"));
        KafkaStreams app = new KafkaStreams(topology(), config, Embedded.on(splashdam));
        app.start();
        return app;
    }

    @Test
    void rowsOfAnEarlierRunEndInTheNext() {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            List.of("in", "out").forEach(topic -> splashdam.client().createTopicIfAbsent(topic, 1, Map.of()));
            Lines lines = new Lines(Broker.of(splashdam).client());
            lines.writeByKey("in", "a", "1", 1_000);
            try (KafkaStreams app = start(splashdam)) {
                await().until(() -> lines.records("out") == 1);
                assertThat(app.<String, String>store("rows").get("a")).isEqualTo("1");
            }
        }
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                KafkaStreams app = start(splashdam)) {
            Lines lines = new Lines(Broker.of(splashdam).client());
            lines.writeByKey("in", "b", "2", 61_000);
            await().until(() -> lines.records("out") == 3); // b, and that a is no more
            assertThat(app.<String, String>store("rows").get("a")).isNull();
            assertThat(app.<String, String>store("rows").get("b")).isEqualTo("2");
        }
    }

    @Test
    void startsAgainThoughItHasNeverReadAnything() throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            List.of("in", "out").forEach(topic -> splashdam.client().createTopicIfAbsent(topic, 1, Map.of()));
            for (int run = 0; run < 2; run++) {
                try (KafkaStreams app = start(splashdam)) {
                    assertThat(app.await(State.RUNNING, Duration.ofSeconds(30)))
                            .as("run %d: %s", run, app.failure())
                            .isTrue();
                }
            }
            Lines lines = new Lines(Broker.of(splashdam).client());
            lines.writeByKey("in", "a", "1", 1_000);
            try (KafkaStreams app = start(splashdam)) {
                await().until(() -> lines.records("out") == 1);
            }
        }
    }
}
