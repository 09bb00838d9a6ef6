package io.splashdam.streams.engine.input;

/**
 * Decides how long the records before windows wait for empty partitions (ADR 170). They wait a second, which begins again
 * whenever the producers turn out to be behind: earlier records still arrive, or history is still being loaded.
 * Behind an inserted exchange, all records wait. Elsewhere, only a replay does: old or future records of an input
 * that grows.
 *
 * <p>Pure. Owned by the stream thread, and shared by queues that are merged together.
 */
final class ProducerLag {
    static final long MIN_WAIT_MS = 1_000;

    /** Limits the delay that a producer with a wrong clock can cause. */
    static final long MAX_WAIT_MS = 20_000;

    /** An input that does not grow for so long after the start is a backlog. */
    static final long START_WAIT_MS = 100;

    /** Exceeds the longest wait, so that waiting does not turn live records into a replay. */
    private static final long REPLAY_AGE_MS = 60_000;

    /** Live records can be so far ahead, because clocks differ. */
    private static final long FUTURE_MS = 1_000;

    /** Tests send times in 1970 step by step, so these are a replay only if {@link #BURST_RECORDS} arrive in one round. */
    private static final long FIRST_DATE_MS = 365 * 86_400_000L;

    private static final long BURST_RECORDS = 10;

    /** Younger records may be live, and do not wait for the end of a load. */
    private static final long HISTORY_AGE_MS = 3_600_000;

    /** A producer that is behind sends full batches, so the input grows at least by so many records in one round. */
    private static final long LOAD_RECORDS = 500;

    private final LaterRounds shortest;
    private final LaterRounds longest;
    private final LaterRounds atStart;
    private final long graceMs;
    private final boolean isInserted;

    // The record with the greatest time that has been read.
    private long latestRound = Long.MAX_VALUE;
    private long latestTimeMs;

    // The processed record that has arrived last.
    private long arrivalRound;
    private long arrivalTimeMs;

    private long inputRecords = Long.MAX_VALUE;
    private long loadRound;
    private long burstRound;
    private long growthRound;
    private long firstRound;
    private long lastRound;
    private long replayEndMs;
    private long nowMs;

    /** @param graceMs the shortest grace period of the windows */
    ProducerLag(LaterRounds shortest, LaterRounds longest, LaterRounds atStart, long graceMs, boolean isInserted) {
        this.shortest = shortest;
        this.longest = longest;
        this.atStart = atStart;
        this.graceMs = graceMs;
        this.isInserted = isInserted;
    }

    void onRead(long round, long logicalTimeMs, long wallClockMs) {
        nowMs = wallClockMs;
        if (logicalTimeMs >= latestTimeMs) {
            latestRound = round;
            latestTimeMs = logicalTimeMs;
            boolean isOld = logicalTimeMs > 0 && logicalTimeMs < nowMs - REPLAY_AGE_MS;
            // The last records of a replay may reach the present.
            replayEndMs = isOld ? Long.MAX_VALUE : Math.min(replayEndMs, nowMs + 2 * MIN_WAIT_MS);
        }
    }

    void onProcessed(long round, long logicalTimeMs) {
        if (round > arrivalRound) {
            arrivalRound = round;
            arrivalTimeMs = logicalTimeMs;
        }
    }

    /** @param records the sum of the end offsets of the partitions that the producers write */
    void onRound(long round, long records, long wallClockMs) {
        nowMs = wallClockMs;
        firstRound = lastRound == 0 ? round : firstRound;
        lastRound = round;
        growthRound = records > inputRecords ? round + 1 : growthRound;
        loadRound = records - inputRecords >= LOAD_RECORDS ? round + 1 : loadRound;
        burstRound = records - inputRecords >= BURST_RECORDS ? round + 1 : burstRound;
        inputRecords = records;
    }

    /** Returns the last finished round, or 0. */
    long lastRound() {
        return lastRound;
    }

    boolean mayWait() {
        return mayWait(latestTimeMs);
    }

    private boolean mayWait(long logicalTimeMs) {
        return isInserted || nowMs < replayEndMs || isFuture(logicalTimeMs);
    }

    private boolean isFuture(long logicalTimeMs) {
        return logicalTimeMs > nowMs + FUTURE_MS;
    }

    /** Returns the round whose promises a record needs to pass an empty lane, or {@link LaterRounds#NOT_YET}. */
    long neededRound(long round, long logicalTimeMs) {
        if (!mayWait() || !mayWait(logicalTimeMs) || lastRound == 0) {
            return round;
        }
        long replayRound = latestTimeMs < FIRST_DATE_MS ? burstRound : growthRound;
        if (!isInserted && replayRound == 0) {
            return Math.max(round, atStart.after(firstRound));
        }
        // A later record waits behind this one, so its wait counts too.
        long oldest = Math.min(round, latestRound);
        long since = latestTimeMs - logicalTimeMs < graceMs ? oldest : round;
        since = logicalTimeMs - arrivalTimeMs > graceMs ? Math.max(since, arrivalRound) : since;
        // The time 0 only puts the rows of a table before all events.
        boolean isHistory = logicalTimeMs > 0 && logicalTimeMs < nowMs - HISTORY_AGE_MS;
        since = isHistory || isFuture(logicalTimeMs) ? Math.max(since, loadRound) : since;
        since = isInserted ? since : Math.min(since, replayRound);
        return Math.max(round, Math.min(shortest.after(since), longest.after(oldest)));
    }
}
