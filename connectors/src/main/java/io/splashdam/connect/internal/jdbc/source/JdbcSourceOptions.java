package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.DatabaseClient;
import java.time.Duration;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** Holds the settings of {@code JdbcSource}, which documents them. */
public record JdbcSourceOptions(
        DatabaseClient database,
        String table,
        String incrementing,
        @Nullable String timestamp,
        @Nullable ZoneId timeZone,
        @Nullable Duration delay,
        int maxRows) {}
