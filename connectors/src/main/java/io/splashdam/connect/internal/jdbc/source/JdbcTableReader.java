package io.splashdam.connect.internal.jdbc.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.connect.internal.jdbc.sql.PostgresTransactions;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.connect.internal.table.TableComparison;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.internal.row.BadRowException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reads a whole table in one transaction, which stays open across polls. Owned by the thread of the connector's task.
 *
 * <pre>
 *   WAITING ─ refresh.ms ─► SCANNING ─ last row ─► DELETING ─► WAITING
 *                              ▲──── rows have changed ───┘
 * </pre>
 */
public final class JdbcTableReader implements Source {
    private static final Logger log = EscapingLogger.of(JdbcTableReader.class);

    private static final int FETCH_ROWS = 1000;

    private final JdbcTableOptions source;

    /** A table that is only looked up keeps its rows while it is empty, as between a TRUNCATE and the next import. */
    private final boolean isLookup;

    private final Connection connection;
    private final TableComparison comparison;
    private final RowReader reader;
    private final WriterId writer;
    private final List<DatabaseColumn> keys = new ArrayList<>();
    private final boolean isPostgres;
    private final String sql;
    private final Statement select;
    private @Nullable ResultSet rows;
    private long count;
    private boolean isDeleting;
    private boolean hasRead;
    private boolean hasWarned;
    private long finishedMs;

    private JdbcTableReader(
            JdbcTableOptions source,
            boolean isLookup,
            Connection connection,
            TableComparison comparison,
            WriterId writer)
            throws IOException, SQLException {
        this.source = source;
        this.isLookup = isLookup;
        this.connection = connection;
        this.comparison = comparison;
        this.writer = writer;
        DatabaseTable table = DatabaseTable.find(source.database(), connection, source.table());
        this.reader = new RowReader(table, connection);
        boolean isKeyOfTable = source.keyColumns().isEmpty() && !source.table().startsWith("(");
        for (String name : isKeyOfTable ? table.primaryKey(connection) : source.keyColumns()) {
            keys.add(table.column(name));
        }
        if (keys.isEmpty()) {
            throw new IOException(source.table() + " has no primary key; set key to the columns that identify a row,"
                    + " or incrementing to a column whose values only grow");
        }
        if (isKeyOfTable) {
            // Databases list the columns of a primary key in different orders.
            keys.sort(Comparator.comparingInt(table.columns()::indexOf));
        }
        this.sql = reader.select()
                + keys.stream().map(DatabaseColumn::quoted).collect(Collectors.joining(", ", " ORDER BY ", ""));
        this.select = connection.createStatement();
        select.setFetchSize(FETCH_ROWS);
        this.isPostgres = table.dialect() == Dialect.POSTGRESQL;
        // Both scans of a reading must see the same rows.
        if (!isPostgres
                && connection.getMetaData().supportsTransactionIsolationLevel(Connection.TRANSACTION_REPEATABLE_READ)) {
            connection.commit();
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        }
    }

    public static JdbcTableReader open(
            JdbcTableOptions source, boolean isLookup, TableComparison comparison, WriterId writer) throws IOException {
        Connection connection = source.database().connectForText();
        return source.database()
                .openTable(
                        connection,
                        source.table(),
                        () -> new JdbcTableReader(source, isLookup, connection, comparison, writer));
    }

    @Override
    public boolean poll(SourceOutput target, long maxBytes) throws IOException {
        SourceOutput output = writer.marking(target);
        try {
            if (rows == null && !isDeleting && isDue()) {
                output.beginSnapshot();
                beginTransaction();
                beginScan();
            }
            long bytes = rows == null ? 0 : read(rows, output, maxBytes);
            if (isDeleting && (keepsRows() || comparison.deleteMissing(output, maxBytes - bytes))) {
                isDeleting = false;
                if (comparison.hasChanges()) {
                    read(beginScan(), output, maxBytes);
                } else {
                    connection.commit();
                    hasRead = true;
                    finishedMs = source.clock().millis();
                }
            }
        } catch (SQLException e) {
            throw SqlFailure.of(source.database(), sql, e);
        }
        return !hasRead || rows != null || isDeleting;
    }

    /** The events that arrive while a lookup table is empty would lose their rows for good. */
    private boolean keepsRows() {
        boolean isEmptied = isLookup && count == 0 && comparison.hasRows();
        if (isEmptied && !hasWarned) {
            log.warn("{} has become empty. Its topic keeps the rows until the table has a row again", source.table());
        }
        hasWarned = isEmptied;
        return isEmptied;
    }

    private void beginTransaction() throws SQLException {
        if (isPostgres) {
            // Without a time zone, rows and keys would change with that of the machine.
            select.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SET LOCAL TIME ZONE 'UTC'");
            PostgresTransactions.declareSettled(connection);
        }
        reader.begin(connection);
    }

    private ResultSet beginScan() throws SQLException, IOException {
        comparison.beginScan();
        count = 0;
        rows = select.executeQuery(sql);
        reader.expectSameColumns(rows);
        return rows;
    }

    private boolean isDue() {
        // The difference is negative if the clock was set back.
        return !hasRead
                || Math.abs(source.clock().millis() - finishedMs)
                        >= source.refresh().toMillis();
    }

    /** Does not return before it has output or has read all rows, because a poll without output counts as the end of the input. */
    private long read(ResultSet result, SourceOutput output, long maxBytes) throws SQLException, IOException {
        long bytes = 0;
        while (bytes < maxBytes) {
            if (!result.next()) {
                result.close();
                rows = null;
                isDeleting = true;
                break;
            }
            bytes += compare(result, output);
            source.expectAtMostMaxRows(++count);
        }
        return bytes;
    }

    private long compare(ResultSet row, SourceOutput output) throws SQLException, IOException {
        String key = null;
        try {
            key = key(row);
            byte[] value = reader.json(row);
            return key != null
                    ? comparison.onRow(key, value, source.table() + " key " + key, output)
                    : comparison.onBadRow(
                            value,
                            source.table(),
                            "a column of the row's key is NULL; set key to other columns",
                            output);
        } catch (BadRowException e) {
            if (key != null) {
                comparison.keep(key);
            }
            return comparison.onBadRow(
                    String.valueOf(key).getBytes(UTF_8),
                    source.table() + " key " + key,
                    String.valueOf(e.getMessage()),
                    output);
        }
    }

    private @Nullable String key(ResultSet row) throws SQLException, IOException, BadRowException {
        Object value = null;
        for (DatabaseColumn column : keys) {
            value = reader.field(row, column);
            if (value == null) {
                return null;
            }
        }
        return keys.size() == 1 ? String.valueOf(value) : new String(reader.json(row, keys), UTF_8);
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
