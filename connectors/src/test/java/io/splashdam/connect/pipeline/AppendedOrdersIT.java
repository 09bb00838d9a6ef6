package io.splashdam.connect.pipeline;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a pipeline twice, as the example of {@link Pipeline} does. {@code PipelineFileIT} in {@code app} does so with the tool. */
class AppendedOrdersIT {
    @TempDir
    Path temp;

    record Order(String city, Instant time) {}

    @Test
    void anAppendedOrderOfTheLastWindowIsCountedByTheNextRun() throws Exception {
        Path orders = Files.writeString(temp.resolve("orders.csv"), "city,time\nOslo,2027-01-04T10:00:00Z\n");
        assertThat(run(orders)).isEqualTo(1L);

        Files.writeString(orders, "Oslo,2027-01-04T11:00:00Z\n", APPEND);

        assertThat(run(orders)).isEqualTo(2L);
    }

    @Test
    void anOrderOfAWindowThatARunHasClosedIsNotBlamedOnTheGracePeriod() throws Exception {
        Path orders = Files.writeString(temp.resolve("orders.csv"), "city,time\nOslo,2027-01-04T10:00:00Z\n");
        run(orders, new RunOptions().closeWindows());

        Files.writeString(orders, "Oslo,2027-01-04T11:00:00Z\n", APPEND);

        assertThatThrownBy(() -> run(orders)).hasMessageContaining("An earlier run has closed their windows");
    }

    private Object run(Path orders) throws Exception {
        return run(orders, new RunOptions());
    }

    /** Returns the count of the last day. */
    private Object run(Path orders, RunOptions options) throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                Pipeline pipeline = Pipeline.builder("shop")
                        .source("orders", DataFiles.feed(orders).as(CsvLines.of("city")))
                        .application("daily", AppendedOrdersIT::daily)
                        .sink("daily", FileSink.into(temp.resolve("out")))
                        .build(Embedded.on(splashdam))) {
            assertThat(pipeline.run(options).application("daily").dropped()).isZero();
            return pipeline.app("daily").store("latest").get("Oslo");
        }
    }

    private static void daily(StreamsBuilder builder) {
        builder.withTypes(Order.class).stream(
                        "orders",
                        Consumed.of(Order.class)
                                .withTimestampExtractor((record, previous) ->
                                        ((Order) record.value()).time().toEpochMilli()))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofDays(1), Duration.ZERO))
                .count()
                .toStream((window, count) -> window.key())
                .toTable(Materialized.as("latest"))
                .toStream()
                .to("daily");
    }
}
