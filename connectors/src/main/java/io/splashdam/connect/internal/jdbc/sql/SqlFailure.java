package io.splashdam.connect.internal.jdbc.sql;

import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Classifies the errors of databases and formats them as messages of one line. */
public final class SqlFailure {
    private static final int MAX_MESSAGE_LENGTH = 2_000;

    /**
     * SQLite's result codes BUSY, LOCKED, NOMEM, IOERR, FULL, CANTOPEN and PROTOCOL. SQLite does not report SQL states.
     */
    private static final Set<Integer> SQLITE_RETRIABLE = Set.of(5, 6, 7, 10, 13, 14, 15);

    /** SQLite's result codes READONLY, CORRUPT and NOTADB, which are permanent. */
    private static final Set<Integer> SQLITE_FATAL = Set.of(8, 11, 26);

    /** MySQL's errors without an SQL state of their own: disk full, table full, lock wait timeout, and two for a read-only server. */
    private static final Set<Integer> MYSQL_RETRIABLE = Set.of(1021, 1114, 1205, 1290, 1836);

    private SqlFailure() {}

    public static IOException of(DatabaseClient database, String what, SQLException failure) {
        String message = database + ": " + what + ": " + line(failure);
        return isRetriable(failure) ? new RetriableFailure(message, failure) : new IOException(message, failure);
    }

    /**
     * Returns true if the same statement may succeed later: the connection is lost, the server is shutting down or is a
     * standby, the transaction was aborted by a deadlock or a serialization failure, or a lock or a resource is not
     * available.
     */
    public static boolean isRetriable(SQLException failure) {
        return any(failure, SqlFailure::isRetriableState);
    }

    private static boolean isRetriableState(SQLException failure) {
        String state = state(failure);
        // The driver of MariaDB reports truncated values and the errors of triggers as transient.
        return (failure instanceof SQLTransientException && !state.matches("(01|21|45)..."))
                || (state.equals("HY000") && MYSQL_RETRIABLE.contains(failure.getErrorCode()))
                || failure instanceof SQLRecoverableException
                || failure instanceof SQLNonTransientConnectionException
                || state.startsWith("08")
                || state.startsWith("40")
                || state.startsWith("53")
                || state.startsWith("57")
                || state.startsWith("58")
                // PostgreSQL: read-only transaction, as on a standby until it is promoted.
                || state.equals("25006")
                || state.equals("55P03")
                // H2: connection broken, database closed.
                || state.equals("90067")
                || state.equals("90098")
                || state.equals("90121")
                || isOfSqlite(failure, SQLITE_RETRIABLE);
    }

    /**
     * Returns true if the error was certainly not caused by a row: it is retriable, data files are damaged, or a
     * statement does not match the schema, which can also happen within a trigger. Any other error is attributed to a
     * row if the row fails on its own.
     */
    public static boolean isUnrelatedToRow(SQLException failure) {
        return any(failure, e -> isRetriableState(e) || isOfSchemaOrFiles(e));
    }

    /** Returns true if the queries for the spellings of a table's name show that it does not exist, and is not just forbidden. */
    static boolean isMissingTable(List<SQLException> failures) {
        SQLException first = failures.get(0);
        return (state(first).matches("42P01|42S0[234]") || line(first).contains("no such table"))
                && failures.stream().noneMatch(each -> state(each).equals("42501"));
    }

    private static boolean isOfSchemaOrFiles(SQLException failure) {
        String state = state(failure);
        if (state.startsWith("42")) {
            // State 42501 is also reported for a row that violates a row-level security policy.
            return !state.equals("42501");
        }
        return state.equals("XX001") || state.equals("XX002") || isOfSqlite(failure, SQLITE_FATAL);
    }

    private static boolean isOfSqlite(SQLException failure, Set<Integer> codes) {
        return failure.getSQLState() == null
                && failure.getClass().getName().startsWith("org.sqlite.")
                && codes.contains(failure.getErrorCode() & 0xff);
    }

    private static String state(SQLException failure) {
        String state = failure.getSQLState();
        return state == null ? "" : state;
    }

    /** Tests the exception and its causes, because drivers wrap the error of a row in an exception for the batch. */
    private static boolean any(SQLException failure, Predicate<SQLException> test) {
        for (SQLException e = failure; e != null; e = next(e)) {
            if (test.test(e)) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable SQLException next(SQLException failure) {
        SQLException next = failure.getNextException();
        return next == null && failure.getCause() instanceof SQLException cause ? cause : next;
    }

    /** Returns the database's message with its details, as one line. */
    public static String line(SQLException failure) {
        SQLException next = failure instanceof BatchUpdateException ? next(failure) : null;
        String message = (next == null ? failure : next).getMessage();
        if (message == null) {
            return failure.toString();
        }
        String line = message.lines().map(String::strip).collect(Collectors.joining(" "));
        return line.length() <= MAX_MESSAGE_LENGTH ? line : line.substring(0, MAX_MESSAGE_LENGTH) + "…";
    }
}
