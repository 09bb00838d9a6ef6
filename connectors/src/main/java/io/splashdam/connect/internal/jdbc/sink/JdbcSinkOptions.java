package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseClient;
import io.splashdam.pipeline.connector.RowSink.RowFields;
import java.util.List;
import java.util.Optional;

/** Holds the settings of {@code JdbcSink}, which documents them. */
public record JdbcSinkOptions(
        DatabaseClient database,
        String table,
        List<String> columns,
        List<String> keyColumns,
        boolean usesRecordKey,
        String offsetTable,
        boolean createsTable,
        boolean addsColumns,
        boolean ownsTable) {
    /** Returns the fields of the rows of a table with these key columns, or nothing if there are none. */
    Optional<RowFields> rowFields(List<String> key) {
        return key.isEmpty() ? Optional.empty() : Optional.of(new RowFields(usesRecordKey ? List.of() : key, columns));
    }

    JdbcSinkOptions withTable(String other) {
        return withTarget(database, other, offsetTable);
    }

    JdbcSinkOptions withTarget(DatabaseClient otherDatabase, String otherTable, String otherOffsetTable) {
        return new JdbcSinkOptions(
                otherDatabase,
                otherTable,
                columns,
                keyColumns,
                usesRecordKey,
                otherOffsetTable,
                createsTable,
                addsColumns,
                ownsTable);
    }

    /** Returns the name of the target in messages. */
    String system() {
        return "table " + table;
    }
}
