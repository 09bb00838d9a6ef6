package io.splashdam.pipeline.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.simulation.PatternModel;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.pattern.Match;
import io.splashdam.streams.pattern.Pattern;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a pattern on a broker, with default settings. */
@Timeout(120)
class PatternsIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final long START_MS = Instant.parse("2026-03-01T00:00:00Z").toEpochMilli();
    private static final int CARDS = 12;
    private static final int MINUTES_OF_BATCH = 50;
    private static final AtomicLong CONDITION_CALLS = new AtomicLong();

    private final Splashdam splashdam;
    private final Map<String, List<PatternModel.Timed>> written = new TreeMap<>();

    PatternsIT(@TempDir Path temp) {
        splashdam = Splashdam.open(temp);
        splashdam.client().createTopic("attempts", 2, Map.of("retention.ms", "-1"));
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    /** At the rescale, most cards have so many failures that some are in blocks. */
    @Test
    void shuffledBatchesHaveTheMatchesOfTheModelAlsoAfterARescale() throws Exception {
        Pattern<String> pattern = guessed(3, "passed");
        Random random = new Random(1);
        writeBatch(0, random);
        run(pattern, new RunOptions());
        try (Pipeline pipeline = definition(pattern).build(Embedded.on(splashdam))) {
            pipeline.rescale(6);
        }
        writeBatch(1, random);

        run(pattern, new RunOptions().closeWindows());

        List<String> expected = new ArrayList<>();
        written.forEach((card, events) -> PatternModel.results(pattern, events).stream()
                .filter(result -> !result.value().startsWith(PatternModel.INCOMPLETE))
                .forEach(result -> expected.add(card + " " + result.value() + " " + result.timeMs())));
        assertThat(alerts()).hasSizeGreaterThan(CARDS).containsExactlyInAnyOrderElementsOf(expected);
    }

    /** The first run reads the even milliseconds, and the second one the odd ones. A condition fails for one of these. */
    @Test
    void aLateBatchOfAHotKeyIsMatchedTogether() throws Exception {
        int count = 4_000;
        Pattern<String> pattern = Pattern.<String>begin("failed", PatternsIT::countAndTestFailure)
                .atLeast(3)
                .followedBy("passed", attempt -> attempt.startsWith("passed"))
                .within(Duration.ofHours(1));
        IntFunction<String> attempt = ms -> ms == 1_001 ? "broken" : (ms % 1_500 == 1_499 ? "passed " : "failed ") + ms;
        writeHot(IntStream.range(0, count).filter(ms -> ms % 2 == 0), attempt);
        run(pattern, new RunOptions());
        writeHot(IntStream.range(0, count).filter(ms -> ms % 2 == 1), attempt);
        CONDITION_CALLS.set(0);

        try (Pipeline pipeline = definition(pattern)
                .set("late.records.max.percent", 100)
                .set("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class.getName())
                .build(Embedded.on(splashdam))) {
            var _ = pipeline.run(new RunOptions());
            assertThat(pipeline.app("watch").droppedRecords())
                    .filteredOn(drops -> drops.cause() == DroppedRecords.Cause.LATE_FOR_RESULT)
                    .singleElement()
                    .extracting(DroppedRecords::count)
                    .isEqualTo(count / 2L - 2);
        }

        assertThat(alerts())
                .containsExactly(Stream.of(1_499, 2_999)
                        .map(endMs -> "hot {failed=%s, passed=[passed %d]} %d"
                                .formatted(
                                        IntStream.range(endMs - 1_499, endMs)
                                                .filter(ms -> ms != 1_001)
                                                .mapToObj(attempt)
                                                .toList(),
                                        endMs,
                                        START_MS + endMs))
                        .toArray(String[]::new));
        assertThat(CONDITION_CALLS).hasValueLessThan(40L * count);
    }

    @Test
    void aLateBatchOfManyBusyKeysCostsFewReplaysOfEach() throws Exception {
        int keys = 100;
        int events = 200;
        Pattern<String> pattern = Pattern.<String>begin("failed", PatternsIT::countAndTestFailure)
                .atLeast(3)
                .followedBy("passed", attempt -> attempt.startsWith("passed"))
                .within(Duration.ofHours(1));
        IntFunction<String> attempt = ms -> (ms == events - 3 ? "passed " : "failed ") + ms;
        for (int parity : new int[] {0, 1}) {
            try (var writer = TopicWriter.of(splashdam, "attempts", TEXT, TEXT)) {
                for (int ms = parity; ms < events; ms += 2) {
                    for (int key = 0; key < keys; key++) {
                        var _ = writer.write("card" + key, attempt.apply(ms), START_MS + ms);
                    }
                }
            }
            CONDITION_CALLS.set(0);
            try (Pipeline pipeline =
                    definition(pattern).set("late.records.max.percent", 100).build(Embedded.on(splashdam))) {
                var _ = pipeline.run(new RunOptions());
            }
        }

        String failures =
                IntStream.range(0, events - 3).mapToObj(attempt).toList().toString();
        assertThat(alerts()).hasSize(keys).allMatch(alert -> alert.contains("{failed=" + failures + ", passed="));
        assertThat(CONDITION_CALLS).hasValueLessThan(6L * keys * events);
    }

    private static boolean countAndTestFailure(String attempt) {
        CONDITION_CALLS.incrementAndGet();
        if (attempt.equals("broken")) {
            throw new IllegalArgumentException("Expected an attempt, but found a broken record");
        }
        return attempt.startsWith("failed");
    }

    private void writeHot(IntStream timesMs, IntFunction<String> attempt) {
        try (var writer = TopicWriter.of(splashdam, "attempts", TEXT, TEXT)) {
            timesMs.forEach(ms -> {
                var _ = writer.write("hot", attempt.apply(ms), START_MS + ms);
            });
        }
    }

    @Test
    void thePlanNamesEditedStepsAndNoticesAnEditedCondition() throws Exception {
        writeBatch(0, new Random(1));
        run(guessed(3, "passed"), new RunOptions());

        assertThat(plan(guessed(3, "passed")).answer()).startsWith("Nothing has changed");
        assertThat(plan(guessed(4, "passed")).toString())
                .contains("A start would be refused")
                .contains("changed its pattern from failed{3,} followedBy passed within PT1H to failed{4,} followedBy");
        assertThat(plan(guessed(3, "passed").overlapping()).toString())
                .contains("A start would be refused")
                .contains("within PT1H to failed{3,} followedBy passed within PT1H overlapping");
        assertThat(plan(guessed(3, "accepted")).recalculation().differences()).isNotEmpty();
    }

    @Test
    void aFailureWhoseSuccessAnEarlierRunHasForgottenIsLateAlsoAfterARescale() throws Exception {
        Pattern<String> pattern = Pattern.<String>begin("failed", attempt -> attempt.startsWith("failed"))
                .notFollowedBy("passed", attempt -> attempt.startsWith("passed"))
                .within(Duration.ofMinutes(10));
        writeForEachCard("passed", 5);
        run(pattern, new RunOptions().closeWindows());
        try (Pipeline pipeline = definition(pattern).build(Embedded.on(splashdam))) {
            pipeline.rescale(6);
        }
        writeForEachCard("failed", 3);
        writeForEachCard("failed", 6);

        try (Pipeline pipeline =
                definition(pattern).set("late.records.max.percent", 100).build(Embedded.on(splashdam))) {
            var _ = pipeline.run(new RunOptions().closeWindows());
            assertThat(pipeline.app("watch").droppedRecords()).singleElement().satisfies(late -> {
                assertThat(late.cause()).isEqualTo(DroppedRecords.Cause.LATE_FOR_RESULT);
                assertThat(late.count()).isEqualTo(CARDS);
                assertThat(late.remedy()).contains("Timed.withGrace");
            });
        }
        assertThat(alerts()).hasSize(CARDS).allMatch(alert -> alert.contains("{failed=[failed 6]}"));
    }

    private static Pattern<String> guessed(int failures, String success) {
        return Pattern.<String>begin("failed", attempt -> attempt.startsWith("failed"))
                .atLeast(failures)
                .followedBy("passed", attempt -> attempt.startsWith(success))
                .within(Duration.ofHours(1));
    }

    private static PipelineBuilder definition(Pattern<String> pattern) {
        return Pipeline.builder("bank")
                .topic("alerts", 1)
                .application(
                        "watch",
                        builder -> builder.stream("attempts", Consumed.with(TEXT, TEXT))
                                .groupByKey()
                                .match(pattern, Match::toString, Timed.as("guessed"))
                                .to("alerts", Produced.with(TEXT, TEXT)));
    }

    private void writeBatch(int batch, Random random) {
        List<Map.Entry<String, PatternModel.Timed>> attempts = new ArrayList<>();
        for (int minute = batch * MINUTES_OF_BATCH; minute < (batch + 1) * MINUTES_OF_BATCH; minute++) {
            for (int card = 0; card < CARDS; card++) {
                String kind = random.nextInt(30) == 0 ? "passed " : "failed ";
                var attempt = new PatternModel.Timed(START_MS + minute * 60_000L, kind + minute);
                written.computeIfAbsent("card" + card, any -> new ArrayList<>()).add(attempt);
                attempts.add(Map.entry("card" + card, attempt));
            }
        }
        Collections.shuffle(attempts, random);
        try (var writer = TopicWriter.of(splashdam, "attempts", TEXT, TEXT)) {
            for (var attempt : attempts) {
                var _ = writer.write(
                        attempt.getKey(),
                        attempt.getValue().value(),
                        attempt.getValue().timeMs());
            }
        }
    }

    private void writeForEachCard(String kind, int minute) {
        try (var writer = TopicWriter.of(splashdam, "attempts", TEXT, TEXT)) {
            for (int card = 0; card < CARDS; card++) {
                var _ = writer.write("card" + card, kind + " " + minute, START_MS + minute * 60_000L);
            }
        }
    }

    private void run(Pattern<String> pattern, RunOptions options) throws InterruptedException {
        try (Pipeline pipeline = definition(pattern).build(Embedded.on(splashdam))) {
            var _ = pipeline.run(options);
            assertThat(pipeline.app("watch").droppedRecords()).isEmpty();
        }
    }

    private PipelinePlan plan(Pattern<String> pattern) {
        try (Pipeline pipeline = definition(pattern).build(Embedded.on(splashdam))) {
            return pipeline.plan();
        }
    }

    private List<String> alerts() {
        List<String> alerts = new ArrayList<>();
        try (var reader = TopicReader.of(splashdam, "alerts", TEXT, TEXT)) {
            while (!reader.isAtEnd()) {
                reader.poll(Duration.ZERO)
                        .forEach(alert -> alerts.add(alert.key() + " " + alert.value() + " " + alert.timestamp()));
            }
        }
        return alerts;
    }
}
