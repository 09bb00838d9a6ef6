package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RowSink;
import io.splashdam.pipeline.connector.RowSink.RowFields;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow;
import io.splashdam.pipeline.internal.row.RecordKey;
import io.splashdam.pipeline.internal.task.Withdrawal;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Converts records to changes of a sink's table, as it was when it was found. Owned by the thread of the connector's task. */
public final class SinkTable {
    private static final Logger log = EscapingLogger.of(SinkTable.class);

    private final JdbcSinkOptions sink;
    private final DatabaseTable found;
    private final SinkLayout layout;
    private final JsonRow fields;
    private final RecordKey key;
    private final int columnCount;
    private final SinkStatements statements;
    private final TableWriter writer;
    private final boolean isIdempotent;

    /** The columns about which a warning has been logged. */
    private final Set<SinkColumn> roundingColumns = new HashSet<>();

    SinkTable(JdbcSinkOptions sink, DatabaseTable table, Connection connection) throws IOException, SQLException {
        this.sink = sink;
        this.found = table;
        this.layout = SinkLayout.of(sink, table, connection);
        if (table.dialect() == Dialect.MYSQL && layout.isKeyGiven()) {
            expectUniqueKey(connection);
        }
        this.fields = new JsonRow(layout.fields());
        this.key = new RecordKey(keyFields(), table.columnNames(), layout.isKeyGiven());
        this.columnCount = table.columns().size();
        this.statements = new SinkStatements(table, layout, connection);
        this.writer = new TableWriter(
                connection,
                layout.columns(),
                RowKeys.of(connection, table, layout.columns(), layout.keys()),
                table,
                new SimilarKeys(connection, table, layout));
        this.isIdempotent = layout.isKeyGiven() || (!layout.keys().isEmpty() && !table.canGenerateKey(connection));
    }

    /** Returns null if the sink has yet to create the table. Commits the open transaction. */
    public static @Nullable SinkTable find(JdbcSinkOptions sink, Connection connection)
            throws IOException, SQLException {
        DatabaseTable table = DatabaseTable.find(sink.database(), connection, sink.table(), sink.createsTable());
        SinkTable sinkTable = table == null ? null : new SinkTable(sink, table, connection);
        connection.commit();
        return sinkTable;
    }

    /** The other databases refuse the statement for such a key, but MySQL would insert each row. */
    private void expectUniqueKey(Connection connection) throws IOException, SQLException {
        List<DatabaseColumn> keys = keyColumns();
        if (!found.hasUniqueIndex(
                connection, keys.stream().map(DatabaseColumn::name).collect(Collectors.toSet()))) {
            throw new IOException("key.columns=" + String.join(",", sink.keyColumns()) + ": table " + sink.table()
                    + " has no primary key or unique index of these columns; add one with CREATE UNIQUE INDEX by_key ON "
                    + found.sql()
                    + keys.stream().map(DatabaseColumn::quoted).collect(Collectors.joining(", ", " (", ")")));
        }
    }

    DatabaseTable found() {
        return found;
    }

    TableWriter writer() {
        return writer;
    }

    public boolean isIdempotent() {
        return isIdempotent;
    }

    boolean isDeletion(RowChange change) {
        return change.statement().equals(statements.delete());
    }

    public List<String> keyFields() {
        return layout.keys().stream().map(layout.fields()::get).toList();
    }

    List<DatabaseColumn> keyColumns() {
        return columns(layout.keys().stream());
    }

    /** Returns the columns that some changes write. */
    List<DatabaseColumn> columnsOf(List<RowChange> changes) {
        return columns(changes.stream()
                .map(RowChange::statement)
                .flatMap(statement -> statement.parameters().stream())
                .distinct());
    }

    /** Returns the columns that the settings or the fields of a class give to the sink. */
    List<DatabaseColumn> columnsOf(Set<String> classFields) {
        Collection<String> names = sink.columns().isEmpty() ? classFields : sink.columns();
        return columns(names.stream().map(fields::index).filter(index -> index >= 0));
    }

    private List<DatabaseColumn> columns(Stream<Integer> indexes) {
        return indexes.map(index -> layout.columns().get(index).column()).toList();
    }

    /** Implements {@link RowSink#rowFields}. */
    Optional<RowFields> rowFields() {
        return sink.rowFields(keyFields());
    }

    List<RowChange> changes(List<SinkRecord> records) throws RejectedRecords {
        Map<SinkRecord, String> reasons = new IdentityHashMap<>();
        List<RowChange> changes = new ArrayList<>(records.size());
        for (SinkRecord record : records) {
            try {
                changes.add(change(record));
            } catch (BadRowException e) {
                reasons.put(record, String.valueOf(e.getMessage()));
            }
        }
        if (!reasons.isEmpty()) {
            throw new RejectedRecords(reasons);
        }
        return changes;
    }

    /** Leaves out each change whose columns the next change of its row writes again. */
    List<RowChange> withoutOverwritten(List<RowChange> changes) {
        Map<List<@Nullable Object>, RowStatement> next = new HashMap<>();
        List<RowChange> kept = new ArrayList<>();
        for (int i = changes.size() - 1; i >= 0; i--) {
            RowChange change = changes.get(i);
            List<@Nullable Object> row = new ArrayList<>();
            layout.keys().forEach(index -> row.add(change.values()[index]));
            boolean namesRow = !row.isEmpty() && !row.contains(null) && !row.contains(JsonRow.ABSENT);
            if (!namesRow || !change.statement().equals(next.put(row, change.statement()))) {
                kept.add(change);
            }
        }
        Collections.reverse(kept);
        return kept;
    }

    private RowChange change(SinkRecord record) throws BadRowException {
        byte[] value = record.value();
        if (value == null) {
            return deletion(record);
        }
        @Nullable Object[] values = fields.absent();
        @Nullable String[] names = new String[values.length];
        key.forEachField(record, value, sink.usesRecordKey(), (name, field) -> {
            int index = index(name, field, record, names);
            if (index >= 0) {
                values[index] = field;
                names[index] = name;
            }
        });
        if (hasNoField(names)) {
            throw new BadRowException("the value has none of the fields " + String.join(", ", layout.fields()));
        }
        String unavailable = null;
        for (int i = 0; i < values.length; i++) {
            if (DebeziumPlaceholder.is(values[i])) {
                values[i] = JsonRow.ABSENT;
                unavailable = names[i];
            } else if (names[i] != null) {
                values[i] = convert(layout.columns().get(i), values[i], key.typeOf(record, names[i]));
            }
        }
        RowStatement statement = unavailable == null
                ? statements.write(values)
                : statements.updateOnly(values, DebeziumPlaceholder.noRow(unavailable));
        return new RowChange(record, statement, values);
    }

    private static boolean hasNoField(@Nullable String[] names) {
        for (String name : names) {
            if (name != null) {
                return false;
            }
        }
        return true;
    }

    /**
     * {@code Instant.now()} has nanoseconds, which most databases cannot store, so rounding them is no error
     * (docs/internals/design/databases.md).
     */
    private @Nullable Object convert(SinkColumn column, @Nullable Object value, @Nullable FieldType type)
            throws BadRowException {
        if (column.losesNanoseconds(value, type) && roundingColumns.add(column)) {
            log.warn(
                    "The column {} of table {} rounds times such as {} to microseconds; call"
                            + " truncatedTo(ChronoUnit.MICROS), or use a column of the type text to keep the nanoseconds",
                    column.column().name(),
                    sink.table(),
                    value);
        }
        return column.convert(value, type);
    }

    /**
     * Returns the index of a field's column, or -1 to ignore the field.
     *
     * @param names for each column, the field that has been found for it
     */
    private int index(String name, @Nullable Object value, SinkRecord record, @Nullable String[] names)
            throws BadRowException {
        int index = fields.index(name);
        if (!sink.columns().isEmpty()) {
            // A field with the exact name takes precedence.
            return index >= 0
                            && (names[index] == null
                                    || name.equals(layout.fields().get(index)))
                    ? index
                    : -1;
        }
        if (index >= 0 && names[index] != null) {
            throw new BadRowException("the field " + name + " is the second one for the column "
                    + layout.fields().get(index));
        }
        if (index < 0 && needsColumn(name, value, record)) {
            throw new BadRowException("the field " + name + " has no column among " + String.join(", ", layout.fields())
                    + "; " + remedy(name));
        }
        return index;
    }

    private boolean needsColumn(String name, @Nullable Object value, SinkRecord record) {
        if (sink.addsColumns()) {
            // A null without a schema or a class has no type. Its column is added with the first value.
            return value != null || record.fieldTypes().containsKey(name);
        }
        // A table for one member of a sealed type needs no column for its class, or for the fields of other members.
        boolean isMember = record.fieldTypes().containsKey(JsonRow.CLASS_FIELD);
        return !isMember || (value != null && !name.equals(JsonRow.CLASS_FIELD));
    }

    private String remedy(String field) {
        if (field.equals("schema") || field.equals("before")) {
            return "for Debezium, set value.converter=AvroConverter and add the transformation ExtractNewRecordState";
        }
        return sink.addsColumns()
                ? "the database does not allow this name"
                : "set auto.evolve=true, add one to the table and start again, or set columns to those that are to be written"
                        + PipelineRemedies.inJava("JdbcSink.addingColumns");
    }

    private RowChange deletion(SinkRecord record) throws BadRowException {
        if (layout.keys().isEmpty()) {
            throw new BadRowException("has no value, and a row can only be deleted if the sink has key.columns"
                    + PipelineRemedies.inJava("JdbcSink.upserting"));
        }
        byte[] undone = Withdrawal.undoneValue(record.headers());
        @Nullable
        Object[] keyValues = undone == null || sink.usesRecordKey() ? key.read(record.key()) : key.readValue(undone);
        if (undone != null && !sink.createsTable() && !isWholeRow(undone)) {
            throw new BadRowException(
                    "the row " + Arrays.toString(keyValues) + " has columns that another program may have written");
        }
        @Nullable Object[] values = fields.absent();
        for (int i = 0; i < keyValues.length; i++) {
            int index = layout.keys().get(i);
            values[index] = layout.columns()
                    .get(index)
                    .convert(keyValues[i], key.typeOf(record, layout.fields().get(index)));
        }
        return new RowChange(record, statements.delete(), values);
    }

    private boolean isWholeRow(byte[] value) throws BadRowException {
        @Nullable Object[] values = fields.read(value);
        layout.keys().forEach(index -> values[index] = null);
        return values.length == columnCount && !Arrays.asList(values).contains(JsonRow.ABSENT);
    }
}
