package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.pipeline.connector.ScratchTarget;
import io.splashdam.pipeline.connector.SinkConnector;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

/**
 * Gives a benchmark an empty copy of a sink's table in the same schema, and a table of offsets of its own
 * (docs/internals/design/benchmarks.md). Neither table refers to a real object, so a killed benchmark leaves nothing
 * that affects real runs. Owned by the thread of the command.
 */
public final class ScratchTable implements ScratchTarget {
    private final JdbcSinkOptions real;
    private final JdbcSinkOptions scratch;
    private final SinkConnector connector;
    private final String nameInSchema;

    /** The names depend only on the id of the sink, so that the next benchmark finds the tables of a killed one. */
    public ScratchTable(JdbcSinkOptions real, String id, Function<JdbcSinkOptions, SinkConnector> connectors) {
        this.real = real;
        this.nameInSchema = "splashdam_perf_" + TableName.hash(id);
        this.scratch = real.withTarget(
                real.database(),
                TableName.parse(real.table()).schema() + nameInSchema,
                TableName.parse(real.offsetTable()).schema() + nameInSchema + "_offsets");
        this.connector = connectors.apply(scratch);
    }

    @Override
    public SinkConnector connector() {
        return connector;
    }

    @Override
    public void create() throws IOException {
        remove();
        try (SinkSession session = new SinkSession(real.database())) {
            DatabaseTable table =
                    DatabaseTable.find(real.database(), session.connection(), real.table(), real.createsTable());
            // Without a real table, the first records create the scratch table.
            if (table != null) {
                session.transact(() -> copyDefinition(table, session));
            }
        } catch (SQLException e) {
            throw SqlFailure.of(real.database(), "creating " + scratch.system() + " like " + real.system(), e);
        }
    }

    private void copyDefinition(DatabaseTable table, SinkSession session) throws IOException, SQLException {
        String copy = TableDefinition.tableName(scratch, session.connection());
        switch (table.dialect()) {
            case POSTGRESQL -> {
                session.execute("CREATE TABLE " + copy + " (LIKE " + table.sql() + " INCLUDING ALL)");
                replaceSequences(copy, session);
            }
            case MYSQL -> session.execute("CREATE TABLE " + copy + " LIKE " + table.sql());
            default -> {
                session.execute("CREATE TABLE " + copy + " AS SELECT * FROM " + table.sql() + " WHERE 1 = 0");
                copyKey(table, copy, session);
            }
        }
        session.commit();
    }

    /** A copied {@code serial} column would use up the real sequence, and would prevent that the real table is dropped. */
    private void replaceSequences(String copy, SinkSession session) throws SQLException {
        List<List<String>> columns = session.rows(
                "SELECT quote_ident(attname), attnum FROM pg_attribute JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum"
                        + " WHERE attrelid = CAST(? AS regclass) AND pg_get_expr(adbin, adrelid) LIKE '%nextval(%'",
                copy);
        for (List<String> column : columns) {
            String name = column.get(0);
            String sequence = TableName.parse(copy).schema() + nameInSchema + "_" + column.get(1);
            session.execute("CREATE SEQUENCE " + sequence + " OWNED BY " + copy + "." + name);
            session.execute("ALTER TABLE " + copy + " ALTER " + name + " SET DEFAULT nextval('"
                    + sequence.replace("'", "''") + "')");
        }
    }

    /** The copy of a query has no defaults, so it cannot have a key that the database generates. */
    private void copyKey(DatabaseTable table, String copy, SinkSession session) throws IOException, SQLException {
        Connection connection = session.connection();
        SinkLayout layout = SinkLayout.of(real, table, connection);
        if (layout.keys().isEmpty() || (!layout.isKeyGiven() && table.canGenerateKey(connection))) {
            return;
        }
        List<String> keys = layout.keys().stream()
                .map(index -> layout.columns().get(index).column().quoted())
                .toList();
        if (table.dialect() == Dialect.H2) {
            for (String key : keys) {
                session.execute("ALTER TABLE " + copy + " ALTER COLUMN " + key + " SET NOT NULL");
            }
        }
        session.execute("ALTER TABLE " + copy + " ADD PRIMARY KEY (" + String.join(", ", keys) + ")");
    }

    @Override
    public void remove() throws IOException {
        try (SinkSession session = new SinkSession(real.database())) {
            session.transact(() -> {
                session.execute("DROP TABLE IF EXISTS " + TableDefinition.tableName(scratch, session.connection()));
                session.execute("DROP TABLE IF EXISTS " + scratch.offsetTable());
                session.commit();
            });
        } catch (SQLException e) {
            throw SqlFailure.of(real.database(), "dropping " + scratch.system() + " and " + scratch.offsetTable(), e);
        }
    }
}
