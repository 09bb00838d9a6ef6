package io.splashdam.connect.jdbc;

import io.splashdam.connect.internal.jdbc.source.ComparedRows;
import io.splashdam.connect.internal.jdbc.source.JdbcPosition;
import io.splashdam.connect.internal.jdbc.source.JdbcTableOptions;
import io.splashdam.connect.internal.jdbc.source.JdbcTableReader;
import io.splashdam.connect.internal.table.TableComparison;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.RereadableSourceConnector;
import io.splashdam.pipeline.connector.Source;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps a topic equal to a small table, exactly once. It reads the whole table again and again, and writes a JSON object for
 * each new or changed row, and a tombstone for each row that is gone. {@link JdbcSource} is for large tables.
 *
 * <pre>{@code
 * JdbcTableSource.of(shop, "products")
 * JdbcTableSource.of(shop, "products").keyedBy("sku").refreshing(Duration.ofMinutes(1))
 * }</pre>
 *
 * <p>Of several changes between two readings, only the last one arrives, and a stream does not find a row that is newer than the last
 * reading. If a lookup table becomes empty, its topic keeps the rows until the table has a row again.
 *
 * @param table a name, or a query in parentheses with an alias
 * @param keyColumns {@code key}: the columns that identify a row; empty for the primary key. The key of a record is the text of
 *     one column, or a JSON object with several. A row is rejected if its key is NULL, or is that of another row
 * @param refresh {@code refresh.ms}: the pause between two readings
 * @param maxRows {@code max.rows}: the source fails if the table is larger. It needs about 200 bytes of heap for each row
 */
public record JdbcTableSource(
        Database database, String table, List<String> keyColumns, Duration refresh, int maxRows, InstantSource clock)
        implements RereadableSourceConnector {
    /** The default of {@code refresh.ms}. */
    public static final int REFRESH_MS = 5_000;

    /** The default of {@code max.rows}. */
    public static final int MAX_ROWS = 1_000_000;

    /** Validates the settings and copies the list of columns. */
    public JdbcTableSource {
        keyColumns = List.copyOf(keyColumns);
        if (refresh.isNegative()) {
            throw new IllegalArgumentException("refresh.ms=" + refresh.toMillis() + ": expected at least 0");
        }
        if (maxRows < 1) {
            throw new IllegalArgumentException("max.rows=" + maxRows + ": expected at least 1");
        }
    }

    /** Returns a source that reads a table every five seconds, with its primary key as the key. */
    public static JdbcTableSource of(Database database, String table) {
        return new JdbcTableSource(
                database, table, List.of(), Duration.ofMillis(REFRESH_MS), MAX_ROWS, InstantSource.system());
    }

    /** Returns a copy of this source with other {@link #keyColumns}. */
    public JdbcTableSource keyedBy(String... columns) {
        return new JdbcTableSource(database, table, List.of(columns), refresh, maxRows, clock);
    }

    /** Returns a copy of this source with another pause between two readings. */
    public JdbcTableSource refreshing(Duration pause) {
        return new JdbcTableSource(database, table, keyColumns, pause, maxRows, clock);
    }

    @Override
    public Source open(Context context) throws IOException {
        Map<String, String> committed = context.offsets();
        for (Map.Entry<String, String> offset : committed.entrySet()) {
            if (!TableComparison.isOwn(offset.getKey())
                    && !Set.of(WriterId.KEY, ComparedRows.KEY).contains(offset.getKey())) {
                throw JdbcPosition.ofAnotherMode(offset.getValue());
            }
        }
        return JdbcTableReader.open(
                options(), context.isTable(), new TableComparison(committed), new WriterId(committed));
    }

    @Override
    public String fingerprint() {
        return "all rows of " + table + " in " + database.client().nameWithoutHost()
                + (keyColumns.isEmpty() ? "" : ", key=" + String.join(",", keyColumns));
    }

    /** Returns no findings, because the source can read its table again. Does not connect to the database. */
    @Override
    public InputReview review(Context context) {
        WriterId writer = new WriterId(context.offsets());
        Map<String, String> offsets = TableComparison.withUnknownValues(context.offsets());
        offsets.putAll(writer.offsets());
        return new InputReview(
                InputReview.Kind.KEYED_FEED,
                List.of(),
                List.of(),
                List.of(),
                "all rows of table " + table,
                writer::hasWritten,
                offsets);
    }

    @Override
    public String position(String sourcePartition, String offset) {
        return "";
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.TEXT_KEYS, Trait.COMPACTED);
    }

    @Override
    public String system() {
        return "table " + table;
    }

    private JdbcTableOptions options() {
        String remedy =
                "raise the limit, which needs 200 bytes of heap for each row, or read the table with incrementing or Debezium";
        return new JdbcTableOptions(database.client(), table, keyColumns, refresh, maxRows, remedy, clock);
    }
}
