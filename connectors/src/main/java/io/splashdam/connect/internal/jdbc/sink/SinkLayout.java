package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The columns that a sink writes, from its settings or from its table.
 *
 * @param fields for each column the name of its field
 * @param keys indexes of the columns that identify a row; empty to insert a new row for each record
 * @param isKeyGiven false if the keys are the table's primary key. A record may then leave them to the database, and
 *     its own key need not be that of a row
 */
record SinkLayout(List<String> fields, List<SinkColumn> columns, List<Integer> keys, boolean isKeyGiven) {
    /**
     * Finds the columns of a sink.
     *
     * @throws IOException with one line if a column does not exist, or cannot be written
     */
    static SinkLayout of(JdbcSinkOptions sink, DatabaseTable table, Connection connection)
            throws IOException, SQLException {
        boolean isFromTable = sink.columns().isEmpty();
        List<String> fields =
                isFromTable ? table.columns().stream().map(DatabaseColumn::name).toList() : sink.columns();
        List<SinkColumn> columns = new ArrayList<>();
        for (String name : fields) {
            columns.add(SinkColumn.of(table, name));
        }
        boolean isKeyGiven = !sink.keyColumns().isEmpty();
        List<Integer> keys = new ArrayList<>();
        for (String key : isFromTable && !isKeyGiven ? table.primaryKey(connection) : sink.keyColumns()) {
            keys.add(columns.indexOf(SinkColumn.of(table, key)));
        }
        return new SinkLayout(fields, List.copyOf(columns), List.copyOf(keys), isKeyGiven);
    }
}
