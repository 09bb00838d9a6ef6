package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.WindowStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An order that is days late corrects its window, unless the program has limited that. All orders are from 12:00 in March. */
@Timeout(120)
class LateOrdersIT {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration HOUR = Duration.ofHours(1);

    /** The last result of the window that ends on each day of March, or in the night after it. */
    private final Map<Integer, Long> sums = new ConcurrentHashMap<>();

    @TempDir
    private Path directory;

    private Splashdam log;

    record Order(String city, Instant at, long cents) {}

    @BeforeEach
    void open() throws IOException {
        log = Splashdam.open(directory.resolve("data"), Map.of("group.initial.rebalance.delay.ms", "0"));
        Files.writeString(directory.resolve("orders.csv"), "id,city,at,cents\n");
    }

    @AfterEach
    void close() {
        log.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"days", "sliding", "sessions", "cogroup", "ranking", "retention"})
    void lateOrderCorrectsItsWindowInALaterRun(String windows) throws Exception {
        order(2, 100);
        order(9, 1);
        try (Pipeline pipeline = pipeline(windows).build(Embedded.on(log))) {
            pipeline.run(new RunOptions().closeWindows());
        }
        order(2, 5_000);
        order(9, 1);

        run(pipeline(windows));

        assertThat(sums).containsEntry(2, 5_100L).containsEntry(9, 2L);
    }

    @Test
    void windowsStayOpenWhenTheirStateIsRescaled() throws Exception {
        order(2, 100);
        order(9, 1);
        run(pipeline("days"));
        order(2, 5_000);

        run(pipeline("days").set("num.stream.threads", 2));

        assertThat(sums).containsEntry(2, 5_100L);
    }

    @Test
    void lateOrderCorrectsItsDayInAService() throws Exception {
        order(2, 100);
        order(9, 1);
        PipelineBuilder definition = pipeline("days").set("late.records.wait.ms", 0);
        try (Pipeline service = definition.build(Embedded.on(log))) {
            service.serve();
            await().until(() -> sums.containsKey(9));

            order(2, 5_000);

            await().untilAsserted(() -> assertThat(sums).containsEntry(2, 5_100L));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"zero grace", "suppressed", "in memory"})
    void orderForAClosedWindowBecomesADeadLetter(String windows) throws Exception {
        order(2, 100);
        order(9, 1);
        run(pipeline(windows));
        order(2, 5_000);

        PipelineSummary summary = run(pipeline(windows).set("late.records.max.percent", 100));

        assertThat(sums).containsEntry(2, 100L);
        assertThat(summary.steps())
                .map(PipelineSummary.Step::warning)
                .contains("has dropped 1 late record, which is kept in topic shop-dead-letters.");
        assertThat(deadLetters())
                .singleElement()
                .satisfies(value -> assertThat(value).endsWith(cents(5_000)));
    }

    @Test
    void deadLetterIsAlsoWrittenOverTheNetwork() throws Exception {
        order(9, 1);
        order(2, 5_000);
        PipelineBuilder definition = pipeline("zero grace")
                .topic("orders", 1)
                .set("late.records.wait.ms", 0)
                .set("late.records.max.percent", 100)
                .set("state.dir", directory.resolve("state"));

        try (Pipeline pipeline = definition.build(LogConnection.to(log.listen(0), Map.of()))) {
            pipeline.run();
        }

        assertThat(deadLetters())
                .singleElement()
                .satisfies(value -> assertThat(value).endsWith(cents(5_000)));
    }

    /** With {@code windows.open.ms=0}, a pipeline stores what earlier versions have stored. */
    @ParameterizedTest
    @ValueSource(strings = {"hours", "sliding", "sessions"})
    void windowsThatAnOldStoreHasClosedStayClosedButLaterOnesDoNotClose(String windows) throws Exception {
        order(2, 100);
        order(9, 1);
        run(pipeline(windows).set("windows.open.ms", 0));
        order(20, 1);
        run(pipeline(windows));
        order(9, 1);
        run(pipeline(windows));
        order(2, 5_000);

        assertThatThrownBy(() -> run(pipeline(windows))).hasMessageContaining("An earlier run has closed");
        assertThat(sums).containsEntry(2, 100L).containsEntry(9, 2L);

        try (Pipeline pipeline = pipeline(windows).build(Embedded.on(log))) {
            pipeline.recalculate(new RecalculateOptions().allow("app.sums"));
            pipeline.run();
        }
        assertThat(sums).containsEntry(2, 5_100L).containsEntry(9, 2L);
    }

    @Test
    void windowsCloseAfterTheTimeOfKeepInputAndStayClosedWithoutIt() throws Exception {
        order(2, 100);
        order(7, 1);
        order(9, 1);
        run(pipeline("days").keepInput(Duration.ofDays(3)));
        order(2, 5_000);
        order(7, 1);

        assertThatThrownBy(() -> run(pipeline("days"))).hasMessageContaining("dropped 1 of 2 records as late");

        assertThat(sums).containsEntry(2, 100L).containsEntry(7, 2L);
    }

    private PipelineBuilder pipeline(String windows) {
        return Pipeline.builder("shop")
                .source("orders", LogFiles.of(directory.resolve("orders.csv")).as(CsvLines.of("id")))
                .application("sums", builder -> {
                    var cities = builder.withTypes(Order.class).stream(
                                    "orders", Consumed.of(Order.class).withEventTime(Order::at))
                            .selectKey((id, order) -> order.city())
                            .mapValues(Order::cents)
                            .groupByKey();
                    sum(cities, windows).toStream().foreach(this::note);
                });
    }

    private static KTable<Windowed<String>, Long> sum(KGroupedStream<String, Long> cities, String windows) {
        CalendarWindows days = CalendarWindows.days(ZoneOffset.UTC);
        Materialized<String, Long, WindowStore<Bytes, byte[]>> store = Materialized.as("sums");
        return switch (windows) {
            case "days" -> cities.windowedBy(days).reduce(Long::sum);
            case "hours" ->
                cities.windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR)).reduce(Long::sum);
            case "sliding" ->
                cities.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(HOUR))
                        .reduce(Long::sum);
            case "sessions" ->
                cities.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(HOUR))
                        .reduce(Long::sum);
            case "cogroup" ->
                cities.<Long>cogroup((city, cents, sum) -> sum + cents)
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(DAY))
                        .aggregate(() -> 0L);
            case "ranking" ->
                cities.windowedBy(days)
                        .reduce(Long::sum)
                        .topPerWindow(1, (city, sum) -> "all", Comparator.<Long>naturalOrder())
                        .mapValues(rows -> rows.getFirst().value());
            case "retention" -> cities.windowedBy(days).reduce(Long::sum, store.withRetention(DAY.multipliedBy(30)));
            case "zero grace" ->
                cities.windowedBy(TimeWindows.ofSizeAndGrace(DAY, Duration.ZERO))
                        .reduce(Long::sum);
            case "suppressed" ->
                cities.windowedBy(days)
                        .reduce(Long::sum)
                        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
            default -> cities.windowedBy(days).reduce(Long::sum, store.withStoreType(Materialized.StoreType.IN_MEMORY));
        };
    }

    private void note(Windowed<String> city, Long sum) {
        if (sum != null) {
            sums.put(
                    city.window()
                            .endTime()
                            .minusMillis(1)
                            .atZone(ZoneOffset.UTC)
                            .getDayOfMonth(),
                    sum);
        }
    }

    private void order(int day, long cents) throws IOException {
        String line = "x,Oslo,2026-03-%02dT12:00:00Z,%d\n".formatted(day, cents);
        Files.writeString(directory.resolve("orders.csv"), line, StandardOpenOption.APPEND);
    }

    private PipelineSummary run(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(log))) {
            return pipeline.run();
        }
    }

    private static byte[] cents(long cents) {
        return ByteBuffer.allocate(Long.BYTES).putLong(cents).array();
    }

    private List<byte[]> deadLetters() {
        List<byte[]> values = new ArrayList<>();
        TopicReader.forEach(
                log, "shop-dead-letters", Serdes.String(), Serdes.ByteArray(), (key, value) -> values.add(value));
        return values;
    }
}
