package io.splashdam.connect.internal.jdbc.sink;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The SQL that writes rows with a given set of columns, or deletes rows.
 *
 * @param sql inserts or upserts the row
 * @param parameters the indexes of the columns whose values are the parameters of {@code sql}, in order
 * @param update a statement that is tried first and changes an existing row; null if none is needed. Some databases
 *     refuse to insert a row without a value for a NOT NULL column even if the row exists and would only be updated
 * @param updateParameters the parameters of {@code update}, in the same way
 * @param empty {@code sql} without any row. It requires the same table, columns, constraint and privileges
 * @param noRow the error if {@code sql} changes no row; null if that is none
 * @param copy PostgreSQL's {@code COPY} for the parameters of {@code sql}; null if it cannot insert these rows
 * @param repeated {@code sql} for many rows of MySQL; null if each row needs its own statement
 */
record RowStatement(
        String sql,
        List<Integer> parameters,
        @Nullable String update,
        List<Integer> updateParameters,
        String empty,
        @Nullable String noRow,
        @Nullable String copy,
        @Nullable RepeatedSql repeated) {
    RowStatement(String sql, List<Integer> parameters, String empty) {
        this(sql, parameters, null, List.of(), empty, null, null, null);
    }
}
