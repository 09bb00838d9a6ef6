package io.splashdam.connect.oracle;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Computes the results of a scenario with SQLite. */
final class Sql {
    private Sql() {}

    /** Returns a line with the key and the value of each result. */
    static List<String> results(Scenario scenario) throws SQLException {
        try (Connection database = DriverManager.getConnection("jdbc:sqlite::memory:");
                Statement statement = database.createStatement()) {
            database.setAutoCommit(false);
            for (Input input : scenario.inputs()) {
                createTable(statement, input.name());
                statement.execute("CREATE INDEX %1$s_by_time ON %1$s (shop, ms)".formatted(input.name()));
                insert(database, input);
            }
            statement.execute("ALTER TABLE orders RENAME TO events");
            for (Step step : scenario.steps()) {
                createTable(statement, "next");
                statement.execute("INSERT INTO next " + step.sql());
                statement.execute("DROP TABLE events");
                statement.execute("ALTER TABLE next RENAME TO events");
            }
            return lines(statement, scenario.output().sql());
        }
    }

    private static void createTable(Statement statement, String name) throws SQLException {
        statement.execute("CREATE TABLE " + name + " (shop TEXT, id TEXT, ms INTEGER, cents INTEGER)");
    }

    private static void insert(Connection database, Input input) throws SQLException {
        try (var insert = database.prepareStatement("INSERT INTO " + input.name() + " VALUES (?, ?, ?, ?)")) {
            for (Input.Row row : input.rows()) {
                insert.setString(1, row.shop());
                insert.setString(2, row.id());
                insert.setLong(3, row.at().toEpochMilli());
                insert.setLong(4, row.cents());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    private static List<String> lines(Statement statement, String query) throws SQLException {
        List<String> lines = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                lines.add(rows.getString(1) + " " + rows.getString(2));
            }
        }
        return lines;
    }
}
