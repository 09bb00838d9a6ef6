package io.splashdam.streams.engine.log;

/**
 * Defines the least work that a commit of a bounded run covers while more input is ready
 * (docs/internals/design/commits.md). A commit forwards the updates that caches have merged, so the output of a small
 * run would otherwise depend on the speed of the machine.
 *
 * @param maxWaitMs the age of uncommitted work at which any number of records is enough
 */
public record MinimumCommit(long maxWaitMs) {
    /** Allows every commit. */
    public static final MinimumCommit NONE = new MinimumCommit(0);

    /** A large run usually processes more records than these within one commit interval. */
    private static final int RECORDS = 10_000;

    /** Returns the minimum that leaves three quarters of a transaction's timeout for the commit itself. */
    public static MinimumCommit within(long transactionTimeoutMs) {
        return new MinimumCommit(transactionTimeoutMs / 4);
    }

    /** Returns true if uncommitted work of this size and age is enough for a commit. A negative age means that the clock has been set back. */
    public boolean isReached(long records, long ageMs) {
        return records >= RECORDS || ageMs >= maxWaitMs || ageMs < 0;
    }
}
