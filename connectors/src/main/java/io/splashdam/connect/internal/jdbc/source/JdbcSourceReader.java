package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector.Context;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.row.BadRowException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Queries the rows after the last position, in order. Owned by the thread of the connector's task. */
public final class JdbcSourceReader implements Source {
    private static final Logger log = EscapingLogger.of(JdbcSourceReader.class);
    private static final int MAX_COUNT_SECONDS = 10;

    private final JdbcSourceOptions source;
    private final String name;
    private final Connection connection;
    private final OrderedRows ordered;
    private final DatabaseTable databaseTable;
    private final SourceColumn id;
    private final @Nullable SourceColumn time;
    private final RowReader reader;
    private final WriterId writer;
    private final OpenInserts openInserts;
    private @Nullable JdbcPosition position;
    private boolean wasFull;

    /** The offset that names the database, until it has been passed to the output. */
    private @Nullable String unrecordedDatabase;

    private JdbcSourceReader(
            JdbcSourceOptions source, Context context, Connection connection, @Nullable JdbcPosition position)
            throws IOException, SQLException {
        this.source = source;
        this.name = context.name();
        this.connection = connection;
        this.position = position;
        this.writer = new WriterId(context.offsets());
        this.ordered = OrderedRows.find(source, connection);
        this.databaseTable = ordered.table();
        this.id = ordered.id();
        this.time = ordered.time();
        this.reader = new RowReader(databaseTable, connection);
        this.openInserts = OpenInserts.of(source, connection, ordered);
        if (time != null && time.column().hasTimeZone() && databaseTable.dialect() == Dialect.MYSQL) {
            // The position is compared with the column in the time zone of the session.
            try (Statement statement = connection.createStatement()) {
                statement.execute("SET time_zone = '+00:00'");
            }
        }
    }

    public static JdbcSourceReader open(JdbcSourceOptions source, Context context) throws IOException {
        JdbcPosition position = JdbcPosition.parse(context.offsets().get(source.table()), source.timestamp() != null);
        Connection connection = source.database().connectForText();
        return source.database().openTable(connection, source.table(), () -> {
            JdbcSourceReader reader = new JdbcSourceReader(source, context, connection, position);
            reader.checkPosition(context.offsets());
            reader.warnOfRowsInTheFuture();
            return reader;
        });
    }

    private void checkPosition(Map<String, String> offsets) throws IOException, SQLException {
        PositionCheck check = PositionCheck.of(source, connection, ordered, offsets);
        check.expectNoObjection(name);
        String database = check.accepted().get(DatabaseIdentity.KEY);
        unrecordedDatabase = Objects.equals(database, offsets.get(DatabaseIdentity.KEY)) ? null : database;
    }

    /** Such timestamps are usually the result of a wrong time zone. */
    private void warnOfRowsInTheFuture() throws SQLException, IOException {
        SourceColumn timestamp = time;
        if (timestamp != null) {
            String soon = clock(timestamp).now(connection, Duration.ofMinutes(-1));
            long count = count(timestamp.column().quoted() + " > ?", soon);
            if (count > 0) {
                log.warn(
                        "{}: {} rows are not read yet, because their {} is later than {}, the time of the database;"
                                + " if the rows are not from the future, set db.timezone"
                                + PipelineRemedies.inJava("JdbcSource.inTimeZone"),
                        source.table(),
                        count,
                        timestamp.column().name(),
                        soon);
            }
        }
    }

    /** Counts rows. Returns 0 if the query takes too long, as in a large table without an index on the column. */
    private long count(String condition, String parameter) throws SQLException {
        String sql = "SELECT COUNT(*) FROM " + databaseTable.sql() + " WHERE " + condition;
        int halfOfTimeout = source.database().timeoutMs() / 2000;
        var query = new OrderedRows.Query(sql, List.of(parameter));
        try (PreparedStatement select = ordered.prepare(connection, query, 1)) {
            select.setQueryTimeout(Math.max(1, Math.min(MAX_COUNT_SECONDS, halfOfTimeout)));
            try (ResultSet row = select.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        } catch (SQLException e) {
            log.info("{}: counting rows failed: {}: {}", source.table(), sql, SqlFailure.line(e));
            connection.rollback();
            return 0;
        }
    }

    private DatabaseClock clock(SourceColumn timestamp) {
        return new DatabaseClock(databaseTable.dialect(), timestamp.column(), source.timeZone());
    }

    @Override
    public boolean poll(SourceOutput output, long maxBytes) throws IOException {
        try {
            if (!wasFull) {
                ordered.expectNoNull(connection);
                if (position != null) {
                    PositionCheck.expectNotBehind(name, connection, ordered, position);
                }
                connection.commit();
            }
            String limit = openInserts.completeUpTo(connection, position);
            wasFull = limit != null && readUpTo(limit, writer.marking(output), maxBytes);
            if (position != null && unrecordedDatabase != null) {
                output.setOffset(DatabaseIdentity.KEY, unrecordedDatabase);
                unrecordedDatabase = null;
            }
            // Ends the transaction, so that the next query sees new rows.
            connection.commit();
            return wasFull || openInserts.withholdsFirstRows();
        } catch (SQLException e) {
            throw SqlFailure.of(source.database(), reader.select(), e);
        }
    }

    private boolean readUpTo(String limit, SourceOutput output, long maxBytes) throws SQLException, IOException {
        reader.begin(connection);
        OrderedRows.Query page = ordered.between(reader.select(), position, limit);
        try (PreparedStatement select = ordered.prepare(connection, page, source.maxRows());
                ResultSet rows = select.executeQuery()) {
            return read(rows, output, maxBytes);
        }
    }

    /** Returns true if the page is full, so that more rows may follow. */
    private boolean read(ResultSet rows, SourceOutput output, long maxBytes) throws SQLException, IOException {
        reader.expectSameColumns(rows);
        SourceColumn timestamp = time;
        long bytes = 0;
        int count = 0;
        while (bytes < maxBytes && rows.next()) {
            count++;
            try {
                String key = String.valueOf(reader.value(rows, id.column()));
                position = new JdbcPosition(
                        timestamp == null ? null : String.valueOf(reader.value(rows, timestamp.column())), key);
                bytes += read(rows, output, key);
            } catch (BadRowException e) {
                throw new IOException(source.table() + ": " + e.getMessage(), e);
            }
        }
        if (count > 0 && position != null) {
            output.setOffset(source.table(), position.toString());
        }
        return count == source.maxRows() || bytes >= maxBytes;
    }

    /** Passes one row to the output. Returns the size of the record in bytes. */
    private int read(ResultSet row, SourceOutput output, String key) throws SQLException, IOException {
        byte[] keyBytes = key.getBytes(StandardCharsets.UTF_8);
        try {
            byte[] value = reader.json(row);
            output.add(source.table(), SourceRecord.of(keyBytes, value));
            return value.length;
        } catch (BadRowException e) {
            String place = source.table() + " " + id.column().name() + " " + key;
            output.reject(source.table(), place, keyBytes, String.valueOf(e.getMessage()));
            return keyBytes.length;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new IOException(source.database() + ": " + SqlFailure.line(e), e);
        }
    }
}
