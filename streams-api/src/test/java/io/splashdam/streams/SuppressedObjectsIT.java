package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.state.WindowStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code suppress} keeps immutable values as objects, beside the bytes of an earlier update
 * (docs/internals/design/serialization.md).
 */
@Timeout(120)
class SuppressedObjectsIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Total> TOTAL = JsonSerde.of(Total.class);

    record Total(long count) {}

    @Test
    void latestUpdateIsReleasedAfterARestart(@TempDir Path directory) throws Exception {
        var builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(TEXT, Serdes.Long()).withEventTime(Instant::ofEpochSecond))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(10)))
                .aggregate(
                        () -> new Total(0),
                        (key, second, total) -> new Total(total.count() + 1),
                        Materialized.<String, Total, WindowStore<Bytes, byte[]>>with(TEXT, TOTAL)
                                .withCachingDisabled())
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                .toStream((window, total) -> "at " + window.window().start())
                .to("out", Produced.with(TEXT, TOTAL));
        Topology topology = builder.build();
        try (var log = Splashdam.open(directory.resolve("data"))) {
            log.client().createTopic("in", 1, Map.of());
            log.client().createTopic("out", 1, Map.of());
            for (long run = 0; run < 3; run++) {
                try (var writer = TopicWriter.of(log, "in", TEXT, Serdes.Long())) {
                    for (int i = 0; i < 10; i++) {
                        var _ = writer.write("key", run * 10 + i);
                    }
                }
                // The last run has only the changelog.
                var config = StreamsConfig.of("app").with("state.dir", directory.resolve("state" + run / 2));
                try (var app = new KafkaStreams(topology, config, Embedded.on(log))) {
                    app.start();
                    assertThat(app.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
                }
            }
            assertThat(TopicReader.latest(log, "out", TEXT, TOTAL))
                    .isEqualTo(Map.of("at 0", new Total(10), "at 10000", new Total(10)));
        }
    }
}
