package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Watches a query of MySQL, and the table from which it takes its ids (docs/internals/design/databases.md). The query
 * alone does not show an open insert whose row meets a join or a condition only later in its transaction. Owned by the
 * thread of the connector's task.
 */
record MysqlQueryInserts(MysqlInserts query, MysqlInserts table) implements OpenInserts {
    private static final Logger log = EscapingLogger.of(MysqlQueryInserts.class);

    /** Watches only the query if its ids are not a column of one table. */
    static OpenInserts of(Connection connection, DatabaseTable query, DatabaseColumn id, int maxRows)
            throws SQLException {
        var ofQuery = new MysqlInserts(query.name(), query.sql(), id.quoted(), maxRows);
        try {
            IdColumn origin = IdColumn.find(connection, query, id);
            return new MysqlQueryInserts(
                    ofQuery, new MysqlInserts(query.name(), origin.tableSql(), origin.columnSql(), maxRows));
        } catch (SQLException e) {
            if (SqlFailure.isRetriable(e)) {
                throw e;
            }
            log.warn(
                    "{}: {} is not a column of one table, so a row is missed if it meets the query only seconds after its insert;"
                            + " select the column of the table as it is, or set timestamp.delay.ms",
                    query.name(),
                    id.name());
            return ofQuery;
        }
    }

    /** The table is examined last, so it has all ids that the query has shown. */
    @Override
    public @Nullable String completeUpTo(Connection connection, @Nullable JdbcPosition position) throws SQLException {
        String ofQuery = query.completeUpTo(connection, position);
        String ofTable = table.completeUpTo(connection, position);
        if (ofQuery == null || !table.hasMore()) {
            return ofQuery;
        }
        return ofTable == null
                ? null
                : new BigDecimal(ofQuery).min(new BigDecimal(ofTable)).toPlainString();
    }

    @Override
    public boolean withholdsFirstRows() {
        return query.withholdsFirstRows() || table.withholdsFirstRows();
    }
}
