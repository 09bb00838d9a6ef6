package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.SinkConnector;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Holds what both ways to replace a table share (docs/internals/design/databases.md). Until the new rows are published,
 * the table keeps its old rows and the offsets that belong to them. Owned by the thread of the connector's task.
 */
public final class TableReplacement {
    final JdbcSinkOptions sink;
    final Replacement.Request request;
    final SinkSession session;
    final SinkOffsets offsets;
    final TableClaims claims;

    private final Map<String, String> topicIds;
    private boolean hasRefusedCopy;

    private TableReplacement(
            JdbcSinkOptions sink, Replacement.Request request, SinkConnector.Context context, SinkSession session)
            throws SQLException {
        this.sink = sink;
        this.request = request;
        this.session = session;
        this.offsets = new SinkOffsets(sink, context.id(), session);
        this.claims = new TableClaims(sink, context.id(), session);
        this.topicIds = context.topicIds();
    }

    public static ReplacingSink open(JdbcSinkOptions sink, Replacement.Request request, SinkConnector.Context context)
            throws IOException {
        SinkSession session = new SinkSession(sink.database());
        return sink.database().openTable(session.connection(), sink.table(), () -> {
            TableReplacement replacement = new TableReplacement(sink, request, context, session);
            TableOwnership ownership = replacement.expectOwn();
            session.transact(() -> replacement.takeOver(context));
            return ownership.isDefinedByRecords() && !replacement.hasRefusedCopy
                    ? StagedReplacement.open(replacement, ownership)
                    : new DirectReplacement(replacement);
        });
    }

    private void takeOver(SinkConnector.Context context) throws IOException, SQLException {
        offsets.create();
        new Predecessors(sink, context.id(), session).await(context.partitions());
        for (TopicPartition partition : context.partitions()) {
            offsets.takeOver(partition, null);
        }
        hasRefusedCopy = claims.takeRefusedCopy();
        session.commit();
    }

    /** Examines the table, and ends the open transaction. */
    TableOwnership expectOwn() throws IOException, SQLException {
        TableOwnership ownership = new TableOwnership(sink, request, session);
        ownership.expectOwn();
        // SQLite waits for another writer only if the transaction has not read anything yet.
        session.commit();
        return ownership;
    }

    /** Commits the new rows with their offsets. The sink takes the place of the former sinks of the table. */
    void commit(TableOwnership ownership, String marker, Map<TopicPartition, Long> nextOffsets)
            throws IOException, SQLException {
        offsets.replaceAll(nextOffsets, topicIds);
        claims.recordWritten(marker);
        // The new results may have no rows. The writer that follows records whether they have.
        claims.recordLeftRows(marker, false);
        if (ownership.isCreatedBySink()) {
            claims.recordCreated(marker);
        }
        List<String> columns = claims.createdColumns(marker);
        for (String former : ownership.formerWriters()) {
            session.execute(claims.statementToForget(former));
        }
        for (String column : columns) {
            claims.recordColumn(marker, column);
        }
        session.commit();
    }

    IOException failure(SQLException cause) {
        return SqlFailure.of(sink.database(), "replacing the rows of " + sink.table(), cause);
    }
}
