package io.splashdam.connect.internal.jdbc.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the open transactions of PostgreSQL that can still commit a row of a table or a query. It needs no privilege. */
public final class PostgresTransactions {
    /** The {@code application_name} of a transaction that writes only to the tables that it has locked already. */
    private static final String SETTLED = "Splashdam (locks no further tables)";

    /**
     * Names the relations that the present transaction has read, with their partitions. The locks of the transaction reveal the
     * tables behind a query or a view. The catalogs have oids below 16384.
     */
    private static final String TABLES = """
            WITH RECURSIVE locks AS (SELECT * FROM pg_locks),
            tables (oid) AS (
                SELECT relation FROM locks WHERE pid = pg_backend_pid() AND relation >= 16384
                UNION SELECT inhrelid FROM pg_inherits JOIN tables ON inhparent = tables.oid)
            """;

    private static final String IS_HIDDEN = TABLES + """
            SELECT pg_is_in_recovery(), EXISTS (SELECT 1 FROM pg_class JOIN tables USING (oid) WHERE relkind = 'f')
            """;

    /**
     * A call of {@code nextval} locks its sequence as an insert locks its table. The workers of autovacuum have no user, and
     * {@code pg_dump} only reads. A prepared transaction has no process.
     */
    private static final String OPEN = TABLES + """
            , watched AS (
                SELECT oid FROM tables
                UNION SELECT objid FROM pg_depend JOIN tables ON refobjid = tables.oid
                WHERE refclassid = 'pg_class'::regclass AND classid = refclassid AND deptype IN ('a', 'i'))
            SELECT l.virtualtransaction, COALESCE(l.pid, 0), MIN(a.xact_start),
                bool_or(l.database = d.oid AND l.mode = 'RowExclusiveLock' AND l.relation IN (SELECT oid FROM watched)),
                bool_or(a.datid = d.oid AND a.usesysid IS NOT NULL AND a.application_name NOT IN ('pg_dump', '%s'))
            FROM locks l JOIN pg_database d ON d.datname = current_database() LEFT JOIN pg_stat_activity a ON a.pid = l.pid
            WHERE l.pid IS DISTINCT FROM pg_backend_pid() AND l.virtualtransaction NOT LIKE '%%/0' AND l.mode <> 'SIReadLock'
            GROUP BY 1, 2
            """.formatted(SETTLED);

    /**
     * An open transaction. It gets another name when it is prepared.
     *
     * @param start null if the user may not see it, or if the transaction is prepared
     * @param isWriter true if it has written to one of the tables, or has taken a value from one of their sequences
     */
    public record Open(
            String name, boolean isPrepared, @Nullable Instant start, boolean isWriter) {}

    private PostgresTransactions() {}

    /** Declares that the present transaction writes to no further table, so that the sources of other tables do not wait for it. */
    public static void declareSettled(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET LOCAL application_name = '" + SETTLED + "'");
        }
    }

    /** Returns what the table is, such as {@code a foreign table}, if another server has its transactions. Otherwise null. */
    public static @Nullable String whyHidden(Connection connection, DatabaseTable table) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = afterLocking(table, statement, IS_HIDDEN)) {
            row.next();
            return row.getBoolean(1) ? "a standby" : row.getBoolean(2) ? "a foreign table" : null;
        }
    }

    /** Returns the transactions that have written to a table, and those that may still do so. */
    public static List<Open> open(Connection connection, DatabaseTable table) throws SQLException {
        List<Open> open = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = afterLocking(table, statement, OPEN)) {
            while (rows.next()) {
                int process = rows.getInt(2);
                Timestamp start = rows.getTimestamp(3);
                boolean isWriter = rows.getBoolean(4);
                if (isWriter || rows.getBoolean(5)) {
                    String name = rows.getString(1) + (process == 0 ? " (prepared)" : " of process " + process);
                    open.add(new Open(name, process == 0, start == null ? null : start.toInstant(), isWriter));
                }
            }
        }
        return open;
    }

    private static ResultSet afterLocking(DatabaseTable table, Statement statement, String query) throws SQLException {
        statement.execute("SELECT * FROM " + table.sql() + " WHERE 1 = 0");
        return statement.executeQuery(query);
    }
}
