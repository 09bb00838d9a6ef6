package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Rows without event times pass windows on their way to a table. Their logical times make no record late. */
class RowsBeforeWindowsIT extends SnapshotFixture {
    /** The rows have the timestamps of today. They must not close the windows of a producer's older records. */
    @Test
    void rowsDoNotOvertakeAnotherInputOfTheirWindows() throws Exception {
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at\n");
        appendDay(shops, 1);
        try (var log = Splashdam.open(directory.resolve("data"))) {
            write(log, "remote-shops", 100);
        }
        var plain = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("shops", LogFiles.of(shops).as(CsvLines.of("id")))
                .topic("orders", 1)
                .application("match", builder -> {
                    var all = builder.withTypes(Event.class).stream("shops", plain)
                            .merge(builder.stream("remote-shops", plain));
                    builder.stream("orders", plain)
                            .join(throughWindows(all), (order, shop) -> order)
                            .to("matches");
                });

        expectMatches(0, definition);
    }

    /** One shop arrives in a service. The shops of the next start count from an earlier time, and are in all partitions. */
    @Test
    void rowsDoNotOvertakeEarlierRowsOfTheirWindowsAfterAReset() throws Exception {
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at,note\n");
        append(shops, 0, 1000);
        var plain = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("shops", LogFiles.of(shops).as(CsvLines.of("id")))
                .topic("shops", 3)
                .topic("orders", 3)
                // With the default, the reset would have to follow two minutes later.
                .set("late.records.wait.ms", 1)
                .application("match", builder -> {
                    // Holds advance between time slices, so the shops have to take several of them.
                    var slow = builder.withTypes(Event.class).stream("shops", plain)
                            .peek((id, shop) -> LockSupport.parkNanos(3_000_000));
                    builder.stream("orders", plain)
                            .join(throughWindows(slow), (order, shop) -> order)
                            .to("matches");
                });
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            Files.writeString(shops, "7,2020-01-01T00:00:00Z,x\n", StandardOpenOption.APPEND);
            assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }
        append(shops, 0, 50);
        expectMatches(0, definition);

        recalculate(definition);
        expectMatches(0, definition);
    }

    private static KTable<String, Event> throughWindows(KStream<String, Event> rows) {
        return rows.groupBy((id, row) -> "all")
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(10), Duration.ZERO))
                .reduce((a, b) -> b)
                .toStream((window, row) -> window.key())
                .toTable();
    }
}
