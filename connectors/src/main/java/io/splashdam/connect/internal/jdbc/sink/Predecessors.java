package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;
import org.slf4j.Logger;

/**
 * Ends the transaction of an earlier instance of a sink whose machine is lost (docs/internals/design/databases.md).
 * Each transaction of a sink locks its offsets before any row, so the lock on an offset identifies that session. Owned
 * by the thread of the connector's task.
 */
final class Predecessors {
    private static final Logger log = EscapingLogger.of(Predecessors.class);
    private static final int MAX_WAIT_SECONDS = 15;

    private final JdbcSinkOptions sink;
    private final String id;
    private final SinkSession session;

    Predecessors(JdbcSinkOptions sink, String id, SinkSession session) {
        this.sink = sink;
        this.id = id;
        this.session = session;
    }

    /** Waits for the open transactions of the partitions, and ends the sessions that take too long. Commits. */
    void await(Collection<TopicPartition> partitions) throws SQLException {
        Dialect dialect = Dialect.of(session.connection());
        if (dialect != Dialect.POSTGRESQL && dialect != Dialect.MYSQL) {
            return;
        }
        int seconds = Math.max(1, Math.min(MAX_WAIT_SECONDS, sink.database().timeoutMs() / 4000));
        for (TopicPartition partition : partitions) {
            if (dialect == Dialect.MYSQL) {
                session.hasRow("SELECT GET_LOCK(CONCAT(?, CONNECTION_ID()), 0)", lockPrefix(partition));
            }
            if (!isReleasedWithin(seconds, partition)) {
                log.warn(
                        "{}: an earlier instance of {} still locks the offset of {}; its session is ended",
                        sink.database(),
                        id,
                        partition);
                if (dialect == Dialect.MYSQL) {
                    endInMysql(partition);
                } else {
                    endInPostgres(partition);
                }
                // Several machines may have been lost at the same time.
                seconds = 1;
            }
            session.commit();
        }
    }

    private boolean isReleasedWithin(int seconds, TopicPartition partition) throws SQLException {
        try (PreparedStatement lock = session.connection()
                .prepareStatement(
                        "SELECT epoch FROM " + sink.offsetTable() + SinkOffsets.OF_PARTITION + " FOR UPDATE")) {
            lock.setQueryTimeout(seconds);
            lock.setString(1, id);
            lock.setString(2, partition.topic());
            lock.setInt(3, partition.partition());
            lock.execute();
            return true;
        } catch (SQLException e) {
            if (!SqlFailure.isRetriable(e)) {
                throw e;
            }
            // This fails if the error was not a timeout, but a lost connection.
            session.connection().rollback();
            return false;
        }
    }

    /** A user may end the sessions of the same user without any privilege. */
    private void endInPostgres(TopicPartition partition) throws SQLException {
        session.hasRow(
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = current_user AND backend_xid ="
                        + " (SELECT xmax FROM " + sink.offsetTable() + SinkOffsets.OF_PARTITION + ")",
                id,
                partition.topic(),
                partition.partition());
    }

    /** MySQL shows the owner of a row's lock only to administrators, so each instance also holds a named lock. */
    private void endInMysql(TopicPartition partition) throws SQLException {
        String owners =
                "SELECT id FROM information_schema.processlist WHERE id <> CONNECTION_ID() AND IS_USED_LOCK(CONCAT(?, id)) = id";
        for (String owner : session.texts(owners, lockPrefix(partition))) {
            try {
                session.execute("KILL " + owner);
            } catch (SQLException e) {
                log.info("{}: the session {} cannot be ended: {}", sink.database(), owner, SqlFailure.line(e));
            }
        }
    }

    /** The names of locks are shared by all databases of a server, and have up to 64 characters. */
    private String lockPrefix(TopicPartition partition) {
        return "splashdam_" + TableName.hash(sink.database().nameWithoutHost() + " " + sink.offsetTable())
                + TableName.hash(id + " " + partition) + "_";
    }
}
