package io.splashdam.broker.compaction;

/**
 * Decides which tombstones and transaction markers one cleaning may remove.
 *
 * @param earliestNowMs the earliest that the current time can be; delete horizons up to it have passed
 * @param latestNowMs the latest that the current time can be; new delete horizons are counted from it
 * @param keptFrom all from this offset on are kept, because another replica may need them (ADR 77)
 */
public record Expiry(long earliestNowMs, long latestNowMs, long keptFrom) {
    /** Returns the rule for a log without other replicas and with a reliable clock. */
    public static Expiry at(long nowMs) {
        return new Expiry(nowMs, nowMs, Long.MAX_VALUE);
    }
}
