package io.splashdam.streams.engine.input;

/**
 * Decides how long the records of a repartitioned input wait for its empty partitions. They wait a second, which begins again
 * whenever the producers turn out to be behind: earlier records still arrive, or history is still being loaded.
 *
 * <p>Pure. Owned by the stream thread, and shared by the queues of a topic that are merged together.
 */
final class ProducerLag {
    static final long MIN_WAIT_MS = 1_000;

    /** Limits the delay that a producer with a wrong clock can cause. */
    static final long MAX_WAIT_MS = 20_000;

    /** Younger records may be live, and do not wait for the end of a load. */
    private static final long HISTORY_AGE_MS = 3_600_000;

    /** A producer that is behind sends full batches, so the input grows at least by so many records in one round. */
    private static final long LOAD_RECORDS = 500;

    private final LaterRounds shortest;
    private final LaterRounds longest;

    // The processed record that has arrived last.
    private long arrivalRound;
    private long arrivalTimeMs;

    private long inputRecords = Long.MAX_VALUE;
    private long loadRound;
    private long historyEndMs;

    ProducerLag(LaterRounds shortest, LaterRounds longest) {
        this.shortest = shortest;
        this.longest = longest;
    }

    void onProcessed(long round, long logicalTimeMs) {
        if (round > arrivalRound) {
            arrivalRound = round;
            arrivalTimeMs = logicalTimeMs;
        }
    }

    /** @param records the sum of the end offsets of the partitions that the producers write */
    void onRound(long round, long records, long nowMs) {
        if (records - inputRecords >= LOAD_RECORDS) {
            loadRound = round + 1;
            historyEndMs = nowMs - HISTORY_AGE_MS;
        }
        inputRecords = records;
    }

    /** Returns the round whose promises a record needs to pass an empty lane, or {@link LaterRounds#NOT_YET}. */
    long neededRound(long round, long logicalTimeMs) {
        long since = logicalTimeMs > arrivalTimeMs ? Math.max(round, arrivalRound) : round;
        // The time 0 only puts the rows of a table before all events.
        boolean isHistory = logicalTimeMs > 0 && logicalTimeMs < historyEndMs;
        return Math.min(shortest.after(isHistory ? Math.max(since, loadRound) : since), longest.after(round));
    }
}
