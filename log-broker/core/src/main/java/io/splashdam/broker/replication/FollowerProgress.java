package io.splashdam.broker.replication;

/** What a leader has learned about one follower from its fetch requests in the current leader epoch. */
final class FollowerProgress {
    static final long UNKNOWN = -1;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private long brokerEpoch = UNKNOWN;
    private long startOffset = UNKNOWN;
    private long endOffset = UNKNOWN;
    private long caughtUpMs;
    private long fetchedMs = NEVER;
    private long previouslyFetchedMs = NEVER;
    private long highestOffset = UNKNOWN;
    private long advancedMs = NEVER;

    /** The leader's end offset at {@link #targetMs}. It is replaced only when the follower has reached it. */
    private long targetOffset = UNKNOWN;

    private long targetMs = NEVER;

    /** An in-sync replica gets the full lag time for its first fetch. */
    FollowerProgress(boolean isInSync, long nowMs) {
        caughtUpMs = isInSync ? nowMs : NEVER;
    }

    /**
     * Notes a fetch. Under constant load a follower never reaches the leader's end. It therefore also counts as caught up
     * at the time of an earlier fetch, if it now has everything that the leader had then. Kafka only considers the
     * previous fetch, so a follower that is always two fetches behind never counts as caught up there.
     */
    void onFetch(FollowerFetch fetch, long leaderEnd, long nowMs) {
        if (fetch.offset() >= leaderEnd) {
            caughtUpMs = nowMs;
        }
        if (fetch.offset() >= targetOffset) {
            caughtUpMs = Math.max(caughtUpMs, targetMs);
            targetOffset = leaderEnd;
            targetMs = nowMs;
        }
        if (fetch.offset() > highestOffset) {
            advancedMs = highestOffset == UNKNOWN ? NEVER : nowMs;
            highestOffset = fetch.offset();
        }
        brokerEpoch = fetch.brokerEpoch();
        startOffset = fetch.logStartOffset();
        endOffset = fetch.offset();
        previouslyFetchedMs = fetchedMs;
        fetchedMs = nowMs;
    }

    /** Gives a follower that joins the ISR the full lag time. It could otherwise be removed again at once. */
    void onJoining() {
        caughtUpMs = fetchedMs;
    }

    /** Returns whether the follower has got further than ever before, at or after the given time. */
    boolean hasAdvancedSince(long timeMs) {
        return advancedMs >= timeMs;
    }

    /** Returns whether the follower has had all of the leader's records at or after the given time. */
    boolean hasCaughtUpSince(long timeMs, long leaderEnd) {
        return endOffset == leaderEnd || caughtUpMs >= timeMs;
    }

    /** The last fetch may have waited in a socket buffer for any time, but it was sent after the previous one arrived. */
    boolean hasSentFetchSince(long timeMs) {
        return previouslyFetchedMs >= timeMs;
    }

    long fetchedMs() {
        return fetchedMs;
    }

    long brokerEpoch() {
        return brokerEpoch;
    }

    long startOffset() {
        return startOffset;
    }

    long endOffset() {
        return endOffset;
    }
}
