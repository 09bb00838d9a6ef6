package io.splashdam.connect.jdbc;

import java.io.File;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds the address and the properties of a database: {@code Database.at("jdbc:postgresql://db/shop", "shop",
 * password)}.
 *
 * @param properties the driver's properties, including {@code user} and {@code password}
 * @param timeoutMs how long to wait for a response before the connection counts as lost, if the driver supports it
 */
public record Database(String url, Map<String, String> properties, int timeoutMs) {
    private static final int DEFAULT_TIMEOUT_MS = 60_000;

    /** H2 refuses a setting that is given twice, and {@code DB_CLOSE_ON_EXIT=FALSE} with {@code AUTO_SERVER}. */
    private static final Pattern H2_EXIT_SETTINGS = Pattern.compile("(?i)DB_CLOSE_ON_EXIT|AUTO_SERVER");

    /** Validates the timeout and copies the properties. */
    public Database {
        properties = Map.copyOf(properties);
        if (timeoutMs < 1) {
            throw new IllegalArgumentException("connection.timeout.ms=" + timeoutMs + ": expected at least 1");
        }
    }

    /** Returns a database with the default timeout. */
    public static Database at(String url, String user, String password) {
        return new Database(url, Map.of("user", user, "password", password), DEFAULT_TIMEOUT_MS);
    }

    /** Returns the URL without its parameters, which may contain secrets. */
    @Override
    public String toString() {
        int parameters = Math.max(url.indexOf('?'), url.indexOf(';'));
        return parameters < 0 ? url : url.substring(0, parameters);
    }

    boolean isH2File() {
        return url.matches("(?s)jdbc:h2:(?!mem:|tcp:|ssl:).*");
    }

    Connection connect() throws IOException {
        return connect(Map.of());
    }

    /**
     * Opens a connection on which {@code ResultSet.getString} returns the database's own text format. Queries are not
     * prepared on the server, because prepared queries fail after a column was added to the table.
     */
    Connection connectForText() throws IOException {
        if (!url.startsWith("jdbc:postgresql:")) {
            return connect();
        }
        Connection connection = connect(Map.of("binaryTransfer", "false", "prepareThreshold", "0"));
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET bytea_output = 'hex'");
            statement.execute("SET intervalstyle = 'postgres'");
            connection.commit();
            return connection;
        } catch (SQLException e) {
            throw SqlFailure.of(this, "connecting", e);
        }
    }

    /** Creates the reader or writer of a table. */
    interface TableOpener<T> {
        T open() throws IOException, SQLException;
    }

    /** Runs the opener and commits its statements. Closes the connection after an SQL or I/O error. */
    <T> T openTable(Connection connection, String table, TableOpener<T> opener) throws IOException {
        try {
            T opened = opener.open();
            connection.commit();
            return opened;
        } catch (SQLException e) {
            throw closeAfter(SqlFailure.of(this, "opening table " + table, e), connection);
        } catch (IOException e) {
            throw closeAfter(e, connection);
        }
    }

    private static IOException closeAfter(IOException failure, Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            failure.addSuppressed(e);
        }
        return failure;
    }

    private Connection connect(Map<String, String> moreProperties) throws IOException {
        try {
            Properties given = new Properties();
            given.putAll(properties);
            given.putAll(moreProperties);
            if (isH2File() && !H2_EXIT_SETTINGS.matcher(url + given.keySet()).find()) {
                // Otherwise H2's shutdown hook rolls back and commits the sessions of connectors that still write.
                given.put("DB_CLOSE_ON_EXIT", "FALSE");
            }
            Connection connection = driver().connect(url, given);
            if (connection == null) {
                throw new IOException(this + ": the driver does not accept this address");
            }
            connection.setAutoCommit(false);
            setTimeout(connection);
            return connection;
        } catch (SQLException e) {
            throw SqlFailure.of(this, "connecting", e);
        }
    }

    /**
     * Finds the driver. It may be in a jar that is only on the class path of the application, as with {@code run
     * --classpath}.
     */
    private Driver driver() throws IOException, SQLException {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        @Nullable Driver found = null;
        for (Driver driver : ServiceLoader.load(Driver.class, loader)) {
            if (found == null && driver.acceptsURL(url)) {
                found = driver;
            }
        }
        if (found != null) {
            return found;
        }
        try {
            return DriverManager.getDriver(url);
        } catch (SQLException e) {
            throw new IOException(
                    this + ": there is no JDBC driver for this address; add " + jar()
                            + " to the class path, as in classpath=target/classes" + File.pathSeparator
                            + "DRIVER.jar in a pipeline file",
                    e);
        }
    }

    private String jar() {
        return url.startsWith("jdbc:postgresql:")
                ? "postgresql-VERSION.jar (Maven: org.postgresql:postgresql)"
                : url.startsWith("jdbc:sqlite:")
                        ? "sqlite-jdbc-VERSION.jar (Maven: org.xerial:sqlite-jdbc)"
                        : "its jar";
    }

    private void setTimeout(Connection connection) throws SQLException {
        try {
            connection.setNetworkTimeout(Runnable::run, timeoutMs);
        } catch (SQLFeatureNotSupportedException e) {
            // Without this timeout, lost connections are detected by the operating system.
        }
    }
}
