package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow;
import io.splashdam.pipeline.internal.row.RecordKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the SQL statements for a sink's table, one per set of columns that occurs in the records. If a column is
 * missing, an existing row keeps its value, and a new row gets the default. Owned by the thread of the connector's
 * task.
 */
final class SinkStatements {
    private static final int MAX_COLUMN_SETS = 200;

    private final DatabaseTable databaseTable;
    private final List<SinkColumn> columns;
    private final List<Integer> keys;
    private final boolean isKeyGiven;
    private final Set<String> withoutDefault;
    private final Set<String> strictIdentities;
    private final Set<String> generated;

    /** The columns of MySQL that an insert may omit without harm if it becomes an update. */
    private final Set<String> omittable;

    private final String overriding;
    private final RowStatement complete;
    private final RowStatement delete;

    /**
     * Statements for records with missing fields, by the indexes of their columns. The least recently used one is
     * removed.
     */
    private final Map<List<Integer>, RowStatement> incomplete = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<List<Integer>, RowStatement> eldest) {
            return size() > MAX_COLUMN_SETS;
        }
    };

    SinkStatements(DatabaseTable databaseTable, SinkLayout layout, Connection connection) throws SQLException {
        this.databaseTable = databaseTable;
        this.columns = layout.columns();
        this.keys = layout.keys();
        this.isKeyGiven = layout.isKeyGiven();
        this.withoutDefault = databaseTable.columnsWithoutDefault(connection);
        this.strictIdentities = databaseTable.strictIdentities(connection);
        this.generated = databaseTable.generatedColumns(connection);
        this.omittable = databaseTable.omittableColumns(connection);
        // As with COPY, a row keeps the identity that it has.
        this.overriding = strictIdentities.isEmpty() ? "" : " OVERRIDING SYSTEM VALUE";
        this.complete = write(IntStream.range(0, columns.size()).boxed().toList());
        String start = "DELETE FROM " + databaseTable.sql() + " WHERE ";
        this.delete = new RowStatement(
                start + isKey(),
                keys,
                null,
                List.of(),
                start + "1 = 0",
                null,
                null,
                repeated(start, isKey(), " OR ", ""));
    }

    /**
     * Returns the statement for the columns that are not {@link JsonRow#ABSENT}. If an absent value and NULL result in
     * the same new row, the absent value is replaced by null in {@code values}. More records then share a statement,
     * and are sent in the same batch.
     */
    RowStatement write(@Nullable Object[] values) throws BadRowException {
        boolean isInsert = isInsert(values);
        int absent = 0;
        for (int i = 0; i < values.length; i++) {
            if (values[i] == JsonRow.ABSENT) {
                if (isInsert && withoutDefault.contains(columns.get(i).column().name())) {
                    values[i] = null;
                } else {
                    absent++;
                }
            }
        }
        return absent == 0 ? complete : incomplete.computeIfAbsent(present(values), this::write);
    }

    private static List<Integer> present(@Nullable Object[] values) {
        List<Integer> present = new ArrayList<>(values.length);
        for (int i = 0; i < values.length; i++) {
            if (values[i] != JsonRow.ABSENT) {
                present.add(i);
            }
        }
        return present;
    }

    /** Returns true if the values become a new row, because they do not identify one. */
    private boolean isInsert(@Nullable Object[] values) throws BadRowException {
        for (int key : keys) {
            if (values[key] == JsonRow.ABSENT) {
                String name = columns.get(key).column().name();
                // The database can provide the value of a primary key, for example from a sequence.
                if (isKeyGiven || withoutDefault.contains(name)) {
                    throw RecordKey.missing(name);
                }
                return true;
            }
        }
        return keys.isEmpty();
    }

    private RowStatement write(List<Integer> given) {
        boolean isMysql = databaseTable.dialect() == Dialect.MYSQL;
        List<Integer> present = without(generated, given);
        String start = " INTO " + databaseTable.sql() + " (" + names(present) + ")";
        String insert = "INSERT" + start + overriding;
        String row = "(" + list(present, SinkColumn::parameter) + ")";
        String values = " VALUES " + row;
        String nothing = " SELECT " + names(present) + " FROM " + databaseTable.sql() + " WHERE 1 = 0";
        if (keys.isEmpty() || !present.containsAll(keys)) {
            return new RowStatement(
                    insert + values,
                    present,
                    null,
                    List.of(),
                    isMysql ? emptyInMysql() : insert + nothing,
                    null,
                    copy(present),
                    repeated(insert + " VALUES ", row, ", ", ""));
        }
        if (databaseTable.dialect() == Dialect.H2) {
            String merge = "MERGE" + start + " KEY (" + names(keys) + ")";
            return new RowStatement(merge + values, present, merge + nothing);
        }
        List<Integer> others = without(strictIdentities, present).stream()
                .filter(column -> !keys.contains(column))
                .toList();
        String upsert = isMysql ? onDuplicateKey(others) : onConflict(others);
        RowStatement update = update(present, null);
        List<Integer> absent = IntStream.range(0, columns.size())
                .filter(column -> !present.contains(column))
                .boxed()
                .toList();
        return new RowStatement(
                insert + values + upsert,
                present,
                without(generated, absent).isEmpty() ? null : update.sql(),
                update.parameters(),
                isMysql ? emptyInMysql() : insert + nothing + upsert,
                null,
                copy(present),
                without(omittable, absent).isEmpty() ? repeated(insert + " VALUES ", row, ", ", upsert) : null);
    }

    /** Lists all columns, because MySQL refuses an insert that omits a required column even if it has no row. */
    private String emptyInMysql() {
        String all = names(
                without(generated, IntStream.range(0, columns.size()).boxed().toList()));
        return "INSERT INTO " + databaseTable.sql() + " (" + all + ") SELECT " + all + " FROM " + databaseTable.sql()
                + " WHERE 1 = 0";
    }

    /** Removes the columns with some names, except for those of the key. */
    private List<Integer> without(Set<String> names, List<Integer> indexes) {
        return indexes.stream()
                .filter(index -> keys.contains(index)
                        || !names.contains(columns.get(index).column().name()))
                .toList();
    }

    private @Nullable RepeatedSql repeated(String start, String row, String separator, String end) {
        return databaseTable.dialect() == Dialect.MYSQL ? new RepeatedSql(start, row, separator, end) : null;
    }

    private @Nullable String copy(List<Integer> present) {
        boolean isPossible =
                !present.isEmpty() && present.stream().map(columns::get).allMatch(SinkColumn::canBeCopied);
        return isPossible ? "COPY " + databaseTable.sql() + " (" + names(present) + ") FROM STDIN" : null;
    }

    /**
     * Returns the statement for values that can change an existing row, but are too few for a new one.
     *
     * @param noRow the error if there is no such row
     */
    RowStatement updateOnly(@Nullable Object[] values, String noRow) throws BadRowException {
        if (isInsert(values)) {
            throw new BadRowException(noRow);
        }
        return update(present(values), noRow);
    }

    private RowStatement update(List<Integer> present, @Nullable String noRow) {
        List<Integer> parameters = new ArrayList<>(without(strictIdentities, without(generated, present)));
        if (parameters.size() > keys.size()) {
            parameters.removeAll(keys);
        }
        String start = "UPDATE " + databaseTable.sql() + " SET ";
        String sql =
                start + list(parameters, column -> column.quoted() + " = " + column.parameter()) + " WHERE " + isKey();
        String empty = start + list(parameters, column -> column.quoted() + " = " + column.quoted()) + " WHERE 1 = 0";
        parameters.addAll(keys);
        return new RowStatement(sql, parameters, null, List.of(), empty, noRow, null, null);
    }

    private String isKey() {
        return keys.stream()
                .map(columns::get)
                .map(key -> key.quoted() + " = " + key.parameter())
                .collect(Collectors.joining(" AND "));
    }

    private String onConflict(List<Integer> others) {
        return " ON CONFLICT (" + names(keys) + ") DO "
                + (others.isEmpty()
                        ? "NOTHING"
                        : "UPDATE SET " + list(others, column -> column.quoted() + " = excluded." + column.quoted()));
    }

    /** MySQL updates the row that conflicts in any unique index. The first assignment overflows if that row has another key. */
    private String onDuplicateKey(List<Integer> others) {
        String first = columns.get(keys.get(0)).quoted();
        String isSameRow = keys.stream()
                .map(key -> columns.get(key).quoted())
                .map(key -> key + " = VALUES(" + key + ")")
                .collect(Collectors.joining(" AND "));
        return " ON DUPLICATE KEY UPDATE " + first + " = IF(" + MysqlWriter.MAX_NUMBER + " + ((" + isSameRow
                + ") IS NOT TRUE), " + first + ", NULL)" + (others.isEmpty() ? "" : ", ")
                + list(others, column -> column.quoted() + " = VALUES(" + column.quoted() + ")");
    }

    /** Returns the statement that deletes a row by its key. The table must have a key. */
    RowStatement delete() {
        return delete;
    }

    private String names(List<Integer> indexes) {
        return list(indexes, SinkColumn::quoted);
    }

    private String list(List<Integer> indexes, Function<SinkColumn, String> each) {
        return indexes.stream().map(columns::get).map(each).collect(Collectors.joining(", "));
    }
}
