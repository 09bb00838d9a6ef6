package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A row that PostgreSQL rejects for any reason is rejected alone. An error that was not caused by a row does not reject
 * any.
 */
class RejectedRowsIT {
    private static final String WRITTEN = "1 a,2 b,4 d";

    private Connection connection;

    @BeforeEach
    void connect() throws Exception {
        connection = Postgres.shared().connect();
        Tables.execute(
                connection,
                "DROP SCHEMA public CASCADE",
                "CREATE SCHEMA public",
                "CREATE TABLE parents (id INT PRIMARY KEY)",
                "INSERT INTO parents VALUES (1), (2), (4)",
                "CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS"
                        + " $$ BEGIN IF NEW.id = 3 THEN RAISE EXCEPTION 'no threes'; END IF; RETURN NEW; END $$");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    /**
     * @param tables statements that create the relation {@code items} with the columns {@code id} and {@code name}
     * @param bad the third of four records
     * @param message a part of the database's error message
     */
    private record Case(String name, String bad, String message, String... tables) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> refusals() {
        String three = "{\"id\":3,\"name\":\"c\"}";
        String table = "CREATE TABLE items (id INT PRIMARY KEY, name TEXT)";
        return Stream.of(
                new Case("check constraint", three, "check constraint", table, "ALTER TABLE items ADD CHECK (id <> 3)"),
                new Case("unique constraint", "{\"id\":2,\"name\":\"c\"}", "Key (id)=(2) already exists", table),
                new Case(
                        "not null",
                        "{\"id\":3,\"name\":null}",
                        "null value in column \"name\"",
                        "CREATE TABLE items (id INT, name TEXT NOT NULL)"),
                new Case(
                        "foreign key",
                        three,
                        "is not present in table \"parents\"",
                        "CREATE TABLE items (id INT REFERENCES parents, name TEXT)"),
                new Case(
                        "deferred foreign key",
                        three,
                        "is not present in table \"parents\"",
                        "CREATE TABLE items (id INT REFERENCES parents DEFERRABLE INITIALLY DEFERRED, name TEXT)"),
                new Case(
                        "exception of a trigger",
                        three,
                        "no threes",
                        table,
                        "CREATE TRIGGER t BEFORE INSERT ON items FOR EACH ROW EXECUTE FUNCTION refuse()"),
                new Case(
                        "exception of a deferred trigger",
                        three,
                        "no threes",
                        table,
                        "CREATE CONSTRAINT TRIGGER t AFTER INSERT ON items DEFERRABLE INITIALLY DEFERRED"
                                + " FOR EACH ROW EXECUTE FUNCTION refuse()"),
                new Case(
                        "row too large for its index",
                        "{\"id\":3,\"name\":\"" + incompressible(20_000) + "\"}",
                        "index row requires",
                        table,
                        "CREATE INDEX ON items (name)"),
                new Case(
                        "check option of a view",
                        three,
                        "violates check option",
                        "CREATE TABLE behind (id INT, name TEXT)",
                        "CREATE VIEW items AS SELECT * FROM behind WHERE id <> 3 WITH CHECK OPTION"),
                new Case(
                        "exclusion constraint",
                        "{\"id\":2,\"name\":\"c\"}",
                        "exclusion constraint",
                        "CREATE TABLE items (id INT, name TEXT, EXCLUDE USING btree (id WITH =))"),
                new Case(
                        "no partition",
                        three,
                        "no partition of relation",
                        "CREATE TABLE items (id INT, name TEXT) PARTITION BY LIST (id)",
                        "CREATE TABLE few PARTITION OF items FOR VALUES IN (1, 2, 4)"),
                new Case("out of range", "{\"id\":3000000000,\"name\":\"c\"}", "out of range", table),
                new Case("no number", "{\"id\":\"three\",\"name\":\"c\"}", "invalid input syntax", table),
                new Case(
                        "too long",
                        "{\"id\":3,\"name\":\"cc\"}",
                        "too long",
                        "CREATE TABLE items (id INT, name VARCHAR(1))"),
                new Case("zero character", "{\"id\":3,\"name\":\"\\u0000\"}", "0x00", table),
                new Case("half a surrogate pair", "{\"id\":3,\"name\":\"\\ud800\"}", "surrogate", table),
                new Case(
                        "division by zero in a generated column",
                        three,
                        "division by zero",
                        "CREATE TABLE items (id INT, name TEXT, g INT GENERATED ALWAYS AS (1 / (id - 3)) STORED)"),
                new Case(
                        "no enum value",
                        "{\"id\":3,\"name\":\"x\"}",
                        "invalid input value for enum",
                        "CREATE TYPE letter AS ENUM ('a', 'b', 'c', 'd')",
                        "CREATE TABLE items (id INT, name letter)"),
                new Case("no JSON object", "[3]", "not a JSON object", table));
    }

    private static String incompressible(int length) {
        return new java.util.Random(7)
                .ints(length, 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static JdbcSink sink(Database database) {
        return JdbcSink.into(database, "items", List.of("id", "name"));
    }

    private static String[] withBad(String bad) {
        return new String[] {"{\"id\":1,\"name\":\"a\"}", "{\"id\":2,\"name\":\"b\"}", bad, "{\"id\":4,\"name\":\"d\"}"
        };
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void theRowIsRejectedWithTheDatabasesMessageAndTheOthersAreWritten(Case refusal) throws Exception {
        Tables.execute(connection, refusal.tables());
        for (String options : List.of("", "?reWriteBatchedInserts=true")) {
            Tables.execute(connection, "DROP TABLE IF EXISTS splashdam_offsets", "DELETE FROM items");
            Database database = Database.at(Postgres.shared().url() + options, "splashdam", "");
            Map<Long, String> rejected = Delivery.deliver(sink(database), withBad(refusal.bad()));
            assertThat(rejected.keySet()).containsExactly(2L);
            assertThat(rejected.get(2L)).contains(refusal.message()).doesNotContain("\n");
            assertThat(String.join(",", Tables.rows(connection, "SELECT id, name FROM items ORDER BY id")))
                    .isEqualTo(WRITTEN);
            assertThat(Tables.rows(connection, "SELECT next_offset FROM splashdam_offsets WHERE part = 0"))
                    .containsExactly("4");
        }
    }

    @Test
    void aRowThatAPolicyForbidsIsRejectedAlone() throws Exception {
        Tables.execute(
                connection,
                "CREATE TABLE items (id INT, name TEXT)",
                "ALTER TABLE items ENABLE ROW LEVEL SECURITY",
                "CREATE POLICY p ON items USING (true) WITH CHECK (id <> 3)",
                "DROP ROLE IF EXISTS guest",
                "CREATE ROLE guest LOGIN",
                "GRANT ALL ON SCHEMA public TO guest",
                "GRANT ALL ON items TO guest");
        Database guest = Database.at(Postgres.shared().url(), "guest", "");
        assertThat(Delivery.deliver(sink(guest), withBad("{\"id\":3,\"name\":\"c\"}")))
                .containsOnlyKeys(2L);
    }

    @Test
    void aKeyTwiceInARewrittenBatchIsWrittenTwice() throws Exception {
        Tables.execute(connection, "CREATE TABLE items (id INT PRIMARY KEY, name TEXT)");
        Database database = Database.at(Postgres.shared().url() + "?reWriteBatchedInserts=true", "splashdam", "");
        String[] values = new String[50];
        for (int i = 0; i < values.length; i++) {
            values[i] = "{\"id\":" + i % 7 + ",\"name\":\"n" + i + "\"}";
        }
        assertThat(Delivery.deliver(sink(database).upserting("id"), values)).isEmpty();
        assertThat(Tables.rows(connection, "SELECT id, name FROM items ORDER BY id"))
                .containsExactly("0 n49", "1 n43", "2 n44", "3 n45", "4 n46", "5 n47", "6 n48");
    }

    @Test
    void manyRefusedRowsAmongManyAreFound() throws Exception {
        Tables.execute(connection, "CREATE TABLE items (id INT CHECK (id % 3 <> 0), name TEXT)");
        String[] values = new String[1000];
        for (int i = 0; i < values.length; i++) {
            values[i] = "{\"id\":" + i + "}";
        }
        assertThat(Delivery.deliver(sink(Postgres.shared().database()), values)).hasSize(334);
        assertThat(Tables.rows(connection, "SELECT count(*) FROM items")).containsExactly("666");
    }

    @Test
    void withoutToleranceTheSinkEndsWithTheRecordAndTheDatabasesMessage() throws Exception {
        Tables.execute(connection, "CREATE TABLE items (id INT CHECK (id <> 3), name TEXT)");
        try (Splashdam splashdam = Splashdam.inMemory();
                ConnectRunner runner = new ConnectRunner("app", Embedded.on(splashdam))) {
            splashdam.client().createTopicIfAbsent("rows", 1, Map.of());
            SourceConnector lines = context -> new Source() {
                private boolean isDone;

                @Override
                public boolean poll(SourceOutput output, long maxBytes) {
                    for (String value : isDone ? new String[0] : withBad("{\"id\":3,\"name\":\"c\"}")) {
                        output.add("", SourceRecord.of(null, value.getBytes(StandardCharsets.UTF_8)));
                    }
                    isDone = true;
                    return false;
                }

                @Override
                public void close() {}
            };
            runner.source("in", "rows", lines, ConnectSettings.defaults());
            runner.sink("out", List.of("rows"), sink(Postgres.shared().database()), ConnectSettings.defaults());
            await().until(() -> runner.status("out").state() == ConnectorState.FAILED);
            assertThat(runner.status("out").error())
                    .startsWith("rows-0 offset 2: ERROR: new row for relation \"items\" violates check constraint");
        }
        assertThat(Tables.rows(connection, "SELECT * FROM items")).isEmpty();
    }

    // ---------------------------------------------------------------- errors that are not caused by a row

    @Test
    void aTableThatIsDroppedOrForbiddenEndsTheSinkWithOneLine() throws Exception {
        for (String trouble : List.of(
                "DROP TABLE items",
                "ALTER TABLE items RENAME COLUMN name TO title",
                "REVOKE INSERT ON items FROM guest",
                "CREATE TRIGGER t BEFORE INSERT ON items FOR EACH ROW EXECUTE FUNCTION broken()")) {
            Tables.execute(
                    connection,
                    "DROP TABLE IF EXISTS items, splashdam_offsets",
                    "CREATE TABLE items (id INT, name TEXT)",
                    "CREATE OR REPLACE FUNCTION broken() RETURNS trigger LANGUAGE plpgsql AS"
                            + " $$ BEGIN INSERT INTO nowhere VALUES (1); RETURN NEW; END $$",
                    "DROP ROLE IF EXISTS guest",
                    "CREATE ROLE guest LOGIN",
                    "GRANT ALL ON SCHEMA public TO guest",
                    "GRANT ALL ON items TO guest");
            try (Sink sink = Delivery.open(sink(Database.at(Postgres.shared().url(), "guest", "")))) {
                Tables.execute(connection, trouble);
                assertThatThrownBy(() -> Delivery.deliver(sink, Delivery.records(withBad("{\"id\":3}"))))
                        .as(trouble)
                        .isInstanceOf(IOException.class)
                        .isNotInstanceOf(RetriableFailure.class)
                        .hasMessageContaining("writing into items: ERROR: ")
                        .hasMessageNotContaining("\n");
            }
            Tables.execute(connection, "DROP OWNED BY guest");
        }
    }

    @Test
    void aLockThatIsNotReleasedIsRetried() throws Exception {
        Tables.execute(connection, "CREATE TABLE items (id INT, name TEXT)");
        String options = "?options=-c%20lock_timeout=100";
        try (Sink sink = Delivery.open(sink(Database.at(Postgres.shared().url() + options, "splashdam", "")))) {
            connection.setAutoCommit(false);
            Tables.execute(connection, "LOCK TABLE items");
            assertThatThrownBy(() -> Delivery.deliver(sink, Delivery.records(withBad("{\"id\":3}"))))
                    .isInstanceOf(RetriableFailure.class)
                    .hasMessageContaining("lock timeout");
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }
}
