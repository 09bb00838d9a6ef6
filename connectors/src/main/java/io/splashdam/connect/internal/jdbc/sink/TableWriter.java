package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes rows into the sink's table within the open transaction. Owned by the thread of the connector's task. */
final class TableWriter {
    /** Used instead of a key if the key is not certain. Real keys are never empty. */
    private static final String UNKNOWN = "";

    private final Connection connection;
    private final List<SinkColumn> columns;
    private final RowKeys keys;
    private final SimilarKeys similar;
    private final PostgresCopy copy;
    private final @Nullable MysqlWriter mysql;

    TableWriter(
            Connection connection, List<SinkColumn> columns, RowKeys keys, DatabaseTable table, SimilarKeys similar) {
        this.connection = connection;
        this.columns = List.copyOf(columns);
        this.keys = keys;
        this.similar = similar;
        this.copy = new PostgresCopy(connection, table);
        this.mysql = table.dialect() == Dialect.MYSQL ? new MysqlWriter(connection, this.columns, similar) : null;
    }

    /**
     * Applies the changes, and sends those that share a statement as one batch. The order of changes is only altered if
     * they certainly affect different rows.
     */
    void write(List<RowChange> changes) throws SQLException {
        RowStatement first = changes.isEmpty() ? null : changes.get(0).statement();
        if (first != null
                && changes.stream().allMatch(change -> change.statement().equals(first))) {
            writeBatch(first, changes);
        } else {
            writeMixed(changes);
        }
    }

    private void writeMixed(List<RowChange> changes) throws SQLException {
        Map<RowStatement, List<RowChange>> batches = new LinkedHashMap<>();
        Map<String, RowStatement> statements = new HashMap<>();
        for (RowChange change : changes) {
            RowStatement statement = change.statement();
            String row = keys.of(change);
            boolean isAlone = batches.size() <= 1 && (batches.isEmpty() || batches.containsKey(statement));
            boolean isFree = row != null
                    && !statements.containsKey(UNKNOWN)
                    && statements.getOrDefault(row, statement).equals(statement);
            if (!isAlone && !isFree) {
                writeAll(batches);
                statements.clear();
            }
            batches.computeIfAbsent(statement, any -> new ArrayList<>()).add(change);
            statements.put(row == null ? UNKNOWN : row, statement);
        }
        writeAll(batches);
    }

    private void writeAll(Map<RowStatement, List<RowChange>> batches) throws SQLException {
        for (Map.Entry<RowStatement, List<RowChange>> batch : batches.entrySet()) {
            writeBatch(batch.getKey(), batch.getValue());
        }
        batches.clear();
    }

    private void writeBatch(RowStatement statement, List<RowChange> changes) throws SQLException {
        if (mysql != null) {
            mysql.write(statement, changes);
        } else {
            similar.guard(changes, () -> writeWithDriver(statement, changes));
        }
    }

    private void writeWithDriver(RowStatement statement, List<RowChange> changes) throws SQLException {
        String update = statement.update();
        List<RowChange> left = changes;
        if (update != null) {
            int[] updated = execute(update, statement.updateParameters(), changes);
            left = new ArrayList<>();
            for (int i = 0; i < updated.length; i++) {
                // A negative count is unknown. Writing the row again does no harm.
                if (updated[i] <= 0) {
                    left.add(changes.get(i));
                }
            }
        }
        if (!left.isEmpty() && !copy.tryInsert(statement, left)) {
            int[] changed = execute(statement.sql(), statement.parameters(), left);
            if (statement.noRow() != null && Arrays.stream(changed).anyMatch(count -> count == 0)) {
                throw new SQLException(statement.noRow());
            }
        }
    }

    /** Executes a statement for each change. Returns the number of affected rows for each of them. */
    private int[] execute(String sql, List<Integer> parameters, List<RowChange> changes) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            if (changes.size() == 1) {
                // Not sent as a batch, because the driver would add the batch's text to an error message.
                bind(statement, parameters, changes.get(0));
                return new int[] {statement.executeUpdate()};
            }
            for (RowChange change : changes) {
                bind(statement, parameters, change);
                statement.addBatch();
            }
            return statement.executeBatch();
        }
    }

    private void bind(PreparedStatement statement, List<Integer> parameters, RowChange change) throws SQLException {
        for (int i = 0; i < parameters.size(); i++) {
            int column = parameters.get(i);
            columns.get(column).bind(statement, i + 1, change.values()[column]);
        }
    }

    /**
     * Executes a statement without any row. If it fails, the error was caused by the table, its columns or the user's
     * privileges, and not by a row.
     */
    void writeNothing(RowStatement statement) throws SQLException {
        try (Statement empty = connection.createStatement()) {
            empty.executeUpdate(statement.empty());
        }
    }
}
