package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.remedy.QuestionException;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a source can continue at its position without missing rows.
 *
 * @param objections why it cannot, each without a final period
 * @param accepted the offsets with which there is no objection. They name the present database
 */
public record PositionCheck(List<String> objections, Map<String, String> accepted) {
    /** Connects to the database, unless the source has no position. */
    public static PositionCheck of(JdbcSourceOptions source, Map<String, String> offsets) throws IOException {
        if (!offsets.containsKey(source.table())) {
            return new PositionCheck(List.of(), offsets);
        }
        try (Connection connection = source.database().connectForText()) {
            PositionCheck check = of(source, connection, OrderedRows.find(source, connection), offsets);
            connection.commit();
            return check;
        } catch (SQLException e) {
            throw SqlFailure.of(source.database(), "checking the position in " + source.table(), e);
        }
    }

    static PositionCheck of(
            JdbcSourceOptions source, Connection connection, OrderedRows rows, Map<String, String> offsets)
            throws IOException, SQLException {
        List<String> objections = new ArrayList<>();
        Map<String, String> accepted = new HashMap<>(offsets);
        JdbcPosition position = JdbcPosition.parse(offsets.get(source.table()), rows.time() != null);
        DatabaseIdentity identity = DatabaseIdentity.of(source.database(), connection, rows.table());
        String recorded = offsets.getOrDefault(DatabaseIdentity.KEY, "");
        accepted.put(DatabaseIdentity.KEY, identity.after(recorded));
        if (position != null && !identity.matches(recorded)) {
            objections.add(source.database() + " leads to another database than the one in which the source has read "
                    + source.table() + " up to " + position + " (accept this only if it has the same rows)");
        }
        String highest = position == null ? null : highestIdBelow(connection, rows, position);
        if (position != null && highest != null) {
            objections.add(describe(rows, position, highest));
            accepted.put(source.table(), new JdbcPosition(null, highest).toString());
        }
        return new PositionCheck(objections, accepted);
    }

    /** Throws if the table has fallen behind the position of a running source. */
    static void expectNotBehind(String sourceName, Connection connection, OrderedRows rows, JdbcPosition position)
            throws SQLException, IOException {
        String highest = highestIdBelow(connection, rows, position);
        if (highest != null) {
            throw question(sourceName, List.of(describe(rows, position, highest)));
        }
    }

    /**
     * Returns the highest id if new rows may get ids up to the position again. Otherwise returns null. An empty table says nothing
     * about its next id. With a timestamp, the ids do not matter.
     */
    private static @Nullable String highestIdBelow(Connection connection, OrderedRows rows, JdbcPosition position)
            throws SQLException {
        String id = position.incrementing();
        if (rows.time() != null
                || rows.reaches(
                        connection, rows.table().sql(), rows.id().column().quoted(), id)) {
            return null;
        }
        String highest = rows.highestId(connection);
        // A running source may see a row that has been committed since the first query.
        boolean isBehind = highest != null
                && !isUsedUp(connection, rows, id)
                && !rows.reaches(
                        connection, rows.table().sql(), rows.id().column().quoted(), id);
        return isBehind ? highest : null;
    }

    /** Returns true if only the query leaves out the newest rows, or if the database does not assign their ids again. */
    private static boolean isUsedUp(Connection connection, OrderedRows rows, String id) throws SQLException {
        try {
            IdColumn origin = IdColumn.find(connection, rows.table(), rows.id().column());
            if (rows.reaches(connection, origin.tableSql(), origin.columnSql(), id)) {
                return true;
            }
            BigDecimal last = origin.lastAssigned(connection);
            return last != null && last.compareTo(new BigDecimal(id)) >= 0;
        } catch (SQLException e) {
            if (SqlFailure.isRetriable(e)) {
                throw e;
            }
            // The ids are an expression, or the database has no counters.
            connection.rollback();
            return false;
        }
    }

    private static String describe(OrderedRows rows, JdbcPosition position, String highest) {
        return "the highest " + rows.id().column().name() + " of "
                + rows.table().name() + " is " + highest
                + ", but the source has read up to " + position.incrementing() + " (accepting this continues after "
                + highest + ")";
    }

    void expectNoObjection(String sourceName) throws IOException {
        if (!objections.isEmpty()) {
            throw question(sourceName, objections);
        }
    }

    private static IOException question(String sourceName, List<String> objections) {
        return new QuestionException(String.join(", and ", objections) + ", so rows could be missed; use "
                + PipelineRemedies.reread(sourceName) + " to read the table from its beginning, or "
                + PipelineRemedies.ACCEPT + " to read only later rows");
    }
}
