package io.splashdam.connect.internal.jdbc.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.ColumnTypes;
import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.FieldType.Kind;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow;
import io.splashdam.pipeline.internal.row.RecordKey;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Creates the table of a sink, or the columns that it lacks, from the fields of records
 * (docs/internals/design/databases.md). Used once.
 */
final class TableDefinition {
    private static final Logger log = EscapingLogger.of(TableDefinition.class);

    /** PostgreSQL truncates longer names, and allows 1,600 columns. */
    private static final int MAX_NAME_BYTES = 63;

    private static final int MAX_COLUMNS = 1000;

    /** Every table of PostgreSQL has these columns already. */
    private static final Set<String> SYSTEM_COLUMNS = Set.of("tableoid", "xmin", "cmin", "xmax", "cmax", "ctid");

    private final JdbcSinkOptions sink;
    private final Connection connection;
    private final Listener listener;
    private final RecordKey key;
    private final @Nullable DatabaseTable table;

    /** The existing columns, and then the new ones. */
    private final List<String> names = new ArrayList<>();

    /** For each name, the type of the values so far; null if there has been none. */
    private final List<@Nullable FieldType> types = new ArrayList<>();

    /** The indexes of the names whose types have been inferred from values. */
    private final Set<Integer> guessed = new TreeSet<>();

    private JsonRow known = new JsonRow(List.of());

    /** Takes part in the definition of a table. */
    interface Listener {
        /** Returns the {@linkplain TableCatalog#marker marker} of the new table. Called in the transaction that creates it. */
        String beforeCreate() throws SQLException;

        /** Called with the SQL for each new column, in the transaction that creates it. */
        default void onColumn(String name, String definition) throws SQLException {}

        /** Receives advice on the settings. A replacement ignores it, because the first run has logged it. */
        default void advise(String advice) {}
    }

    private TableDefinition(
            JdbcSinkOptions sink, Connection connection, @Nullable DatabaseTable table, Listener listener) {
        this.sink = sink;
        this.connection = connection;
        this.listener = listener;
        this.key = new RecordKey(sink.keyColumns(), sink.keyColumns(), true);
        this.table = table;
        if (table != null) {
            table.columns().forEach(column -> add(column.name()));
        } else {
            (sink.columns().isEmpty() ? sink.keyColumns() : sink.columns()).forEach(name -> add(columnName(name)));
        }
    }

    /**
     * Changes the table and commits. Creates no table if no record has a value.
     *
     * @throws RejectedRecords if there is no table yet, and some records could not be written to any table
     */
    static void apply(JdbcSinkOptions sink, Connection connection, List<SinkRecord> records, Listener listener)
            throws IOException, SQLException, RejectedRecords {
        DatabaseTable table = DatabaseTable.find(sink.database(), connection, sink.table(), sink.createsTable());
        // SQLite waits for another writer only if the transaction has not read anything yet.
        connection.commit();
        TableDefinition definition = new TableDefinition(sink, connection, table, listener);
        Map<SinkRecord, String> reasons = definition.addAll(records);
        if (definition.table != null) {
            definition.alter(definition.table);
        } else if (!reasons.isEmpty()) {
            throw new RejectedRecords(reasons);
        } else if (records.stream().anyMatch(record -> record.value() != null)) {
            definition.create();
        }
    }

    /** Returns true if {@link #apply} would add a column. Executes no statement. */
    static boolean needsColumns(
            JdbcSinkOptions sink, Connection connection, DatabaseTable table, List<SinkRecord> records) {
        TableDefinition definition = new TableDefinition(sink, connection, table, TableCatalog::newMarker);
        definition.addAll(records);
        return definition.names.size() > table.columns().size();
    }

    /** Returns the records that could not be written to any table. */
    private Map<SinkRecord, String> addAll(List<SinkRecord> records) {
        Map<SinkRecord, String> reasons = new IdentityHashMap<>();
        for (SinkRecord record : records) {
            try {
                addFields(record);
            } catch (BadRowException e) {
                reasons.put(record, String.valueOf(e.getMessage()));
            }
        }
        return reasons;
    }

    private void add(String name) {
        names.add(name);
        types.add(null);
        known = new JsonRow(names);
    }

    /** Converts {@code maxDepth} to {@code max_depth}, which needs no quotes in queries. */
    private static String columnName(String field) {
        String name = field.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
        return SYSTEM_COLUMNS.contains(name) ? name + "_" : name;
    }

    /** A record that will be rejected anyway adds nothing. */
    private void addFields(SinkRecord record) throws BadRowException {
        byte[] value = record.value();
        if (value == null) {
            return;
        }
        List<String> fields = new ArrayList<>();
        List<@Nullable FieldType> found = new ArrayList<>();
        key.forEachField(record, value, sink.usesRecordKey(), (field, each) -> {
            FieldType type = key.typeOf(record, field);
            if (type != null || each != null) {
                fields.add(field);
                found.add(type != null || each == null ? type : ColumnTypes.infer(each, key.contains(field)));
            }
        });
        check(fields);
        for (int i = 0; i < fields.size(); i++) {
            if (known.index(fields.get(i)) < 0 && sink.columns().isEmpty()) {
                add(columnName(fields.get(i)));
            }
            int index = known.index(fields.get(i));
            if (index >= 0) {
                types.set(index, ColumnTypes.common(types.get(index), found.get(i)));
                if (key.typeOf(record, fields.get(i)) == null) {
                    guessed.add(index);
                }
            }
        }
    }

    private void check(List<String> fields) throws BadRowException {
        JsonRow present = new JsonRow(fields);
        for (String column : sink.keyColumns()) {
            if (present.index(column) < 0) {
                throw RecordKey.missing(column);
            }
        }
        List<String> added = sink.columns().isEmpty()
                ? fields.stream().filter(field -> known.index(field) < 0).toList()
                : List.of();
        for (String field : added) {
            if (field.isEmpty()
                    || field.indexOf('\0') >= 0
                    || columnName(field).getBytes(UTF_8).length > MAX_NAME_BYTES) {
                throw new BadRowException("the field '" + field + "' cannot be a column, whose name has 1 to "
                        + MAX_NAME_BYTES + " bytes");
            }
        }
        if (fields.isEmpty() || names.size() + added.size() > MAX_COLUMNS) {
            throw new BadRowException("the value has " + fields.size()
                    + " fields that are not null, but a table can have 1 to " + MAX_COLUMNS + " columns");
        }
    }

    private void create() throws IOException, SQLException {
        String marker = listener.beforeCreate();
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            parts.add(column(i));
        }
        List<String> keys = new ArrayList<>();
        for (String column : sink.keyColumns()) {
            keys.add(identifier(names.get(known.index(column)), connection));
        }
        if (!keys.isEmpty()) {
            parts.add("PRIMARY KEY (" + String.join(", ", keys) + ")");
        }
        parts.add("CONSTRAINT " + marker + " CHECK (1 = 1)");
        execute("CREATE TABLE " + tableName(sink, connection) + " (" + String.join(", ", parts) + ")");
        warnOfGuesses(0);
        if (keys.isEmpty()) {
            listener.advise("Each record becomes a new row of " + sink.table() + "; to upsert rows, set key.columns"
                    + PipelineRemedies.inJava("JdbcSink.upserting") + " and drop the table");
        }
    }

    /** Returns the name in SQL with which the table of a sink is created. */
    static String tableName(JdbcSinkOptions sink, Connection connection) throws SQLException {
        if (sink.table().contains(quote(connection))) {
            return sink.table();
        }
        List<String> parts = new ArrayList<>();
        for (String part : sink.table().split("\\.", 2)) {
            parts.add(identifier(part.toLowerCase(Locale.ROOT), connection));
        }
        return String.join(".", parts);
    }

    private void alter(DatabaseTable existing) throws IOException, SQLException {
        for (int i = existing.columns().size(); i < names.size(); i++) {
            execute("ALTER TABLE " + existing.sql() + " ADD COLUMN " + column(i));
        }
        warnOfGuesses(existing.columns().size());
    }

    private void warnOfGuesses(int firstNewIndex) {
        List<String> columns = guessed.stream()
                .filter(index -> index >= firstNewIndex)
                .map(names::get)
                .toList();
        if (!columns.isEmpty()) {
            boolean needsKey = sink.usesRecordKey() && columns.stream().anyMatch(key::contains);
            listener.advise("The types of the columns " + columns + " of table " + sink.table()
                    + " are guessed from the first values; name "
                    + (needsKey
                            ? "the classes with key.class and value.class"
                            : "the class of the values with value.class")
                    + PipelineRemedies.inJava("sink(topic, sink, " + (needsKey ? "Key.class, " : "") + "Row.class)")
                    + ", or create the table yourself");
        }
    }

    private String column(int index) throws IOException, SQLException {
        Dialect dialect = Dialect.of(connection);
        if (dialect == Dialect.OTHER) {
            throw new IOException(
                    sink.database() + ": auto.create and auto.evolve support PostgreSQL, SQLite, MySQL and H2;"
                            + " create the column " + names.get(index) + " of table " + sink.table() + " yourself");
        }
        boolean isKey = key.contains(names.get(index));
        List<FieldType> keyTypes = IntStream.range(0, names.size())
                .filter(each -> isKey && key.contains(names.get(each)))
                .mapToObj(this::typeAt)
                .toList();
        String definition = identifier(names.get(index), connection) + " "
                + ColumnTypes.sql(typeAt(index), dialect, keyTypes)
                + (isKey ? " NOT NULL" : "");
        listener.onColumn(names.get(index), definition);
        return definition;
    }

    private FieldType typeAt(int index) {
        return Objects.requireNonNullElse(types.get(index), FieldType.of(Kind.TEXT));
    }

    private static String quote(Connection connection) throws SQLException {
        return connection.getMetaData().getIdentifierQuoteString().strip();
    }

    /** Returns a name in the case that the database gives to names without quotes. */
    static String identifier(String name, Connection connection) throws SQLException {
        boolean isUpper = connection.getMetaData().storesUpperCaseIdentifiers();
        return DatabaseColumn.quoted(isUpper ? name.toUpperCase(Locale.ROOT) : name, quote(connection));
    }

    private void execute(String sql) throws IOException, SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            connection.commit();
            log.info("{}: {}", sink.database(), sql);
        } catch (SQLException e) {
            if (!SqlFailure.isRetriable(e)) {
                connection.rollback();
                if (!Objects.equals(table, DatabaseTable.find(sink.database(), connection, sink.table(), true))) {
                    throw new RetriableFailure(sink.table() + ": the columns of the table have changed", e);
                }
            }
            throw SqlFailure.of(sink.database(), sql, e);
        }
    }
}
