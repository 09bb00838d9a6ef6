package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds the value of an incrementing column of PostgreSQL up to which no further row can be committed (ADR 163). An insert
 * locks its table before it takes a value from a sequence. If 7 is visible, a transaction with 6 thus has its lock or has
 * ended. Owned by the thread of the connector's task.
 */
final class PostgresInserts implements OpenInserts {
    private static final Logger log = EscapingLogger.of(PostgresInserts.class);

    private static final String WRITERS =
            "SELECT virtualtransaction || ' of process ' || COALESCE(pid, 0) FROM pg_locks"
                    + " WHERE relation IN (SELECT CAST(? AS regclass) UNION SELECT inhrelid FROM pg_inherits WHERE inhparent = CAST(? AS regclass))"
                    + " AND database = (SELECT oid FROM pg_database WHERE datname = current_database()) AND mode = 'RowExclusiveLock'";

    private final DatabaseTable table;
    private final SourceColumn id;

    /** The transactions that must end before the candidate is complete. */
    private final Set<String> awaited = new HashSet<>();

    private @Nullable String candidate;
    private @Nullable String complete;
    private long polls;
    private boolean hasPassedFirstRows;

    PostgresInserts(DatabaseTable table, SourceColumn id) {
        this.table = table;
        this.id = id;
    }

    @Override
    public @Nullable String completeUpTo(Connection connection, @Nullable String position) throws SQLException {
        if (complete == null) {
            complete = position;
        }
        if (isWaiting()) {
            awaited.retainAll(writers(connection));
        } else {
            candidate = highest(connection);
            awaited.addAll(Objects.equals(candidate, complete) ? Set.of() : writers(connection));
            polls = 0;
        }
        if (!isWaiting()) {
            complete = candidate;
            hasPassedFirstRows = true;
        } else if (++polls == pollsBeforeWarning()) {
            log.warn(
                    "{}: new rows wait for the end of the transactions {}, which may have earlier rows",
                    table.name(),
                    awaited);
        }
        connection.commit();
        return complete;
    }

    @Override
    public boolean withholdsFirstRows() {
        return !hasPassedFirstRows;
    }

    private boolean isWaiting() {
        return !awaited.isEmpty();
    }

    private @Nullable String highest(Connection connection) throws SQLException {
        String name = id.column().quoted();
        try (Statement select = connection.createStatement();
                ResultSet row = select.executeQuery("SELECT " + name + " FROM " + table.sql() + " WHERE " + name
                        + " IS NOT NULL ORDER BY 1 DESC LIMIT 1")) {
            return row.next() ? row.getString(1) : null;
        }
    }

    private Set<String> writers(Connection connection) throws SQLException {
        Set<String> writers = new HashSet<>();
        try (PreparedStatement select = connection.prepareStatement(WRITERS)) {
            select.setString(1, table.sql());
            select.setString(2, table.sql());
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    writers.add(rows.getString(1));
                }
            }
        }
        return writers;
    }
}
