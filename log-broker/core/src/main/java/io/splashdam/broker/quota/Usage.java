package io.splashdam.broker.quota;

/** What the clients that share a quota have used recently. Not thread-safe. */
interface Usage {
    /** Adds an amount, and returns the time in milliseconds until the usage is within the limit again. A negative amount is a refund. */
    int add(double amount, double limitPerSecond, long nowMs);

    /** Returns whether all usage has expired. */
    boolean isEmpty(long nowMs);
}
