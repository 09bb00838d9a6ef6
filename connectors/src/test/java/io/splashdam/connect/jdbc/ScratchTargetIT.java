package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.ScratchTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes to the scratch target of a sink, in each database. */
@ParameterizedClass
@ValueSource(strings = {"postgresql", "sqlite", "h2"})
class ScratchTargetIT {
    @Parameter
    String product;

    @TempDir
    Path temp;

    private Database database;
    private Connection connection;

    @BeforeEach
    void connect() throws Exception {
        String schema = "s" + UUID.randomUUID().toString().replace("-", "");
        database = Database.at(
                switch (product) {
                    case "postgresql" -> Postgres.shared().url() + "?user=splashdam&currentSchema=" + schema;
                    case "sqlite" -> "jdbc:sqlite:" + temp.resolve("out.db") + "?foreign_keys=true";
                    default -> "jdbc:h2:mem:" + schema;
                });
        connection = DriverManager.getConnection(database.url());
        if (product.equals("postgresql")) {
            Tables.execute(connection, "CREATE SCHEMA " + schema);
        }
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void theCopyIsEmptyAndHasTheColumnsAndTheKeyButNoForeignKey() throws Exception {
        Tables.execute(
                connection,
                "CREATE TABLE shops (id INT PRIMARY KEY)",
                "INSERT INTO shops VALUES (1)",
                "CREATE TABLE totals (id INT PRIMARY KEY, shop INT REFERENCES shops (id))",
                "INSERT INTO totals VALUES (1, 1)");

        JdbcSink scratch = createScratch(JdbcSink.into(database, "totals"));
        ReplacedTable.of(scratch).write("{'id':2,'shop':5}", "{'id':2,'shop':6}");

        assertThat(values(scratch, "shop")).containsExactly("6");
        assertThatThrownBy(() -> ReplacedTable.of(scratch).write("{'id':3,'other':1}"))
                .isInstanceOf(RejectedRecords.class);
        assertThat(Tables.rows(connection, "SELECT shop FROM totals")).containsExactly("1");
    }

    @Test
    void aCopyThatRemainsAffectsNeitherTheRealSinkNorTheNextBenchmark() throws Exception {
        JdbcSink real = JdbcSink.into(database, "totals").upserting("id").creatingTable();
        ReplacedTable.of(real).write("{'id':1,'n':11}");
        ReplacedTable.of(createScratch(real)).write("{'id':2,'n':22}", "{'id':3,'n':33}");

        assertThat(ReplacedTable.of(real).positions()).containsEntry(ReplacedTable.ZERO, 1L);
        assertThat(ReplacedTable.of(real).check().kind()).isEqualTo(Replacement.Kind.OWN);
        ReplacedTable.of(real).replace("{'id':1,'text':'new'}");
        JdbcSink next = createScratch(real);

        assertThat(values(next, "text")).isEmpty();
        assertThat(ReplacedTable.of(next).positions()).isEmpty();
    }

    @Test
    void theCopyGeneratesKeysWithoutTheRealSequence() throws Exception {
        String type = switch (product) {
            case "postgresql" -> "SERIAL";
            case "sqlite" -> "INTEGER";
            default -> "INT AUTO_INCREMENT";
        };
        Tables.execute(connection, "CREATE TABLE totals (id " + type + " PRIMARY KEY, n INT)");
        JdbcSink real = JdbcSink.into(database, "totals");

        JdbcSink scratch = createScratch(real);
        ReplacedTable.of(scratch).write("{'n':1}", "{'n':2}");
        ReplacedTable.of(real).write("{'n':3}");

        assertThat(values(real, "id")).containsExactly("1");
        Tables.execute(connection, "DROP TABLE totals");
        assertThat(values(scratch, "n")).containsExactly("1", "2");
    }

    private JdbcSink createScratch(JdbcSink real) throws IOException {
        ScratchTarget target = real.scratchTarget("app-out", Files.createTempDirectory(temp, "benchmark"));
        target.create();
        return (JdbcSink) target.connector();
    }

    private static List<String> values(JdbcSink sink, String column) throws SQLException {
        try (Connection reader = DriverManager.getConnection(sink.database().url())) {
            return Tables.rows(reader, "SELECT " + column + " FROM " + sink.table() + " ORDER BY 1");
        }
    }
}
