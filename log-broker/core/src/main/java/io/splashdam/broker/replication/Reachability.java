package io.splashdam.broker.replication;

import java.util.function.BooleanSupplier;

/**
 * Decides whether other brokers can reach this one. Any fetch of any broker proves that. Splashdam's brokers also send
 * empty fetches regularly, so a follower that is slow or hangs does not make its leader appear unreachable.
 *
 * <p>{@link #onFetch} and {@link #isUnreachable} may be called by any thread, the others by one thread.
 */
public final class Reachability {
    /**
     * Brokers of Apache Kafka only fetch from leaders. Nothing but a new attempt shows whether they reach this one
     * again.
     */
    private static final int TIMEOUTS_UNTIL_FIRST_ATTEMPT = 30;

    private final long timeoutMs;
    private volatile boolean hasFetch;
    private volatile boolean isUnreachable;
    private long silentMs;
    private int attempts;

    /**
     * Creates the state of a broker that counts as reachable.
     *
     * @param sessionTimeoutMs followers that have died must be fenced first, or one of them would be elected
     */
    public Reachability(long stallTimeoutMs, long sessionTimeoutMs) {
        timeoutMs = Math.max(stallTimeoutMs, 2 * sessionTimeoutMs);
    }

    /** Notes a fetch of another broker. */
    public void onFetch() {
        if (!hasFetch) {
            hasFetch = true;
        }
    }

    /**
     * Lets time pass.
     *
     * @param expectsFetches tells whether this broker works, reaches the controller, and has in-sync followers
     */
    public void onInterval(long intervalMs, BooleanSupplier expectsFetches) {
        silentMs += intervalMs;
        if (hasFetch) {
            hasFetch = false;
            attempts = 0;
            reset();
        } else if (isUnreachable) {
            if (silentMs >> attempts >= TIMEOUTS_UNTIL_FIRST_ATTEMPT * timeoutMs) {
                attempts++;
                reset();
            }
        } else if (silentMs >= timeoutMs / 4 && !expectsFetches.getAsBoolean()) {
            reset();
        } else {
            isUnreachable = silentMs >= timeoutMs;
        }
    }

    private void reset() {
        silentMs = 0;
        isUnreachable = false;
    }

    /** Returns whether this broker should hand over its leaderships. */
    public boolean isUnreachable() {
        return isUnreachable;
    }

    /**
     * Returns whether lagging followers may be removed from the in-sync replicas. If none has been heard for a while,
     * they are kept until one of them has had the time to take over.
     */
    public boolean mayRemoveFollowers(long maxLagMs) {
        return silentMs <= maxLagMs / 2 || silentMs > 2 * timeoutMs;
    }
}
