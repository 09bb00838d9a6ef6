package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.DatabaseClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/** Holds the settings of {@code JdbcTableSource}, which documents them. */
public record JdbcTableOptions(
        DatabaseClient database,
        String table,
        List<String> keyColumns,
        Duration refresh,
        int maxRows,
        InstantSource clock) {}
