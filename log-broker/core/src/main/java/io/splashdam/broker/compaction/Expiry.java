package io.splashdam.broker.compaction;

/**
 * Decides which tombstones and transaction markers one cleaning may remove.
 *
 * @param earliestNowMs the earliest that the current time can be; delete horizons up to it have passed
 * @param latestNowMs the latest that the current time can be; new delete horizons are counted from it
 * @param keptFrom all from this offset on are kept, because another replica may need them
 *     (docs/internals/design/damage.md)
 * @param unreadFrom tombstones from this offset on are kept, because an application has not read them
 *     (docs/internals/design/retention.md)
 * @param isFullyReplicated true if all replicas are in sync. Commit markers then need no delete horizon
 */
public record Expiry(long earliestNowMs, long latestNowMs, long keptFrom, long unreadFrom, boolean isFullyReplicated) {
    /** Returns Kafka's rule, in which only the delete horizons count. */
    public static Expiry at(long nowMs) {
        return new Expiry(nowMs, nowMs, Long.MAX_VALUE, Long.MAX_VALUE, false);
    }
}
