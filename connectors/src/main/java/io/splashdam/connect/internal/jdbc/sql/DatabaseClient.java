package io.splashdam.connect.internal.jdbc.sql;

import io.splashdam.broker.failure.ShownAddress;
import io.splashdam.pipeline.internal.plugin.PluginErrors;
import io.splashdam.pipeline.internal.plugin.Secrets;
import io.splashdam.streams.engine.remedy.Remedy;
import java.io.File;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLRecoverableException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Opens connections with the settings of a {@code Database}, which documents them. Thread-safe. */
public record DatabaseClient(String url, Map<String, String> properties, int timeoutMs) {
    private static final Map<String, Lock> WRITE_LOCKS = new ConcurrentHashMap<>();

    public DatabaseClient {
        properties = Map.copyOf(properties);
    }

    /** Returns the URL without its parameters, which may contain secrets. */
    @Override
    public String toString() {
        return ShownAddress.withoutSecrets(url);
    }

    /** Returns the kind of database with its name or its file, and without the host: {@code jdbc:postgresql:shop}. */
    public String name() {
        return url.startsWith(SqliteFile.PREFIX) ? toString() : toString().replaceFirst("//[^/]*/?", "");
    }

    /** Returns true if a connection would create a file of SQLite. */
    public boolean isMissingFile() {
        return url.startsWith(SqliteFile.PREFIX)
                && SqliteFile.file(url).filter(file -> !file.exists()).isPresent();
    }

    /**
     * Returns the lock under which a sink changes rows. The sinks of a file take turns
     * (docs/internals/design/databases.md): SQLite's own lock lets a busy sink starve the others, and H2 may save half
     * of another transaction at a commit.
     */
    public Lock writeLock() {
        return isH2File() || url.startsWith(SqliteFile.PREFIX)
                ? WRITE_LOCKS.computeIfAbsent(toString(), file -> new ReentrantLock(true))
                : new ReentrantLock();
    }

    /** Returns the name of the database or of its file, which stays the same if it moves to another host or directory. */
    public String nameWithoutHost() {
        return toString().replaceFirst("^(jdbc:(?!sqlite:)[^/]*)//[^/]*", "$1").replaceFirst(".*[/:\\\\]", "");
    }

    private boolean isH2File() {
        return url.matches("(?s)jdbc:h2:(?!mem:|tcp:|ssl:).*");
    }

    /** Opens a connection for a sink. */
    public Connection connect() throws IOException {
        Connection connection = connect(Map.of(), true);
        try {
            configureForWriting(connection);
            return connection;
        } catch (SQLException e) {
            throw closeAfter(SqlFailure.of(this, "connecting", e), connection);
        }
    }

    private void configureForWriting(Connection connection) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        if (dialect == Dialect.POSTGRESQL && !isGiven("prepareThreshold")) {
            PostgresPooler.disablePreparingIfPooled(connection);
        } else if (dialect == Dialect.MYSQL) {
            try (Statement statement = connection.createStatement()) {
                // Otherwise a server that is not strict would change the values that do not fit their columns.
                // Any server would replace the id 0 by the next one, which another record may have.
                statement.execute(
                        "SET sql_mode = CONCAT_WS(',', NULLIF(@@sql_mode, ''), 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO')");
            }
        }
    }

    /**
     * Opens a connection on which {@code ResultSet.getString} returns the database's own text format. Queries are not
     * prepared on the server, because prepared queries fail after a column was added to the table.
     */
    public Connection connectForText() throws IOException {
        return connect(
                url.startsWith("jdbc:postgresql:")
                        ? Map.of("binaryTransfer", "false", "prepareThreshold", "0")
                        : Map.of(),
                false);
    }

    /** Creates the reader or writer of a table. */
    public interface TableOpener<T> {
        T open() throws IOException, SQLException;
    }

    /** Runs the opener and commits its statements. Closes the connection after an SQL or I/O error. */
    public <T> T openTable(Connection connection, String table, TableOpener<T> opener) throws IOException {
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

    private Connection connect(Map<String, String> moreProperties, boolean isWriting) throws IOException {
        try {
            Properties given = new Properties();
            given.putAll(properties);
            given.putAll(moreProperties);
            defaults(isWriting).forEach((name, value) -> {
                if (!isGiven(name)) {
                    given.put(name, value);
                }
            });
            Connection connection = url.startsWith(SqliteFile.PREFIX)
                    ? SqliteFile.connect(driver(), url, given, isWriting)
                    : driver().connect(url, given);
            if (connection == null) {
                throw new IOException(this + ": the driver does not accept this address");
            }
            connection.setAutoCommit(false);
            setTimeout(connection);
            return connection;
        } catch (SQLException e) {
            throw SqlFailure.of(this, "connecting", withoutSecrets(e));
        }
    }

    /** Drivers quote a URL that they cannot parse, or a part of it. */
    private SQLException withoutSecrets(SQLException failure) {
        Secrets secrets = new Secrets().add(Map.of("url", url));
        UnaryOperator<String> hide = text -> secrets.hide(text.replace(url, toString()));
        String trace = PluginErrors.trace(failure);
        if (hide.apply(trace).equals(trace)) {
            return failure;
        }
        String message = hide.apply(String.valueOf(failure.getMessage()));
        return SqlFailure.isRetriable(failure) ? new SQLRecoverableException(message) : new SQLException(message);
    }

    private Map<String, String> defaults(boolean isWriting) {
        if (isH2File() && !isGiven("AUTO_SERVER")) {
            // Otherwise H2's shutdown hook and its background thread save the file without the write lock.
            return isWriting
                    ? Map.of("DB_CLOSE_ON_EXIT", "FALSE", "WRITE_DELAY", "0")
                    : Map.of("DB_CLOSE_ON_EXIT", "FALSE");
        }
        return url.startsWith(SqliteFile.PREFIX) ? SqliteFile.defaults(isWriting, timeoutMs) : Map.of();
    }

    private boolean isGiven(String property) {
        return (url + properties.keySet()).toLowerCase(Locale.ROOT).contains(property.toLowerCase(Locale.ROOT));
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
            String dependency = "the dependencies of the program";
            var place = new Remedy(
                    "the class path, as in classpath=target/classes" + File.pathSeparator
                            + "DRIVER.jar in a pipeline file",
                    dependency,
                    dependency);
            throw new IOException(
                    this + ": there is no JDBC driver for this address; add " + jar() + " to " + place,
                    withoutSecrets(e));
        }
    }

    private String jar() {
        return switch (url.replaceFirst("(?s)^jdbc:(\\w+):.*", "$1")) {
            case "postgresql" -> "postgresql-VERSION.jar (Maven: org.postgresql:postgresql)";
            case "sqlite" -> "sqlite-jdbc-VERSION.jar (Maven: org.xerial:sqlite-jdbc)";
            case "h2" -> "h2-VERSION.jar (Maven: com.h2database:h2)";
            default -> "its jar";
        };
    }

    private void setTimeout(Connection connection) throws SQLException {
        try {
            connection.setNetworkTimeout(Runnable::run, timeoutMs);
        } catch (SQLFeatureNotSupportedException e) {
            // Without this timeout, lost connections are detected by the operating system.
        }
    }
}
