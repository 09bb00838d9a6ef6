package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/**
 * Reads the database's clock in the format of a timestamp column. A column without a time zone contains the local time
 * of the program that wrote it.
 *
 * @param zone the time zone of a column that has none; null for the time zone of the connection
 */
record DatabaseClock(
        Dialect dialect, DatabaseColumn column, @Nullable ZoneId zone) {
    /**
     * Returns the database's current time minus {@code ago}, rounded down to the column's precision. Because of the
     * rounding, no row written from now on can have the same value as a row with an earlier one.
     */
    String now(Connection connection, Duration ago) throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            if (dialect == Dialect.SQLITE) {
                // SQLite has no timestamp type. CURRENT_TIMESTAMP returns a text in UTC with a precision of one second,
                // and so does a column with this default.
                String utc = read(statement, "SELECT CURRENT_TIMESTAMP", String.class)
                        .replace(' ', 'T');
                Instant now = LocalDateTime.parse(utc).toInstant(ZoneOffset.UTC);
                return text(LocalDateTime.ofInstant(now.minus(ago), zone == null ? ZoneOffset.UTC : zone))
                        .replace('T', ' ');
            }
            if (zone == null && !column.hasTimeZone()) {
                return text(localTime(statement).minus(ago));
            }
            return text(instant(statement).minus(ago));
        }
    }

    /** Converts an instant to the format of a column of PostgreSQL, and rounds it like {@link #now}. */
    String inPostgres(Connection connection, Instant time) throws SQLException, IOException {
        if (zone != null || column.hasTimeZone()) {
            return text(time);
        }
        try (Statement statement = connection.createStatement()) {
            return text(read(statement, "SELECT CAST(timestamptz '" + time + "' AS timestamp)", LocalDateTime.class));
        }
    }

    /** Returns the database's current time. In PostgreSQL, this is the start of the present transaction. */
    Instant instant(Connection connection) throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            return instant(statement);
        }
    }

    private LocalDateTime localTime(Statement statement) throws SQLException, IOException {
        return dialect == Dialect.MYSQL
                ? ofMysql(statement, "NOW(6)")
                : read(statement, "SELECT LOCALTIMESTAMP", LocalDateTime.class);
    }

    private Instant instant(Statement statement) throws SQLException, IOException {
        return dialect == Dialect.MYSQL
                ? ofMysql(statement, "UTC_TIMESTAMP(6)").toInstant(ZoneOffset.UTC)
                : read(statement, "SELECT CURRENT_TIMESTAMP", java.sql.Timestamp.class)
                        .toInstant();
    }

    /** Reads a text, because the drivers assume that the server has the time zone of this process. */
    private static LocalDateTime ofMysql(Statement statement, String function) throws SQLException, IOException {
        return LocalDateTime.parse(read(statement, "SELECT CAST(" + function + " AS CHAR)", String.class)
                .replace(' ', 'T'));
    }

    private static <T> T read(Statement statement, String sql, Class<T> type) throws SQLException, IOException {
        try (ResultSet row = statement.executeQuery(sql)) {
            T time = row.next() ? row.getObject(1, type) : null;
            if (time == null) {
                throw new IOException("Expected a time from " + sql + ", but got none");
            }
            return time;
        }
    }

    private String text(Instant time) {
        return column.hasTimeZone()
                ? text(LocalDateTime.ofInstant(time, ZoneOffset.UTC)) + "Z"
                : text(LocalDateTime.ofInstant(time, zone == null ? ZoneOffset.UTC : zone));
    }

    private String text(LocalDateTime time) {
        int digits = column.type() == Types.DATE ? 0 : Math.max(0, Math.min(9, column.scale()));
        int nanos = 1;
        for (int i = digits; i < 9; i++) {
            nanos *= 10;
        }
        LocalDateTime whole = time.withNano(time.getNano() / nanos * nanos);
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(
                column.type() == Types.DATE ? whole.toLocalDate().atStartOfDay() : whole);
    }
}
