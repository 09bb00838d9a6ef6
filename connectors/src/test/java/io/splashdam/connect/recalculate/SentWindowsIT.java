package io.splashdam.connect.recalculate;

import static io.splashdam.connect.recalculate.Visits.HOUR_MS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PreviewOptions;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a replay closes exactly the windows whose results have been sent, if the input alone does not say which these are. */
@Timeout(120)
class SentWindowsIT {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration WAIT = Duration.ofSeconds(30);

    /** The state of hourly windows does not fit these, but all clicks are at full hours. */
    private static final Duration HALF_HOUR = Duration.ofMinutes(30);

    private final Splashdam splashdam = Splashdam.inMemory();
    private final LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
    private final Pager pager = new Pager();
    private Consumed<String, String> consumed = Consumed.of(String.class);
    private Consumer<KStream<String, String>> later = _ -> {};

    @TempDir
    private Path directory;

    @BeforeEach
    void createTopic() {
        log.createTopicIfAbsent("clicks", 2, Map.of("retention.ms", "-1"));
    }

    @AfterEach
    void close() {
        pager.close();
        splashdam.close();
    }

    /** The last commit of the quiet partition says that time is held in the first hour. */
    @Test
    void aQuietPartitionDoesNotRepeatTheResultsOfOthers() throws Exception {
        click(0, 0);
        click(1, 0);
        try (Pipeline service = build(counting(HOUR).set("late.records.wait.ms", 200))) {
            service.serve();
            assertThat(service.awaitCaughtUp(WAIT)).isTrue();
            click(1, 0);
            awaitCommitted(1);
            IntStream.rangeClosed(1, 3).forEach(hour -> click(0, hour * HOUR_MS));
            await().until(() -> pager.received().size() == 3);
        }
        click(0, 4 * HOUR_MS);

        run(counting(HALF_HOUR).set("late.records.wait.ms", 200));

        assertThat(pager.received()).containsExactly("0: 1", "1: 1", "2: 1", "3: 1");
    }

    @Test
    void resultsThatWereHeldAreSentAlthoughTheStateDoesNotFit() throws Exception {
        serveUntilHeld();

        run(counting(HALF_HOUR));

        assertThat(pager.received()).containsExactly("0: 1", "1: 1", "2: 1");
        assertThat(CompactedTopic.read(log, "site-count-splashdam-reset", 0)).containsEntry("@format", "6");
    }

    @Test
    void theBoundaryOfAnEarlierFormatStillHoldsItsTime() throws Exception {
        serveUntilHeld();
        try (Pipeline pipeline = build(counting(HALF_HOUR))) {
            pipeline.recalculate();
        }
        String boundary = """
                {"inputs":{"clicks":[4,0]},"newInputs":[],"heldMs":{"clicks":3600000},"clocks":{"site-count":{}},\
                "replaced":["counts"],"shareGroups":{},"resent":[],"closesWindows":false}""";
        CompactedTopic.append(log, "site-splashdam-records", 1, Map.of("replay-boundary/", boundary), 0);

        run(counting(HALF_HOUR));

        assertThat(pager.received()).containsExactly("0: 1", "1: 1", "2: 1");
    }

    /** Stops a service that has sent the first hour, and waits for late records of the next two. */
    private void serveUntilHeld() throws InterruptedException {
        click(0, 0);
        click(0, HOUR_MS);
        try (Pipeline service = build(counting(HOUR).set("late.records.wait.ms", HOUR_MS))) {
            service.serve();
            await().until(() -> pager.received().size() == 1);
            click(0, 2 * HOUR_MS);
            click(0, 3 * HOUR_MS);
            awaitCommitted(0);
        }
        assertThat(pager.received()).containsExactly("0: 1");
    }

    @Test
    void aWindowThatTheWallClockHasClosedIsNotSentAgain() throws Exception {
        consumed = consumed.withWatermarks(
                Watermarks.ascending().idleAfter(Duration.ofMillis(100)).thenByWallClock());
        PipelineBuilder program = counting(Duration.ofMillis(200)).set("late.records.wait.ms", 0);
        click(0, 0);
        try (Pipeline service = build(program)) {
            service.serve();
            await().until(() -> pager.received().size() == 1);
        }

        for (int hour = 1; hour <= 2; hour++) {
            int last = hour;
            try (Pipeline service = build(program)) {
                service.recalculate(new RecalculateOptions().all());
                service.serve();
                click(0, hour * HOUR_MS);
                await().until(() -> pager.received().contains(last + ": 1"));
            }
        }

        assertThat(pager.received()).containsExactly("0: 1", "1: 1", "2: 1");
    }

    /** The second stage waits for the windows of the quiet partition, which therefore close after a minute. */
    @Test
    @Tag("soak")
    void aWindowThatHasFollowedOtherPartitionsIsNotSentAgain() throws Exception {
        later = counts -> counts.groupBy((_, _) -> "all")
                .windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count();
        click(1, 0);
        click(0, 2 * HOUR_MS);
        try (Pipeline service = build(counting(HOUR))) {
            service.serve();
            await().atMost(Duration.ofSeconds(90)).until(() -> pager.received().size() == 1);
        }
        try (Pipeline pipeline = build(counting(HOUR))) {
            assertThat(pipeline.preview(new PreviewOptions().directory(directory.resolve("preview")))
                            .hasDifferences())
                    .isFalse();
        }

        for (int round = 0; round < 2; round++) {
            try (Pipeline pipeline = build(counting(HOUR))) {
                pipeline.recalculate(new RecalculateOptions().all());
                pipeline.run();
            }
        }
        click(1, 3 * HOUR_MS);
        run(counting(HOUR));

        assertThat(pager.received()).containsOnlyOnce("0: 1");
    }

    private PipelineBuilder counting(Duration size) {
        Consumed<String, String> clicks = consumed;
        Consumer<KStream<String, String>> secondStage = later;
        return Pipeline.builder("site")
                .set("state.dir", directory.resolve("state"))
                .set("tasks.follow.threads", false)
                .topic("counts", 1)
                .application("count", builder -> {
                    KStream<String, String> counts = builder.withTypes().stream("clicks", clicks)
                            .groupByKey()
                            .windowedBy(TimeWindows.ofSizeWithNoGrace(size))
                            .emitStrategy(EmitStrategy.onWindowClose())
                            .count()
                            .toStream()
                            .map((window, count) ->
                                    KeyValue.pair(window.key(), window.window().start() / HOUR_MS + ": " + count));
                    counts.to("counts");
                    secondStage.accept(counts);
                })
                .sink("counts", HttpSink.single(pager.url()))
                .recalculateOnChange();
    }

    private void click(int partition, long timeMs) {
        String user = IntStream.range(0, 100)
                .mapToObj(number -> "u" + number)
                .filter(key -> LogClient.partitionOf(key.getBytes(UTF_8), 2) == partition)
                .findFirst()
                .orElseThrow();
        try (var clicks = TopicWriter.of(splashdam, "clicks", Serdes.String(), Serdes.String())) {
            clicks.write(user, "/tea", timeMs).join();
        }
    }

    private void awaitCommitted(int partition) {
        var read = new TopicPartition("clicks", partition);
        await().until(() -> log.latestCommittedOffsets("site-count").getOrDefault(read, 0L) == log.endOffset(read));
    }

    private Pipeline build(PipelineBuilder program) {
        return program.build(Embedded.on(splashdam));
    }

    private void run(PipelineBuilder program) throws InterruptedException {
        try (Pipeline pipeline = build(program)) {
            pipeline.run();
        }
    }
}
