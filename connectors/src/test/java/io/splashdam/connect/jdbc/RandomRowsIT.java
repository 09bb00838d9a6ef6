package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Copies random rows of a table through a topic to another table, with restarts of the connectors and crashes of the
 * database. Rows that the target rejects go to the dead letter topic, which a third connector writes to a table too.
 *
 * <p>{@code -Drows.seed=N} repeats a run, {@code -Drows.rounds=N} makes it longer.
 */
class RandomRowsIT {
    private static final int ROUNDS = Integer.getInteger("rows.rounds", Soak.size(80, 4));
    private static final long SEED = Long.getLong("rows.seed", System.nanoTime());
    private static final List<String> COLUMNS = List.of("id", "parent", "number", "real", "name", "changed", "bytes");
    private static final String REFUSED = "(number = 13 OR name = 'refused' OR parent = 0)";

    private final Random random = new Random(SEED);

    @Test
    @Tag("scaled")
    void whatGoesInComesOutOnceAndEqual(@TempDir Path temp) throws Exception {
        try (Postgres postgres = Postgres.start();
                Splashdam splashdam = Splashdam.open(temp)) {
            splashdam.client().createTopicIfAbsent("rows", 2, Map.of());
            splashdam.client().createTopicIfAbsent("refused", 1, Map.of());
            create(postgres);
            ConnectRunner runner = start(postgres, splashdam);
            try {
                for (int round = 0; round < ROUNDS; round++) {
                    insert(postgres);
                    switch (random.nextInt(5)) {
                        case 0 -> runner.restart("in");
                        case 1 -> runner.restart("out");
                        case 2 -> {
                            runner.close();
                            runner = start(postgres, splashdam);
                        }
                        case 3 -> {
                            postgres.stop(random.nextBoolean() ? "immediate" : "fast");
                            postgres.begin();
                        }
                        default -> {}
                    }
                }
                await("-Drows.seed=" + SEED)
                        .atMost(Duration.ofSeconds(90))
                        .ignoreExceptions()
                        .untilAsserted(() -> check(postgres));
            } finally {
                runner.close();
            }
        }
    }

    private static void create(Postgres postgres) throws SQLException {
        String columns = "(id INT, parent INT, number NUMERIC, real REAL, name TEXT, changed TIMESTAMPTZ, bytes BYTEA";
        try (Connection connection = postgres.connect()) {
            Tables.execute(
                    connection,
                    "CREATE TABLE parents (id INT PRIMARY KEY)",
                    "INSERT INTO parents SELECT generate_series(1, 9)",
                    "CREATE TABLE rows_in " + columns + ", PRIMARY KEY (id))",
                    "CREATE TABLE refused " + columns + ", PRIMARY KEY (id))",
                    "CREATE TABLE rows_out " + columns + ", CHECK (number <> 13),"
                            + " FOREIGN KEY (parent) REFERENCES parents DEFERRABLE INITIALLY DEFERRED)",
                    "CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
                            + " IF NEW.name = 'refused' THEN RAISE EXCEPTION 'this name'; END IF; RETURN NEW; END $$",
                    "CREATE TRIGGER t BEFORE INSERT ON rows_out FOR EACH ROW EXECUTE FUNCTION refuse()");
        }
    }

    private static ConnectRunner start(Postgres postgres, Splashdam splashdam) {
        Map<String, String> settings = Map.of("commit.max.bytes", "8000", "errors.retry.delay.max.ms", "200");
        ConnectSettings strict = ConnectSettings.parse(settings);
        Map<String, String> tolerant = new java.util.HashMap<>(settings);
        tolerant.put("errors.tolerance", "all");
        tolerant.put("errors.dead.letter.queue.topic.name", "refused");
        ConnectRunner runner = new ConnectRunner("app", Embedded.on(splashdam));
        runner.source("in", "rows", JdbcSource.of(postgres.database(), "rows_in", "id"), strict);
        runner.sink(
                "out",
                List.of("rows"),
                JdbcSink.into(postgres.database(), "rows_out", COLUMNS),
                ConnectSettings.parse(tolerant));
        runner.sink(
                "letters",
                List.of("refused"),
                JdbcSink.into(postgres.database(), "refused", COLUMNS).upserting("id"),
                strict);
        return runner;
    }

    private void insert(Postgres postgres) throws SQLException {
        String number = "(ARRAY['NaN', 'Infinity', '1.10', NULL, '13', '1e40'])[1 + floor(random() * 6)::int]::numeric";
        String name = "(ARRAY['', 'a \"b\" \\', NULL, 'ü😀', E'\\n', repeat('x', 300)])[1 + floor(random() * 6)::int]";
        try (Connection connection = postgres.connect()) {
            int rows = 1 + random.nextInt(400);
            Tables.execute(
                    connection,
                    "SELECT setseed(" + random.nextDouble() + ")",
                    "INSERT INTO rows_in SELECT i, CASE WHEN random() < 0.01 THEN 0 ELSE 1 + i % 9 END, CASE WHEN"
                            + " random() < 0.1 THEN " + number
                            + " ELSE i END, random(), CASE WHEN random() < 0.02 THEN 'refused' ELSE "
                            + name
                            + " END, 'epoch'::timestamptz + random() * INTERVAL '90 years', decode(md5(i::text), 'hex')"
                            + " FROM generate_series((SELECT 1 + coalesce(max(id), 0) FROM rows_in), (SELECT " + rows
                            + " + coalesce(max(id), 0) FROM rows_in)) i");
        }
    }

    private static void check(Postgres postgres) throws SQLException {
        String accepted = "SELECT * FROM rows_in WHERE " + REFUSED + " IS NOT TRUE";
        String refused = "SELECT * FROM rows_in WHERE " + REFUSED;
        try (Connection connection = postgres.connect()) {
            assertThat(Tables.rows(connection, "SELECT count(*) FROM rows_out"))
                    .isEqualTo(Tables.rows(connection, "SELECT count(*) FROM (" + accepted + ") a"));
            assertThat(Tables.rows(connection, accepted + " EXCEPT SELECT * FROM rows_out"))
                    .isEmpty();
            assertThat(Tables.rows(connection, refused + " EXCEPT SELECT * FROM refused"))
                    .isEmpty();
            assertThat(Tables.rows(connection, "SELECT * FROM refused EXCEPT " + refused))
                    .isEmpty();
        }
    }
}
