package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.TimeWindows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Windows wait for a further file after the start of a service, and for a snapshot whose source does not continue
 * (docs/internals/design/time.md).
 */
@Timeout(120)
class AwaitedSnapshotsIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Instant MORNING = Instant.parse("2026-03-02T06:00:00Z");

    /** Gives a small file as many transactions as a large one has with the defaults. */
    private static final ConnectSettings SMALL_COMMITS = ConnectSettings.parse(Map.of("commit.max.bytes", "16000"));

    @TempDir
    private Path directory;

    record Order(Instant at) {}

    /** The application either runs while the source copies the first file, or finds that file in its topic. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void serviceCountsAFileThatFollowsThoseOfItsStart(boolean isFoundAsBacklog) throws Exception {
        drop("north", lines("north", 300));
        PipelineBuilder definition = counts().source("orders", files());
        try (var log = Splashdam.inMemory()) {
            if (isFoundAsBacklog) {
                try (var copy =
                        Pipeline.builder("shop").source("orders", files()).build(Embedded.on(log))) {
                    copy.serve();
                    assertThat(copy.awaitCaughtUp(LIMIT)).isTrue();
                }
            }
            try (var pipeline = definition.build(Embedded.on(log))) {
                pipeline.serve();
                assertThat(pipeline.awaitCaughtUp(LIMIT)).isTrue();
                assertThat(counted(log)).isEqualTo(300);

                drop("south", lines("south", 300));

                awaitCounted(600, log, pipeline);
            }
        }
    }

    @Test
    void windowsWaitForAPausedSnapshotAndNameItsSource() throws Exception {
        dropShuffledWithBadLine();
        try (var log = Splashdam.inMemory();
                var pipeline = withSource().build(Embedded.on(log))) {
            pipeline.serve();
            await().atMost(LIMIT).until(() -> !pipeline.paused().isEmpty());

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(waits(pipeline))
                            .contains("orders-0 from source orders of pipeline shop", "has not finished its snapshot"));
            assertThat(counted(log)).isZero();

            assertThat(pipeline.skip(pipeline.paused().get(0))).isTrue();
            awaitCounted(2_000, log, pipeline);
            await().atMost(LIMIT).until(() -> waits(pipeline).isEmpty());
        }
    }

    @Test
    void snapshotEndsWhenItsSourceIsRemovedFromThePipeline() throws Exception {
        dropShuffledWithBadLine();
        try (var log = Splashdam.inMemory()) {
            long copied;
            try (var pipeline = withSource().build(Embedded.on(log))) {
                pipeline.serve();
                await().atMost(LIMIT).until(() -> !pipeline.paused().isEmpty());
                copied = pipeline.status("orders").records();
            }

            try (var pipeline = counts().build(Embedded.on(log))) {
                pipeline.serve();

                assertThat(copied).isPositive();
                awaitCounted(copied, log, pipeline);
            }
        }
    }

    private PipelineBuilder withSource() {
        return counts().source("orders", "orders", files(), SMALL_COMMITS);
    }

    private static PipelineBuilder counts() {
        return Pipeline.builder("shop")
                .application(
                        "counts",
                        builder -> builder.withTypes(Order.class).stream(
                                        "orders", Consumed.of(Order.class).withEventTime(Order::at))
                                .groupByKey()
                                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(30), Duration.ZERO))
                                .count()
                                .toStream((shop, count) ->
                                        shop.key() + shop.window().start())
                                .mapValues(count -> Long.toString(count))
                                .to("counts"));
    }

    private DataFiles files() {
        return DataFiles.feed(directory + "/*.csv").withSettleMs(100).as(CsvLines.of("shop"));
    }

    private static List<String> lines(String shop, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> shop + "," + MORNING.plusSeconds(180L * i))
                .toList();
    }

    private void dropShuffledWithBadLine() throws IOException {
        List<String> lines = new ArrayList<>(lines("north", 2_000));
        Collections.shuffle(lines, new Random(105));
        lines.add(1_300, "north,too,many");
        drop("north", lines);
    }

    private void drop(String name, List<String> lines) throws IOException {
        Path upload = Files.writeString(directory.resolve(name), "shop,at\n" + String.join("\n", lines) + "\n");
        Files.move(upload, directory.resolve(name + ".csv"));
    }

    private static String waits(Pipeline pipeline) {
        return String.join(
                "\n",
                pipeline.app().unwrap(Lifecycle.class).context().metrics().meter().tasks().stream()
                        .filter(task -> task.waiting().durationMs() > 0)
                        .map(task -> task.waiting().describe(task.id()))
                        .toList());
    }

    private static void awaitCounted(long count, Splashdam log, Pipeline pipeline) {
        await().atMost(LIMIT)
                .until(() -> counted(log) == count
                        || !pipeline.app().droppedRecords().isEmpty());
        assertThat(pipeline.app().droppedRecords()).isEmpty();
    }

    private static long counted(Splashdam log) {
        Map<String, Long> counts = new HashMap<>();
        TopicReader.forEach(
                log, "counts", Serdes.String(), Serdes.String(), (key, count) -> counts.put(key, Long.valueOf(count)));
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }
}
