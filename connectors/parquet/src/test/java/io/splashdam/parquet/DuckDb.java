package io.splashdam.parquet;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Asks DuckDB about files. */
public final class DuckDb {
    private DuckDb() {}

    /** Returns each row with {@code |} between its values, which DuckDB has converted to text. */
    static List<String> rows(String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement sql = connection.createStatement()) {
            sql.execute("SET autoinstall_known_extensions = false; SET TimeZone = 'UTC'");
            List<String> rows = new ArrayList<>();
            try (ResultSet result = sql.executeQuery("SELECT COLUMNS(*)::VARCHAR FROM (" + query + ")")) {
                while (result.next()) {
                    StringJoiner row = new StringJoiner("|");
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                        row.add(result.getString(i));
                    }
                    rows.add(row.toString());
                }
            }
            return rows;
        }
    }

    static void execute(String statement) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement sql = connection.createStatement()) {
            sql.execute("SET autoinstall_known_extensions = false; SET TimeZone = 'UTC'; " + statement);
        }
    }

    /** Returns the columns, such as {@code id BIGINT, name VARCHAR}. */
    public static String columns(String files) throws SQLException {
        return String.join(", ", rows("SELECT column_name || ' ' || column_type FROM (DESCRIBE FROM " + files + ")"));
    }
}
