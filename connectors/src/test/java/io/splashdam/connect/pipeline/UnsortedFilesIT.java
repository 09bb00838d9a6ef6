package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Suppressed;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the first pipeline of the documentation with the orders of a year that are not sorted by time
 * (docs/internals/design/time.md).
 */
@Timeout(120)
class UnsortedFilesIT {
    private static final int ORDERS = 5_840;
    private static final int SHOPS = 8;
    private static final int BUFFER_BYTES = 8 << 10;
    private static final int KILLED = 137;
    private static final String HEADER = "shop,placed,cents\n";
    private static final ZoneId OSLO = ZoneId.of("Europe/Oslo");
    private static final Instant NEW_YEAR = Instant.parse("2025-01-01T00:00:00Z");
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Gives a small file as many transactions as a large one has with the defaults. */
    private static final ConnectSettings SMALL_COMMITS = ConnectSettings.parse(Map.of("commit.max.bytes", "16000"));

    @TempDir
    private Path directory;

    /** The sum of each day and city in all files. */
    private final Map<String, Long> expected = new TreeMap<>();

    record Shop(String city) {}

    record Order(Instant placed, long cents) {}

    record Sale(String city, long cents) {}

    private record Line(int shop, Instant placed, long cents) {}

    enum Layout {
        FILE_FOR_EACH_SHOP,
        SHUFFLED,
        REVERSED
    }

    enum Results {
        UPDATES,
        FINAL,
        /** The orders pass an application without windows first. */
        FORWARDED,
        /** The same, but only the second application extracts the event times. */
        TIMED_LATER
    }

    @ParameterizedTest
    @CsvSource({
        "FILE_FOR_EACH_SHOP, 1, UPDATES",
        "FILE_FOR_EACH_SHOP, 4, FINAL",
        "SHUFFLED, 1, FINAL",
        "SHUFFLED, 4, UPDATES",
        "SHUFFLED, 4, FORWARDED"
    })
    void countsAllOrders(Layout layout, int partitions, Results results) throws Exception {
        drop(layout, ORDERS);

        expectAllAtEnd(revenue(directory, partitions, results).source("orders", inbox(directory)));
    }

    @ParameterizedTest
    @CsvSource({
        "FILE_FOR_EACH_SHOP, 4, UPDATES",
        "REVERSED, 1, FINAL",
        "REVERSED, 4, FORWARDED",
        "REVERSED, 4, TIMED_LATER"
    })
    void countsASnapshotOfManyTransactions(Layout layout, int partitions, Results results) throws Exception {
        drop(layout, ORDERS);

        expectAllAtEnd(
                revenue(directory, partitions, results).source("orders", "orders", inbox(directory), SMALL_COMMITS));
    }

    @ParameterizedTest
    @CsvSource({"FILE_FOR_EACH_SHOP, 4, FINAL", "SHUFFLED, 1, UPDATES", "REVERSED, 4, FORWARDED"})
    @Tag("soak")
    @Timeout(600)
    void countsMillionsOfOrders(Layout layout, int partitions, Results results) throws Exception {
        drop(layout, 2_000_000);

        expectAllAtEnd(revenue(directory, partitions, results).source("orders", inbox(directory)));
    }

    @ParameterizedTest
    @CsvSource({"FILE_FOR_EACH_SHOP, UPDATES", "REVERSED, UPDATES", "REVERSED, TIMED_LATER"})
    void serviceCountsFilesThatArriveLater(Layout layout, Results results) throws Exception {
        var definition = revenue(directory, 4, results).source("orders", "orders", inbox(directory), SMALL_COMMITS);
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            drop(layout, ORDERS);

            awaitAll(log, pipeline);
        }
    }

    /** The first version sees no disorder, and is stopped in its backlog. */
    @Test
    void aCorrectedExtractorScansTheUnreadInputAgain() throws Exception {
        drop(Layout.SHUFFLED, ORDERS);
        var inbox = inbox(directory);
        var hasBegun = new AtomicBoolean();
        Function<Boolean, PipelineBuilder> version = isCorrected -> Pipeline.builder("count")
                .source("orders", inbox)
                .application(
                        "days",
                        builder -> builder.withTypes(Order.class).stream(
                                        "orders",
                                        Consumed.of(Order.class)
                                                .withEventTime(order -> isCorrected ? order.placed() : NEW_YEAR))
                                .peek((shop, order) -> {
                                    if (!isCorrected) {
                                        hasBegun.set(true);
                                        LockSupport.parkNanos(5_000_000);
                                    }
                                })
                                .groupByKey()
                                .windowedBy(CalendarWindows.days(OSLO).withGrace(Duration.ZERO))
                                .count());
        try (var log = Splashdam.open(directory.resolve("data"))) {
            try (var first = version.apply(false).build(Embedded.on(log))) {
                first.serve();
                Awaitility.await().atMost(LIMIT).untilTrue(hasBegun);
            }
            try (var second = version.apply(true).build(Embedded.on(log))) {
                assertThat(second.run(new RunOptions().closeWindows())
                                .application("days")
                                .read())
                        .isBetween(ORDERS / 2L, ORDERS - 1L);
                assertThat(second.app().droppedRecords()).isEmpty();
            }
        }
    }

    @Test
    void serviceCountsASecondFileForTheSameDays() throws Exception {
        var definition = revenue(directory, 4, Results.UPDATES).source("orders", inbox(directory));
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            assertThat(pipeline.awaitCaughtUp(LIMIT)).isTrue();

            for (String name : List.of("first", "second")) {
                Path file = Files.writeString(
                        directory.resolve(name), HEADER + text(lines(Layout.FILE_FOR_EACH_SHOP, 100)));
                Files.move(file, directory.resolve("inbox").resolve(name));

                awaitAll(log, pipeline);
            }
        }
    }

    /** The new lines fit into one transaction. */
    @Test
    void serviceCountsALargeAdditionToAFile() throws Exception {
        Path file = Files.writeString(directory.resolve("orders.csv"), HEADER);
        var definition = revenue(directory, 1, Results.UPDATES)
                .source("orders", LogFiles.of(file).as(CsvLines.of("shop")));
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            assertThat(pipeline.awaitCaughtUp(LIMIT)).isTrue();
            // Unlike Files.writeString, this stream appends all lines with one call.
            try (var out = new FileOutputStream(file.toFile(), true)) {
                out.write(text(lines(Layout.REVERSED, ORDERS)).getBytes(StandardCharsets.UTF_8));
            }

            awaitAll(log, pipeline);
        }
    }

    /** A program flushes its buffer of 8 KiB, and the source reads each piece before the next one. No piece is a snapshot. */
    @Test
    void serviceCountsAnAdditionThatArrivesInPieces() throws Exception {
        Path file = Files.writeString(directory.resolve("orders.csv"), HEADER);
        var definition = revenue(directory, 1, Results.UPDATES)
                .source("orders", DataFiles.feed(file).as(CsvLines.of("shop")));
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            String text = text(lines(Layout.REVERSED, ORDERS));
            for (int from = 0; from < text.length(); from += BUFFER_BYTES) {
                int to = Math.min(text.length(), from + BUFFER_BYTES);
                Files.writeString(file, text.substring(from, to), StandardOpenOption.APPEND);
                awaitOrders(
                        pipeline, text.chars().limit(to).filter(c -> c == '\n').count());
            }
            awaitAll(log, pipeline);
        }
    }

    /** Both additions are sorted. The second one is in the topic in time, but the application reaches it only after the wait. */
    @Test
    void slowServiceCountsASnapshotThatArrivesBehindAnother() throws Exception {
        Path file = Files.writeString(directory.resolve("orders.csv"), HEADER);
        // The first addition is much more than the application fetches ahead.
        String addition = text(lines(Layout.FILE_FOR_EACH_SHOP, 60_000));
        var seen = new AtomicLong();
        var isSecondWritten = new CompletableFuture<Void>();
        var definition = Pipeline.builder("count")
                .source("orders", DataFiles.feed(file).as(CsvLines.of("shop")))
                .set("late.records.wait.ms", 1_000)
                .application(
                        "days",
                        builder -> builder.withTypes(Order.class).stream(
                                        "orders", Consumed.of(Order.class).withEventTime(Order::placed))
                                .peek((shop, order) -> {
                                    long count = seen.incrementAndGet();
                                    isSecondWritten.join();
                                    LockSupport.parkNanos(count < 40_000 && count % 20 == 0 ? 1_000_000 : 0);
                                })
                                .groupByKey()
                                .windowedBy(CalendarWindows.days(OSLO).withGrace(Duration.ZERO))
                                .count());
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            try {
                assertThat(pipeline.awaitCaughtUp(LIMIT)).isTrue();
                Files.writeString(file, addition, StandardOpenOption.APPEND);
                Awaitility.await().atMost(LIMIT).until(() -> seen.get() > 0);
                Files.writeString(file, addition, StandardOpenOption.APPEND);
                awaitOrders(pipeline, 120_000);
            } finally {
                isSecondWritten.complete(null);
            }

            assertThat(pipeline.awaitCaughtUp(LIMIT)).isTrue();
            assertThat(seen).hasValue(120_000);
            assertThat(pipeline.app().droppedRecords()).isEmpty();
        }
    }

    private static void awaitOrders(Pipeline pipeline, long count) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(5))
                .atMost(LIMIT)
                .until(() -> pipeline.status("orders").records() == count);
    }

    /** The process that has begun the snapshot stops, and the other one continues it. Both have tasks. */
    @Test
    void secondProcessWaitsForTheSnapshotOfTheFirst() throws Exception {
        var isStalled = new AtomicBoolean();
        var stalling = untilCommit(inbox(directory), commits -> {
            isStalled.set(commits >= 3);
            return isStalled.get();
        });
        try (var log = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"))) {
            String bootstrap = log.listen(0);
            try (var two = inProcess("2", inbox(directory), bootstrap)) {
                try (var one = inProcess("1", stalling, bootstrap)) {
                    one.serve();
                    two.serve();
                    Awaitility.await()
                            .atMost(LIMIT)
                            .until(() -> two.app().metadataForLocalThreads().stream()
                                    .anyMatch(thread -> !thread.activeTasks().isEmpty()));
                    drop(Layout.REVERSED, ORDERS);
                    Awaitility.await().atMost(LIMIT).untilTrue(isStalled);
                    Awaitility.await()
                            .during(Duration.ofSeconds(1))
                            .until(() -> sums(log).isEmpty());
                }

                awaitAll(log, two);
            }
        }
    }

    @Test
    void snapshotContinuesAfterAKill() throws Exception {
        drop(Layout.REVERSED, ORDERS);
        List<String> command = JavaCommand.of(Killed.class);
        command.add(directory.toString());
        Process child = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("child.out").toFile())
                .start();
        try {
            assertThat(child.waitFor()).isEqualTo(KILLED);
        } finally {
            child.destroyForcibly();
        }
        Files.writeString(directory.resolve("shops.csv"), "new,Bergen\n", StandardOpenOption.APPEND);

        expectAllAtEnd(revenue(directory, 4, Results.FINAL).source("orders", inbox(directory)));
    }

    /** Runs a service that ends without any cleanup after the fifth transaction of the orders. */
    static final class Killed {
        private Killed() {}

        public static void main(String[] args) throws Exception {
            Path directory = Path.of(args[0]);
            var halting = untilCommit(inbox(directory), commits -> {
                if (commits >= 5) {
                    Runtime.getRuntime().halt(KILLED);
                }
                return false;
            });
            var pipeline = revenue(directory, 4, Results.FINAL)
                    .source("orders", "orders", halting, SMALL_COMMITS)
                    .build(Embedded.on(Splashdam.open(directory.resolve("data"))));
            pipeline.serve();
            pipeline.awaitTermination();
        }
    }

    /** Returns a source that is not polled while {@code stops} is true for the number of its commits. */
    private static SourceConnector untilCommit(SourceConnector connector, IntPredicate stops) {
        return context -> {
            Source source = connector.open(context);
            return new Source() {
                private int commits;
                private boolean hasBacklog = true;

                @Override
                public boolean poll(SourceOutput output, long maxBytes) throws IOException {
                    if (!stops.test(commits)) {
                        hasBacklog = source.poll(output, maxBytes);
                    }
                    return hasBacklog;
                }

                @Override
                public void onCommitted() throws IOException {
                    commits++;
                    source.onCommitted();
                }

                @Override
                public void close() throws IOException {
                    source.close();
                }
            };
        };
    }

    private Pipeline inProcess(String name, SourceConnector orders, String bootstrap) throws IOException {
        return revenue(directory, 4, Results.UPDATES)
                .source("orders", "orders", orders, SMALL_COMMITS)
                .set("consumer.heartbeat.interval.ms", 100)
                .set("state.dir", directory.resolve(name))
                .build(LogConnection.to(bootstrap, Map.of()));
    }

    private static SourceConnector inbox(Path directory) throws IOException {
        return DataFiles.feed(Files.createDirectories(directory.resolve("inbox")))
                .movingTo(directory.resolve("inbox/done"))
                .withoutIds()
                .withSettleMs(100)
                .as(CsvLines.of("shop"));
    }

    /** Returns the pipeline without the source of its orders. */
    private static PipelineBuilder revenue(Path directory, int partitions, Results results) throws IOException {
        Path shops = directory.resolve("shops.csv");
        if (Files.notExists(shops)) {
            var rows = IntStream.range(0, SHOPS).mapToObj(shop -> "s" + shop + "," + city(shop) + "\n");
            Files.writeString(shops, "id,city\n" + rows.collect(Collectors.joining()));
        }
        var timed = Consumed.of(Order.class).withEventTime(Order::placed);
        PipelineBuilder definition = Pipeline.builder("revenue")
                .source("shops", LogFiles.of(shops).as(CsvLines.of("id")))
                .topic("orders", partitions);
        if (results == Results.UPDATES || results == Results.FINAL) {
            return definition.application("daily", builder -> daily(builder, "orders", timed, results));
        }
        var plain = Consumed.of(Order.class);
        var first = results == Results.FORWARDED ? timed : plain;
        var second = results == Results.FORWARDED ? plain : timed;
        return definition
                .application(
                        "forward",
                        builder -> builder.withTypes(Order.class).stream("orders", first)
                                .to("checked"))
                .application("daily", builder -> daily(builder, "checked", second, results));
    }

    private static void daily(StreamsBuilder builder, String topic, Consumed<String, Order> orders, Results results) {
        builder.withTypes(Shop.class, Order.class, Sale.class);
        var days = CalendarWindows.days(OSLO).withGrace(Duration.ofHours(2));
        var sums = builder.stream(topic, orders)
                .join(
                        builder.table("shops", Consumed.of(Shop.class)),
                        (order, shop) -> new Sale(shop.city(), order.cents()))
                .groupBy((shop, sale) -> sale.city())
                .windowedBy(days)
                .aggregate(() -> 0L, (city, sale, sum) -> sum + sale.cents());
        (results == Results.FINAL
                        ? sums.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                        : sums)
                .toStream((city, cents) -> days.dateOf(city.window()) + " " + city.key())
                .mapValues(cents -> Long.toString(cents))
                .to("revenue");
    }

    private static String city(int shop) {
        return "city" + shop % 3;
    }

    /** Moves the files of a year into the inbox. */
    private void drop(Layout layout, int count) throws IOException {
        Path upload = Files.createDirectory(directory.resolve("upload"));
        Map<String, List<Line>> files = lines(layout, count).stream()
                .collect(Collectors.groupingBy(line -> layout == Layout.FILE_FOR_EACH_SHOP ? "s" + line.shop : "all"));
        for (var file : files.entrySet()) {
            Files.writeString(upload.resolve(file.getKey()), HEADER + text(file.getValue()));
        }
        Path inbox = Files.createDirectories(directory.resolve("inbox"));
        for (String name : files.keySet()) {
            Files.move(upload.resolve(name), inbox.resolve(name));
        }
    }

    /** Creates the orders of a year, and adds them to the {@link #expected} sums. */
    private List<Line> lines(Layout layout, int count) {
        Duration step = Duration.ofDays(365).dividedBy(count);
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Line line = new Line(i % SHOPS, NEW_YEAR.plus(step.multipliedBy(i)), 100 + i % 997);
            lines.add(line);
            expected.merge(LocalDate.ofInstant(line.placed, OSLO) + " " + city(line.shop), line.cents, Long::sum);
        }
        if (layout == Layout.SHUFFLED) {
            Collections.shuffle(lines, new Random(95));
        } else if (layout == Layout.REVERSED) {
            Collections.reverse(lines);
        }
        return lines;
    }

    private static String text(List<Line> lines) {
        return lines.stream()
                .map(line -> "s" + line.shop + "," + line.placed + "," + line.cents + "\n")
                .collect(Collectors.joining());
    }

    private void expectAllAtEnd(PipelineBuilder definition) throws Exception {
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.run(new RunOptions().closeWindows());

            assertThat(pipeline.app("daily").droppedRecords()).isEmpty();
            assertThat(sums(log)).isEqualTo(expected);
        }
    }

    private void awaitAll(Splashdam log, Pipeline pipeline) {
        var app = pipeline.app("daily");
        Awaitility.await()
                .atMost(LIMIT)
                .until(() -> sums(log).equals(expected) || !app.droppedRecords().isEmpty());
        assertThat(app.droppedRecords()).isEmpty();
    }

    private static Map<String, Long> sums(Splashdam log) {
        Map<String, Long> sums = new TreeMap<>();
        TopicReader.forEach(
                log, "revenue", Serdes.String(), Serdes.String(), (key, sum) -> sums.put(key, Long.parseLong(sum)));
        return sums;
    }
}
