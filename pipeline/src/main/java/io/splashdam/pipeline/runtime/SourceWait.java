package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.task.StartLoad;

/** Decides when a starting service stops waiting for one source (ADR 177). Pure. */
final class SourceWait {
    /** Limits the wait for a source that reports no load and is never idle. */
    private static final long MAX_BUSY_MS = 10_000;

    /** Replaces that limit if the source fills a new table, because joins would miss its rows. */
    private static final long MAX_BUSY_FOR_TABLE_MS = 300_000;

    private final long busyUntilMs;

    SourceWait(boolean fillsNewTable, long nowMs) {
        this.busyUntilMs = nowMs + (fillsNewTable ? MAX_BUSY_FOR_TABLE_MS : MAX_BUSY_MS);
    }

    /** An open load is awaited without a limit, also while its source is paused or retries (ADR 212). */
    boolean hasCopied(StartLoad load, long nowMs) {
        return switch (load) {
            case ENDED -> true;
            case OPEN -> false;
            case UNREPORTED -> nowMs >= busyUntilMs;
        };
    }
}
