package io.splashdam.connect.jdbc;

import io.splashdam.connect.internal.jdbc.source.ComparedRows;
import io.splashdam.connect.internal.jdbc.source.JdbcPosition;
import io.splashdam.connect.internal.jdbc.source.JdbcSourceOptions;
import io.splashdam.connect.internal.jdbc.source.JdbcSourceReader;
import io.splashdam.connect.internal.jdbc.source.JdbcTableOptions;
import io.splashdam.connect.internal.jdbc.source.PositionCheck;
import io.splashdam.connect.internal.table.TableComparison;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.RereadableSourceConnector;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.remedy.QuestionException;
import io.splashdam.pipeline.internal.row.JsonRow;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the new rows of a table as JSON objects, exactly once: {@code JdbcSource.of(database, "orders", "id")}. The key
 * of a record is the text of the incrementing column.
 *
 * <p>If transactions overlap, a row with a smaller id or timestamp may be committed after one with a larger value. The source
 * waits for such transactions in PostgreSQL, and for those with smaller ids in MySQL. SQLite has only one writer. In all other
 * cases, the source requires {@link #withDelay}.
 *
 * <p>If only tables, and sinks that upsert by the incrementing column, read the topic, the source compares all rows like
 * {@link JdbcTableSource}, so that changes and deletions arrive too. If the topic has such a reader beside another one, the source
 * stops. {@link #onlyNewRows} turns both off.
 *
 * <p>Autovacuum, {@code pg_dump} and other sources do not delay the source. In MySQL, it waits for two to four seconds
 * at a gap in the ids. Where the source would wait anyway, the delay is added to the wait. With a delay and without a
 * timestamp, a run that finds new rows lasts at least as long as the delay.
 *
 * <p>MySQL's {@code TIMESTAMP} is read as an instant in UTC, and so is a {@code DATETIME} with the comment
 * {@code instant in UTC}, unless the source reads a query. Values of {@code TINYINT(1)} other than 0 and 1 are numbers.
 *
 * <p>The default of {@code db.timezone} is the zone of this process for PostgreSQL and H2, that of the server for
 * MySQL, and UTC for SQLite.
 *
 * <p>With a timestamp in PostgreSQL, the source waits for all transactions that began before the timestamp, also those
 * that have only read. A standby or a foreign table of PostgreSQL requires the delay.
 *
 * <p>The source stops if its URL leads to another database, which includes {@code pg_upgrade}. Without a timestamp, it
 * also stops if the highest id is below its position. The source does not notice every change. A copy of PostgreSQL's
 * data directory looks like a failover. A SQLite file that is replaced in its place counts as the same database. So
 * does any server behind a known address, unless it is a PostgreSQL that allows {@code pg_control_system()}. Ids that
 * begin again are not noticed if they pass the position between two runs.
 *
 * <p>Deleting the newest row does not stop the source if its id came from {@code serial}, an identity column,
 * {@code AUTO_INCREMENT} or {@code AUTOINCREMENT}. In PostgreSQL, the user needs {@code SELECT} on the sequence for
 * this.
 *
 * <p>H2's {@code ARRAY}, {@code ROW} and {@code JAVA_OBJECT} are rejected. So is a blob of SQLite outside a
 * {@code BLOB} column.
 *
 * <p>Give rows with NULL in either column a value, or read a query such as
 * {@code (SELECT id, cents, COALESCE(updated, created) AS changed FROM orders) o}. After a change of {@code table}, use
 * {@code recalculate --reread NAME}. With a timestamp column, a row is read only when no further row can get the same timestamp. With
 * {@code DATE}, that is the next day. To compare all rows with another {@code max.rows} or {@code refresh.ms}, replace the setting
 * {@code incrementing} with {@code key}.
 *
 * <p>Rows can be missed unless you set the delay in these cases:
 *
 * <ul>
 *   <li>A value can be older than its transaction, as when a program takes timestamps from its own clock.
 *   <li>MySQL is a replica, or a cluster with several writers.
 *   <li>A query of MySQL has {@code WITH} or {@code LIMIT}, or takes its id from an expression, a {@code UNION}, a nested query or a
 *       view.
 *   <li>In SQLite, a transaction that updates a row is still open after the second of its timestamp. The delay requires the text
 *       format of {@code CURRENT_TIMESTAMP} there.
 * </ul>
 *
 * <p>With the query {@code orders JOIN lines} and the id of the order, a row is missed if a later transaction adds the first line.
 * Select the id of the line instead. With {@code timestamp} in PostgreSQL, give the source's user a role with
 * {@code GRANT pg_read_all_stats}. Otherwise a start waits for the open transactions of other users.
 *
 * <p>In the JSON of a row, numbers and {@code money} keep all their digits, or are {@code "NaN"}, {@code "Infinity"} or
 * {@code "-Infinity"}. Binary values are hexadecimal digits with PostgreSQL's prefix. A timestamp looks like
 * {@code "2026-11-21T20:00:00.123456"}, with an offset if it has a zone. All other types except booleans, such as dates, {@code uuid},
 * {@code json} and arrays, have the text representation of the database.
 *
 * @param table a name, or a query in parentheses with an alias
 * @param incrementing a column that identifies a row and whose values only grow; a NULL stops the source
 * @param timestamp the column with the time of the last change, so that changed rows are read again; null reads only
 *     new rows. A NULL stops the source
 * @param timeZone {@code db.timezone}: the time zone of a timestamp column that has none; null for the time zone of the
 *     connection
 * @param delay {@code timestamp.delay.ms}: see {@link #withDelay}; null if none is declared
 * @param maxRows the maximum number of rows per query
 * @param readsOnlyNewRows {@code only.new.rows}: see {@link #onlyNewRows}
 */
public record JdbcSource(
        Database database,
        String table,
        String incrementing,
        @Nullable String timestamp,
        @Nullable ZoneId timeZone,
        @Nullable Duration delay,
        int maxRows,
        boolean readsOnlyNewRows)
        implements RereadableSourceConnector {
    /** Validates the settings. */
    public JdbcSource {
        if (maxRows < 1) {
            throw new IllegalArgumentException("batch.max.rows=" + maxRows + ": expected at least 1");
        }
        if (delay != null && delay.isNegative()) {
            throw new IllegalArgumentException("timestamp.delay.ms=" + delay.toMillis() + ": expected at least 0");
        }
    }

    /** Returns a source that reads new rows in the order of a column. */
    public static JdbcSource of(Database database, String table, String incrementing) {
        return new JdbcSource(database, table, incrementing, null, null, null, 1000, false);
    }

    /**
     * Returns a copy of this source that also reads changed rows. A row that changes several times between two queries
     * is read once.
     */
    public JdbcSource withTimestamp(String column) {
        return new JdbcSource(database, table, incrementing, column, timeZone, delay, maxRows, readsOnlyNewRows);
    }

    /** Returns a copy of this source {@linkplain #withTimestamp(String) with a timestamp} and {@linkplain #withDelay a delay}. */
    public JdbcSource withTimestamp(String column, Duration wait) {
        return withTimestamp(column).withDelay(wait);
    }

    /**
     * Returns a copy of this source that reads each row only after a delay. It declares the longest time between taking an id or
     * a timestamp and committing its row. Zero declares that transactions never overlap.
     */
    public JdbcSource withDelay(Duration wait) {
        return new JdbcSource(database, table, incrementing, timestamp, timeZone, wait, maxRows, readsOnlyNewRows);
    }

    /** Returns a copy of this source with another time zone for timestamp columns that have none. */
    public JdbcSource inTimeZone(ZoneId zone) {
        return new JdbcSource(database, table, incrementing, timestamp, zone, delay, maxRows, readsOnlyNewRows);
    }

    /**
     * Returns a copy of this source that reads only the rows after its position, even if a reader of its topic keeps rows. This
     * declares that rows are never deleted, and never change without a new timestamp.
     */
    public JdbcSource onlyNewRows() {
        return new JdbcSource(database, table, incrementing, timestamp, timeZone, delay, maxRows, true);
    }

    @Override
    public Source open(Context context) throws IOException {
        Map<String, String> committed = context.offsets();
        expectClearReaders(context);
        if (compares(context)) {
            return ComparedRows.open(comparison(), context);
        }
        // The source then repeats its rows, which only readers of rows tolerate.
        if (hasOnlyRowReaders(context) && committed.containsKey(ComparedRows.KEY)) {
            return ComparedRows.end(options(), context);
        }
        for (String partition : committed.keySet()) {
            if (TableComparison.isOwn(partition)) {
                throw JdbcPosition.ofAnotherMode(partition);
            }
        }
        return JdbcSourceReader.open(options(), context);
    }

    /** A comparison continues when the topic gets another reader, because its table still needs the deletions. */
    private boolean compares(Context context) {
        return !readsOnlyNewRows
                && (hasOnlyRowReaders(context) || context.offsets().containsKey(ComparedRows.KEY));
    }

    private boolean hasOnlyRowReaders(Context context) {
        List<List<String>> keys = context.readers().rowKeys();
        return context.isTable()
                || (!context.readers().hasOthers()
                        && !keys.isEmpty()
                        && keys.stream().allMatch(this::isKeyOfRow));
    }

    /** For a sink that upserts by other fields, such as the latest price of each product, the rows of the table are events. */
    private boolean isKeyOfRow(List<String> fields) {
        return fields.isEmpty() || (fields.size() == 1 && new JsonRow(fields).index(incrementing) >= 0);
    }

    /** Asks if deletions would reach only some readers, or could remove the rows of an archive that a sink has filled. */
    private void expectClearReaders(Context context) throws IOException {
        if (readsOnlyNewRows || context.isTable() || context.offsets().containsKey(ComparedRows.KEY)) {
            return;
        }
        String keep = ". To keep them, set only.new.rows=true" + PipelineRemedies.inJava("JdbcSource.onlyNewRows");
        if (!hasOnlyRowReaders(context)) {
            if (context.readers().rowKeys().stream().anyMatch(this::isKeyOfRow)) {
                throw new IOException(
                        "the deleted rows of " + table + " would stay in a table or a sink that upserts, because"
                                + " another reader of the topic takes the rows for events" + keep
                                + ". To remove them, give each kind of reader a source and a topic of its own");
            }
        } else if (context.offsets().containsKey(table)) {
            throw new QuestionException("a sink that upserts may have rows that " + table + " no longer has" + keep
                    + ". To remove them, and to follow deletions from now on, use "
                    + PipelineRemedies.recalculate(List.of(context.name()), List.of("source." + context.name())));
        }
    }

    /** Reports an edit if rows could be missed at the position. Reports nothing if the database is not available. */
    @Override
    public InputReview review(Context context) {
        WriterId writer = new WriterId(context.offsets());
        return new InputReview(
                InputReview.Kind.KEYED_FEED,
                compares(context) ? List.of() : objections(context),
                List.of(),
                List.of(),
                "all rows of table " + table,
                writer::hasWritten,
                compares(context) ? ComparedRows.forRereading(table, context.offsets()) : writer.offsets());
    }

    private List<String> objections(Context context) {
        try {
            return PositionCheck.of(options(), context.offsets()).objections();
        } catch (IOException e) {
            // The source repeats the check when it is opened.
            return List.of();
        }
    }

    /** Records the present database. Keeps the position, or moves it back to the highest id of the table. */
    @Override
    public Map<String, String> accept(Context context) throws IOException {
        return compares(context)
                ? context.offsets()
                : PositionCheck.of(options(), context.offsets()).accepted();
    }

    @Override
    public String position(String sourcePartition, String offset) {
        return sourcePartition.equals(table) ? table + ": " + offset : "";
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.TEXT_KEYS);
    }

    @Override
    public String fingerprint() {
        return "new rows of " + table + " in " + database.client().nameWithoutHost() + ", incrementing=" + incrementing
                + (timestamp == null ? "" : ", timestamp=" + timestamp)
                + (timeZone == null ? "" : ", db.timezone=" + timeZone.getId());
    }

    @Override
    public String system() {
        return "table " + table;
    }

    private JdbcTableOptions comparison() {
        String remedy = "to get its changes and deletions, use Debezium, or declare with only.new.rows=true"
                + PipelineRemedies.inJava("JdbcSource.onlyNewRows")
                + " that rows are never deleted, and never change without a new timestamp";
        return new JdbcTableOptions(
                database.client(),
                table,
                List.of(incrementing),
                Duration.ofMillis(JdbcTableSource.REFRESH_MS),
                JdbcTableSource.MAX_ROWS,
                remedy,
                InstantSource.system());
    }

    private JdbcSourceOptions options() {
        return new JdbcSourceOptions(database.client(), table, incrementing, timestamp, timeZone, delay, maxRows);
    }
}
