package io.splashdam.connect.jdbc;

import static io.splashdam.connect.jdbc.SummedOrders.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.RecalculateOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives a table rows that do not follow the position of its source. */
@Timeout(180)
class UnreachableRowsIT {
    @TempDir
    Path temp;

    private SummedOrders sums;

    @BeforeEach
    void open() {
        sums = new SummedOrders(temp, false);
    }

    @AfterEach
    void close() {
        sums.close();
    }

    @Test
    void aRowWithoutATimestampStopsTheSourceUntilItHasOne() throws Exception {
        Database shop = postgres();
        execute(shop, "UPDATE orders SET changed = now() WHERE id = 1");
        JdbcSource source = JdbcSource.of(shop, "orders", "id").withTimestamp("changed");

        assertThat(sums.failure(source)).hasMessageContainingAll("changed is NULL", "COALESCE");

        execute(shop, "UPDATE orders SET changed = now() WHERE changed IS NULL");
        assertThat(sums.run(source)).isEqualTo(600);
    }

    /** The driver says that the column of this query has no NULL. */
    @Test
    void aNullThatAppearsLaterStopsTheSource() throws Exception {
        Database shop = postgres();
        execute(shop, "CREATE TABLE notes AS SELECT id AS n FROM orders");
        String query = "(SELECT id, n FROM notes LEFT JOIN orders ON id = n) q";
        CollectingOutput read = new CollectingOutput();
        try (Polled source = TestSource.of(JdbcSource.of(shop, query, "id")).open(read)) {
            source.poll(read, 1000);
            execute(shop, "INSERT INTO notes VALUES (9)");

            assertThatThrownBy(() -> source.poll(read, 1000)).hasMessageContaining("id is NULL");
        }
    }

    @Test
    void idsThatBeginAgainAreAQuestion() throws Exception {
        Database shop = postgres();
        JdbcSource source = JdbcSource.of(shop, "orders", "id");
        sums.run(source);
        execute(shop, "TRUNCATE orders RESTART IDENTITY", "INSERT INTO orders (cents) VALUES (7)");

        PipelineException question = sums.failure(source);

        assertThat(question.reason()).isEqualTo(PipelineException.Reason.CONFLICT);
        assertThat(question).hasMessageContainingAll("highest id", "is 1", "up to 3", "reread(\"orders\")", "accept()");
        assertThat(sums.total()).isEqualTo(600);
        try (Pipeline pipeline = sums.build(source)) {
            pipeline.recalculate(new RecalculateOptions().reread("orders").allow("source.orders"));
        }
        assertThat(sums.run(source)).isEqualTo(507);
    }

    @Test
    void anAcceptedTableContinuesAfterItsHighestId() throws Exception {
        Database shop = sqlite("");
        JdbcSource source = JdbcSource.of(shop, "orders", "id");
        sums.run(source);
        execute(shop, "DELETE FROM orders WHERE id = 3");
        assertThat(sums.failure(source)).hasMessageContaining("highest id");

        sums.accept(source);

        execute(shop, "INSERT INTO orders (cents) VALUES (7)");
        assertThat(sums.run(source)).isEqualTo(607);
    }

    @Test
    void aRunningSourceStopsAtIdsThatBeginAgain() throws Exception {
        Database shop = postgres();
        CollectingOutput read = new CollectingOutput();
        try (Polled source = TestSource.of(JdbcSource.of(shop, "orders", "id")).open(read)) {
            source.poll(read, 1000);
            execute(shop, "TRUNCATE orders RESTART IDENTITY", "INSERT INTO orders (cents) VALUES (7)");

            assertThatThrownBy(() -> source.poll(read, 1000)).hasMessageContainingAll("highest id", "accept");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "query", "sqlite", "mariadb"})
    void theNewestRowMayGoIfTheDatabaseDoesNotRepeatItsId(String kind) throws Exception {
        Database shop = switch (kind) {
            case "sqlite" -> sqlite(" AUTOINCREMENT");
            case "mariadb" -> mariaDb();
            default -> postgres();
        };
        JdbcSource source = kind.equals("query")
                ? JdbcSource.of(shop, "(SELECT id AS n, cents FROM orders) q", "n")
                : JdbcSource.of(shop, "orders", "id");
        sums.run(source);

        execute(shop, "DELETE FROM orders WHERE id = 3");

        assertThat(sums.run(source)).isEqualTo(600);
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgres", "sqlite", "mariadb"})
    void theNewestRowMayLeaveAQuery(String kind) throws Exception {
        Database shop = switch (kind) {
            case "sqlite" -> sqlite("");
            case "mariadb" -> mariaDb();
            default -> postgres();
        };
        JdbcSource source = JdbcSource.of(shop, "(SELECT id, cents FROM orders WHERE cents > 0) q", "id");
        sums.run(source);

        execute(shop, "UPDATE orders SET cents = 0 WHERE id = 3");

        assertThat(sums.run(source)).isEqualTo(600);
    }

    private static Database mariaDb() throws Exception {
        return filled(Database.at(Mysql.sharedMariaDb().newUrl("mariadb")), "SERIAL PRIMARY KEY");
    }

    private static Database postgres() throws Exception {
        return filled(Database.at(Postgres.shared().newDatabase(), "splashdam", ""), "SERIAL PRIMARY KEY");
    }

    private Database sqlite(String option) throws Exception {
        return filled(Database.at("jdbc:sqlite:" + temp.resolve("shop.db")), "INTEGER PRIMARY KEY" + option);
    }

    private static Database filled(Database shop, String idType) throws Exception {
        execute(
                shop,
                "CREATE TABLE orders (id " + idType + ", cents INT, changed TIMESTAMP(6) NULL)",
                "INSERT INTO orders (cents) VALUES (100), (200), (300)");
        return shop;
    }
}
