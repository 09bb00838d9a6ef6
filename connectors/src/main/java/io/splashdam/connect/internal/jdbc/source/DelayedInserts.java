package io.splashdam.connect.internal.jdbc.source;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Passes an id only when it has been visible for the declared delay, after which all smaller ids have been committed. Owned by
 * the thread of the connector's task.
 */
final class DelayedInserts implements OpenInserts {
    private final OpenInserts visible;
    private final Duration delay;
    private final InstantSource clock;

    private @Nullable String candidate;
    private Instant seen = Instant.EPOCH;
    private boolean candidateHasFirstRows;
    private @Nullable String complete;
    private boolean hasPassedFirstRows;

    DelayedInserts(OpenInserts visible, Duration delay, InstantSource clock) {
        this.visible = visible;
        this.delay = delay;
        this.clock = clock;
    }

    @Override
    public @Nullable String completeUpTo(Connection connection, @Nullable JdbcPosition position)
            throws SQLException, IOException {
        if (candidate != null && !clock.instant().isBefore(seen.plus(delay))) {
            complete = candidate;
            candidate = null;
            hasPassedFirstRows |= candidateHasFirstRows;
        } else if (candidate == null) {
            String highest = visible.completeUpTo(connection, position);
            boolean isNew = highest != null
                    && !highest.equals(complete)
                    && (position == null || !highest.equals(position.incrementing()));
            candidate = isNew ? highest : null;
            seen = clock.instant();
            candidateHasFirstRows = !visible.withholdsFirstRows();
            hasPassedFirstRows |= !isNew && candidateHasFirstRows;
        }
        return complete;
    }

    @Override
    public boolean withholdsFirstRows() {
        return !hasPassedFirstRows;
    }
}
