package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.connect.internal.jdbc.sql.PostgresTransactions;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** Keeps a source from passing a row that an open transaction can still commit. Owned by the thread of the connector's task. */
interface OpenInserts {
    /** This is a minute with the default of {@code poll.interval.ms}. */
    int POLLS_BEFORE_WARNING = 600;

    /** A user watches a run or a first snapshot that waits. */
    int POLLS_BEFORE_WARNING_AT_START = 30;

    /**
     * Watches the open transactions if the database shows them, and adds the declared delay.
     *
     * @throws IOException if the database does not show them, and no delay is declared
     */
    static OpenInserts of(JdbcSourceOptions source, Connection connection, OrderedRows rows)
            throws SQLException, IOException {
        String hiding = hiding(connection, rows);
        if (hiding != null && source.delay() == null) {
            throw new IOException(source.table() + ": a row that is committed late would be missed, because " + hiding
                    + " does not show the open transactions; set timestamp.delay.ms"
                    + PipelineRemedies.inJava("JdbcSource.withDelay")
                    + " to more than the longest transaction takes, or to 0 if transactions never overlap");
        }
        Duration delay = source.delay() == null ? Duration.ZERO : source.delay();
        Dialect watched = hiding == null ? rows.table().dialect() : Dialect.OTHER;
        SourceColumn time = rows.time();
        if (time != null) {
            var clock = new DatabaseClock(rows.table().dialect(), time.column(), source.timeZone());
            return watched == Dialect.POSTGRESQL
                    ? new PostgresChanges(rows, clock, delay)
                    : (open, _) -> clock.now(open, delay);
        }
        OpenInserts ids = switch (watched) {
            case POSTGRESQL -> new PostgresInserts(rows);
            case MYSQL -> ofMysql(connection, rows.table(), rows.id().column(), source.maxRows());
            default -> (open, _) -> delay.isZero() ? OrderedRows.NO_LIMIT : rows.highestId(open);
        };
        return delay.isZero() ? ids : new DelayedInserts(ids, delay, InstantSource.system());
    }

    /** Returns what hides the open transactions, or null. SQLite has only one writer at a time. */
    private static @Nullable String hiding(Connection connection, OrderedRows rows) throws SQLException {
        return switch (rows.table().dialect()) {
            case POSTGRESQL -> PostgresTransactions.whyHidden(connection, rows.table());
            case SQLITE -> null;
            case MYSQL -> rows.time() == null && rows.id().isNumber() ? null : "MySQL, except for numeric ids,";
            case H2, OTHER -> connection.getMetaData().getDatabaseProductName();
        };
    }

    private static OpenInserts ofMysql(Connection connection, DatabaseTable table, DatabaseColumn id, int maxRows)
            throws SQLException {
        return table.sql().startsWith("(")
                ? MysqlQueryInserts.of(connection, table, id, maxRows)
                : new MysqlInserts(table.name(), table.sql(), id.quoted(), maxRows);
    }

    /** Returns the number of polls after which a wait for a transaction is logged. */
    default int pollsBeforeWarning() {
        return withholdsFirstRows() ? POLLS_BEFORE_WARNING_AT_START : POLLS_BEFORE_WARNING;
    }

    /**
     * Returns the id up to which no further row can be committed, or the timestamp before which none can. Returns null if no
     * row can be read now. Commits if the next query would otherwise not see all these rows.
     *
     * @param position that of the last row that was read; null at the beginning
     */
    @Nullable
    String completeUpTo(Connection connection, @Nullable JdbcPosition position) throws SQLException, IOException;

    /**
     * Returns true if the last {@link #completeUpTo} has not reached the rows that existed at the first one. Later rows do not
     * count, because a busy table always has some that cannot be read yet.
     */
    default boolean withholdsFirstRows() {
        return false;
    }
}
