package io.splashdam.connect.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Keeps a source from passing a row that an open transaction can still commit. Owned by the thread of the connector's task. */
interface OpenInserts {
    int POLLS_BEFORE_WARNING = 600;

    /** Returns null if the open transactions cannot be observed. */
    static @Nullable OpenInserts of(DatabaseTable table, SourceColumn id, int maxRows) {
        return switch (table.dialect()) {
            case POSTGRESQL -> table.name().contains("(") ? null : new PostgresInserts(table, id);
            case MYSQL -> id.isNumber() ? new MysqlInserts(table, id, maxRows) : null;
            default -> null;
        };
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
