package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stores the offsets of a sink in a table of the target database. A new instance increments the epoch of its
 * partitions, so that earlier instances can no longer commit. Owned by the thread of the connector's task.
 */
final class SinkOffsets {
    private static final String OF_SINK = " WHERE connector = ? AND next_offset >= 0";
    private static final String OF_EARLIER_TOPIC =
            " WHERE connector = ? AND topic = ? AND topic_id <> ? AND next_offset >= 0";
    static final String OF_PARTITION = " WHERE connector = ? AND topic = ? AND part = ?";

    private final JdbcSinkOptions sink;
    private final String id;
    private final SinkSession session;
    private final Map<TopicPartition, Long> epochs = new HashMap<>();
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    /**
     * Creates the access to the offsets of one connector.
     *
     * @param id identifies the connector
     */
    SinkOffsets(JdbcSinkOptions sink, String id, SinkSession session) {
        this.sink = sink;
        this.id = id;
        this.session = session;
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
            session.execute(create);
        } catch (SQLException e) {
            IOException failure = SqlFailure.of(sink.database(), create, e);
            if (failure instanceof RetriableFailure) {
                throw failure;
            }
            session.connection().rollback();
            try {
                session.execute("SELECT next_offset FROM " + sink.offsetTable() + " WHERE 1 = 0");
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
        session.commit();
    }

    boolean hasAny() throws SQLException {
        return session.hasRow("SELECT part FROM " + sink.offsetTable() + OF_SINK, id);
    }

    /** Returns true if offsets were stored with another id of the topic. */
    boolean hasAnyOfEarlierTopic(String topic, String topicId) throws SQLException {
        return session.hasRow("SELECT part FROM " + sink.offsetTable() + OF_EARLIER_TOPIC, id, topic, topicId);
    }

    void discardOfEarlierTopic(String topic, String topicId) throws SQLException {
        session.update("UPDATE " + sink.offsetTable() + " SET next_offset = -1" + OF_EARLIER_TOPIC, id, topic, topicId);
    }

    void discardAll() throws SQLException {
        session.update("UPDATE " + sink.offsetTable() + " SET next_offset = -1" + OF_SINK, id);
    }

    /**
     * Increments the epoch of a partition. Waits until the open transaction of the previous instance has ended.
     * Discards an offset that this transaction has stored with another topic id.
     */
    void takeOver(TopicPartition partition, @Nullable String topicId) throws SQLException {
        String raise = "UPDATE " + sink.offsetTable() + " SET epoch = epoch + 1" + OF_PARTITION;
        if (session.update(raise, id, partition.topic(), partition.partition()) == 0) {
            session.update(
                    "INSERT INTO " + sink.offsetTable()
                            + " (next_offset, epoch, connector, topic, part) VALUES (-1, 1, ?, ?, ?)",
                    id,
                    partition.topic(),
                    partition.partition());
        }
        if (topicId != null) {
            String identify = "UPDATE " + sink.offsetTable()
                    + " SET next_offset = CASE WHEN topic_id <> ? THEN -1 ELSE next_offset END, topic_id = ?";
            session.update(identify + OF_PARTITION, topicId, topicId, id, partition.topic(), partition.partition());
        }
        String select = "SELECT next_offset, epoch FROM " + sink.offsetTable() + OF_PARTITION;
        List<String> found = session.rows(select, id, partition.topic(), partition.partition())
                .get(0);
        long nextOffset = Long.parseLong(found.get(0));
        if (nextOffset >= 0) {
            positions.put(partition, nextOffset);
        }
        epochs.put(partition, Long.parseLong(found.get(1)));
    }

    /** Keeps all open instances of the sink from committing. */
    void fence() throws SQLException {
        session.update("UPDATE " + sink.offsetTable() + " SET epoch = epoch + 1 WHERE connector = ? AND part >= 0", id);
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
        set(partition, "?", nextOffset);
    }

    /** Fails if a later instance has taken over, and otherwise keeps it waiting until the transaction ends. */
    void expectNotTakenOver() throws SQLException, IOException {
        for (TopicPartition partition : epochs.keySet()) {
            set(partition, "next_offset + ?", 0);
        }
    }

    /** Sets the offsets of new rows. All other offsets of the sink are discarded. */
    void replaceAll(Map<TopicPartition, Long> nextOffsets, Map<String, String> topicIds)
            throws SQLException, IOException {
        discardAll();
        String identify = "UPDATE " + sink.offsetTable() + " SET topic_id = ? WHERE connector = ? AND topic = ?";
        for (Map.Entry<String, String> topic : topicIds.entrySet()) {
            session.update(identify, topic.getValue(), id, topic.getKey());
        }
        for (TopicPartition partition : epochs.keySet()) {
            advance(partition, nextOffsets.getOrDefault(partition, -1L));
        }
    }

    private void set(TopicPartition partition, String expression, long value) throws SQLException, IOException {
        Long epoch = epochs.get(partition);
        String set =
                "UPDATE " + sink.offsetTable() + " SET next_offset = " + expression + OF_PARTITION + " AND epoch = ?";
        int changed =
                epoch == null ? 0 : session.update(set, value, id, partition.topic(), partition.partition(), epoch);
        if (changed != 1) {
            throw new IOException(sink.database() + ": another instance of " + id + " has taken over " + partition
                    + "; stop one of them, or give this one another name, with which it writes all records again");
        }
    }
}
