package io.splashdam.connect.jdbc;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.RetriableFailure;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the offsets of a sink in a table of the target database. A new instance increments the epoch of its
 * partitions, so that earlier instances can no longer commit. Owned by the thread of the connector's task.
 */
final class SinkOffsets {
    private static final Logger log = LoggerFactory.getLogger(SinkOffsets.class);
    private static final String OF_EARLIER_TOPIC =
            " WHERE connector = ? AND topic = ? AND topic_id <> ? AND next_offset >= 0";
    private static final String OF_PARTITION = " WHERE connector = ? AND topic = ? AND part = ?";

    private final JdbcSink sink;
    private final String id;
    private final Connection connection;
    private final Map<TopicPartition, Long> epochs = new HashMap<>();
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    /**
     * Creates the access to the offsets of one connector.
     *
     * @param id identifies the connector
     */
    SinkOffsets(JdbcSink sink, String id, Connection connection) {
        this.sink = sink;
        this.id = id;
        this.connection = connection;
    }

    /**
     * Creates the table if it does not exist. In some databases this fails if several sinks do so at the same time;
     * then the table exists.
     */
    void create() throws IOException, SQLException {
        String create = "CREATE TABLE IF NOT EXISTS " + sink.offsetTable()
                + " (connector VARCHAR(300) NOT NULL, topic VARCHAR(249) NOT NULL, part INT NOT NULL,"
                + " next_offset BIGINT NOT NULL, epoch BIGINT NOT NULL, topic_id VARCHAR(36),"
                + " PRIMARY KEY (connector, topic, part))";
        try {
            execute(create);
        } catch (SQLException e) {
            IOException failure = SqlFailure.of(sink.database(), create, e);
            if (failure instanceof RetriableFailure) {
                throw failure;
            }
            connection.rollback();
            try {
                execute("SELECT next_offset FROM " + sink.offsetTable() + " WHERE 1 = 0");
            } catch (SQLException isStillMissing) {
                // The connection may have been lost in between, so that nothing is known about the table.
                IOException second = SqlFailure.of(sink.database(), create, isStillMissing);
                if (second instanceof RetriableFailure) {
                    throw second;
                }
                failure.addSuppressed(isStillMissing);
                throw failure;
            }
        }
        connection.commit();
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /**
     * Discards the offsets that were stored with another id of the topic, so that it is written from its beginning.
     *
     * @throws IOException if the sink appends rows, and the table is not empty
     */
    void discardOfEarlierTopic(String topic, String topicId) throws SQLException, IOException {
        if (!hasRow("SELECT part FROM " + sink.offsetTable() + OF_EARLIER_TOPIC, id, topic, topicId)) {
            return;
        }
        // The search for the table can roll back, which must not undo the changes for other topics.
        connection.commit();
        String table =
                DatabaseTable.find(sink.database(), connection, sink.table()).sql();
        boolean hasRows = hasRow("SELECT 1 FROM " + table);
        if (hasRows && sink.keyColumns().isEmpty()) {
            throw new IOException("table " + sink.table() + " has rows of an earlier topic " + topic + ", which was"
                    + " deleted or reset, and they could remain or be inserted twice; empty the table, which loses"
                    + " all rows that the new topic does not have, or"
                    + " keep its rows with DELETE FROM " + sink.offsetTable() + " WHERE connector = '" + id
                    + "' AND topic = '" + topic + "'");
        }
        update("UPDATE " + sink.offsetTable() + " SET next_offset = -1" + OF_EARLIER_TOPIC, id, topic, topicId);
        log.warn(
                "Topic {} was deleted and created again, or reset; {} writes it from its beginning to table {}{}",
                topic,
                id,
                sink.table(),
                hasRows ? ". Existing rows remain unless their keys are written again" : "");
    }

    /** Discards all offsets, because the table with their rows no longer exists. */
    void discardAll() throws SQLException {
        if (update(
                        "UPDATE " + sink.offsetTable()
                                + " SET next_offset = -1 WHERE connector = ? AND next_offset >= 0",
                        id)
                > 0) {
            log.warn(
                    "Table {} does not exist; {} creates it, and writes its topics from their beginning",
                    sink.table(),
                    id);
        }
    }

    private boolean hasRow(String query, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            bind(statement, parameters);
            statement.setMaxRows(1);
            try (ResultSet found = statement.executeQuery()) {
                return found.next();
            }
        }
    }

    /**
     * Increments the epoch of a partition. Waits until the open transaction of the previous instance has ended.
     * Discards an offset that this transaction has stored with another topic id.
     */
    void takeOver(TopicPartition partition, @Nullable String topicId) throws SQLException {
        String raise = "UPDATE " + sink.offsetTable() + " SET epoch = epoch + 1" + OF_PARTITION;
        if (update(raise, id, partition.topic(), partition.partition()) == 0) {
            update(
                    "INSERT INTO " + sink.offsetTable()
                            + " (next_offset, epoch, connector, topic, part) VALUES (-1, 1, ?, ?, ?)",
                    id,
                    partition.topic(),
                    partition.partition());
        }
        if (topicId != null) {
            String identify = "UPDATE " + sink.offsetTable()
                    + " SET next_offset = CASE WHEN topic_id <> ? THEN -1 ELSE next_offset END, topic_id = ?";
            update(identify + OF_PARTITION, topicId, topicId, id, partition.topic(), partition.partition());
        }
        String select = "SELECT next_offset, epoch FROM " + sink.offsetTable() + OF_PARTITION;
        try (PreparedStatement statement = connection.prepareStatement(select)) {
            bind(statement, id, partition.topic(), partition.partition());
            try (ResultSet found = statement.executeQuery()) {
                found.next();
                if (found.getLong(1) >= 0) {
                    positions.put(partition, found.getLong(1));
                }
                epochs.put(partition, found.getLong(2));
            }
        }
    }

    /** Returns the offsets that were committed before this instance was opened. */
    Map<TopicPartition, Long> positions() {
        return Map.copyOf(positions);
    }

    /**
     * Sets the next offset of a partition.
     *
     * @throws IOException if a later instance has taken over the partition
     */
    void advance(TopicPartition partition, long nextOffset) throws SQLException, IOException {
        Long epoch = epochs.get(partition);
        String advance = "UPDATE " + sink.offsetTable() + " SET next_offset = ?" + OF_PARTITION + " AND epoch = ?";
        int changed =
                epoch == null ? 0 : update(advance, nextOffset, id, partition.topic(), partition.partition(), epoch);
        if (changed != 1) {
            throw new IOException(sink.database() + ": another instance of " + id + " has taken over " + partition
                    + "; stop one of them, or give this one another name, with which it writes all records again");
        }
    }

    private int update(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            return statement.executeUpdate();
        }
    }

    private static void bind(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
    }
}
