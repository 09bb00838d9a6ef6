package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.ColumnTypes;
import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.FieldType.Kind;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Migrates the columns that a sink has created in MySQL with a type from which a source cannot restore the values: instants without
 * their comment, and large integers with a fraction. Only the class or the schema of the records says which columns these are.
 *
 * @param fields the types of the fields of a record
 */
record FormerMysqlColumns(SinkSession session, SinkTable table, Map<String, FieldType> fields) {
    private static final Logger log = EscapingLogger.of(FormerMysqlColumns.class);

    /** Other statements wait behind the change while it waits for open transactions. */
    private static final int MAX_WAIT_SECONDS = 2;

    /** Changes the columns that are still as they were created. Changes no value. Commits. */
    void migrate() throws SQLException {
        for (DatabaseColumn column : columns(Kind.TIMESTAMPTZ, "datetime(6)")) {
            change(column, Kind.TIMESTAMPTZ);
        }
        for (DatabaseColumn column : columns(Kind.BIGINTEGER, "decimal(65,30)")) {
            if (!session.hasRow("SELECT 1 FROM " + table.found().sql() + " WHERE " + column.quoted() + " % 1 <> 0")) {
                change(column, Kind.BIGINTEGER);
            }
        }
        session.commit();
    }

    private List<DatabaseColumn> columns(Kind kind, String formerType) throws SQLException {
        List<String> names = fields.entrySet().stream()
                .filter(field -> field.getValue().kind() == kind)
                .map(Map.Entry::getKey)
                .toList();
        Set<String> former = names.isEmpty() ? Set.of() : table.found().bareColumns(session.connection(), formerType);
        return table.columnsFor(names).stream()
                .filter(column -> former.contains(column.name()))
                .toList();
    }

    private void change(DatabaseColumn column, Kind kind) throws SQLException {
        String sql = "ALTER TABLE " + table.found().sql() + " MODIFY " + column.quoted() + " "
                + ColumnTypes.sql(FieldType.of(kind), Dialect.MYSQL, List.of())
                + (column.isNullable() ? "" : " NOT NULL");
        try (Statement statement = session.connection().createStatement()) {
            statement.execute(
                    "SET @splashdam_lock_wait = @@lock_wait_timeout, lock_wait_timeout = " + MAX_WAIT_SECONDS);
            try {
                statement.execute(sql);
                log.info("{}", sql);
            } catch (SQLException e) {
                log.warn(
                        "A source may not read this table into its class until you run {}: {}",
                        sql,
                        SqlFailure.line(e));
            }
            statement.execute("SET lock_wait_timeout = @splashdam_lock_wait");
        }
    }
}
