package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.pipeline.connector.SinkRecord;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes changes after the database has rejected at least one of them. A batch that fails is rolled back to its
 * savepoint and divided, until each rejected row has been tried on its own.
 *
 * <p>An error is attributed to a row if the row fails on its own, and the same statement succeeds without a row. This
 * covers errors of constraints, triggers, conversions and limits without a list of error codes. Owned by the thread of
 * the connector's task.
 */
final class RejectedRows {
    private final Connection connection;
    private final TableWriter table;
    private final Map<SinkRecord, String> reasons = new IdentityHashMap<>();

    private RejectedRows(Connection connection, TableWriter table) {
        this.connection = connection;
        this.table = table;
    }

    /**
     * Writes all changes that the database accepts, within the open transaction.
     *
     * @return the rejected records, each with the database's message
     * @throws SQLException if the error was not caused by a row
     */
    static Map<SinkRecord, String> write(Connection connection, TableWriter table, List<RowChange> changes)
            throws SQLException {
        RejectedRows refused = new RejectedRows(connection, table);
        refused.write(changes);
        return refused.reasons;
    }

    private void write(List<RowChange> changes) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            table.write(changes);
            connection.releaseSavepoint(before);
            return;
        } catch (SQLException e) {
            if (SqlFailure.isUnrelatedToRow(e)) {
                throw e;
            }
            connection.rollback(before);
            if (changes.size() == 1) {
                reject(changes.get(0), e);
            }
            connection.releaseSavepoint(before);
        }
        if (changes.size() > 1) {
            int half = changes.size() / 2;
            write(changes.subList(0, half));
            write(changes.subList(half, changes.size()));
        }
    }

    private void reject(RowChange change, SQLException failure) throws SQLException {
        table.writeNothing(change.statement());
        reasons.put(change.record(), reason(change, failure));
    }

    static String reason(RowChange change, SQLException failure) {
        return SqlFailure.line(failure) + " (" + change.statement().sql() + ")";
    }
}
