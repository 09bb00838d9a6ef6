package io.splashdam.connect.internal.jdbc.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.connect.internal.table.TableComparison;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector.Context;
import io.splashdam.pipeline.connector.SourceOutput;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Switches a source between following a position and comparing all rows. The first polls replace the offsets of the former
 * mode. The last of these changes ends the switch, so an interrupted one begins again. Owned by the thread of the connector's task.
 *
 * <pre>
 *   position ─ a digest of each row of the topic ─► comparison ─ no offsets; all rows are read again ─► position
 * </pre>
 */
public final class ComparedRows implements Source {
    /** The source partition that exists while a source with an incrementing column compares its rows. */
    public static final String KEY = "#compared";

    private static final String COMPARED = "rows";

    /** The rows of the topic have to be written again, even if they are unchanged. */
    private static final String REREAD = "reread";

    /** The approximate size of an offset, without its key. */
    private static final int OFFSET_BYTES = 100;

    /** A null deletes its offset. */
    private final Iterator<Map.Entry<String, @Nullable String>> changes;

    private final Source reader;

    private ComparedRows(Map<String, @Nullable String> changes, Source reader) {
        this.changes = changes.entrySet().iterator();
        this.reader = reader;
    }

    /** Opens a source that compares all rows. If it has followed a position so far, it finds its rows in its topic. */
    public static Source open(JdbcTableOptions table, Context context) throws IOException {
        Map<String, String> offsets = context.offsets();
        Map<String, @Nullable String> changes = new LinkedHashMap<>();
        boolean hasPosition = offsets.containsKey(table.table());
        if (hasPosition || !offsets.containsKey(KEY)) {
            expectSmallTable(table);
            changes.put(KEY, offsets.getOrDefault(KEY, COMPARED));
        }
        if (hasPosition) {
            offsets = rowsOfTopic(table, context);
            changes.putAll(offsets);
            changes.put(DatabaseIdentity.KEY, null);
            changes.put(table.table(), null);
        }
        var writer = new WriterId(context.offsets());
        return new ComparedRows(
                changes, JdbcTableReader.open(table, context.isTable(), new TableComparison(offsets), writer));
    }

    /** Opens a source that has compared its rows so far, and follows a position from now on. */
    public static Source end(JdbcSourceOptions source, Context context) throws IOException {
        Map<String, @Nullable String> changes = new LinkedHashMap<>();
        context.offsets().keySet().stream().filter(TableComparison::isOwn).forEach(row -> changes.put(row, null));
        changes.put(KEY, null);
        return new ComparedRows(changes, JdbcSourceReader.open(source, context));
    }

    /** Returns the offsets with which a comparison writes all rows again, and still deletes those that are gone. */
    public static Map<String, String> forRereading(String table, Map<String, String> committed) {
        Map<String, String> offsets = TableComparison.withUnknownValues(committed);
        offsets.putAll(new WriterId(committed).offsets());
        String position = committed.get(table);
        if (position != null) {
            offsets.put(table, position);
        }
        offsets.put(KEY, position == null ? COMPARED : REREAD);
        return offsets;
    }

    /** The comparison would notice the size only after it has filled the heap. */
    private static void expectSmallTable(JdbcTableOptions table) throws IOException {
        try (Connection connection = table.database().connectForText();
                Statement select = connection.createStatement()) {
            DatabaseTable found = DatabaseTable.find(table.database(), connection, table.table());
            select.setFetchSize(10_000);
            select.setMaxRows(table.maxRows() + 1);
            int count = 0;
            try (ResultSet rows = select.executeQuery("SELECT 1 FROM " + found.sql())) {
                while (rows.next()) {
                    count++;
                }
            }
            connection.commit();
            table.expectAtMostMaxRows(count);
        } catch (SQLException e) {
            throw SqlFailure.of(table.database(), "counting the rows of " + table.table(), e);
        }
    }

    private static Map<String, String> rowsOfTopic(JdbcTableOptions table, Context context) throws IOException {
        var writer = new WriterId(context.offsets());
        var digests = new TableComparison(Map.of());
        Map<String, String> rows = new HashMap<>();
        context.history().read(0, record -> {
            byte[] key = record.key();
            if (key != null && writer.hasWritten(record)) {
                digests.putOffset(new String(key, UTF_8), record.value(), rows);
            }
            return rows.size() <= table.maxRows();
        });
        table.expectAtMostMaxRows(rows.size());
        return REREAD.equals(context.offsets().get(KEY)) ? TableComparison.withUnknownValues(rows) : rows;
    }

    @Override
    public boolean poll(SourceOutput output, long maxBytes) throws IOException {
        long bytes = 0;
        while (changes.hasNext() && bytes < maxBytes) {
            Map.Entry<String, @Nullable String> change = changes.next();
            output.setOffset(change.getKey(), change.getValue());
            bytes += 2L * change.getKey().length() + OFFSET_BYTES;
            changes.remove();
        }
        return changes.hasNext() || reader.poll(output, maxBytes);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
