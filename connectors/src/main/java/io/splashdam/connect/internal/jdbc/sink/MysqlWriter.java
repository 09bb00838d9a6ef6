package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Writes many rows to MySQL with each statement, whatever the settings of the driver are
 * (docs/internals/design/databases.md). Owned by the thread of the connector's task.
 */
final class MysqlWriter {
    /** The largest number of MySQL. A statement adds 1 to it, and fails, instead of overwriting a row with another key. */
    static final String MAX_NUMBER = "18446744073709551615";

    private static final int OUT_OF_RANGE = 1690;
    private static final int MAX_ROWS = 1000;
    private static final int MAX_PARAMETERS = 60_000;

    /** Keeps a statement well below the default of {@code max_allowed_packet}. */
    private static final int MAX_CHARS = 500_000;

    private final Connection connection;
    private final List<SinkColumn> columns;
    private final SimilarKeys similar;

    MysqlWriter(Connection connection, List<SinkColumn> columns, SimilarKeys similar) {
        this.connection = connection;
        this.columns = columns;
        this.similar = similar;
    }

    /** Applies changes in their order. All of them must have this statement. */
    void write(RowStatement statement, List<RowChange> changes) throws SQLException {
        boolean hasInstants = changes.stream().anyMatch(change -> hasTimestamp(change, true));
        if (hasInstants && changes.size() > 1 && changes.stream().anyMatch(change -> hasTimestamp(change, false))) {
            // Only the rows with instants may be written in UTC.
            for (RowChange change : changes) {
                write(statement, List.of(change));
            }
        } else if (hasInstants) {
            execute("SET @splashdam_time_zone = @@time_zone, time_zone = '+00:00'");
            try {
                similar.guard(changes, () -> writeChunks(statement, changes));
            } finally {
                execute("SET time_zone = @splashdam_time_zone");
            }
        } else {
            similar.guard(changes, () -> writeChunks(statement, changes));
        }
    }

    /** Returns true if a column of the type TIMESTAMP gets an instant, or else a local time. */
    private boolean hasTimestamp(RowChange change, boolean isInstant) {
        for (int index : change.statement().parameters()) {
            Object value = change.values()[index];
            if (value != null
                    && columns.get(index).column().hasTimeZone()
                    && (value instanceof MysqlInstant) == isInstant) {
                return true;
            }
        }
        return false;
    }

    private void writeChunks(RowStatement statement, List<RowChange> changes) throws SQLException {
        RepeatedSql repeated = statement.repeated();
        int from = 0;
        while (from < changes.size()) {
            int to = repeated == null ? from + 1 : endOfChunk(statement, changes, from);
            if (repeated == null || to == from + 1) {
                writeOne(statement, changes.subList(from, to));
            } else {
                execute(repeated.forRows(to - from), statement.parameters(), changes.subList(from, to));
            }
            from = to;
        }
    }

    private static int endOfChunk(RowStatement statement, List<RowChange> changes, int from) {
        int maxRows = Math.min(
                MAX_ROWS, MAX_PARAMETERS / Math.max(1, statement.parameters().size()));
        long chars = 0;
        for (int i = from; i < changes.size(); i++) {
            for (int index : statement.parameters()) {
                chars += String.valueOf(changes.get(i).values()[index]).length();
            }
            if (i > from && (chars > MAX_CHARS || i - from == maxRows)) {
                return i;
            }
        }
        return changes.size();
    }

    private void writeOne(RowStatement statement, List<RowChange> one) throws SQLException {
        String update = statement.update();
        boolean isUpdated = update != null && execute(update, statement.updateParameters(), one) > 0;
        if (!isUpdated && execute(statement.sql(), statement.parameters(), one) == 0 && statement.noRow() != null) {
            throw new SQLException(statement.noRow());
        }
    }

    /** Executes one statement with the parameters of all changes. Returns the number of affected rows. */
    private int execute(String sql, List<Integer> parameters, List<RowChange> changes) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            int position = 1;
            for (RowChange change : changes) {
                for (int index : parameters) {
                    columns.get(index).bind(statement, position++, change.values()[index]);
                }
            }
            return statement.executeUpdate();
        } catch (SQLException e) {
            if (e.getErrorCode() == OUT_OF_RANGE && SqlFailure.line(e).contains(MAX_NUMBER)) {
                throw new SQLException("a row with another key has the same value in a unique index", "23000", e);
            }
            throw e;
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
