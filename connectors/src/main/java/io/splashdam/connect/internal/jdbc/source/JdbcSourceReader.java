package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.Source;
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
import java.sql.Types;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Queries the rows after the last position, in order. Owned by the thread of the connector's task. */
public final class JdbcSourceReader implements Source {
    private static final Logger log = EscapingLogger.of(JdbcSourceReader.class);
    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]{1,18}");
    private static final int MAX_COUNT_SECONDS = 10;

    private final JdbcSourceOptions source;
    private final Connection connection;
    private final DatabaseTable databaseTable;
    private final SourceColumn id;
    private final @Nullable SourceColumn time;
    private final RowReader reader;
    private final WriterId writer;
    private final @Nullable OpenInserts openInserts;
    private @Nullable JdbcPosition position;

    private JdbcSourceReader(
            JdbcSourceOptions source, Connection connection, @Nullable JdbcPosition position, WriterId writer)
            throws IOException, SQLException {
        this.source = source;
        this.connection = connection;
        this.position = position;
        this.writer = writer;
        this.databaseTable = DatabaseTable.find(source.database(), connection, source.table());
        this.id = new SourceColumn(databaseTable.column(source.incrementing()), databaseTable.dialect());
        String timestamp = source.timestamp();
        this.time =
                timestamp == null ? null : new SourceColumn(databaseTable.column(timestamp), databaseTable.dialect());
        this.reader = new RowReader(databaseTable);
        this.openInserts = timestamp == null ? OpenInserts.of(connection, databaseTable, id, source.maxRows()) : null;
        if (time != null && time.column().hasTimeZone() && databaseTable.dialect() == Dialect.MYSQL) {
            // The position is compared with the column in the time zone of the session.
            try (Statement statement = connection.createStatement()) {
                statement.execute("SET time_zone = '+00:00'");
            }
        }
    }

    public static JdbcSourceReader open(JdbcSourceOptions source, @Nullable JdbcPosition position, WriterId writer)
            throws IOException {
        Connection connection = source.database().connectForText();
        return source.database().openTable(connection, source.table(), () -> {
            JdbcSourceReader reader = new JdbcSourceReader(source, connection, position, writer);
            reader.warnOfRowsThatAreNotRead();
            return reader;
        });
    }

    /**
     * Logs a warning if rows have NULL in the columns that define the order, or timestamps in the future, which are the
     * result of a wrong time zone.
     */
    private void warnOfRowsThatAreNotRead() throws SQLException, IOException {
        SourceColumn timestamp = time;
        for (SourceColumn column : timestamp == null ? List.of(id) : List.of(id, timestamp)) {
            String name = column.column().quoted();
            long count = column.column().isNullable() ? count(name + " IS NULL", null) : 0;
            if (count > 0) {
                log.warn(
                        "{}: {} rows are not read, because their {} is NULL",
                        source.table(),
                        count,
                        column.column().name());
            }
        }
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
    private long count(String condition, @Nullable String parameter) throws SQLException {
        String sql = "SELECT COUNT(*) FROM " + databaseTable.sql() + " WHERE " + condition;
        int halfOfTimeout = source.database().timeoutMs() / 2000;
        try (PreparedStatement select = connection.prepareStatement(sql)) {
            select.setQueryTimeout(Math.max(1, Math.min(MAX_COUNT_SECONDS, halfOfTimeout)));
            if (parameter != null) {
                bindText(select, 1, parameter);
            }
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
        String sql = sql();
        boolean isFull;
        try {
            String limit = openInserts == null
                    ? null
                    : openInserts.completeUpTo(connection, position == null ? null : position.incrementing());
            reader.begin(connection);
            try (PreparedStatement select = connection.prepareStatement(sql)) {
                select.setMaxRows(source.maxRows());
                bind(select, limit);
                try (ResultSet rows = select.executeQuery()) {
                    isFull = read(rows, writer.marking(output), maxBytes);
                }
            }
            // Ends the transaction, so that the next query sees new rows.
            connection.commit();
        } catch (SQLException e) {
            throw SqlFailure.of(source.database(), sql, e);
        }
        return isFull || (openInserts != null && openInserts.withholdsFirstRows());
    }

    private String sql() {
        String idName = id.column().quoted();
        StringBuilder sql = new StringBuilder(reader.select() + " WHERE " + idName + " IS NOT NULL");
        SourceColumn timestamp = time;
        if (timestamp == null) {
            sql.append(openInserts == null ? "" : " AND " + idName + " <= ?");
            sql.append(position == null ? "" : " AND " + idName + " > ?");
            return sql.append(" ORDER BY ").append(idName).toString();
        }
        String timeName = timestamp.column().quoted();
        sql.append(" AND ").append(timeName).append(" < ?");
        if (position != null) {
            sql.append(" AND (" + timeName + " > ? OR " + timeName + " = ? AND " + idName + " > ?)");
        }
        return sql.append(" ORDER BY ")
                .append(timeName)
                .append(", ")
                .append(idName)
                .toString();
    }

    private void bind(PreparedStatement select, @Nullable String limit) throws SQLException, IOException {
        int index = 1;
        if (openInserts != null) {
            bindText(select, index++, limit);
        }
        SourceColumn timestamp = time;
        if (timestamp != null) {
            bindText(select, index++, clock(timestamp).now(connection, source.delay()));
        }
        JdbcPosition from = position;
        if (from == null) {
            return;
        }
        if (timestamp != null && from.timestamp() != null) {
            String text = from.timestamp();
            // Only SQLite, whose times are texts, has such values. Other databases might convert the time.
            if (text.endsWith("Z") && !timestamp.column().hasTimeZone() && databaseTable.dialect() != Dialect.SQLITE) {
                throw new IOException("the source offset '" + from + "' has a time zone, but the column "
                        + timestamp.column().name()
                        + " has none; choose a new connector name to read the table from its beginning,"
                        + " which can repeat records");
            }
            bindText(select, index++, text);
            bindText(select, index++, text);
        }
        bindText(select, index, from.incrementing());
    }

    /** Binds a value in the database's own text format, which the database converts to the type of the column. */
    private void bindText(PreparedStatement select, int index, @Nullable String text) throws SQLException {
        if (text == null) {
            select.setNull(index, Types.NULL);
        } else if (databaseTable.dialect() == Dialect.POSTGRESQL) {
            select.setObject(index, text, Types.OTHER);
        } else if (WHOLE_NUMBER.matcher(text).matches()) {
            select.setLong(index, Long.parseLong(text));
        } else {
            // MySQL does not read the Z of a time in UTC.
            select.setString(
                    index,
                    databaseTable.dialect() == Dialect.MYSQL
                            ? text.replaceFirst("(?<=:\\d\\d|\\.\\d{1,6})Z$", "")
                            : text);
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
