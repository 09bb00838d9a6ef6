package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.ColumnTypes;
import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow.Literal;
import io.splashdam.pipeline.internal.row.TextBuffer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts the rows of a table to JSON objects with a field per column. The query selects all columns of the table,
 * followed by the {@linkplain SourceColumn#expression expressions} of some of them. Owned by one thread.
 */
final class RowReader {
    private final List<SourceColumn> columns = new ArrayList<>();
    private final List<Integer> indexes = new ArrayList<>();
    private final Map<DatabaseColumn, Integer> positions = new IdentityHashMap<>();
    private final DatabaseTable databaseTable;
    private final StringBuilder selected = new StringBuilder("*");
    private final int count;
    private final Set<String> instants;
    private final TextBuffer json = new TextBuffer();

    /** The name of each column, with its quotes and its colon. */
    private final List<byte[]> labels = new ArrayList<>();

    /** Throws an exception with one line if the type of a column has no text. */
    RowReader(DatabaseTable databaseTable, Connection connection) throws IOException, SQLException {
        this.instants = databaseTable.instantsInUtc(connection);
        this.databaseTable = databaseTable;
        int lastIndex = databaseTable.columns().size();
        for (DatabaseColumn databaseColumn : databaseTable.columns()) {
            ColumnTypes.checkType(databaseTable, databaseColumn);
            positions.put(databaseColumn, columns.size());
            SourceColumn column = new SourceColumn(databaseColumn, databaseTable.dialect());
            String expression = column.expression();
            columns.add(column);
            json.clear();
            json.writeString(databaseColumn.name());
            json.write(':');
            labels.add(json.toBytes());
            indexes.add(expression == null ? columns.size() : ++lastIndex);
            selected.append(expression == null ? "" : ", " + expression);
        }
        this.count = lastIndex;
    }

    /** Selects the formats of values for the open transaction. Behind a pooler, the session belongs to other programs too. */
    void begin(Connection connection) throws SQLException {
        if (databaseTable.dialect() == Dialect.POSTGRESQL) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("SET LOCAL bytea_output = 'hex'; SET LOCAL intervalstyle = 'postgres'");
            }
        }
    }

    /** Returns the query for all rows. */
    String select() {
        return "SELECT " + selected + " FROM " + databaseTable.sql();
    }

    /** Throws if the columns of a result differ from those of the table when it was opened. */
    void expectSameColumns(ResultSet rows) throws SQLException, RetriableFailure {
        if (!fits(rows.getMetaData())) {
            throw new RetriableFailure(databaseTable.name() + ": the columns of the table have changed", null);
        }
    }

    private boolean fits(ResultSetMetaData described) throws SQLException {
        if (described.getColumnCount() != count) {
            return false;
        }
        for (int i = 0; i < columns.size(); i++) {
            DatabaseColumn databaseColumn = columns.get(i).column();
            // SQLite reports the type of the first value as the type of an expression.
            boolean isSameType = columns.get(i).dialect() == Dialect.SQLITE
                    || databaseColumn.typeName().equalsIgnoreCase(described.getColumnTypeName(i + 1));
            if (!isSameType || !databaseColumn.name().equals(described.getColumnLabel(i + 1))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the current row as a JSON object.
     *
     * @throws BadRowException if a value has no text from which an equal value could be written
     */
    byte[] json(ResultSet row) throws SQLException, IOException, BadRowException {
        return json(row, databaseTable.columns());
    }

    /** Returns the value of a column in the current row, like {@link SourceColumn#value}. */
    @Nullable
    Object value(ResultSet row, DatabaseColumn column) throws SQLException, BadRowException {
        int index = positions.getOrDefault(column, -1);
        return columns.get(index).value(row, indexes.get(index));
    }

    /** Returns the same as a record has it: with the zone of an instant, which the database cannot compare. */
    @Nullable
    Object field(ResultSet row, DatabaseColumn column) throws SQLException, BadRowException {
        return field(row, positions.getOrDefault(column, -1));
    }

    private @Nullable Object field(ResultSet row, int position) throws SQLException, BadRowException {
        SourceColumn column = columns.get(position);
        Object value = column.value(row, indexes.get(position));
        return value != null && instants.contains(column.column().name()) ? value + "Z" : value;
    }

    /** Returns some columns of the current row as a JSON object. */
    byte[] json(ResultSet row, List<DatabaseColumn> wanted) throws SQLException, IOException, BadRowException {
        json.clear();
        json.write('{');
        for (DatabaseColumn column : wanted) {
            int position = positions.getOrDefault(column, -1);
            if (json.size() > 1) {
                json.write(',');
            }
            json.write(labels.get(position));
            switch (field(row, position)) {
                case null -> json.write("null");
                case Literal literal -> json.write(literal.text());
                case Object text -> json.writeString(text.toString());
            }
        }
        json.write('}');
        return json.toBytes();
    }
}
