package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.connect.internal.jdbc.sql.PostgresTransactions;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.RowSink;
import io.splashdam.pipeline.connector.RowSink.RowFields;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the rows of a table that stays as it is. One transaction deletes the old rows and takes all batches, so the constraints
 * and triggers of the table can reject single records. Owned by the thread of the connector's task.
 */
final class DirectReplacement implements ReplacingSink, RowSink {
    private final TableReplacement replacement;
    private final JdbcSinkOptions sink;
    private final SinkSession session;
    private SinkTable table;

    /** Null until the transaction has begun. A sink that only waits holds no lock. */
    private @Nullable TableOwnership ownership;

    private KeptColumns kept;

    private boolean hasWrittenRows;

    DirectReplacement(TableReplacement replacement) throws IOException, SQLException {
        this.replacement = replacement;
        this.sink = replacement.sink;
        this.session = replacement.session;
        this.table = findTable();
        this.kept = new KeptColumns(session, table);
        session.commit();
    }

    private SinkTable findTable() throws IOException, SQLException {
        var found = new SinkTable(
                sink, DatabaseTable.find(sink.database(), session.connection(), sink.table()), session.connection());
        session.commit();
        return found;
    }

    @Override
    public Optional<RowFields> rowFields() {
        return table.rowFields();
    }

    @Override
    public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
            throws IOException, RejectedRecords {
        if (records.isEmpty()) {
            return;
        }
        try {
            List<RowChange> changes = changes(records);
            kept.addWritten(table.columnsOf(changes));
            begin();
            // PostgreSQL reads all versions of a row that the open transaction has written, at each change of that row.
            writeAll(table.withoutOverwritten(changes));
            hasWrittenRows = true;
        } catch (SQLException e) {
            throw replacement.failure(e);
        }
    }

    private List<RowChange> changes(List<SinkRecord> records) throws IOException, SQLException, RejectedRecords {
        try {
            return table.changes(records);
        } catch (RejectedRecords e) {
            if (!sink.addsColumns()
                    || !TableDefinition.needsColumns(sink, session.connection(), table.found(), records)) {
                throw e;
            }
            addColumns(records);
            return table.changes(records);
        }
    }

    /** A new column ends the transaction: H2 and MySQL would commit it, and PostgreSQL would block readers until its end. */
    private void addColumns(List<SinkRecord> records) throws IOException, SQLException, RejectedRecords {
        session.transact(() -> {
            session.connection().rollback();
            ownership = null;
            String marker = new TableCatalog(session, table.found()).marker();
            TableDefinition.apply(sink, session.connection(), records, new TableDefinition.Listener() {
                @Override
                public String beforeCreate() {
                    return TableCatalog.newMarker();
                }

                @Override
                public void onColumn(String name, String definition) throws SQLException {
                    replacement.claims.recordColumn(marker, name);
                }
            });
        });
        if (hasWrittenRows) {
            throw new RetriableFailure(sink.system() + " has got a new column, so its replacement begins again", null);
        }
        table = findTable();
        kept = new KeptColumns(session, table);
    }

    private TableOwnership begin() throws IOException, SQLException {
        if (ownership == null) {
            session.holdLock();
            TableOwnership checked = replacement.expectOwn();
            kept.addWritten(table.columnsOf(replacement.request.fieldTypes().keySet()));
            kept.addWritten(
                    table.found().columns().stream().filter(checked::hasCreated).toList());
            kept.prepare();
            replacement.offsets.expectNotTakenOver();
            if (table.found().dialect() == Dialect.POSTGRESQL) {
                // At the commit, a violation could no longer be attributed to its record.
                session.execute("SET CONSTRAINTS ALL IMMEDIATE");
            }
            kept.removeOldRows();
            if (table.found().dialect() == Dialect.POSTGRESQL) {
                // This transaction ends only after the sources, which therefore must not wait for it.
                PostgresTransactions.declareSettled(session.connection());
            }
            ownership = checked;
        }
        return ownership;
    }

    /** Writes nothing if the database rejects a row. */
    private void writeAll(List<RowChange> changes) throws SQLException, RejectedRecords {
        Savepoint before = session.connection().setSavepoint();
        Map<SinkRecord, String> refused = RejectedRows.write(session.connection(), table.writer(), changes);
        if (!refused.isEmpty()) {
            session.connection().rollback(before);
        }
        session.connection().releaseSavepoint(before);
        if (!refused.isEmpty()) {
            throw new RejectedRecords(refused);
        }
    }

    @Override
    public void publish(Map<TopicPartition, Long> nextOffsets) throws IOException {
        try {
            TableOwnership checked = begin();
            kept.restore();
            replacement.commit(checked, checked.marker(), nextOffsets);
        } catch (SQLException e) {
            throw replacement.failure(e);
        }
    }

    @Override
    public void close() throws IOException {
        session.close();
    }
}
