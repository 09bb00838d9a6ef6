package io.splashdam.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.FileSink.Folders;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.SchemaFiles;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.schemas.format.SchemaType;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.serde.JsonSerde;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a process that writes JSON and Avro to CSV and Parquet, while it has a backlog. Between the kills, another program
 * takes the finished files away. The options are {@code -Dkill.rounds=20 -Dkill.seed=N}.
 */
class KilledFileSinksIT {
    private static final int ROUNDS = Integer.getInteger("kill.rounds", Soak.size(20, 2));
    private static final long SEED = Long.getLong("kill.seed", System.nanoTime());
    private static final int ORDERS_PER_ROUND = 2000;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final List<String> SINKS = List.of("json.csv", "json.parquet", "avro.csv", "avro.parquet");
    private static final String AVRO = """
            {"type":"record","name":"Order","fields":[{"name":"id","type":"long"},
              {"name":"price","type":{"type":"bytes","logicalType":"decimal","precision":10,"scale":2}},
              {"name":"placed","type":{"type":"long","logicalType":"timestamp-millis"}},
              {"name":"due","type":{"type":"int","logicalType":"date"}},
              {"name":"note","type":["null","string"]}, {"name":"items","type":{"type":"array","items":"long"}}]}""";

    public record Order(long id, BigDecimal price, Instant placed, LocalDate due, String note, List<Long> items) {
        /** Consecutive orders are on different days. */
        static Order of(long id) {
            Instant placed = START.plus(Duration.ofDays(id % 5)).plusMillis(id);
            String note = id % 7 == 0 ? null : "a, \"b\"\n" + id;
            LocalDate due = LocalDate.ofInstant(placed, ZoneOffset.UTC).plusDays(30);
            return new Order(id, BigDecimal.valueOf(id, 2), placed, due, note, List.of(id, 1L));
        }
    }

    @TempDir
    Path temp;

    /** Is the program that is killed. */
    public static void main(String[] args) throws InterruptedException {
        start(open(Path.of(args[0])), Path.of(args[0]));
        Thread.sleep(Long.MAX_VALUE);
    }

    private static Splashdam open(Path temp) {
        return Splashdam.open(temp.resolve("data"), Map.of("schemas.listener", "127.0.0.1:0"));
    }

    private static ConnectRunner start(Splashdam splashdam, Path temp) {
        ConnectRunner runner = new ConnectRunner("killed", Embedded.on(splashdam));
        ConnectSettings settings =
                ConnectSettings.parse(Map.of("commit.max.bytes", "20000", "commit.interval.ms", "10"));
        for (String name : SINKS) {
            FileSink sink = FileSink.into(temp.resolve("out").resolve(name))
                    .as(name.endsWith("csv") ? Format.CSV : Format.PARQUET)
                    .withFolders(Folders.DATE)
                    .withRollBytes(15_000)
                    .withRollMs(300);
            runner.sink(name.replace('.', '-'), List.of(name.substring(0, 4)), sink, settings);
        }
        return runner;
    }

    @Test
    @Tag("scaled")
    void duckDbFindsEachRowOnceWithItsTypes() throws Exception {
        Random random = new Random(SEED);
        int interrupted = 0;
        for (int round = 0; round < ROUNDS; round++) {
            produce(round);
            kill(random);
            interrupted += count(".staged");
            takeFinishedFiles(round);
        }
        try (Splashdam splashdam = open(temp);
                ConnectRunner runner = start(splashdam, temp)) {
            await().atMost(PATIENCE).alias("seed " + SEED).until(runner::isWritten);
            assertThat(count(".tmp") + count(".staged")).as("seed %d", SEED).isZero();
        }
        takeFinishedFiles(ROUNDS);

        for (String name : SINKS) {
            check(name);
        }
        System.out.printf("file sinks: %d kills, %d interrupted conversions, seed %d%n", ROUNDS, interrupted, SEED);
    }

    private void produce(int round) {
        try (Splashdam splashdam = open(temp)) {
            splashdam.client().createTopicIfAbsent("json", 3, Map.of("retention.ms", "-1"));
            splashdam.client().createTopicIfAbsent("avro", 3, Map.of("retention.ms", "-1"));
            var registry = new RegistryClient(Map.of(RegistryClient.URL, splashdam.schemaRegistryUrl()), any -> true);
            int id = registry.id("avro-value", SchemaFiles.of(SchemaType.AVRO, AVRO), true, true);
            var serializer = JsonSerde.of(Order.class).serializer();
            try (var json = TopicWriter.of(splashdam, "json", Serdes.Long(), Serdes.ByteArray());
                    var avro = TopicWriter.of(splashdam, "avro", Serdes.Long(), Serdes.ByteArray())) {
                for (long i = 0; i < ORDERS_PER_ROUND; i++) {
                    Order order = Order.of((long) round * ORDERS_PER_ROUND + i);
                    byte[] text = serializer.serialize("json", order);
                    byte[] payload = registry.schema(id).fromJson(new String(text, UTF_8), null);
                    json.write(order.id(), text, order.placed().toEpochMilli());
                    avro.write(
                            order.id(),
                            WireFormat.of(id, payload),
                            order.placed().toEpochMilli());
                }
            }
        }
    }

    private void kill(Random random) throws Exception {
        List<String> command = JavaCommand.of(KilledFileSinksIT.class);
        command.add(temp.toString());
        Process child = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("child.log").toFile())
                .start();
        try {
            Path watched = temp.resolve("out").resolve(SINKS.get(random.nextInt(SINKS.size())));
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(10))
                    .ignoreExceptions()
                    .until(() -> !child.isAlive() || !finishedFiles(watched).isEmpty());
            assertThat(child.waitFor(random.nextInt(300), TimeUnit.MILLISECONDS))
                    .as("has ended, seed %d", SEED)
                    .isFalse();
        } finally {
            child.destroyForcibly().waitFor();
        }
    }

    private static List<Path> finishedFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> file.toString().matches(".*\\.(csv|parquet)"))
                    .toList();
        }
    }

    private int count(String ending) throws IOException {
        try (Stream<Path> files = Files.walk(temp.resolve("out"))) {
            return (int) files.filter(file -> file.toString().endsWith(ending)).count();
        }
    }

    /** A file that is published twice gets two names here. */
    private void takeFinishedFiles(int round) throws IOException {
        for (Path file : finishedFiles(temp.resolve("out"))) {
            Path folder = temp.resolve("taken").resolve(temp.resolve("out").relativize(file.getParent()));
            Files.move(file, Files.createDirectories(folder).resolve(round + "-" + file.getFileName()));
        }
    }

    private void check(String name) throws Exception {
        String files = "'" + temp.resolve("taken").resolve(name) + "/**/*" + name.substring(4) + "'";
        assertThat(DuckDb.columns(files))
                .as("%s, seed %d", name, SEED)
                .isEqualTo(
                        "id BIGINT, price %s, placed TIMESTAMP WITH TIME ZONE, due DATE, note VARCHAR, items %s, record_date DATE",
                        name.equals("avro.parquet") ? "DECIMAL(10,2)" : "DOUBLE",
                        name.endsWith("parquet") ? "JSON" : "VARCHAR");
        int orders = ROUNDS * ORDERS_PER_ROUND;
        assertThat(DuckDb.rows("""
                SELECT count(*), count(DISTINCT id), max(id) + 1, count(*) FILTER (price::DOUBLE = id / 100
                    AND epoch_ms(placed) = %d + id %% 5 * 86400000 + id AND record_date = placed::DATE AND due = record_date + 30
                    AND note IS NOT DISTINCT FROM CASE WHEN id %% 7 > 0 THEN 'a, "b"' || chr(10) || id END
                    AND items::VARCHAR = '[' || id || ',1]') FROM %s""".formatted(START.toEpochMilli(), files)))
                .as("%s, seed %d", name, SEED)
                .containsExactly(orders + "|" + orders + "|" + orders + "|" + orders);
    }
}
