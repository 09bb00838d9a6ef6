package io.splashdam.connect.internal.jdbc.sql;

import io.splashdam.broker.failure.EscapingLogger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.slf4j.Logger;

/**
 * Adapts a connection to a pooler such as pgbouncer, which can run each transaction in another session of the server
 * (docs/internals/design/databases.md).
 */
final class PostgresPooler {
    private static final Logger log = EscapingLogger.of(PostgresPooler.class);

    private PostgresPooler() {}

    /**
     * Keeps the driver from preparing statements by name, if the process id of the login is not that of the session. Commits. Uses
     * reflection, because the driver is optional, and can belong to another class loader.
     */
    static void disablePreparingIfPooled(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet process = statement.executeQuery("SELECT pg_backend_pid()")) {
            Class<?> type = Class.forName(
                    "org.postgresql.PGConnection", false, connection.getClass().getClassLoader());
            Object driver = connection.unwrap(type);
            if (process.next()
                    && !type.getMethod("getBackendPID").invoke(driver).equals(process.getInt(1))) {
                type.getMethod("setPrepareThreshold", int.class).invoke(driver, 0);
            }
        } catch (ReflectiveOperationException e) {
            log.debug("A pooler cannot be detected with this driver: {}", e.toString());
        }
        connection.commit();
    }
}
