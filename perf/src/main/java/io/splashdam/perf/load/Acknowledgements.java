package io.splashdam.perf.load;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a log contains each acknowledged record once, at the offset of its acknowledgement, and finds the longest
 * time for which a partition acknowledged nothing. The methods are synchronized, because the producer's thread reports
 * the acknowledgements.
 */
public final class Acknowledgements {
    private record Place(int partition, long offset) {}

    private final Map<Place, Long> unread = new HashMap<>();
    private final long[] lastNs;
    private long acknowledged;
    private long overwritten;
    private long unexpected;
    private long longestGapNs;

    /** Creates a check for a load that starts at the given time. */
    public Acknowledgements(int partitions, long startNs) {
        lastNs = new long[partitions];
        Arrays.fill(lastNs, startNs);
    }

    /** Adds an acknowledgement of the record with the given number. */
    public synchronized void onAcknowledged(long number, int partition, long offset, long nowNs) {
        if (unread.put(new Place(partition, offset), number) != null) {
            // Two records were acknowledged with the same offset, so one of them is lost.
            overwritten++;
        }
        acknowledged++;
        longestGapNs = Math.max(longestGapNs, nowNs - lastNs[partition]);
        lastNs[partition] = nowNs;
    }

    /** Returns whether every partition has acknowledged a record after the given time. */
    public synchronized boolean haveAllAnsweredSince(long timeNs) {
        return Arrays.stream(lastNs).allMatch(last -> last - timeNs > 0);
    }

    /** Adds a record that was read from the log, after all records were acknowledged. */
    public synchronized void onRead(long number, int partition, long offset) {
        if (!unread.remove(new Place(partition, offset), number)) {
            unexpected++;
        }
    }

    /** Throws an exception if an acknowledged record was not read, or any other record was. */
    public synchronized void requireAllRead() throws LoadFailure {
        long lost = unread.size() + overwritten;
        if (lost > 0 || unexpected > 0) {
            throw new LoadFailure(
                    lost + " of " + acknowledged + " acknowledged records are missing at their offsets, and "
                            + unexpected + " records of the log are duplicates or at other offsets",
                    null);
        }
    }

    /** Returns the longest time between two acknowledgements of the same partition. */
    public synchronized long longestGapNs() {
        return longestGapNs;
    }
}
