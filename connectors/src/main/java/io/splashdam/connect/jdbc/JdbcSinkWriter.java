package io.splashdam.connect.jdbc;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.RejectedRecords;
import io.splashdam.pipeline.Sink;
import io.splashdam.pipeline.SinkConnector;
import io.splashdam.pipeline.SinkRecord;
import io.splashdam.pipeline.row.BadRowException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** Writes rows and offsets in one transaction of the database. Owned by the thread of the connector's task. */
final class JdbcSinkWriter implements Sink {
    private final JdbcSink sink;
    private final Connection connection;
    private final Lock writeLock;
    private final SinkOffsets offsets;

    /** Null until the first records have created the table. */
    private @Nullable SinkTable table;

    /** The next offsets of the parts of the current {@link #write} that are already committed. */
    private final Map<TopicPartition, Long> committed = new HashMap<>();

    private JdbcSinkWriter(JdbcSink sink, String id, Connection connection) throws IOException, SQLException {
        this.sink = sink;
        this.connection = connection;
        this.writeLock = sink.database().writeLock();
        this.offsets = new SinkOffsets(sink, id, connection);
        this.table = SinkTable.find(sink, connection);
    }

    static JdbcSinkWriter open(JdbcSink sink, SinkConnector.Context context) throws IOException {
        Connection connection = sink.database().connect();
        return sink.database().openTable(connection, sink.table(), () -> {
            JdbcSinkWriter writer = new JdbcSinkWriter(sink, context.id(), connection);
            writer.transact(() -> writer.takeOver(context));
            return writer;
        });
    }

    private void takeOver(SinkConnector.Context context) throws IOException, SQLException {
        offsets.create();
        if (table == null) {
            offsets.discardAll();
        }
        for (Map.Entry<String, String> topic : context.topicIds().entrySet()) {
            offsets.discardOfEarlierTopic(topic.getKey(), topic.getValue());
        }
        // SQLite waits for another writer only if the transaction has not read anything yet.
        connection.commit();
        for (TopicPartition partition : context.partitions()) {
            offsets.takeOver(partition, context.topicIds().get(partition.topic()));
        }
        connection.commit();
    }

    /** Changes rows and commits. */
    private interface Transaction<E extends Exception> {
        void run() throws IOException, SQLException, E;
    }

    /** No change of a row, not even its rollback, happens outside the lock. */
    private <E extends Exception> void transact(Transaction<E> transaction) throws IOException, SQLException, E {
        writeLock.lock();
        try {
            transaction.run();
        } catch (Throwable failure) {
            try {
                connection.rollback();
            } catch (SQLException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        } finally {
            writeLock.unlock();
        }
    }

    @Override
    public boolean storesPositions() {
        return true;
    }

    @Override
    public boolean isIdempotent() {
        return table == null ? !sink.keyColumns().isEmpty() : table.isIdempotent();
    }

    @Override
    public Optional<RowFields> rowFields() {
        return table == null ? Optional.empty() : table.rowFields();
    }

    @Override
    public Map<TopicPartition, Long> positions() {
        return offsets.positions();
    }

    @Override
    public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
            throws IOException, RejectedRecords {
        try {
            if (table == null) {
                transact(() -> define(records));
            }
            if (table != null) {
                List<RowChange> changes = changes(records);
                transact(() -> writeChanges(changes, nextOffsets));
            }
        } catch (SQLException e) {
            throw SqlFailure.of(sink.database(), "writing into " + sink.table(), e);
        }
        committed.clear();
    }

    /** Creates the table, or adds the columns that it lacks. Records without a value need no table. */
    private void define(List<SinkRecord> records) throws IOException, SQLException, RejectedRecords {
        TableDefinition.apply(sink, connection, records);
        table = SinkTable.find(sink, connection);
    }

    private SinkTable table() {
        return Objects.requireNonNull(table);
    }

    private List<RowChange> changes(List<SinkRecord> records) throws IOException, SQLException, RejectedRecords {
        try {
            return convert(records);
        } catch (RejectedRecords e) {
            if (!sink.addsColumns()) {
                throw e;
            }
            transact(() -> define(records));
            return convert(records);
        }
    }

    private List<RowChange> convert(List<SinkRecord> records) throws RejectedRecords {
        Map<SinkRecord, String> reasons = new IdentityHashMap<>();
        List<RowChange> changes = new ArrayList<>(records.size());
        for (SinkRecord record : records) {
            if (!isCommitted(record)) {
                try {
                    changes.add(table().change(record));
                } catch (BadRowException e) {
                    reasons.put(record, String.valueOf(e.getMessage()));
                }
            }
        }
        if (!reasons.isEmpty()) {
            throw new RejectedRecords(reasons);
        }
        return changes;
    }

    private boolean isCommitted(SinkRecord record) {
        return !committed.isEmpty() && record.offset() < committed.getOrDefault(record.partition(), 0L);
    }

    private void writeChanges(List<RowChange> changes, Map<TopicPartition, Long> nextOffsets)
            throws SQLException, IOException, RejectedRecords {
        try {
            table().writer().write(changes);
            commit(nextOffsets);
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
        Map<SinkRecord, String> refused = RejectedRows.write(connection, table().writer(), changes);
        if (!refused.isEmpty()) {
            throw new RejectedRecords(refused);
        }
        try {
            commit(nextOffsets);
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
     * and smaller parts, each with its offsets, until the row is alone.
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

    private void commit(Map<TopicPartition, Long> nextOffsets) throws SQLException, IOException {
        for (Map.Entry<TopicPartition, Long> entry : nextOffsets.entrySet()) {
            offsets.advance(entry.getKey(), entry.getValue());
        }
        connection.commit();
    }

    @Override
    public void close() throws IOException {
        try {
            if (!connection.isClosed()) {
                try {
                    connection.rollback();
                } finally {
                    connection.close();
                }
            }
        } catch (SQLException e) {
            throw new IOException(sink.database() + ": " + SqlFailure.line(e), e);
        }
    }
}
