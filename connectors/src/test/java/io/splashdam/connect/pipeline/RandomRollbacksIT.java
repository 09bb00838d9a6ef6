package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.process.Soak;
import io.splashdam.connect.FolderContent;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.FileSink.Folders;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.internal.reset.Kill;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Materialized;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stops and kills a pipeline in a backlog, runs a wrong version, and rolls back to a savepoint. Each seed has two rollbacks.
 * Files and a table must then equal a plain loop.
 */
class RandomRollbacksIT extends SavedStateFixture {
    private static final long HOUR_MS = 3_600_000;

    /** The key of each record. Its value is its index. */
    private final List<String> input = new ArrayList<>();

    private Random random;
    private int partitions;

    static IntStream manySeeds() {
        return IntStream.range(100, 100 + Soak.size(100));
    }

    @ParameterizedTest
    @MethodSource("manySeeds")
    @Tag("soak")
    void manyReturns(int seed) throws Exception {
        filesAndTablesEqualAPlainLoop(seed);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void filesAndTablesEqualAPlainLoop(int seed) throws Exception {
        random = new Random(seed * 7919L);
        partitions = seed % 2 == 0 ? 1 : 4;
        broker.client().createTopic("orders", partitions, Map.of());
        // A savepoint needs committed offsets.
        do {
            interrupt(false);
        } while (log().committedOffsets("p-a").isEmpty());

        for (int round = 0; round < 2; round++) {
            String name = "saved" + round;
            call(version(false, Interruption.never()), pipeline -> pipeline.savepoint(temp.resolve(name)));
            interrupt(true);
            returnTo("saved" + random.nextInt(round + 1));
            if (round == 1 && random.nextBoolean()) {
                // The second savepoint can have records that the rollback to the first one has withdrawn.
                interrupt(false);
                returnTo(name);
            }
            interrupt(false);
        }
        try (Pipeline pipeline = version(false, Interruption.never()).build(Embedded.on(broker))) {
            pipeline.run(new RunOptions().closeWindows());
        }

        compareWithAPlainLoop("seed " + seed);
    }

    /** The wrong version has other values, a further column, and a further key. */
    private PipelineBuilder version(boolean isWrong, Interruption interruption) {
        String extra = isWrong ? ",\"debug\":true" : "";
        return pipeline(builder -> builder.<String, String>stream("orders")
                        .map((key, n) -> KeyValue.pair(key, "{\"n\":" + (isWrong ? "-" : "") + n + extra + "}"))
                        .to("clean"))
                .application(
                        "b",
                        builder -> builder.<String, String>stream("clean")
                                .groupBy((key, value) -> isWrong && key.equals("k0") ? "wrong" : key)
                                .aggregate(
                                        () -> "0",
                                        (key, value, sum) -> String.valueOf(Long.parseLong(sum) + amount(value)),
                                        Materialized.as("sums"))
                                .toStream()
                                .mapValues(RandomRollbacksIT::total)
                                .to("totals"))
                .topic("clean", partitions)
                .topic("totals", partitions)
                .set("statestore.cache.max.bytes", 0)
                .set("commit.interval.ms", 5)
                .sink(
                        "rows",
                        "clean",
                        FileSink.into(interruption.watch(temp.resolve("rows")))
                                .as(Format.CSV)
                                .withFolders(Folders.DATE)
                                .withRollBytes(1500))
                .sink(
                        "updates",
                        "totals",
                        FileSink.into(interruption.watch(temp.resolve("updates")))
                                .withRollBytes(1500))
                .sink(
                        "table",
                        "totals",
                        JdbcSink.into(Database.at(url()), "totals")
                                .upserting("id")
                                .creatingTable())
                .set("sink.rows.commit.max.bytes", 2000)
                .set("sink.updates.commit.max.bytes", 2000)
                .set("sink.table.commit.max.bytes", 4000);
    }

    private static long amount(String row) {
        return Long.parseLong(row.replaceAll("[^-0-9]", ""));
    }

    private static String total(String key, String sum) {
        return "{\"id\":\"" + key + "\",\"total\":" + sum + "}";
    }

    private String url() {
        return "jdbc:sqlite:" + temp.resolve("db") + "?synchronous=OFF";
    }

    private LogClient log() {
        return Embedded.on(broker).unwrap(LogClient.class);
    }

    /** Adds a backlog, and runs a version until it is stopped, killed or done. */
    private void interrupt(boolean isWrong) {
        append();
        Interruption interruption = new Interruption(random.nextInt(200), random.nextBoolean());
        try (Pipeline pipeline = version(isWrong, interruption).build(interruption.watch(Embedded.on(broker)))) {
            pipeline.serve();
            append();
            await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(2)).until(() -> interruption.isDue() || isDone());
        } catch (RuntimeException e) {
            if (!interruption.isKilled()) {
                throw e;
            }
        }
    }

    private boolean isDone() {
        return new EndOffsetCheck("p-a", List.of("orders"), log()).isCommitted()
                && new EndOffsetCheck("p-b", List.of("clean"), log()).isCommitted()
                && new EndOffsetCheck("p-updates", List.of("totals"), log()).isCommitted();
    }

    private void append() {
        try (var writer = TopicWriter.of(broker, "orders", TEXT, TEXT)) {
            for (int left = 1 + random.nextInt(100); left > 0; left--) {
                String key = "k" + random.nextInt(KEYS);
                writer.write(key, String.valueOf(input.size()), input.size() * HOUR_MS / 4);
                input.add(key);
            }
        }
    }

    private void returnTo(String name) {
        PipelineBuilder definition = version(false, Interruption.never());
        Consumer<Pipeline> command = pipeline -> pipeline.rollback(temp.resolve(name));
        if (Kill.after(random.nextInt(80), definition, Embedded.on(broker), command)) {
            assertThat(call(definition, pipeline -> pipeline.rollback(temp.resolve(name))))
                    .doesNotContain("sink rows keeps", "sink updates keeps");
        }
    }

    private void compareWithAPlainLoop(String seed) throws Exception {
        List<String> rows = new ArrayList<>();
        List<String> updates = new ArrayList<>();
        Map<String, Long> totals = new TreeMap<>();
        for (int n = 0; n < input.size(); n++) {
            rows.add(String.valueOf(n));
            updates.add(total(input.get(n), String.valueOf(totals.merge(input.get(n), (long) n, Long::sum))));
        }
        assertThat(FolderContent.lines(temp.resolve("rows"), "csv"))
                .as(seed)
                .filteredOn(line -> !line.equals("n"))
                .containsExactlyInAnyOrderElementsOf(rows);
        assertThat(FolderContent.lines(temp.resolve("updates"), "txt"))
                .as(seed)
                .containsExactlyInAnyOrderElementsOf(updates);
        assertThat(table()).as(seed).isEqualTo(totals);
    }

    private Map<String, Long> table() throws SQLException {
        Map<String, Long> rows = new TreeMap<>();
        try (var connection = DriverManager.getConnection(url());
                var found = connection.createStatement().executeQuery("select id, total from totals")) {
            while (found.next()) {
                rows.put(found.getString(1), found.getLong(2));
            }
        }
        return rows;
    }
}
