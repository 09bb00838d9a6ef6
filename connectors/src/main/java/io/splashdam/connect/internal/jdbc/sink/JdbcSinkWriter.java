package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RowSink;
import io.splashdam.pipeline.connector.RowSink.RowFields;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.remedy.QuestionException;
import io.splashdam.streams.engine.remedy.Remedy;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/** Writes rows and offsets in one transaction of the database. Owned by the thread of the connector's task. */
public final class JdbcSinkWriter implements RowSink {
    private static final Logger log = EscapingLogger.of(JdbcSinkWriter.class);

    private final JdbcSinkOptions sink;
    private final String id;
    private final SinkSession session;
    private final SinkOffsets offsets;
    private final TableClaims claims;
    private final BatchWriter rows;

    /** The marker of the table that the sink writes or is creating. */
    private String marker = TableCatalog.NO_MARKER;

    /** What {@link TableClaims#hasLeftRows} returns. */
    private boolean hasLeftRows;

    private JdbcSinkWriter(JdbcSinkOptions sink, String id, SinkSession session) throws IOException, SQLException {
        this.sink = sink;
        this.id = id;
        this.session = session;
        this.offsets = new SinkOffsets(sink, id, session);
        this.claims = new TableClaims(sink, id, session);
        this.rows = new BatchWriter(sink, session, new Progress());
    }

    public static JdbcSinkWriter open(JdbcSinkOptions sink, SinkConnector.Context context) throws IOException {
        SinkSession session = new SinkSession(sink.database());
        return sink.database().openTable(session.connection(), sink.table(), () -> {
            JdbcSinkWriter writer = new JdbcSinkWriter(sink, context.id(), session);
            session.transact(() -> writer.takeOver(context));
            return writer;
        });
    }

    private void takeOver(SinkConnector.Context context) throws IOException, SQLException {
        offsets.create();
        new Predecessors(sink, id, session).await(context.partitions());
        marker = rows.hasTable() ? catalog().marker() : TableCatalog.NO_MARKER;
        hasLeftRows = claims.hasLeftRows(marker);
        boolean startsOver = offsets.hasAny() && (checkForOtherTable() || checkForEmptiedTable());
        Map<String, String> newTopics = new HashMap<>();
        for (Map.Entry<String, String> topic : context.topicIds().entrySet()) {
            if (!startsOver && offsets.hasAnyOfEarlierTopic(topic.getKey(), topic.getValue())) {
                expectNotRestored(topic.getKey(), context.committed());
                reportNewTopic(topic.getKey());
                newTopics.put(topic.getKey(), topic.getValue());
            }
        }
        // SQLite waits for another writer only if the transaction has not read anything yet.
        session.commit();
        if (startsOver) {
            offsets.discardAll();
        }
        for (Map.Entry<String, String> topic : newTopics.entrySet()) {
            offsets.discardOfEarlierTopic(topic.getKey(), topic.getValue());
        }
        for (TopicPartition partition : context.partitions()) {
            offsets.takeOver(partition, context.topicIds().get(partition.topic()));
        }
        claims.recordWritten(marker);
        session.commit();
        if (rows.hasTable()) {
            recordLeftRows();
        }
    }

    /** Lets the next start tell a table that a user has emptied from one whose rows the sink has deleted. Commits. */
    private void recordLeftRows() throws SQLException {
        boolean hasRows = catalog().hasRows();
        session.commit();
        if (hasRows != hasLeftRows) {
            claims.recordLeftRows(marker, hasRows);
            session.commit();
            hasLeftRows = hasRows;
        }
    }

    /**
     * Returns true, and warns, if the sink's own table has lost all its rows. A table without a key may be a queue, whose reader
     * deletes the rows that it has handled.
     */
    private boolean checkForEmptiedTable() throws SQLException {
        if (!hasLeftRows
                || !isOwnTable()
                || !rows.table().isIdempotent()
                || catalog().hasRows()) {
            return false;
        }
        log.warn("Table {} has been emptied; {} writes its topics from their beginning", sink.table(), id);
        return true;
    }

    private boolean isOwnTable() throws SQLException {
        return (sink.ownsTable() || claims.creators(marker).contains(id))
                && claims.writers(marker).stream().allMatch(id::equals);
    }

    private TableCatalog catalog() throws SQLException {
        return new TableCatalog(session, rows.table().found());
    }

    /**
     * Returns true, and warns, if the stored offsets belong to another table.
     *
     * @throws IOException if rows could be inserted twice
     */
    private boolean checkForOtherTable() throws IOException, SQLException {
        if (!rows.hasTable()) {
            log.warn(
                    "Table {} does not exist; {} creates it, and writes its topics from their beginning",
                    sink.table(),
                    id);
            return true;
        }
        TableClaims.Identity written = claims.written().orElse(new TableClaims.Identity(claims.name(), marker));
        boolean hasMarker = !marker.equals(TableCatalog.NO_MARKER);
        boolean hasSameName = written.name().equals(claims.name());
        if (written.marker().equals(marker) && (hasMarker || hasSameName)) {
            return false;
        }
        if (!hasSameName) {
            reportOtherTable(written.name());
            return true;
        }
        if (!hasMarker && catalog().hasRows()) {
            // The user has copied the rows into a new table, which is how a column is changed in SQLite.
            return false;
        }
        log.warn("Table {} was dropped and created again; {} writes its topics from their beginning", sink.table(), id);
        return true;
    }

    private void reportOtherTable(String earlier) throws IOException, SQLException {
        if (!rows.table().isIdempotent() && catalog().hasRows()) {
            throw new QuestionException(
                    "the offsets of " + id + " belong to table " + earlier + ", and table " + sink.table()
                            + " has rows that could be inserted twice. If these are the rows of " + earlier
                            + ", keep the offsets with "
                            + claims.statementToKeepOffsets() + "; otherwise use " + Remedy.RECALCULATE);
        }
        log.warn(
                "{} has written table {} so far; it writes its topics from their beginning to table {}",
                id,
                earlier,
                sink.table());
    }

    /**
     * Fails if the sink's own table has the offsets of another topic, although the group shows that the sink has written the present
     * one. The table or the log then is a backup from before a recalculation, and upserts would mix the two results.
     */
    private void expectNotRestored(String topic, Map<TopicPartition, Long> committed) throws IOException, SQLException {
        boolean hasWrittenTopic = committed.entrySet().stream()
                .anyMatch(offset -> offset.getKey().topic().equals(topic) && offset.getValue() > 0);
        if (hasWrittenTopic
                && rows.table().isIdempotent()
                && isOwnTable()
                && catalog().hasRows()) {
            throw new QuestionException(
                    "table " + sink.table() + " has the rows of another calculation of topic " + topic
                            + ", as after the restore of a backup, and they would remain beside the present results. To write"
                            + " the table again, empty it, or use " + PipelineRemedies.RECALCULATE_ALL
                            + ". To keep its rows, run "
                            + claims.statementToForget(id) + " AND topic = '" + topic + "'");
        }
    }

    /** Reports a topic that has another id than its offsets, and fails if the sink appends to a table that has rows. */
    private void reportNewTopic(String topic) throws IOException, SQLException {
        String message = "Topic " + topic + " was deleted and created again, or recalculated; " + id
                + " writes it from its beginning to table " + sink.table();
        if (!catalog().hasRows()) {
            log.info("{}", message);
        } else if (rows.table().isIdempotent()) {
            log.warn("{}. Existing rows remain unless their keys are written again", message);
        } else {
            throw new IOException("table " + sink.table() + " has rows of an earlier topic " + topic + ", which was"
                    + " deleted or recalculated, and they could remain or be inserted twice; empty the table, which loses"
                    + " all rows that the new topic does not have, or keep its rows with "
                    + claims.statementToForget(id) + " AND topic = '" + topic + "'");
        }
    }

    /** Keeps the table of offsets up to date. */
    private final class Progress implements BatchWriter.Listener {
        @Override
        public String beforeCreate() throws SQLException {
            marker = TableCatalog.newMarker();
            claims.recordCreated(marker);
            return marker;
        }

        @Override
        public void onColumn(String name, String definition) throws SQLException {
            claims.recordColumn(marker, name);
        }

        @Override
        public void advise(String advice) {
            log.warn("{}", advice);
        }

        @Override
        public void onTableFound(DatabaseTable table) throws SQLException {
            marker = new TableCatalog(session, table).marker();
            session.commit();
            claims.recordWritten(marker);
        }

        @Override
        public void beforeRows(Map<TopicPartition, Long> nextOffsets) throws IOException, SQLException {
            for (Map.Entry<TopicPartition, Long> entry : nextOffsets.entrySet()) {
                offsets.advance(entry.getKey(), entry.getValue());
            }
        }

        @Override
        public void afterRows(boolean hasDeletions) throws SQLException {
            if (hasDeletions || !hasLeftRows) {
                recordLeftRows();
            }
        }
    }

    @Override
    public Optional<RowFields> rowFields() {
        return rows.rowFields();
    }

    @Override
    public Optional<Map<TopicPartition, Long>> positions() {
        return Optional.of(offsets.positions());
    }

    @Override
    public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
            throws IOException, RejectedRecords {
        try {
            rows.write(records, nextOffsets);
        } catch (SQLException e) {
            throw SqlFailure.of(sink.database(), "writing into " + sink.table(), e);
        }
    }

    @Override
    public void close() throws IOException {
        session.close();
    }
}
