package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseClient;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Lock;

/** Runs the statements of a sink on its connection. Owned by the thread that has opened it. */
final class SinkSession implements AutoCloseable {
    private final DatabaseClient database;
    private final Connection connection;
    private final Lock writeLock;
    private boolean holdsLock;

    /** Changes rows. */
    interface Transaction<E extends Exception> {
        void run() throws IOException, SQLException, E;
    }

    SinkSession(DatabaseClient database) throws IOException {
        this(database, database.connect());
    }

    SinkSession(DatabaseClient database, Connection connection) {
        this.database = database;
        this.connection = connection;
        this.writeLock = database.writeLock();
    }

    Connection connection() {
        return connection;
    }

    /** Rolls back after a failure. No change of a row, not even its rollback, happens outside the lock. */
    <E extends Exception> void transact(Transaction<E> transaction) throws IOException, SQLException, E {
        writeLock.lock();
        try {
            transaction.run();
        } catch (Throwable failure) {
            try {
                connection.rollback();
            } catch (SQLException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        } finally {
            writeLock.unlock();
        }
    }

    /** Takes the lock for a transaction that lasts for several calls. The other sinks of a file wait until {@link #close}. */
    void holdLock() {
        if (!holdsLock) {
            writeLock.lock();
            holdsLock = true;
        }
    }

    void commit() throws SQLException {
        connection.commit();
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    int update(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            return statement.executeUpdate();
        }
    }

    boolean hasRow(String query, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            bind(statement, parameters);
            statement.setMaxRows(1);
            try (ResultSet found = statement.executeQuery()) {
                return found.next();
            }
        }
    }

    /** Returns the first column of each row. */
    List<String> texts(String query, Object... parameters) throws SQLException {
        return rows(query, parameters).stream().map(row -> row.get(0)).toList();
    }

    /** Returns the rows of a small result. NULL becomes an empty text. */
    List<List<String>> rows(String query, Object... parameters) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            bind(statement, parameters);
            try (ResultSet found = statement.executeQuery()) {
                while (found.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                        row.add(Objects.requireNonNullElse(found.getString(i), ""));
                    }
                    rows.add(row);
                }
            }
        }
        return rows;
    }

    private static void bind(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
    }

    /** Discards what has not been committed. */
    @Override
    public void close() throws IOException {
        try {
            if (!connection.isClosed()) {
                try {
                    connection.rollback();
                } finally {
                    connection.close();
                }
            }
        } catch (SQLException e) {
            throw new IOException(database + ": " + SqlFailure.line(e), e);
        } finally {
            if (holdsLock) {
                holdsLock = false;
                writeLock.unlock();
            }
        }
    }
}
