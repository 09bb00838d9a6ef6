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
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes the URL of a source, or what it leads to. */
@Timeout(180)
class OtherDatabaseIT {
    private static final String FIRST = "(100), (200)";
    private static final String OTHER = "(1), (2), (4)";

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
    void anotherServerIsAQuestionThatChangesNothing() throws Exception {
        try (Postgres production = Postgres.start();
                Postgres staging = Postgres.start()) {
            JdbcSource first = filled(production.database(), FIRST);
            JdbcSource other = filled(staging.database(), OTHER);
            sums.run(first);

            PipelineException question = sums.failure(other);

            assertThat(question.reason()).isEqualTo(PipelineException.Reason.CONFLICT);
            assertThat(question).hasMessageContainingAll("another database", "reread(\"orders\")", "accept()");
            assertThat(sums.run(first)).isEqualTo(300);
            try (Pipeline pipeline = sums.build(other)) {
                pipeline.recalculate(new RecalculateOptions().reread("orders").allow("source.orders"));
            }
            assertThat(sums.run(other)).isEqualTo(7);
            assertThat(sums.failure(first)).hasMessageContaining("another database");
        }
    }

    @Test
    void anAcceptedDatabaseContinuesAtThePosition() throws Exception {
        String url = Postgres.shared().newDatabase();
        JdbcSource source = filled(Database.at(url, "splashdam", ""), FIRST);
        sums.run(source);
        String name = url.substring(url.lastIndexOf('/') + 1);
        execute(Postgres.shared().database(), "DROP DATABASE " + name + " (FORCE)", "CREATE DATABASE " + name);
        filled(source.database(), FIRST + ", (400)");
        assertThat(sums.failure(source)).hasMessageContaining("another database");

        sums.accept(source);

        assertThat(sums.run(source)).isEqualTo(700);
        assertThat(sums.run(source)).isEqualTo(700);
    }

    @Test
    void aPasswordAnAliasAndAFailoverAreNoQuestion() throws Exception {
        try (Postgres primary = Postgres.start()) {
            sums.run(filled(primary.database(), FIRST));
            Database alias = Database.at(primary.url().replace("127.0.0.1", "localhost"), "splashdam", "new");
            assertThat(sums.run(orders(alias))).isEqualTo(300);
            try (Postgres standby = primary.startStandby()) {
                primary.stop("fast");
                execute(standby.database(), "SELECT pg_promote()", "INSERT INTO orders VALUES (3, 400)");

                assertThat(sums.run(orders(standby.database()))).isEqualTo(700);
            }
        }
    }

    @Test
    void anOffsetOfAnEarlierVersionAdoptsItsDatabaseAndSchema() throws Exception {
        String url = Postgres.shared().newDatabase();
        String user = "user_" + url.substring(url.lastIndexOf('/') + 1);
        Database owner = filled(Database.at(url, "splashdam", ""), FIRST).database();
        execute(owner, "CREATE SCHEMA other", "CREATE USER " + user, "GRANT SELECT ON orders TO " + user);
        JdbcSource source = orders(Database.at(url, user, ""));
        JdbcSource other = filled(Database.at(url + "?currentSchema=other", "splashdam", ""), OTHER);
        CollectingOutput read = new CollectingOutput();
        read.offsets.putAll(Map.of("orders", "id 2", "#writer", "abcdef"));

        try (Polled open = TestSource.of(source).open(read)) {
            open.poll(read, 1000);
        }

        assertThat(read.keys).isEmpty();
        assertThat(read.offsets.get("#database")).matches("postgresql \\d+/\\d+/public");
        assertThatThrownBy(() -> TestSource.of(other).open(read)).hasMessageContainingAll("another database", "accept");
    }

    @Test
    void aFileOfSqliteMayBeMovedOrReplacedButNotBoth() throws Exception {
        sums.run(filled(sqlite("first"), FIRST));
        assertThat(sums.failure(filled(sqlite("other"), OTHER))).hasMessageContaining("another database");

        Files.move(temp.resolve("first"), temp.resolve("moved"));
        assertThat(sums.run(orders(sqlite("moved")))).isEqualTo(300);

        filled(sqlite("export"), FIRST + ", (400)");
        Files.move(temp.resolve("export/shop.db"), temp.resolve("moved/shop.db"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(sums.run(orders(sqlite("moved")))).isEqualTo(700);
    }

    @Test
    void aDatabaseWithoutAnIdAsksOnceForEachAddress() throws Exception {
        String url = Mysql.sharedMariaDb().newUrl("mariadb");
        JdbcSource source = filled(Database.at(url), FIRST);
        JdbcSource alias = orders(Database.at(url.replace("127.0.0.1", "localhost")));
        sums.run(source);
        assertThat(sums.run(orders(Database.at(url + "&password=new")))).isEqualTo(300);
        assertThat(sums.failure(alias)).hasMessageContaining("another database");

        sums.accept(alias);

        assertThat(sums.run(alias)).isEqualTo(300);
        assertThat(sums.run(source)).isEqualTo(300);
    }

    private Database sqlite(String directory) throws Exception {
        return Database.at("jdbc:sqlite:"
                + Files.createDirectories(temp.resolve(directory)).resolve("shop.db"));
    }

    private static JdbcSource filled(Database shop, String values) throws SQLException {
        String idType = shop.url().startsWith("jdbc:sqlite:") ? "INTEGER" : "SERIAL";
        execute(
                shop,
                "CREATE TABLE orders (id " + idType + " PRIMARY KEY, cents INT)",
                "INSERT INTO orders (cents) VALUES " + values);
        return orders(shop);
    }

    private static JdbcSource orders(Database shop) {
        return JdbcSource.of(shop, "orders", "id");
    }
}
