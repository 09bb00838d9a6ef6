package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stream time begins anew with each start, but the stores' does not. */
class LateAfterRestartIT {
    private static final Duration SHORT = Duration.ofMillis(10);

    @TempDir
    Path temp;

    private KafkaStreams start(Splashdam splashdam) {
        StreamsBuilder builder = new StreamsBuilder();
        KGroupedStream<String, String> in = builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()));
        in.windowedBy(TimeWindows.ofSizeWithNoGrace(SHORT)).count();
        in.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(SHORT)).count();
        in.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(SHORT)).count();
        StreamsConfig config = StreamsConfig.of("late").with("state.dir", temp.resolve("state"));
        KafkaStreams app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam));
        app.start();
        return app;
    }

    @Test
    void aRecordThatNoStoreTakesAnyMoreIsLeftOut() throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            splashdam.client().createTopicIfAbsent("in", 1, Map.of());
            Lines lines = new Lines(splashdam.client());
            for (long timeMs : new long[] {Duration.ofDays(100).toMillis(), 1_000}) {
                lines.writeByKey("in", "a", "x", timeMs);
                try (KafkaStreams app = start(splashdam)) {
                    assertThat(app.awaitCaughtUp(Duration.ofSeconds(30)))
                            .as("%s", app.failure())
                            .isTrue();
                    assertThat(app.droppedRecords()).isEqualTo(Map.of("0_0", timeMs == 1_000 ? 3L : 0L));
                }
            }
        }
    }
}
