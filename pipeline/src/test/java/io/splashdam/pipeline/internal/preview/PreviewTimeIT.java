package io.splashdam.pipeline.internal.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.Preview.Counts;
import io.splashdam.pipeline.PreviewOptions;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.kstream.Watermarks;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Previews services whose windows and timers are at other event times than their input. */
class PreviewTimeIT extends SavedStateFixture {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final long HOUR_MS = HOUR.toMillis();

    private Preview preview(PipelineBuilder candidate) throws InterruptedException {
        try (Pipeline pipeline = candidate.build(Embedded.on(broker))) {
            return pipeline.preview(new PreviewOptions().directory(temp.resolve("preview")));
        }
    }

    private static Counts same(long count) {
        return new Counts(count, count, count, 0, 0, 0, 0, 0);
    }

    private static KStream<String, String> hourly(KStream<String, String> events) {
        return events.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR))
                .count()
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                .toStream()
                .map((window, count) ->
                        KeyValue.pair(window.key(), window.window().start() / HOUR_MS + ":" + count));
    }

    private void awaitCommitted(String topic, int partition) {
        LogClient log = Embedded.on(broker).unwrap(LogClient.class);
        var read = new TopicPartition(topic, partition);
        await().until(() -> log.latestCommittedOffsets("p-a").getOrDefault(read, 0L) == log.endOffset(read));
    }

    /** The last commit of the quiet partition says that time is held in the first hour. */
    @Test
    void aQuietPartitionDoesNotHideTheLaterResultsOfOthers() throws Exception {
        broker.client().createTopic("two", 2, Map.of());
        PipelineBuilder version = pipeline(
                        builder -> hourly(builder.stream("two")).to("out"))
                .set("tasks.follow.threads", false)
                .set("late.records.wait.ms", 200);
        try (Pipeline live = version.build(Embedded.on(broker));
                var writer = TopicWriter.of(broker, "two", TEXT, TEXT)) {
            writer.write(keyOf(0), "a", 1).join();
            writer.write(keyOf(1), "a", 1).join();
            live.serve();
            assertThat(live.awaitCaughtUp(TIMEOUT)).isTrue();
            writer.write(keyOf(1), "b", 1).join();
            awaitCommitted("two", 1);
            IntStream.rangeClosed(1, 3).forEach(hour -> writer.write(keyOf(0), "a", hour * HOUR_MS));
            await().until(() -> values("out").size() == 3);

            assertThat(preview(version).topic("out").counts()).isEqualTo(same(3));
        }
    }

    /** The commit of these records says that timers wait for the rest of their batch, whose end has no results. */
    @Test
    void aQuietServiceWhoseLastRecordsWereOldCanBePreviewed() throws Exception {
        PipelineBuilder version = pipeline(builder -> in(builder)
                        .groupByKey()
                        .process(
                                String.class,
                                String.class,
                                (value, key) -> key.emit(value),
                                (timer, key) -> {},
                                Timed.as("at-once").withRecordsAtOnce())
                        .to("out"))
                .set("late.records.wait.ms", 500);
        write("a", 2 * HOUR_MS);
        try (Pipeline live = version.build(Embedded.on(broker))) {
            live.serve();
            assertThat(live.awaitCaughtUp(TIMEOUT)).isTrue();
            write("b", 0);
            awaitCommitted("in", 0);

            assertThat(preview(version).topic("out").counts()).isEqualTo(same(2 * KEYS));
        }
    }

    private static String keyOf(int partition) {
        return IntStream.range(0, KEYS)
                .mapToObj(number -> "k" + number)
                .filter(key -> LogClient.partitionOf(key.getBytes(StandardCharsets.UTF_8), 2) == partition)
                .findFirst()
                .orElseThrow();
    }

    /** Returns a pipeline whose time waits for an hour after each arriving record. */
    private PipelineBuilder waiting(Consumed<String, String> consumed, UnaryOperator<KStream<String, String>> first) {
        return pipeline(builder -> {
                    KStream<String, String> events = first.apply(builder.stream("in", consumed));
                    hourly(events).to("windows");
                    events.leftJoin(
                                    events.filter((key, value) -> false),
                                    (value, none) -> value,
                                    JoinWindows.ofTimeDifferenceWithNoGrace(HOUR))
                            .to("unmatched");
                })
                .set("late.records.wait.ms", HOUR_MS);
    }

    /** Lets a service close the windows of the hours 0 and 2, and then receive a record that would close those of hour 4. */
    private Pipeline serveUntilHeld(PipelineBuilder version) throws InterruptedException {
        IntStream.of(0, 2, 4).forEach(hour -> write("a", hour * HOUR_MS));
        Pipeline live = version.build(Embedded.on(broker));
        live.serve();
        await().until(() -> broker.client().partitionCount("windows") > 0
                && values("windows").size() == 2 * KEYS);
        write("a", 6 * HOUR_MS);
        awaitCommitted("in", 0);
        return live;
    }

    @Test
    void theCandidateStopsWhereTheLiveWindowsAreHeldAlsoIfItsStoresHaveOtherNames() throws Exception {
        var consumed = Consumed.with(TEXT, TEXT);
        try (var _ = serveUntilHeld(waiting(consumed, events -> events))) {
            Preview renamed = preview(waiting(consumed, events -> events.peek((key, value) -> {})));

            assertThat(renamed.topics()).extracting(Preview.Topic::counts).containsOnly(same(2 * KEYS));
            assertThat(renamed.notes()).isEmpty();
        }

        Preview added = preview(
                pipeline(builder -> in(builder).groupByKey().silentFor(HOUR).to("silent")));

        assertThat(added.topic("silent").counts().added()).isEqualTo(2 * KEYS);
        assertThat(added.notes()).singleElement().asString().contains("live version lacks", "1970-01-01T04:00:00Z");
    }

    @Test
    void windowsThatTheWallClockHasClosedAreNotGone() throws Exception {
        Watermarks byClock =
                Watermarks.ascending().idleAfter(Duration.ofMillis(100)).thenByWallClock();
        PipelineBuilder version = pipeline(builder -> hourly(
                                builder.stream("in", Consumed.with(TEXT, TEXT).withWatermarks(byClock)))
                        .to("out"))
                .set("late.records.wait.ms", 0);
        write("a", HOUR_MS - 100);
        try (Pipeline live = version.build(Embedded.on(broker))) {
            live.serve();
            await().until(() -> values("out").size() == KEYS);
        }

        assertThat(preview(version).topic("out").counts()).isEqualTo(same(KEYS));
    }

    @Test
    void heldWatermarksAreRepeated() throws Exception {
        PipelineBuilder version =
                waiting(Consumed.with(TEXT, TEXT).withWatermarks(Watermarks.ascending()), events -> events);
        try (var _ = serveUntilHeld(version)) {
            assertThat(preview(version).topics())
                    .extracting(Preview.Topic::counts)
                    .containsOnly(same(2 * KEYS));
        }
    }

    @Test
    void recordsThatTheLiveVersionFiltersOutAdvanceTheTimeOfTheCandidate() throws Exception {
        UnaryOperator<KStream<String, String>> rare = events -> events.filter((key, value) -> value.equals("a"));
        write("a", 0);
        write("b", 2 * HOUR_MS);
        write("b", 4 * HOUR_MS);
        try (Pipeline live = waiting(Consumed.with(TEXT, TEXT), rare).build(Embedded.on(broker))) {
            live.run();
        }

        Preview preview = preview(waiting(Consumed.with(TEXT, TEXT), events -> events));

        assertThat(preview.topics())
                .extracting(Preview.Topic::counts)
                .containsOnly(new Counts(0, 2 * KEYS, 0, 0, 2 * KEYS, 0, 0, 0));
    }
}
