package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DirectoryWatch;
import io.splashdam.connect.file.FileTail;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class StreamLoadIT {
    private static final int ORDERS = 10_000;

    @TempDir
    private Path directory;

    record Event(Instant at) {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shortFileDoesNotCloseTheWindowsOfALongOne(boolean isEnding) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path refunds = Files.writeString(directory.resolve("refunds.csv"), "id,at,note\n");
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", FileTail.of(orders).as(CsvLines.of("id")))
                .source("refunds", FileTail.of(refunds).as(CsvLines.of("id")))
                .topic("orders", 3)
                .application("match", StreamLoadIT::match);
        for (int run = 0; run < 2; run++) {
            append(orders, run * ORDERS, 1);
            append(refunds, run * ORDERS, 100);
            try (var log = Splashdam.open(directory.resolve("data"));
                    var pipeline = definition.build(Embedded.on(log))) {
                if (isEnding) {
                    pipeline.runToEndKeepingWindows();
                } else {
                    pipeline.start();
                    assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
                }
                assertThat(pipeline.app().droppedRecords()).isEmpty();
                assertThat(pipeline.summary().application("match").written()).isEqualTo(ORDERS / 100);
            }
        }
    }

    /** The directory needs longer than a service waits for an unavailable source. */
    @Test
    void serviceWaitsForASlowSource() throws Exception {
        expectAllMatchesWithDirectory(11_000, StreamLoadIT::match);
    }

    @Test
    void serviceFillsATableFromADirectoryFirst() throws Exception {
        var events = Consumed.of(Event.class);
        expectAllMatchesWithDirectory(
                1_000,
                builder -> builder.withTypes(Event.class).stream("refunds", events)
                        .join(builder.table("orders", events), (refund, order) -> refund)
                        .to("matches"));
    }

    private void expectAllMatchesWithDirectory(long settleMs, Consumer<StreamsBuilder> topology) throws Exception {
        Path inbox = Files.createDirectory(directory.resolve("inbox"));
        Path refunds = Files.writeString(directory.resolve("refunds.csv"), "id,at,note\n");
        append(Files.writeString(inbox.resolve("orders.csv"), "id,at,note\n"), 0, 1);
        append(refunds, 0, 100);
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = Pipeline.builder("books")
                        .source(
                                "orders",
                                DirectoryWatch.of(inbox).withSettleMs(settleMs).as(CsvLines.of("id")))
                        .source("refunds", FileTail.of(refunds).as(CsvLines.of("id")))
                        .application("match", topology)
                        .build(Embedded.on(log))) {
            pipeline.start();
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.notExists(inbox.resolve("orders.csv")));
            assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            assertThat(pipeline.summary().application("match").written()).isEqualTo(ORDERS / 100);
        }
    }

    private static void match(StreamsBuilder builder) {
        var events = Consumed.of(Event.class).withEventTime(Event::at);
        var window = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(5));
        builder.withTypes(Event.class).stream("orders", events)
                .join(builder.stream("refunds", events), (order, refund) -> refund, window)
                .to("matches");
    }

    private static void append(Path file, int first, int step) throws IOException {
        var lines = new StringBuilder();
        for (int id = first; id < first + ORDERS; id += step) {
            lines.append(id + "," + Instant.ofEpochSecond(id) + "," + "x".repeat(200) + "\n");
        }
        Files.writeString(file, lines, StandardOpenOption.APPEND);
    }
}
