package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseClient;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.connect.internal.jdbc.sql.SqliteFile;
import io.splashdam.pipeline.connector.ScratchTarget;
import io.splashdam.pipeline.connector.SinkConnector;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Gives a benchmark an empty copy of a sink's table in a temporary file of SQLite
 * (docs/internals/design/benchmarks.md). The real file is only read. Sinks that share a real file also share the
 * temporary one. Owned by the thread of the command.
 */
public final class ScratchFile implements ScratchTarget {
    private final JdbcSinkOptions real;
    private final JdbcSinkOptions scratch;
    private final SinkConnector connector;

    public ScratchFile(JdbcSinkOptions real, Path directory, Function<JdbcSinkOptions, SinkConnector> connectors) {
        DatabaseClient database = real.database();
        Path file = directory.resolve(TableName.hash(database.toString()) + ".db");
        String parameters = database.url().replaceFirst("^[^?]*", "");
        Map<String, String> properties = new HashMap<>(database.properties());
        // The tables that foreign keys reference are not copied.
        properties.put("foreign_keys", "false");
        var temporary = new DatabaseClient(SqliteFile.PREFIX + file + parameters, properties, database.timeoutMs());
        this.real = real;
        this.scratch = real.withTarget(temporary, real.table(), real.offsetTable());
        this.connector = connectors.apply(scratch);
    }

    @Override
    public SinkConnector connector() {
        return connector;
    }

    @Override
    public void create() throws IOException {
        try (SinkSession session = new SinkSession(scratch.database())) {
            if (DatabaseTable.find(scratch.database(), session.connection(), scratch.table(), true) == null) {
                for (String statement : definition()) {
                    session.execute(statement);
                }
                session.commit();
            }
        } catch (SQLException e) {
            throw SqlFailure.of(real.database(), "copying the definition of " + real.system(), e);
        }
    }

    /** Returns the statements that have created the real table and its indexes, or none if there is no such table. */
    private List<String> definition() throws IOException, SQLException {
        if (real.database().isMissingFile()) {
            return List.of();
        }
        try (SinkSession session =
                new SinkSession(real.database(), real.database().connectForText())) {
            DatabaseTable table =
                    DatabaseTable.find(real.database(), session.connection(), real.table(), real.createsTable());
            return table == null ? List.of() : new TableCatalog(session, table).definitionInSqlite();
        }
    }
}
