package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The results of {@link WatermarkTopology} depend neither on the exchange, nor on restarts. Needs no cluster. */
class WatermarkOrderIT {
    static LongStream seeds() {
        Long first = Long.getLong("watermarks.first");
        // These have revealed late results of a left join, and of asynchronous calls behind windows.
        return first == null
                ? LongStream.of(0, 10, 47)
                : LongStream.range(first, first + Integer.getInteger("watermarks.seeds", 1));
    }

    @ParameterizedTest(name = "-Dwatermarks.first={0} ")
    @MethodSource("seeds")
    void aPackedExchangeGivesTheResultsOfALocalOne(long seed, @TempDir Path directory) throws Exception {
        try (Splashdam local = Splashdam.inMemory();
                Splashdam packed = Splashdam.inMemory();
                var expected = new WatermarkTopics(local.listen(0), 1, List.of(seed));
                var actual = new WatermarkTopics(packed.listen(0), 1, List.of(seed))) {
            for (int part = 1; part <= 3; part++) {
                expected.write(6);
                actual.write(6);
                run(packed, seed, directory, "packed", part == 3);
            }
            run(local, seed, directory, "local", true);
            actual.expectResultsOf(expected);
            assertThat(actual.results().values()).noneMatch(List::isEmpty);
        }
    }

    private static void run(Splashdam broker, long seed, Path directory, String exchange, boolean isLast)
            throws InterruptedException {
        StreamsConfig config =
                WatermarkTopology.config(seed, directory.resolve(exchange)).with("exchange", exchange);
        try (var app = new KafkaStreams(WatermarkTopology.of(seed), config, Embedded.on(broker))) {
            app.start();
            assertThat(app.awaitCaughtUp(Eventually.LIMIT) && (!isLast || app.endInput(Eventually.LIMIT)))
                    .isTrue();
            assertThat(app.droppedRecords()).as(exchange).isEmpty();
        }
    }
}
