package io.splashdam.broker.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Limits the bytes per second that a broker sends or receives for throttled replicas (KIP-73). It is a token bucket whose
 * credit may become negative, because batches cannot be split. The brokers that wait for credit take turns.
 *
 * <p>Methods are synchronized, because the connections to several brokers share one limit. None blocks.
 */
public final class ReplicationThrottle {
    /** The rate that disables the throttle. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** A transfer waits for the credit of this time, so that it is worth a request and a flush. */
    private static final long TURN_MS = 100;

    /** Unused credit is kept for this time. */
    private static final long MAX_CREDIT_MS = 1_000;

    /** The traffic of in-sync replicas delays other replicas for at most this time, like Kafka's quota window. */
    private static final long MAX_IN_SYNC_DEBT_MS = 10_000;

    private final LongSupplier clockMs;
    private final List<Integer> waitingBrokers = new ArrayList<>();
    private long bytesPerSecond = UNLIMITED;
    private double creditBytes;
    private long refilledMs;
    private long totalBytes;

    /** Creates a throttle without a limit that reads a monotonic clock. */
    public ReplicationThrottle(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    /** Changes the limit. A debt is repaid at the new rate. With 0, only in-sync replicas make progress. */
    public synchronized void setRate(long newBytesPerSecond) {
        refill();
        bytesPerSecond = newBytesPerSecond;
    }

    /**
     * Returns how many bytes may be transferred to or from a broker now. The caller must {@link #record} what it uses. If
     * the result is 0, the broker is queued and should ask again after {@link #delayMs}.
     */
    public synchronized int grant(int brokerId) {
        if (delayMs(brokerId) > 0) {
            if (!waitingBrokers.contains(brokerId)) {
                waitingBrokers.add(brokerId);
            }
            return 0;
        }
        // The brokers ahead of this one have not used their turns.
        waitingBrokers
                .subList(0, Math.min(waitingBrokers.size(), placeOf(brokerId) + 1))
                .clear();
        return bytesPerSecond == UNLIMITED ? Integer.MAX_VALUE : Math.max(1, (int) creditBytes);
    }

    /** Returns the time until it is a broker's turn, or 0 if it is now. */
    public synchronized long delayMs(int brokerId) {
        if (bytesPerSecond == UNLIMITED) {
            return 0;
        }
        if (bytesPerSecond == 0) {
            return Long.MAX_VALUE;
        }
        refill();
        double requiredBytes = bytesIn(Math.min(MAX_CREDIT_MS, TURN_MS * (placeOf(brokerId) + 1)));
        return (long) Math.ceil(Math.max(0, requiredBytes - creditBytes) / bytesIn(1));
    }

    /** Counts a transfer. That of an in-sync replica requires no grant, but leaves less for the others. */
    public synchronized void record(int bytes, boolean isInSync) {
        refill();
        totalBytes += bytes;
        creditBytes -= isInSync ? Math.min(bytes, Math.max(0, creditBytes + bytesIn(MAX_IN_SYNC_DEBT_MS))) : bytes;
    }

    /** Returns the limit, or {@link #UNLIMITED}. */
    public synchronized long bytesPerSecond() {
        return bytesPerSecond;
    }

    /** Returns the sum of all recorded transfers. */
    public synchronized long totalBytes() {
        return totalBytes;
    }

    private int placeOf(int brokerId) {
        int index = waitingBrokers.indexOf(brokerId);
        return index < 0 ? waitingBrokers.size() : index;
    }

    private void refill() {
        long nowMs = clockMs.getAsLong();
        creditBytes = bytesPerSecond == UNLIMITED
                ? 0
                : Math.min(bytesIn(MAX_CREDIT_MS), creditBytes + bytesIn(nowMs - refilledMs));
        refilledMs = nowMs;
    }

    private double bytesIn(long timeMs) {
        return bytesPerSecond / 1000.0 * timeMs;
    }
}
