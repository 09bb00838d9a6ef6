package io.splashdam.streams.engine.input;

import java.util.TreeMap;

/**
 * Finds the round in which the producers have written everything that they sent together with a record. A producer
 * sends a batch for each partition, so these records reach the log at different moments (ADR 151).
 *
 * <p>Pure. Owned by the stream thread.
 */
final class LaterRounds {
    static final long NOT_YET = Long.MAX_VALUE;
    private static final int MAX_OLD_ROUNDS = 1_024;

    private final long delayMs;
    private final TreeMap<Long, Long> begunAtMs = new TreeMap<>();
    private final TreeMap<Long, Long> later = new TreeMap<>();

    // The last result of after(), which is called for each record.
    private long askedRound = -1;
    private long answer;

    LaterRounds(long delayMs) {
        this.delayMs = delayMs;
    }

    void onBegin(long round, long nowMs) {
        askedRound = -1;
        begunAtMs.put(round, nowMs);
        while (Math.abs(nowMs - begunAtMs.firstEntry().getValue()) >= delayMs) {
            later.put(begunAtMs.pollFirstEntry().getKey(), round);
        }
        later.headMap(begunAtMs.firstKey() - MAX_OLD_ROUNDS).clear();
    }

    /** Returns an early round that began at least the delay after this one, or {@link #NOT_YET}. */
    long after(long round) {
        if (round != askedRound) {
            var found = later.ceilingEntry(round);
            askedRound = round;
            answer = found == null ? NOT_YET : found.getValue();
        }
        return answer;
    }
}
