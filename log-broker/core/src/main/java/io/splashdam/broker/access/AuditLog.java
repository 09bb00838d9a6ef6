package io.splashdam.broker.access;

import io.splashdam.broker.observe.EventLine;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes refusals and administrative changes to the logger {@code io.splashdam.audit}. Anyone can cause refusals, so their number is
 * limited and repetitions are left out. Changes are never left out. Thread-safe.
 */
public final class AuditLog {
    static final int MAX_REFUSALS_PER_PERIOD = 200;
    static final long PERIOD_MS = 10_000;
    private static final Logger log = LoggerFactory.getLogger("io.splashdam.audit");

    private final InstantSource clock;

    // Guarded by this object, because all event loops report refusals.
    private final Set<String> logged = new HashSet<>();
    private long periodStartMs;
    private long suppressed;
    private long refusalCount;

    /** Creates the audit log of a node. */
    public AuditLog(InstantSource clock) {
        this.clock = clock;
    }

    /** Records a failed login or a denied operation. */
    public void refusal(EventLine event) {
        String line = event.toString();
        if (admit(line)) {
            log.warn(line);
        }
    }

    /** Records an administrative change. */
    public void change(EventLine event) {
        log.info(event.toString());
    }

    /** Returns the number of refusals since the start, including those that were not logged. */
    public synchronized long refusalCount() {
        return refusalCount;
    }

    private synchronized boolean admit(String line) {
        long nowMs = clock.millis();
        if (Math.abs(nowMs - periodStartMs) >= PERIOD_MS) {
            beginPeriod(nowMs);
        }
        refusalCount++;
        boolean isAdmitted = logged.size() < MAX_REFUSALS_PER_PERIOD && logged.add(line);
        suppressed += isAdmitted ? 0 : 1;
        return isAdmitted;
    }

    private void beginPeriod(long nowMs) {
        if (suppressed > 0) {
            log.warn(EventLine.of("audit.suppressed")
                    .with("refusals", suppressed)
                    .toString());
        }
        logged.clear();
        suppressed = 0;
        periodStartMs = nowMs;
    }
}
