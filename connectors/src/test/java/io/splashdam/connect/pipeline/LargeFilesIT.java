package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs files of many compressed batches, which other threads decode before the topology needs them. */
@Timeout(120)
class LargeFilesIT {
    private static final int ROWS = 40_000;
    private static final Instant START = Instant.parse("2025-01-01T00:00:00Z");
    private static final Set<String> CONSTRUCTING_THREADS = ConcurrentHashMap.newKeySet();

    @TempDir
    private Path directory;

    record Order(int id, Instant placed, long cents) {}

    record Checked(int id) {
        Checked {
            CONSTRUCTING_THREADS.add(Thread.currentThread().getName());
        }
    }

    record Bucket(long number) {}

    @BeforeEach
    void writeOrders() throws IOException {
        write(-1);
    }

    @Test
    void aFieldThatTheClassLacksDoesNotReachTheOutput() throws Exception {
        run(builder -> orders(builder)
                .filter((_, order) -> order.id() % 10_000 == 9_999)
                .to("out"));

        assertThat(output())
                .hasSize(4)
                .allSatisfy(line -> assertThat(line).contains("cents").doesNotContain("secret"));
    }

    @Test
    void aFailureBehindARepartitioningNamesItsLine() {
        assertThatThrownBy(() -> run(builder -> orders(builder)
                        .groupBy((_, order) -> new Bucket(order.cents() % 7))
                        .aggregate(() -> 0L, (_, order, sum) -> sum + 1 / (order.id() - 31_000))
                        .toStream()
                        .to("out")))
                .hasStackTraceContaining("orders.csv line 31002");
    }

    @Test
    void anUnreadableRowNamesItsLine() throws Exception {
        write(31_000);

        assertThatThrownBy(() -> run(builder -> orders(builder).to("out")))
                .hasStackTraceContaining("orders.csv line 31002");
    }

    @Test
    void aConstructorWithCodeRunsOnlyOnTheStreamThread() throws Exception {
        run(builder -> builder.withTypes(LargeFilesIT.class).stream("orders", Consumed.of(Checked.class))
                .filter((_, row) -> row.id() < 0)
                .to("out"));

        assertThat(CONSTRUCTING_THREADS).isNotEmpty().allMatch(name -> name.contains("StreamThread"));
    }

    @Test
    void idsAreRememberedAcrossPeriodsAndRuns() throws Exception {
        // Each id has four rows within four minutes, and returns two hours later.
        Consumer<StreamsBuilder> firsts = builder -> builder.withTypes(LargeFilesIT.class).stream(
                        "orders", Consumed.of(Order.class).withEventTime(Order::placed))
                .deduplicate((_, order) -> order.id() / 4 % 30, Duration.ofMinutes(30))
                .to("out");
        List<String> lines = Files.readAllLines(directory.resolve("orders.csv"));
        Files.write(directory.resolve("orders.csv"), lines.subList(0, 20_003));
        run(firsts);
        Files.write(directory.resolve("orders.csv"), lines);
        run(firsts);

        assertThat(output())
                .extracting(line -> Integer.parseInt(line.replaceAll("\\{\"id\":(\\d+),.*", "$1")))
                .containsExactlyElementsOf(
                        IntStream.range(0, ROWS / 4).mapToObj(i -> 4 * i).toList());
    }

    private static KStream<String, Order> orders(StreamsBuilder builder) {
        return builder.withTypes(LargeFilesIT.class).stream("orders", Consumed.of(Order.class));
    }

    private void write(int unreadable) throws IOException {
        List<String> lines = new ArrayList<>(List.of("id,placed,cents,secret"));
        for (int id = 0; id < ROWS; id++) {
            lines.add(id + "," + START.plusSeconds(60L * id) + "," + (id == unreadable ? "much" : id % 900) + ",x");
        }
        Files.write(directory.resolve("orders.csv"), lines);
    }

    private void run(Consumer<StreamsBuilder> topology) throws Exception {
        var definition = Pipeline.builder("backlog")
                .source(
                        "orders",
                        DataFiles.mirror(directory.resolve("orders.csv")).as(CsvLines.of("id")))
                .application("app", topology)
                .sink("out", FileSink.into(directory.resolve("out")));
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.run();
        }
    }

    private List<String> output() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory.resolve("out"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".txt"))
                    .sorted()
                    .toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }
}
