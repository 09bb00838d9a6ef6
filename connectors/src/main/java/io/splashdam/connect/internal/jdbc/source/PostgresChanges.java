package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.PostgresTransactions;
import io.splashdam.connect.internal.jdbc.sql.PostgresTransactions.Open;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds the timestamp before which no further row can be committed in PostgreSQL: the start of the oldest open transaction. A
 * transaction that began at 12:00 writes {@code now()} as 12:00 even at 12:05, so it counts before it has written anything.
 * Owned by the thread of the connector's task.
 */
final class PostgresChanges implements OpenInserts {
    private static final Logger log = EscapingLogger.of(PostgresChanges.class);
    private static final Instant UNKNOWN = Instant.MIN;

    private final OrderedRows rows;
    private final DatabaseClock clock;
    private final Duration delay;

    /** The earliest time at which each transaction of the last listing can have begun. */
    private Map<String, Instant> starts = Map.of();

    private Instant lastListing = UNKNOWN;

    /** No transaction that is open has begun before this time. */
    private Instant oldest = UNKNOWN;

    private @Nullable Instant firstPoll;
    private boolean hasPassedFirstRows;
    private long polls;

    PostgresChanges(OrderedRows rows, DatabaseClock clock, Duration delay) {
        this.rows = rows;
        this.clock = clock;
        this.delay = delay;
    }

    @Override
    public @Nullable String completeUpTo(Connection connection, @Nullable JdbcPosition position)
            throws SQLException, IOException {
        Instant now = clock.instant(connection);
        Instant first = firstPoll == null ? now : firstPoll;
        firstPoll = first;
        // An idle source does not list the locks of the server.
        if (!rows.hasRowBetween(connection, position, limit(connection, now))) {
            hasPassedFirstRows = true;
            return null;
        }
        Instant before = oldest;
        advance(now, PostgresTransactions.open(connection, rows.table()));
        hasPassedFirstRows = hasPassedFirstRows
                || !oldest.isBefore(first)
                || !rows.hasRowBetween(connection, position, limit(connection, first));
        polls = oldest.equals(before) ? polls + 1 : 0;
        if (polls == pollsBeforeWarning()) {
            warn();
        }
        String limit = oldest.equals(UNKNOWN) ? null : limit(connection, oldest);
        connection.commit();
        return limit;
    }

    private String limit(Connection connection, Instant time) throws SQLException, IOException {
        return clock.inPostgres(connection, time.minus(delay));
    }

    private void advance(Instant now, List<Open> open) {
        Map<String, Instant> next = new HashMap<>();
        for (Open each : open) {
            // A transaction that the last listing lacks has begun since then, unless it had another name.
            Instant ofNew = each.isPrepared() ? oldest : lastListing;
            next.put(each.name(), each.start() != null ? each.start() : starts.getOrDefault(each.name(), ofNew));
        }
        starts = next;
        lastListing = now;
        oldest = next.values().stream().reduce(now, (one, other) -> one.isBefore(other) ? one : other);
    }

    private void warn() {
        log.warn(
                "{}: new rows wait for the end of the transactions {}, which may write earlier timestamps",
                rows.table().name(),
                starts.entrySet().stream()
                        .filter(each -> each.getValue().equals(oldest))
                        .map(Map.Entry::getKey)
                        .toList());
    }

    @Override
    public boolean withholdsFirstRows() {
        return !hasPassedFirstRows;
    }
}
