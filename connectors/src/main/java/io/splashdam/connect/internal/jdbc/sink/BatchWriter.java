package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RowSink.RowFields;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes each batch of records in one transaction, and creates the table and its columns. Owned by the thread of the connector's task. */
final class BatchWriter {
    private final JdbcSinkOptions sink;
    private final SinkSession session;
    private final Connection connection;
    private final Listener listener;

    /** Null until the first records have created the table. */
    private @Nullable SinkTable table;

    /** The next offsets of the batches of the current {@link #write} that are already committed. */
    private final Map<TopicPartition, Long> committed = new HashMap<>();

    /** Adds its own changes to the transactions. */
    interface Listener extends TableDefinition.Listener {
        /** Called if the table was missing, and this or another sink has created it. The changes are then committed. */
        default void onTableFound(DatabaseTable table) throws SQLException {}

        /** Called first in each transaction that writes rows, so that a successor finds it by its offsets. */
        void beforeRows(Map<TopicPartition, Long> nextOffsets) throws IOException, SQLException;

        /** Called when a batch has been committed. */
        default void afterRows(boolean hasDeletions) throws SQLException {}
    }

    BatchWriter(JdbcSinkOptions sink, SinkSession session, Listener listener) throws IOException, SQLException {
        this.sink = sink;
        this.session = session;
        this.connection = session.connection();
        this.listener = listener;
        this.table = SinkTable.find(sink, connection);
    }

    boolean hasTable() {
        return table != null;
    }

    SinkTable table() {
        return Objects.requireNonNull(table);
    }

    Optional<RowFields> rowFields() {
        return table == null ? sink.rowFields(sink.keyColumns()) : table.rowFields();
    }

    /** Implements {@link Sink#write}. Records without a value need no table. */
    void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
            throws IOException, SQLException, RejectedRecords {
        if (table == null) {
            session.transact(() -> create(records));
        }
        if (table != null) {
            List<RowChange> changes = changes(records);
            session.transact(() -> writeChanges(changes, nextOffsets));
            listener.afterRows(changes.stream().anyMatch(table()::isDeletion));
        }
        committed.clear();
    }

    private void create(List<SinkRecord> records) throws IOException, SQLException, RejectedRecords {
        define(records);
        if (table != null) {
            listener.onTableFound(table.found());
            connection.commit();
        }
    }

    /** Creates the table, or adds the columns that it lacks. */
    private void define(List<SinkRecord> records) throws IOException, SQLException, RejectedRecords {
        TableDefinition.apply(sink, connection, records, listener);
        table = SinkTable.find(sink, connection);
    }

    private List<RowChange> changes(List<SinkRecord> records) throws IOException, SQLException, RejectedRecords {
        List<SinkRecord> left = committed.isEmpty()
                ? records
                : records.stream().filter(record -> !isCommitted(record)).toList();
        try {
            return table().changes(left);
        } catch (RejectedRecords e) {
            if (!sink.addsColumns()) {
                throw e;
            }
            session.transact(() -> define(records));
            return table().changes(left);
        }
    }

    private boolean isCommitted(SinkRecord record) {
        return record.offset() < committed.getOrDefault(record.partition(), 0L);
    }

    private void writeChanges(List<RowChange> changes, Map<TopicPartition, Long> nextOffsets)
            throws SQLException, IOException, RejectedRecords {
        try {
            listener.beforeRows(nextOffsets);
            table().writer().write(changes);
            connection.commit();
        } catch (SQLException e) {
            if (SqlFailure.isUnrelatedToRow(e)) {
                throw e;
            }
            connection.rollback();
            writeAccepted(changes, nextOffsets);
        }
    }

    /**
     * Writes all changes if the database accepts each of them on its own, although it has rejected them as one batch.
     * Otherwise writes nothing.
     */
    private void writeAccepted(List<RowChange> changes, Map<TopicPartition, Long> nextOffsets)
            throws SQLException, IOException, RejectedRecords {
        listener.beforeRows(nextOffsets);
        Map<SinkRecord, String> refused = RejectedRows.write(connection, table().writer(), changes);
        if (!refused.isEmpty()) {
            throw new RejectedRecords(refused);
        }
        try {
            connection.commit();
        } catch (SQLException e) {
            if (SqlFailure.isUnrelatedToRow(e) || changes.isEmpty()) {
                throw e;
            }
            connection.rollback();
            commitHalves(changes, nextOffsets, e);
        }
    }

    /**
     * Finds the row that violates a deferred constraint, which the database checks only at the commit. Commits smaller
     * and smaller batches, each with its offsets, until the row is alone.
     */
    private void commitHalves(List<RowChange> changes, Map<TopicPartition, Long> nextOffsets, SQLException failure)
            throws SQLException, IOException, RejectedRecords {
        if (changes.size() == 1) {
            RowChange refused = changes.get(0);
            throw new RejectedRecords(Map.of(refused.record(), RejectedRows.reason(refused, failure)));
        }
        List<RowChange> firstHalf = changes.subList(0, changes.size() / 2);
        Map<TopicPartition, Long> afterFirstHalf = new HashMap<>();
        firstHalf.forEach(change ->
                afterFirstHalf.put(change.record().partition(), change.record().offset() + 1));
        writeChanges(firstHalf, afterFirstHalf);
        committed.putAll(afterFirstHalf);
        writeChanges(changes.subList(firstHalf.size(), changes.size()), nextOffsets);
    }
}
