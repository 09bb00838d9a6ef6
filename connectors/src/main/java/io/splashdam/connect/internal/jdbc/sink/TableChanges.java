package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.ColumnTypes;
import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.internal.row.JsonRow;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Finds the reasons why a table has to be created again to equal that of a fresh run: another key, another type or a removed
 * column. Each reason is a clause such as {@code the column tip is removed}. Used once.
 */
final class TableChanges {
    private final JdbcSinkOptions sink;
    private final Connection connection;
    private final DatabaseTable table;
    private final Map<String, FieldType> fieldTypes;
    private final List<DatabaseColumn> createdColumns;
    private final List<String> reasons = new ArrayList<>();

    /**
     * @param fieldTypes the fields of the new values; empty if their class is unknown
     * @param isCreated selects the columns that a sink has created. The others stay as they are
     */
    TableChanges(
            JdbcSinkOptions sink,
            Connection connection,
            DatabaseTable table,
            Map<String, FieldType> fieldTypes,
            Predicate<DatabaseColumn> isCreated) {
        this.sink = sink;
        this.connection = connection;
        this.table = table;
        this.fieldTypes = fieldTypes;
        this.createdColumns = table.columns().stream().filter(isCreated).toList();
    }

    /** Returns the reasons that follow from the settings and the class of the values. */
    List<String> expected() throws SQLException {
        compareKey();
        List<String> fields = List.copyOf(fieldTypes.keySet());
        JsonRow known = new JsonRow(fields);
        boolean knowsColumns = !fields.isEmpty() || !sink.columns().isEmpty();
        for (DatabaseColumn column : createdColumns) {
            int index = known.index(column.name());
            if (knowsColumns && !isNamed(column)) {
                addRemoved(column);
            } else if (index >= 0) {
                compareType(column, Objects.requireNonNull(fieldTypes.get(fields.get(index))));
            }
        }
        return reasons;
    }

    /** Returns the reasons that follow from the table that the new records have created. */
    List<String> comparedWith(DatabaseTable fresh) throws SQLException {
        compareKey();
        JsonRow names = new JsonRow(fresh.columnNames());
        for (DatabaseColumn column : createdColumns) {
            int index = names.index(column.name());
            if (index < 0 && !isNamed(column)) {
                addRemoved(column);
            } else if (index >= 0
                    && !typeOf(column).equals(typeOf(fresh.columns().get(index)))) {
                addRetyped(column, typeOf(fresh.columns().get(index)));
            }
        }
        return reasons;
    }

    private void compareKey() throws SQLException {
        List<String> present = table.primaryKey(connection);
        JsonRow wanted = new JsonRow(sink.keyColumns());
        if (present.size() != sink.keyColumns().size() || present.stream().anyMatch(key -> wanted.index(key) < 0)) {
            reasons.add("the key changes from " + present + " to " + sink.keyColumns());
        }
    }

    /** Returns true if the settings or the class of the values name a column. */
    private boolean isNamed(DatabaseColumn column) {
        return contains(sink.keyColumns(), column)
                || contains(sink.columns().isEmpty() ? List.copyOf(fieldTypes.keySet()) : sink.columns(), column);
    }

    private static boolean contains(List<String> fields, DatabaseColumn column) {
        return new JsonRow(fields).index(column.name()) >= 0;
    }

    /** MySQL cannot describe a type without a table, so its types are only compared with the fresh table. */
    private void compareType(DatabaseColumn column, FieldType type) throws SQLException {
        if (table.dialect() == Dialect.MYSQL) {
            return;
        }
        String sql = ColumnTypes.sql(type, table.dialect(), List.of());
        String wanted = table.dialect() == Dialect.SQLITE ? sql.toLowerCase(Locale.ROOT) : describe(sql);
        if (!typeOf(column).equals(wanted)) {
            addRetyped(column, wanted);
        }
    }

    private String describe(String sqlType) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet value = statement.executeQuery("SELECT CAST(NULL AS " + sqlType + ")")) {
            return typeOf(DatabaseColumn.of(value.getMetaData(), 1, "\"", table.dialect()));
        }
    }

    private static String typeOf(DatabaseColumn column) {
        boolean hasDigits = column.typeName().matches("numeric|decimal") && column.precision() > 0;
        return column.typeName() + (hasDigits ? "(" + column.precision() + ", " + column.scale() + ")" : "");
    }

    private void addRemoved(DatabaseColumn column) {
        reasons.add("the column " + column.name() + " is removed");
    }

    private void addRetyped(DatabaseColumn column, String type) {
        reasons.add("the column " + column.name() + " changes from " + typeOf(column) + " to " + type);
    }
}
