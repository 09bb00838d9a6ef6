package io.splashdam.tests.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits the code and the files of the first pipeline as a newcomer does. Each edit needs just a run, whose table must equal SQL. */
@Tag("soak")
class TwentyEditsIT {

    @TempDir
    Path directory;

    private FirstPipeline program;
    private UnaryOperator<String> edits = source -> source;
    private int count;

    private String ordersFile = "orders.csv";
    private String query = "SELECT date(placed, '+1 hour'), city, SUM(cents) FROM orders JOIN shops ON shop = id"
            + " WHERE true GROUP BY 1, 2 ORDER BY 1, 2";

    @Test
    void eachEditNeedsJustARun() throws Exception {
        try (var first = new FirstPipeline(directory)) {
            program = first;
            expectQuery();

            editFile("orders.csv", ",300\n", ",300\ns3,2026-03-03T08:00:00Z,40\n");
            editFile("orders.csv", ",40\n", ",40\ns2,2026-01-05T08:00:00Z,70\n");
            editFile("orders.csv", ",500", ",550");
            editFile("orders.csv", "s3,2026-03-02T10:05:00Z,800\n", "");
            editFile("orders.csv", "cents\n", "cents\ns4,2026-03-01T12:00:00Z,900\n");
            editFile("shops.csv", "s3,Oslo\n", "s3,Oslo\ns4,Bodo\n");
            editFile("shops.csv", "Bergen", "Molde");
            editFile("shops.csv", "s3,Oslo\n", "");
            editFile("shops.csv", "s4,Bodo\n", "s4,Bodo\ns5,Alta\n");

            editCode("order.cents()", "2 * order.cents()", "SUM(cents)", "SUM(2 * cents)");
            editCode(
                    ".join(", ".filter((shop, order) -> order.cents() > 100).join(", "WHERE true", "WHERE cents > 100");
            editCode("Europe/Oslo", "UTC", ", '+1 hour'", "");
            editCode("sum + sale.cents()", "Math.max(sum, sale.cents())", "SUM(", "MAX(");
            editCode("shop.city()", "shop == null ? \"?\" : shop.city()", "city,", "IFNULL(city, '?'),");
            editFile("orders.csv", ",70\n", ",70\ns9,2026-03-04T08:00:00Z,700\n");
            editCode(".join(", ".leftJoin(", " JOIN", " LEFT JOIN");
            editCode("as(\"sums\")", "as(\"largest\")", "", "");
            editCode(".application(\"daily\"", ".topic(\"orders\", 4).application(\"largest\"", "", "");
            Files.createDirectory(directory.resolve("orders"));
            ordersFile = "orders/march.csv";
            Files.move(directory.resolve("orders.csv"), directory.resolve(ordersFile));
            editCode("\"orders.csv\"", "\"orders/*.csv\"", "", "");
            editCode(
                    "JdbcSink.into(database, \"revenue\")",
                    "JdbcSink.into(database, \"revenue\").owningTable()",
                    "",
                    "");
            editFile(ordersFile, ",1200", ",1250");
        }
        assertThat(count).isGreaterThan(20);
    }

    private void editFile(String name, String old, String replacement) throws Exception {
        Path file = directory.resolve(name);
        assertThat(Files.readString(file)).contains(old);
        Files.writeString(file, Files.readString(file).replace(old, replacement));
        expectQuery();
    }

    private void editCode(String old, String replacement, String oldSql, String newSql) throws Exception {
        UnaryOperator<String> earlier = edits;
        edits = source -> {
            assertThat(earlier.apply(source)).contains(old);
            return earlier.apply(source).replace(old, replacement);
        };
        program.compile(edits);
        query = query.replace(oldSql, newSql);
        expectQuery();
    }

    private void expectQuery() throws Exception {
        FirstPipeline.Run run = program.run();
        System.out.println("Run " + count++ + ":\n" + run.out() + run.err());
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(program.rows()).isEqualTo(queried());
    }

    private List<String> queried() throws IOException, SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection database = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            load("shops.csv", "shops", "id, city", database);
            load(ordersFile, "orders", "shop, placed, cents INT", database);
            ResultSet found = database.createStatement().executeQuery(query);
            while (found.next()) {
                rows.add(found.getString(1) + "|" + found.getString(2) + "|" + found.getString(3));
            }
        }
        return rows;
    }

    private void load(String file, String table, String columns, Connection database) throws IOException, SQLException {
        database.createStatement().execute("CREATE TABLE " + table + " (" + columns + ")");
        List<String> lines = Files.readAllLines(directory.resolve(file));
        for (String line : lines.subList(1, lines.size())) {
            database.createStatement()
                    .execute("INSERT INTO " + table + " VALUES ('" + line.replace(",", "', '") + "')");
        }
    }
}
