package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Records among the {@link TableClaims} from which log a pipeline has written the rows of a table
 * (docs/internals/design/connectors.md).
 */
public record TableLog(JdbcSinkOptions sink, String pipeline) {
    /** Implements {@code JdbcSink.owner}. */
    public Optional<String> find() throws IOException {
        if (sink.database().isMissingFile()) {
            return Optional.empty();
        }
        try (SinkSession session = new SinkSession(sink.database())) {
            DatabaseTable table = DatabaseTable.find(sink.database(), session.connection(), sink.table(), true);
            if (table == null
                    || DatabaseTable.find(sink.database(), session.connection(), sink.offsetTable(), true) == null) {
                return Optional.empty();
            }
            Optional<String> log = new TableClaims(sink, pipeline, session).log();
            return log.isPresent() && new TableCatalog(session, table).hasRows() ? log : Optional.empty();
        } catch (SQLException e) {
            throw SqlFailure.of(sink.database(), "opening table " + sink.table(), e);
        }
    }

    /** Implements {@code JdbcSink.setOwner}. */
    public void set(String log) throws IOException {
        try (SinkSession session = new SinkSession(sink.database())) {
            session.transact(() -> {
                new SinkOffsets(sink, pipeline, session).create();
                record(log, session);
            });
        } catch (SQLException e) {
            throw SqlFailure.of(sink.database(), "opening table " + sink.table(), e);
        }
    }

    private void record(String log, SinkSession session) throws SQLException {
        TableClaims claims = new TableClaims(sink, pipeline, session);
        Optional<String> former = claims.log();
        if (former.equals(Optional.of(log))) {
            return;
        }
        List<String> fenced = former.isPresent() ? claims.writers(TableCatalog.NO_MARKER) : List.of();
        // SQLite waits for another writer only if the transaction has not read anything yet.
        session.commit();
        try {
            claims.recordLog(log);
        } catch (SQLException e) {
            // Another sink of this pipeline may have inserted the same entry.
            session.connection().rollback();
            if (!claims.log().equals(Optional.of(log))) {
                throw e;
            }
            return;
        }
        for (String writer : fenced) {
            if (writer.startsWith(pipeline + "-")) {
                new SinkOffsets(sink, writer, session).fence();
            }
        }
        session.commit();
    }
}
