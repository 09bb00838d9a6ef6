package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.PostgresTransactions;
import io.splashdam.connect.internal.jdbc.sql.PostgresTransactions.Open;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds the value of an incrementing column of PostgreSQL up to which no further row can be committed
 * (docs/internals/design/databases.md). An insert locks its table before it takes a value from a sequence. If 7 is
 * visible, a transaction with 6 thus has its lock or has ended. Owned by the thread of the connector's task.
 */
final class PostgresInserts implements OpenInserts {
    private static final Logger log = EscapingLogger.of(PostgresInserts.class);

    private final OrderedRows rows;

    /** The transactions that must end before the candidate is complete. */
    private final Set<Open> awaited = new HashSet<>();

    private @Nullable String candidate;
    private @Nullable String complete;
    private long polls;
    private boolean hasPassedFirstRows;

    PostgresInserts(OrderedRows rows) {
        this.rows = rows;
    }

    @Override
    public @Nullable String completeUpTo(Connection connection, @Nullable JdbcPosition position) throws SQLException {
        if (complete == null && position != null) {
            complete = position.incrementing();
        }
        if (isWaiting()) {
            forgetEnded(writers(connection));
        } else {
            candidate = rows.highestId(connection);
            awaited.addAll(Objects.equals(candidate, complete) ? List.of() : writers(connection));
            polls = 0;
        }
        if (!isWaiting()) {
            complete = candidate;
            hasPassedFirstRows = true;
        } else if (++polls == pollsBeforeWarning()) {
            log.warn(
                    "{}: new rows wait for the end of the transactions {}, which may have earlier rows",
                    rows.table().name(),
                    awaited.stream().map(Open::name).toList());
        }
        connection.commit();
        return complete;
    }

    @Override
    public boolean withholdsFirstRows() {
        return !hasPassedFirstRows;
    }

    private boolean isWaiting() {
        return !awaited.isEmpty();
    }

    private void forgetEnded(List<Open> open) {
        boolean hasEnded = false;
        for (Open each : List.copyOf(awaited)) {
            if (open.stream().noneMatch(other -> other.name().equals(each.name()))) {
                awaited.remove(each);
                hasEnded |= !each.isPrepared();
            }
        }
        if (hasEnded) {
            // The transaction may only have been prepared, which changes its name.
            open.stream().filter(Open::isPrepared).forEach(awaited::add);
        }
    }

    /** A transaction takes its time when it begins, and thus before it locks a table. */
    private List<Open> writers(Connection connection) throws SQLException {
        return PostgresTransactions.open(connection, rows.table()).stream()
                .filter(each -> each.isWriter() || rows.id().column().isTemporal())
                .toList();
    }
}
