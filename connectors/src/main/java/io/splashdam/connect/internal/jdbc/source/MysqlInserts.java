package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.broker.failure.EscapingLogger;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds the open inserts of MySQL by reading uncommitted ids, which needs no lock and no privilege
 * (docs/internals/design/databases.md). An insert takes its id shortly before its row appears, so a gap without such a
 * row counts as final only after {@link #GAP_MS}. Owned by the thread of the connector's task.
 */
final class MysqlInserts implements OpenInserts {
    private static final Logger log = EscapingLogger.of(MysqlInserts.class);
    private static final long GAP_MS = 2_000;

    private final String name;
    private final String table;
    private final String id;
    private final int maxRows;

    /** The highest id at the time {@link #candidateMs} of the server. */
    private @Nullable BigDecimal candidate;

    private long candidateMs;

    /** Each insert with a smaller id has had the time to write its row. */
    private @Nullable BigDecimal settled;

    /** The highest id at the first poll; null if the table was empty. */
    private @Nullable BigDecimal firstHighest;

    /** The result of the last poll. It is ahead of the position if a query leaves out rows of the table. */
    private @Nullable BigDecimal complete;

    private boolean hasMore;
    private boolean hasPolled;
    private boolean withholdsFirstRows;
    private long polls;

    /**
     * @param name the table of the source, as it is configured
     * @param table the SQL of the table or query that is watched
     * @param id the SQL of its incrementing column
     */
    MysqlInserts(String name, String table, String id, int maxRows) {
        this.name = name;
        this.table = table;
        this.id = id;
        this.maxRows = maxRows;
    }

    @Override
    public @Nullable String completeUpTo(Connection connection, @Nullable JdbcPosition position) throws SQLException {
        BigDecimal last = position == null ? null : new BigDecimal(position.incrementing());
        if (complete != null) {
            last = last == null ? complete : complete.max(last);
        }
        String next = "SELECT " + id + " FROM " + table + " WHERE " + id
                + (last == null ? " IS NOT NULL" : " > " + last.toPlainString()) + " ORDER BY 1 LIMIT " + maxRows;
        settle(connection);
        if (!hasPolled) {
            firstHighest = candidate;
            hasPolled = true;
        }
        List<BigDecimal> written = read(connection, "READ UNCOMMITTED", next);
        Set<BigDecimal> committed =
                written.isEmpty() ? Set.of() : new HashSet<>(read(connection, "READ COMMITTED", next));
        BigDecimal awaited = null;
        for (BigDecimal each : written) {
            if (!committed.contains(each) || mayFollowOpenInsert(each, last)) {
                awaited = each;
                break;
            }
            last = each;
            polls = 0;
        }
        complete = last;
        hasMore = awaited != null || written.size() == maxRows;
        withholdsFirstRows = hasMore && firstHighest != null && (last == null || last.compareTo(firstHighest) < 0);
        if (awaited != null && !committed.contains(awaited) && ++polls == pollsBeforeWarning()) {
            log.warn(
                    "{}: new rows wait for the end of the open transaction that has written the row with {} = {}",
                    name,
                    id,
                    awaited);
        }
        return last == null ? null : last.toPlainString();
    }

    @Override
    public boolean withholdsFirstRows() {
        return withholdsFirstRows;
    }

    /** Returns true if ids may follow the result of the last {@link #completeUpTo}. */
    boolean hasMore() {
        return hasMore;
    }

    private void settle(Connection connection) throws SQLException {
        String highest = "SELECT MAX(" + id
                + "), TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(3)) DIV 1000 FROM " + table;
        try (Statement select = connection.createStatement();
                ResultSet row = select.executeQuery(highest)) {
            row.next();
            // The difference is negative if the clock was set back.
            if (candidate == null || Math.abs(row.getLong(2) - candidateMs) >= GAP_MS) {
                settled = candidate;
                candidate = row.getBigDecimal(1);
                candidateMs = row.getLong(2);
            }
        }
        connection.commit();
    }

    private boolean mayFollowOpenInsert(BigDecimal value, @Nullable BigDecimal previous) {
        boolean followsGap =
                value.subtract(previous == null ? BigDecimal.ZERO : previous).compareTo(BigDecimal.ONE) > 0;
        return followsGap && (settled == null || value.compareTo(settled) > 0);
    }

    /** Runs a query in a transaction of its own. The isolation level applies only to that transaction. */
    private static List<BigDecimal> read(Connection connection, String isolation, String query) throws SQLException {
        List<BigDecimal> ids = new ArrayList<>();
        try (Statement select = connection.createStatement()) {
            select.execute("SET TRANSACTION ISOLATION LEVEL " + isolation);
            try (ResultSet rows = select.executeQuery(query)) {
                while (rows.next()) {
                    ids.add(rows.getBigDecimal(1));
                }
            }
        }
        connection.commit();
        return ids;
    }
}
