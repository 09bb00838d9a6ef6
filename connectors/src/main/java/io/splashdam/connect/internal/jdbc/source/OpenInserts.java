package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Keeps a source from passing a row that an open transaction can still commit. Owned by the thread of the connector's task. */
interface OpenInserts {
    /** This is a minute with the default of {@code poll.interval.ms}. */
    int POLLS_BEFORE_WARNING = 600;

    /** A user watches a run or a first snapshot that waits. */
    int POLLS_BEFORE_WARNING_AT_START = 30;

    /** Returns null if the open transactions cannot be observed. */
    static @Nullable OpenInserts of(Connection connection, DatabaseTable table, SourceColumn id, int maxRows)
            throws SQLException {
        return switch (table.dialect()) {
            case POSTGRESQL -> table.name().contains("(") ? null : new PostgresInserts(table, id);
            case MYSQL -> id.isNumber() ? ofMysql(connection, table, id.column(), maxRows) : null;
            default -> null;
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
     * Returns the value of the incrementing column up to which no further row can be committed, or null if there is none yet.
     * Commits, so that the next query sees all these rows.
     *
     * @param position the last value that was read; null at the beginning
     */
    @Nullable
    String completeUpTo(Connection connection, @Nullable String position) throws SQLException;

    /**
     * Returns true if the last {@link #completeUpTo} has not reached the rows that existed at the first one. Later rows do not
     * count, because a busy table always has some that cannot be read yet.
     */
    boolean withholdsFirstRows();
}
