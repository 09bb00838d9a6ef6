package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.task.StartLoad;
import io.splashdam.streams.engine.log.LoadState;

/** Decides when a starting service stops waiting for one source (ADR 177). Pure. Owned by the thread of the start. */
final class SourceWait {
    /** Limits the wait for a source that reports no load and is never idle, unless it fills a new table. */
    private static final long MAX_BUSY_MS = 10_000;

    enum Result {
        WAIT,
        COPIED,

        /** The applications continue without the existing data of the source. */
        STALLED
    }

    private final boolean fillsTable;
    private final long maxBusyMs;
    private final long startMs;
    private long progressMs;
    private long records;

    /** @param fillsTable true if joins would miss its rows. Such a source is awaited for as long as it retries */
    SourceWait(boolean fillsTable, boolean fillsNewTable, long nowMs) {
        this.fillsTable = fillsTable;
        this.maxBusyMs = fillsNewTable ? LoadState.MAX_STALL_MS : MAX_BUSY_MS;
        this.startMs = nowMs;
        this.progressMs = nowMs;
    }

    /** @param committedRecords the number of records that the source has copied or rejected in this process */
    Result next(ConnectorState state, StartLoad load, long committedRecords, long nowMs) {
        if (committedRecords != records || hasNoLimit(state)) {
            records = committedRecords;
            progressMs = nowMs;
        }
        return switch (load) {
            case ENDED -> Result.COPIED;
            case OPEN -> nowMs - progressMs >= LoadState.MAX_STALL_MS ? Result.STALLED : Result.WAIT;
            case UNREPORTED -> nowMs - startMs >= maxBusyMs ? Result.COPIED : Result.WAIT;
        };
    }

    /** The process that runs the source decides for all, and a user decides for a paused source. */
    private boolean hasNoLimit(ConnectorState state) {
        return state == ConnectorState.STANDBY
                || state == ConnectorState.PAUSED
                || (state == ConnectorState.RETRYING && fillsTable);
    }
}
