package io.splashdam.connect.internal.jdbc.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Inserts many new rows with PostgreSQL's {@code COPY}, if that has the result of their single statements
 * (docs/internals/design/databases.md). An attempt that fails changes nothing, so the single statements handle existing
 * keys and bad rows. Owned by the thread of the connector's task.
 */
final class PostgresCopy {
    private static final Logger log = EscapingLogger.of(PostgresCopy.class);

    /** Fewer rows do not make up for the additional round trips. */
    static final int MIN_ROWS = 500;

    private static final int MAX_SKIPPED_BATCHES = 1000;

    private final Connection connection;
    private final DatabaseTable table;

    /** Doubles with each failure in a row, because a failure wastes work and appears in the server's log. */
    private int penaltyBatches;

    private int batchesToSkip;

    PostgresCopy(Connection connection, DatabaseTable table) {
        this.connection = connection;
        this.table = table;
    }

    /** Returns false if nothing has been written. All changes must have this statement. */
    boolean tryInsert(RowStatement statement, List<RowChange> changes) throws SQLException {
        String sql = statement.copy();
        if (sql == null || changes.size() < MIN_ROWS) {
            return false;
        }
        if (batchesToSkip > 0) {
            batchesToSkip--;
            return false;
        }
        boolean isCopied = attempt(sql, statement, changes);
        batchesToSkip = isCopied ? 0 : penaltyBatches;
        penaltyBatches = isCopied ? 0 : Math.min(2 * penaltyBatches + 1, MAX_SKIPPED_BATCHES);
        return isCopied;
    }

    private boolean attempt(String sql, RowStatement statement, List<RowChange> changes) throws SQLException {
        Savepoint before = connection.setSavepoint();
        boolean isCopied = false;
        try (Statement empty = connection.createStatement()) {
            if (table.isPlain(connection)) {
                // This fails if the key has no unique index, without which COPY would not notice an existing row.
                empty.executeUpdate(statement.empty());
                copyIn(sql, text(statement.parameters(), changes));
                isCopied = true;
            }
        } catch (InvocationTargetException e) {
            rollBack(before, Objects.requireNonNullElse(e.getCause(), e));
        } catch (SQLException | ReflectiveOperationException e) {
            rollBack(before, e);
        }
        connection.releaseSavepoint(before);
        return isCopied;
    }

    /** Even a timeout is no reason to fail, because the limit for a statement may be enough for single rows. */
    private void rollBack(Savepoint before, Throwable failure) throws SQLException {
        log.debug("Table {} gets a batch without COPY: {}", table.name(), failure.toString());
        try {
            connection.rollback(before);
        } catch (SQLException e) {
            // The first error says why the connection is lost.
            throw failure instanceof SQLException first && SqlFailure.isRetriable(first) ? first : e;
        }
    }

    /** Uses reflection, because the driver is optional, and can belong to another class loader. */
    private void copyIn(String sql, byte[] rows) throws SQLException, ReflectiveOperationException {
        Class<?> type = Class.forName(
                "org.postgresql.PGConnection", false, connection.getClass().getClassLoader());
        Object api = type.getMethod("getCopyAPI").invoke(connection.unwrap(type));
        api.getClass()
                .getMethod("copyIn", String.class, InputStream.class)
                .invoke(api, sql, new ByteArrayInputStream(rows));
    }

    /** Returns the rows in the text format of {@code COPY}. */
    private static byte[] text(List<Integer> columns, List<RowChange> changes) {
        StringBuilder text = new StringBuilder();
        for (RowChange change : changes) {
            for (int column : columns) {
                text.append(escaped(change.values()[column])).append('\t');
            }
            text.setCharAt(text.length() - 1, '\n');
        }
        return text.toString().getBytes(UTF_8);
    }

    private static String escaped(@Nullable Object value) {
        if (value == null) {
            return "\\N";
        }
        String text = value.toString();
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) == '\\') {
                return text.replace("\\", "\\\\")
                        .replace("\t", "\\t")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r");
            }
        }
        return text;
    }
}
