package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.pipeline.internal.row.JsonRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Writes the statements that replace the rows of a table with those of a staging table. Immutable.
 *
 * @param columns for each column of the staging table, its quoted name in the target
 */
record RowCopy(DatabaseTable staging, DatabaseTable target, List<String> columns) {
    /** Returns statements that delete all rows, and insert the new ones. */
    List<String> all() {
        return List.of("DELETE FROM " + target.sql(), insert());
    }

    /**
     * Returns statements that update the rows whose keys remain, so that their other columns keep their values.
     *
     * @param isCreated selects the columns of the sink. Those that the staging table lacks become NULL
     */
    List<String> byKey(List<String> keyColumns, Predicate<DatabaseColumn> isCreated) {
        JsonRow keys = new JsonRow(keyColumns);
        List<String> conditions = new ArrayList<>();
        List<String> assignments = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            if (keys.index(staging.columns().get(i).name()) >= 0) {
                conditions.add(staged(i) + " = " + target.sql() + "." + columns.get(i));
            }
        }
        String isSameRow = " WHERE " + String.join(" AND ", conditions);
        for (int i = 0; i < columns.size(); i++) {
            if (keys.index(staging.columns().get(i).name()) < 0) {
                assignments.add(
                        columns.get(i) + " = (SELECT " + staged(i) + " FROM " + staging.sql() + isSameRow + ")");
            }
        }
        target.columns().stream()
                .filter(column -> isCreated.test(column) && !columns.contains(column.quoted()))
                .forEach(column -> assignments.add(column.quoted() + " = NULL"));
        List<String> statements = new ArrayList<>();
        statements.add("DELETE FROM " + target.sql() + lacksRow(staging, isSameRow));
        if (!assignments.isEmpty()) {
            statements.add("UPDATE " + target.sql() + " SET " + String.join(", ", assignments));
        }
        statements.add(insert() + lacksRow(target, isSameRow));
        return statements;
    }

    private static String lacksRow(DatabaseTable table, String condition) {
        return " WHERE NOT EXISTS (SELECT 1 FROM " + table.sql() + condition + ")";
    }

    private String staged(int index) {
        return staging.sql() + "." + staging.columns().get(index).quoted();
    }

    private String insert() {
        String selected = staging.columns().stream().map(DatabaseColumn::quoted).collect(Collectors.joining(", "));
        return "INSERT INTO " + target.sql() + " (" + String.join(", ", columns) + ") SELECT " + selected + " FROM "
                + staging.sql();
    }
}
