package io.splashdam.broker;

import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.observe.EventLine;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs that a limit refuses state, at most every ten seconds for each limit. Synchronized, because any thread refuses. */
final class LimitEvents implements Consumer<Budget.Refusal> {
    private static final Logger log = LoggerFactory.getLogger(LimitEvents.class);
    private static final long INTERVAL_MS = 10_000;

    private final InstantSource clock;
    private final Map<Budget, Long> loggedMs = new HashMap<>();

    LimitEvents(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public void accept(Budget.Refusal refusal) {
        Budget budget = refusal.budget();
        if (isDue(budget)) {
            log.warn(EventLine.of("limit.reached")
                    .with("setting", budget.setting())
                    .with("limit", budget.limit())
                    .with("used", budget.used())
                    .with("owner", refusal.owner().name())
                    .with("held", refusal.held())
                    .with("name", refusal.subject())
                    .with("refusals", budget.refusals())
                    .with("remedy", "stop the client that creates this state, or raise the setting and -Xmx")
                    .toString());
        }
    }

    private synchronized boolean isDue(Budget budget) {
        long nowMs = clock.millis();
        Long lastMs = loggedMs.get(budget);
        boolean isDue = lastMs == null || Math.abs(nowMs - lastMs) >= INTERVAL_MS;
        if (isDue) {
            loggedMs.put(budget, nowMs);
        }
        return isDue;
    }
}
