package io.splashdam.streams.engine.monitor;

import io.splashdam.broker.console.StepReport;
import io.splashdam.broker.failure.EscapingLogger;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Logs one warning for each join that has matched nothing. Owned by the thread of the {@link AppMonitor}. */
final class EmptyJoins {
    private static final Logger log = EscapingLogger.of(EmptyJoins.class);

    /** A join gets one whole interval for its first match, because one side usually begins before the other. */
    private static final long CHECK_INTERVAL_NS = 10_000_000_000L;

    private final String applicationId;
    private final Supplier<List<StepReport>> steps;
    private final Set<String> suspected = new HashSet<>();
    private final Set<String> reported = new HashSet<>();
    private long checkedNs;

    EmptyJoins(String applicationId, Supplier<List<StepReport>> steps, long nowNs) {
        this.applicationId = applicationId;
        this.steps = steps;
        this.checkedNs = nowNs;
    }

    /** @param isLast true if the instance has stopped, so that no match can follow */
    void check(long nowNs, boolean isLast) {
        if (!isLast && nowNs - checkedNs < CHECK_INTERVAL_NS) {
            return;
        }
        checkedNs = nowNs;
        for (StepReport step : steps.get()) {
            String warning = isLast ? step.warning(true) : step.warningWhileRunning(true);
            if (!warning.isEmpty() && (!suspected.add(step.node()) || isLast) && reported.add(step.node())) {
                log.warn("{}: {} {}", applicationId, step.label(), warning);
            }
        }
    }
}
