package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.DatabaseClient;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * Holds the settings of {@code JdbcTableSource}, which documents them.
 *
 * @param remedyForSize what to do if the table has more than {@code maxRows} rows
 */
public record JdbcTableOptions(
        DatabaseClient database,
        String table,
        List<String> keyColumns,
        Duration refresh,
        int maxRows,
        String remedyForSize,
        InstantSource clock) {
    void expectAtMostMaxRows(long count) throws IOException {
        if (count > maxRows) {
            throw new IOException(table + " has more than max.rows=" + maxRows + " rows; " + remedyForSize);
        }
    }
}
