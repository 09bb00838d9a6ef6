package io.splashdam.connect.kill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the process of all connectors at random times, and crashes the database in between. The targets must contain exactly
 * the input, in order. The options are {@code -Dkill.rounds=20 -Dkill.seed=N}.
 */
class KilledConnectorsIT {
    private static final int ROUNDS = Integer.getInteger("kill.rounds", Soak.size(20, 4));
    private static final long SEED = Long.getLong("kill.seed", System.nanoTime());
    private static final int LINES = 400;
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    Path temp;

    private final Random random = new Random(SEED);
    private final List<String> lines = new ArrayList<>();
    private final List<String> files = new ArrayList<>();
    private final List<String> rows = new ArrayList<>();
    private final List<String> tables = new ArrayList<>();
    private int orders;
    private Outside outside;
    private int rotations;
    private int databaseCrashes;

    @BeforeEach
    void makeDirectories() throws IOException {
        Files.createDirectories(temp.resolve("inbox"));
        Files.createDirectories(temp.resolve("tables"));
        outside = Outside.start(temp, random);
    }

    @AfterEach
    void stopOutside() throws InterruptedException {
        outside.close();
    }

    @Test
    @Tag("soak")
    void theTargetsHoldWhatWentInAfterManyKills() throws Exception {
        long beginNs = System.nanoTime();
        killRounds();
        System.out.printf(
                "connectors: %d kills, %d crashes of the database, %d of the other cluster, %d rotations, %,d lines, %,d"
                        + " files, %,d records of tables, %,d rows, %,d orders, over HTTP %,d for %,d, seed %d, %.0f s%n",
                ROUNDS,
                databaseCrashes,
                outside.clusterKills(),
                rotations,
                lines.size(),
                files.size(),
                tables.size(),
                rows.size(),
                orders,
                outside.takenCount(),
                lines.size() + files.size(),
                SEED,
                (System.nanoTime() - beginNs) / 1e9);
    }

    private void killRounds() throws Exception {
        if (!Postgres.isThere()) {
            System.out.println("KilledConnectorsIT runs without a database, because there is no PostgreSQL server");
            killRounds(null);
            return;
        }
        try (Postgres postgres = Postgres.start()) {
            try (Connection connection = postgres.connect()) {
                Tables.execute(
                        connection,
                        "CREATE TABLE source_rows (id BIGINT PRIMARY KEY, changed TIMESTAMP NOT NULL DEFAULT clock_timestamp())",
                        // The table has no key, so that duplicates are visible.
                        "CREATE TABLE sink_rows (n INT)",
                        "CREATE TABLE sink_latest (k INT PRIMARY KEY, n INT)");
            }
            killRounds(postgres);
        }
    }

    private void killRounds(Postgres postgres) throws Exception {
        String url = postgres == null ? "-" : postgres.url();
        for (int round = 0; round < ROUNDS; round++) {
            write(postgres);
            if (round == 0) {
                outside.await();
            }
            Process child = start(url);
            try {
                assertThat(Outside.firstLine(child, temp))
                        .as("round %d, seed %d", round, SEED)
                        .isEqualTo("running");
                // A file that is rotated before the first commit of the source is skipped.
                if (round == 0) {
                    await().atMost(PATIENCE).until(() -> !out("lines").isEmpty());
                }
                boolean isCrash = postgres != null && random.nextInt(3) == 0;
                if (isCrash) {
                    child.waitFor(random.nextInt(400), TimeUnit.MILLISECONDS);
                    postgres.stop(random.nextBoolean() ? "immediate" : "fast");
                    databaseCrashes++;
                }
                // The short run omits this, because the restart is slow.
                if (round % 4 == 3) {
                    outside.killCluster();
                }
                child.waitFor(random.nextInt(800), TimeUnit.MILLISECONDS);
                if (isCrash) {
                    postgres.begin();
                    child.waitFor(random.nextInt(400), TimeUnit.MILLISECONDS);
                }
                assertThat(child.isAlive()).as("round %d, seed %d", round, SEED).isTrue();
            } finally {
                child.destroyForcibly().waitFor();
            }
        }
        finish(url, postgres);
    }

    private void write(Postgres postgres) throws IOException, SQLException {
        Path log = temp.resolve("input.log");
        if (Files.exists(log) && random.nextInt(3) == 0) {
            Files.move(log, temp.resolve(String.format("input.log-%04d", rotations++)));
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < LINES; i++) {
            String line = "{\"n\":" + lines.size() + ",\"k\":" + lines.size() % 50 + "}";
            lines.add(line);
            text.append(line).append('\n');
        }
        Files.writeString(log, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        StringBuilder there = new StringBuilder();
        for (int i = 0; i < 200; i++) {
            there.append("{\"n\":" + orders + ",\"k\":" + orders % 7 + "}\n");
            orders++;
        }
        Files.writeString(temp.resolve("orders.log"), there, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        for (int i = 0; i < 20; i++) {
            String content = "message " + files.size();
            arrive("inbox", String.format("mail-%06d", files.size()), content);
            files.add(content);
        }
        StringBuilder csv = new StringBuilder("n,note\n");
        for (int i = 0; i < 100; i++) {
            csv.append(tables.size()).append(",\"a, \"\"b\"\"\"\n");
            tables.add("{\"n\":\"" + tables.size() + "\",\"note\":\"a, \\\"b\\\"\"}");
        }
        arrive("tables", String.format("table-%06d", tables.size()), csv.toString());
        if (postgres != null) {
            try (Connection connection = postgres.connect()) {
                Tables.execute(
                        connection,
                        "INSERT INTO source_rows (id) SELECT * FROM generate_series(" + rows.size() + ", "
                                + (rows.size() + 199) + ")");
            }
            for (int i = 0; i < 200; i++) {
                rows.add(Integer.toString(rows.size()));
            }
        }
    }

    private void arrive(String directory, String name, String content) throws IOException {
        Path written = Files.writeString(temp.resolve("arriving"), content);
        Files.move(written, temp.resolve(directory).resolve(name));
    }

    private Process start(String url) throws IOException {
        return Outside.java(
                temp,
                Connectors.class,
                temp.toString(),
                url,
                outside.receiver("in").toString(),
                outside.bootstrap());
    }

    private void finish(String url, Postgres postgres) throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                ConnectRunner runner = Connectors.start(
                        splashdam, temp, url, outside.receiver("in").toString(), outside.bootstrap())) {
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(50))
                    .untilAsserted(() -> assertThat(missing(postgres))
                            .as("seed %d, %s", SEED, runner.status())
                            .isEmpty());
            assertThat(runner.status())
                    .as("seed %d", SEED)
                    .noneMatch(status -> status.state() == ConnectorState.FAILED);
            assertThat(out("lines")).as("lines, seed %d", SEED).isEqualTo(lines);
            assertThat(out("files")).as("files, seed %d", SEED).isEqualTo(files);
            assertThat(out("tables")).as("tables, seed %d", SEED).isEqualTo(tables);
            assertThat(ids("rows")).as("rows, seed %d", SEED).isEqualTo(rows);
            assertThat(ids("changed")).as("changed rows, seed %d", SEED).isEqualTo(rows);
            assertThat(outside.taken("lines"))
                    .as("lines over HTTP, seed %d", SEED)
                    .isEqualTo(lines);
            assertThat(outside.taken("files"))
                    .as("files over HTTP, seed %d", SEED)
                    .isEqualTo(files);
            checkOrders();
            if (postgres != null) {
                assertThat(sink(postgres)).as("table, seed %d", SEED).isEqualTo(numbers());
                await().atMost(PATIENCE)
                        .untilAsserted(() ->
                                assertThat(latest(postgres)).as("seed %d", SEED).isEqualTo(lastNumbers()));
            }
            assertThat(runner.status()).allMatch(status -> status.rejected() == 0);
        }
        try (Stream<Path> left = Files.list(temp.resolve("inbox"))) {
            assertThat(left.filter(Files::isRegularFile))
                    .as("inbox, seed %d", SEED)
                    .isEmpty();
        }
    }

    /** Checks that each order arrived once, and that the orders of a key kept their sequence. */
    private void checkOrders() throws IOException {
        List<Integer> found = new ArrayList<>();
        Map<Integer, Integer> last = new HashMap<>();
        for (String order : out("orders")) {
            int n = Integer.parseInt(order.replaceAll("\\{\"n\":(\\d+),.*", "$1"));
            found.add(n);
            assertThat(last.put(n % 7, n))
                    .as("before order %d, seed %d", n, SEED)
                    .isIn(null, n - 7);
        }
        assertThat(found.stream().sorted().toList())
                .as("orders, seed %d", SEED)
                .isEqualTo(IntStream.range(0, orders).boxed().toList());
    }

    /** Returns the number of records of each kind that have not arrived yet. */
    private Map<String, Integer> missing(Postgres postgres) throws IOException, SQLException {
        Map<String, Integer> missing = new HashMap<>();
        missing.put("lines", lines.size() - out("lines").size());
        missing.put("files", files.size() - out("files").size());
        missing.put("tables", tables.size() - out("tables").size());
        missing.put("rows", rows.size() - out("rows").size());
        missing.put("changed", rows.size() - out("changed").size());
        missing.put("orders", orders - out("orders").size());
        missing.put("lines over HTTP", lines.size() - outside.taken("lines").size());
        missing.put("files over HTTP", files.size() - outside.taken("files").size());
        missing.put("sink", postgres == null ? 0 : lines.size() - sink(postgres).size());
        // A later assertion reports surplus records.
        missing.values().removeIf(count -> count <= 0);
        return missing;
    }

    private List<String> out(String topic) throws IOException {
        List<String> found = new ArrayList<>();
        Path directory = temp.resolve("out-" + topic);
        if (Files.isDirectory(directory)) {
            try (Stream<Path> all = Files.list(directory)) {
                for (Path file : all.filter(each -> each.toString().endsWith(".txt"))
                        .sorted(Comparator.comparing(Path::toString))
                        .toList()) {
                    found.addAll(Files.readAllLines(file));
                }
            }
        }
        return found;
    }

    private List<String> ids(String topic) throws IOException {
        return out(topic).stream()
                .map(row -> row.replaceAll("\\{\"id\":(\\d+),.*", "$1"))
                .toList();
    }

    private static List<String> sink(Postgres postgres) throws SQLException {
        try (Connection connection = postgres.connect()) {
            return Tables.rows(connection, "SELECT n FROM sink_rows ORDER BY n");
        }
    }

    private List<String> numbers() {
        return Stream.iterate(0, n -> n < lines.size(), n -> n + 1)
                .map(String::valueOf)
                .toList();
    }

    private static List<String> latest(Postgres postgres) throws SQLException {
        try (Connection connection = postgres.connect()) {
            return Tables.rows(connection, "SELECT k, n FROM sink_latest ORDER BY k");
        }
    }

    private List<String> lastNumbers() {
        return Stream.iterate(0, k -> k < 50, k -> k + 1)
                .map(k -> k + " " + (lines.size() - 50 + k))
                .toList();
    }
}
