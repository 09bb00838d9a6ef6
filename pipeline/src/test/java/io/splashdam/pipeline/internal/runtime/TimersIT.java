package io.splashdam.pipeline.internal.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.console.StepReport;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.Timed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the operators with timers on a broker, with default settings (docs/internals/design/timers.md). The key of a
 * record is its order.
 */
@Timeout(120)
class TimersIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final long HOUR_MS = 3_600_000;
    private static final long DAY_MS = 24 * HOUR_MS;
    private static final long FIRST_DAY_MS =
            Instant.parse("2026-03-01T00:00:00Z").toEpochMilli();

    private final Splashdam splashdam;
    private final List<Event> written = new ArrayList<>();

    private record Event(String topic, String key, long timeMs) {}

    TimersIT(@TempDir Path temp) {
        splashdam = Splashdam.open(temp);
        splashdam.client().createTopic("orders", 4, Map.of("retention.ms", "-1"));
        splashdam.client().createTopic("payments", 2, Map.of("retention.ms", "-1"));
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    /** Each night has more due timers than one step takes, and its newest record is in only one task. */
    @ParameterizedTest
    @ValueSource(strings = {"local"})
    void unsortedNightsGiveTheResultsOfAQueryAlsoAfterARescaleAndARecalculation(String exchange) throws Exception {
        PipelineBuilder definition = unpaid(Duration.ofHours(6)).set("exchange", exchange);
        Random random = new Random(1);
        for (int day = 0; day < 3; day++) {
            writeDay(day, random);
            run(definition, new RunOptions());
            assertThat(alerts()).as("day " + day).isEqualTo(query(newestPaymentMs()));
            if (day == 0) {
                whileStopped(definition, pipeline -> pipeline.rescale(8));
            }
        }

        whileStopped(definition, pipeline -> pipeline.recalculate(new RecalculateOptions().all()));
        run(definition, new RunOptions().closeWindows());

        assertThat(alerts()).isEqualTo(query(Long.MAX_VALUE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"packed"})
    @Tag("soak")
    void unsortedNightsGiveTheResultsOfAQueryAlsoAfterARescaleAndARecalculationWithAPackedExchange(String exchange)
            throws Exception {
        unsortedNightsGiveTheResultsOfAQueryAlsoAfterARescaleAndARecalculation(exchange);
    }

    @Test
    void aServiceAlertsOnQuietInputButNotForAPaymentThatArrivedDuringItsStop() throws Exception {
        PipelineBuilder definition = unpaid(Duration.ofSeconds(4));
        long orderedMs = System.currentTimeMillis();
        write(List.of(new Event("orders", "paid", orderedMs), new Event("orders", "unpaid", orderedMs + 1)));
        run(definition, new RunOptions());
        write(List.of(new Event("payments", "paid", orderedMs + 1_000)));
        awaitWallClock(orderedMs + 7_000);

        run(definition, new RunOptions());
        assertThat(alerts()).as("a run does not follow the wall clock").isEmpty();

        try (Pipeline service = definition.build(Embedded.on(splashdam))) {
            service.serve();
            await().atMost(Duration.ofMinutes(1)).until(() -> !alerts().isEmpty());
            assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }
        assertThat(alerts()).containsExactly("unpaid@" + (orderedMs + 4_001));
    }

    /** Before windows, a payment would hold the time of its partition for two minutes. */
    @Test
    void aPaymentInATopicWithOtherPartitionsDoesNotDelayAnAlert() throws Exception {
        try (Pipeline service = unpaid(Duration.ofSeconds(1)).build(Embedded.on(splashdam))) {
            service.serve();
            assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            long orderedMs = System.currentTimeMillis();
            write(List.of(
                    new Event("payments", "paid", orderedMs),
                    new Event("orders", "paid", orderedMs),
                    new Event("orders", "unpaid", orderedMs)));

            await().atMost(Duration.ofMinutes(1)).until(() -> !alerts().isEmpty());
            assertThat(alerts()).containsExactly("unpaid@" + (orderedMs + 1_000));
        }
    }

    @Test
    void aSourceCopiesTheBacklogOfItsOutageBeforeTheWallClockFiresTimers() throws Exception {
        long orderedMs = System.currentTimeMillis();
        var payment = new SourceRecord(-1, orderedMs + 1_000, "paid".getBytes(UTF_8), new byte[1], List.of());
        var polls = new AtomicInteger();
        SourceConnector payments = context -> {
            if (polls.get() > 0 && System.currentTimeMillis() < orderedMs + 7_000) {
                throw new RetriableFailure("the database is still down", null);
            }
            return (output, maxBytes) -> {
                int poll = polls.incrementAndGet();
                if (poll == 2) {
                    throw new RetriableFailure("the database is down", null);
                } else if (poll == 3) {
                    // The first query after the outage is slow.
                    awaitWallClock(System.currentTimeMillis() + 1_500);
                    output.add("table", payment);
                }
                return false;
            };
        };
        write(List.of(new Event("orders", "paid", orderedMs), new Event("orders", "unpaid", orderedMs)));

        try (Pipeline service =
                unpaid(Duration.ofSeconds(4)).source("payments", payments).build(Embedded.on(splashdam))) {
            service.serve();
            await().atMost(Duration.ofMinutes(1)).until(() -> !alerts().isEmpty());
            assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }

        assertThat(alerts()).containsExactly("unpaid@" + (orderedMs + 4_000));
    }

    @Test
    void aRecalculationDoesNotSendTheAlertsOfTheWallClockAgain() throws Exception {
        List<String> sent = new CopyOnWriteArrayList<>();
        SinkConnector pager = context -> (alerts, offsets) ->
                alerts.forEach(alert -> sent.add(TEXT.deserializer().deserialize("alerts", alert.key())));
        PipelineBuilder definition = unpaid(Duration.ofSeconds(1)).sink("alerts", pager);
        try (Pipeline service = definition.build(Embedded.on(splashdam))) {
            service.serve();
            write(List.of(new Event("orders", "first", System.currentTimeMillis())));
            await().atMost(Duration.ofMinutes(1)).until(() -> !sent.isEmpty());
            assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }
        write(List.of(new Event("orders", "second", System.currentTimeMillis())));

        try (Pipeline service = definition.build(Embedded.on(splashdam))) {
            service.recalculate(new RecalculateOptions().all());
            service.serve();
            await().atMost(Duration.ofMinutes(1)).until(() -> sent.contains("second"));
        }

        assertThat(sent).containsExactly("first", "second");
        assertThat(alerts()).hasSize(2);
    }

    /** The changelog of the states has no record. */
    @Test
    @Tag("soak")
    void silencesOutlastARescaleAndARollback(@TempDir Path savepoints) throws Exception {
        PipelineBuilder definition = pipeline(builder ->
                input(builder, "orders").silentFor(Duration.ofHours(1)).to("alerts"));
        List<String> keys = List.of("a", "b", "c", "d", "e", "f", "g", "h");
        write(keys.stream().map(key -> new Event("orders", key, FIRST_DAY_MS)).toList());
        run(definition, new RunOptions());

        whileStopped(definition, pipeline -> pipeline.rescale(8));
        whileStopped(definition, pipeline -> pipeline.savepoint(savepoints.resolve("first")));
        whileStopped(definition, pipeline -> pipeline.rollback(savepoints.resolve("first")));
        write(List.of(new Event("orders", "later", FIRST_DAY_MS + 2 * HOUR_MS)));
        run(definition, new RunOptions());

        assertThat(alerts())
                .isEqualTo(keys.stream()
                        .map(key -> key + "@" + (FIRST_DAY_MS + HOUR_MS))
                        .toList());
    }

    @Test
    void aShorterSilenceAppliesFromTheNextRecordOfAKey() throws Exception {
        Function<Duration, PipelineBuilder> silence = duration ->
                pipeline(builder -> input(builder, "orders").silentFor(duration).to("alerts"));
        write(List.of(new Event("orders", "a", FIRST_DAY_MS)));
        run(silence.apply(Duration.ofDays(1)), new RunOptions());

        write(List.of(
                new Event("orders", "a", FIRST_DAY_MS + HOUR_MS),
                new Event("orders", "b", FIRST_DAY_MS + 3 * HOUR_MS)));
        run(silence.apply(Duration.ofHours(1)), new RunOptions());

        assertThat(alerts()).containsExactly("a@" + (FIRST_DAY_MS + 2 * HOUR_MS));
    }

    @Test
    void aQueuedRecordAndATimerThatFailAreNamedAndCanBeSkipped() throws Exception {
        PipelineBuilder definition = pipeline(builder -> input(builder, "orders")
                .process(
                        Void.class,
                        String.class,
                        (value, order) -> {
                            failIf(order.key().equals("bad record"));
                            order.setTimer("due", order.eventTime());
                        },
                        (timer, order) -> {
                            failIf(order.key().equals("bad timer"));
                            order.emit(timer);
                        })
                .to("alerts"));
        try (Pipeline service = definition.build(Embedded.on(splashdam))) {
            service.serve();
            for (String key : List.of("bad record", "bad timer")) {
                write(List.of(new Event("orders", key, System.currentTimeMillis())));
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> !service.paused().isEmpty());
                assertThat(service.paused().get(0).record()).contains(key.equals("bad timer") ? key : "orders");
                assertThat(service.skip(service.paused().get(0))).isTrue();
            }
            write(List.of(new Event("orders", "good", System.currentTimeMillis())));
            await().atMost(Duration.ofMinutes(1)).until(() -> !alerts().isEmpty());
        }

        assertThat(alerts()).singleElement().asString().startsWith("good@");
    }

    private static void failIf(boolean isBad) {
        if (isBad) {
            throw new IllegalStateException("the function fails");
        }
    }

    private static void awaitWallClock(long timeMs) {
        await().until(() -> System.currentTimeMillis() > timeMs);
    }

    @Test
    void anOverdueWallClockTimerWaitsForTheRecordsOfTheStop() throws Exception {
        PipelineBuilder definition = pipeline(builder -> input(builder, "orders")
                .process(
                        Void.class,
                        String.class,
                        (value, order) -> {
                            if (order.timer("remind") == null) {
                                order.setWallClockTimer(
                                        "remind", order.wallClockTime().plusSeconds(4));
                            } else {
                                order.cancelTimer("remind");
                            }
                        },
                        (timer, order) -> order.emit(timer))
                .to("alerts"));
        write(List.of(new Event("orders", "cancelled", FIRST_DAY_MS), new Event("orders", "open", FIRST_DAY_MS)));
        run(definition, new RunOptions());
        long stoppedMs = System.currentTimeMillis();
        write(List.of(new Event("orders", "cancelled", FIRST_DAY_MS + 1)));
        awaitWallClock(stoppedMs + 4_000);

        try (Pipeline service = definition.build(Embedded.on(splashdam))) {
            service.serve();
            await().atMost(Duration.ofMinutes(1)).until(() -> !alerts().isEmpty());
        }

        assertThat(alerts()).singleElement().asString().startsWith("open@");
    }

    @Test
    void aRecordBehindAFiredTimerIsReportedAsLate() throws Exception {
        PipelineBuilder definition = unpaid(Duration.ofHours(1)).set("late.records.max.percent", 100);
        write(List.of(new Event("orders", "a", FIRST_DAY_MS), new Event("payments", "b", FIRST_DAY_MS + 2 * HOUR_MS)));
        run(definition, new RunOptions());
        write(List.of(new Event("payments", "a", FIRST_DAY_MS + HOUR_MS)));

        try (Pipeline pipeline = definition.build(Embedded.on(splashdam))) {
            pipeline.run();
            assertThat(pipeline.app("watch").droppedRecords())
                    .singleElement()
                    .asString()
                    .contains("after a result that they could have changed", "topic payments");
        }
    }

    @Test
    void aServiceDoesNotWarnAboutAJoinWhoseRecordsOnlyWait() throws Exception {
        PipelineBuilder definition = pipeline(builder -> builder.stream("orders", Consumed.with(TEXT, TEXT))
                .leftJoin(
                        builder.stream("payments", Consumed.with(TEXT, TEXT)),
                        (order, payment) -> order,
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofHours(1)),
                        StreamJoined.with(TEXT, TEXT, TEXT))
                .to("alerts", Produced.with(TEXT, TEXT)));
        write(List.of(new Event("orders", "a", FIRST_DAY_MS), new Event("payments", "b", FIRST_DAY_MS)));
        try (Pipeline service = definition.build(Embedded.on(splashdam))) {
            service.serve();
            assertThat(service.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
            StepReport join = leftJoin();
            assertThat(join.join().unmatched()).isEqualTo(1);
            assertThat(join.warningWhileRunning(true)).isEmpty();

            long laterMs = FIRST_DAY_MS + Duration.ofHours(2).toMillis();
            write(List.of(new Event("orders", "a", laterMs), new Event("payments", "b", laterMs)));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() ->
                            assertThat(leftJoin().warningWhileRunning(true)).startsWith("has matched nothing"));
        }
    }

    private StepReport leftJoin() {
        return Broker.of(splashdam).site().instanceReports().stream()
                .flatMap(report -> report.steps().stream())
                .filter(step -> step.name().equals("leftJoin"))
                .findFirst()
                .orElseThrow();
    }

    private static PipelineBuilder unpaid(Duration within) {
        return pipeline(builder -> input(builder, "orders")
                .notFollowedBy(input(builder, "payments"), within, Timed.as("unpaid"))
                .to("alerts"));
    }

    private static PipelineBuilder pipeline(Consumer<StreamsBuilder> topology) {
        return Pipeline.builder("shop").topic("alerts", 1).application("watch", topology::accept);
    }

    private static KGroupedStream<String, String> input(StreamsBuilder builder, String topic) {
        return builder.stream(topic, Consumed.with(TEXT, TEXT)).groupByKey();
    }

    /** Writes the orders of a day, and the payments that fall on that day. They belong to orders of this day or the one before. */
    private void writeDay(int day, Random random) {
        long startMs = FIRST_DAY_MS + day * DAY_MS;
        List<Event> events = new ArrayList<>();
        for (int i = 0; i < 6_000; i++) {
            events.add(new Event("orders", "o" + random.nextInt(5_000), startMs + random.nextInt(20 * 60) * 60_000L));
            events.add(new Event("payments", "o" + random.nextInt(5_000), startMs + random.nextInt(20 * 60) * 60_000L));
        }
        events.add(new Event("orders", "last", startMs + DAY_MS - 1));
        Collections.shuffle(events, random);
        write(events);
    }

    private long newestPaymentMs() {
        return written.stream()
                .filter(each -> each.topic.equals("payments"))
                .mapToLong(Event::timeMs)
                .max()
                .orElseThrow();
    }

    private List<String> query(long nowMs) {
        Map<String, List<Event>> payments = written.stream()
                .filter(each -> each.topic.equals("payments"))
                .collect(Collectors.groupingBy(Event::key));
        return written.stream()
                .filter(order -> order.topic.equals("orders") && order.timeMs + 6 * HOUR_MS < nowMs)
                .filter(order -> payments.getOrDefault(order.key, List.of()).stream()
                        .noneMatch(paid -> paid.timeMs >= order.timeMs && paid.timeMs <= order.timeMs + 6 * HOUR_MS))
                .map(order -> order.key + "@" + (order.timeMs + 6 * HOUR_MS))
                .sorted()
                .toList();
    }

    private void write(List<Event> events) {
        try (var orders = TopicWriter.of(splashdam, "orders", TEXT, TEXT);
                var payments = TopicWriter.of(splashdam, "payments", TEXT, TEXT)) {
            for (Event event : events) {
                var _ = (event.topic.equals("orders") ? orders : payments).write(event.key, "v", event.timeMs);
            }
        }
        written.addAll(events);
    }

    private PipelineSummary run(PipelineBuilder definition, RunOptions options) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(splashdam))) {
            PipelineSummary summary = pipeline.run(options);
            assertThat(pipeline.app("watch").droppedRecords()).isEmpty();
            return summary;
        }
    }

    private void whileStopped(PipelineBuilder definition, Consumer<Pipeline> command) {
        try (Pipeline pipeline = definition.build(Embedded.on(splashdam))) {
            command.accept(pipeline);
        }
    }

    private List<String> alerts() {
        List<String> alerts = new ArrayList<>();
        try (var reader = TopicReader.of(splashdam, "alerts", TEXT, TEXT)) {
            while (!reader.isAtEnd()) {
                reader.poll(Duration.ZERO).forEach(alert -> alerts.add(alert.key() + "@" + alert.timestamp()));
            }
        }
        Collections.sort(alerts);
        return alerts;
    }
}
