package io.splashdam.broker.monitoring;

import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.supervision.RepeatLog;

/** Logs that a limit refuses state, or will do so soon. Thread-safe. */
public final class LimitEvents {
    private LimitEvents() {}

    public static void log(Budget.Shortage shortage) {
        Budget budget = shortage.budget();
        Object refused = shortage.refused();
        EventLine line = (refused == null ? EventLine.of("limit.near") : EventLine.of("limit.reached"))
                .with("setting", budget.setting())
                .with("limit", budget.limit())
                .with("used", budget.used())
                .with("owner", shortage.owner().name())
                .with("held", shortage.held());
        if (refused != null) {
            line = line.with("name", refused);
        }
        // Each limit has its own log, so that the names that one refuses cannot hide the lines of another.
        RepeatLog.of("io.splashdam.limit." + budget.setting())
                .warn(
                        "{}",
                        line.with("remedy", "stop the client that creates this state, or raise the setting and -Xmx"));
    }
}
