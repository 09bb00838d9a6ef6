package io.splashdam.console.snapshot;

import io.splashdam.broker.console.InstanceReport.Calls;

/**
 * Describes the asynchronous calls and the retries of a step in all instances.
 *
 * @param responseMs the average time of the recent attempts, or NaN
 * @param failureShare the share of the recent attempts that have failed, or NaN
 */
public record CallLoad(Calls now, double responseMs, double failureShare) {
    private static final long OVERDUE_MS = 10_000;

    /** Returns true for {@code mapAsync}. */
    public boolean makesCalls() {
        return now.limit() > 0;
    }

    /** Returns true if a call has been open for so long that it is reported by itself. */
    public boolean isOverdue() {
        return now.oldestMs() >= OVERDUE_MS;
    }
}
