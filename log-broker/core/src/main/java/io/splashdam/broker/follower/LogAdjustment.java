package io.splashdam.broker.follower;

import io.splashdam.broker.log.LogCheckpoint;
import io.splashdam.broker.partition.Partition;
import java.io.IOException;

/**
 * Describes how a follower must change its log before it can fetch again.
 *
 * @param partition the replica, which is no longer being fetched
 * @param kind what happens to the existing records
 * @param offset the new log end offset
 * @param minFetchOffset the lowest offset to fetch from afterwards, because the leader has no records before it,
 *     or 0. The replica then continues a copy from the start of the leader's log
 */
public record LogAdjustment(Partition partition, Kind kind, long offset, long minFetchOffset) {
    /** Specifies what happens to the existing records. */
    public enum Kind {
        /** Records from the offset on are removed. */
        TRUNCATE,
        /** Records from the offset on are removed although they are committed, with the transactions that are open there. */
        REWIND,
        /** All records are removed. */
        RESTART,
        /** All records are kept, and a gap follows them. */
        SKIP,
        /** The segments from the first damaged one on are set aside. The offset is that of the damage. */
        SET_ASIDE
    }

    /** Returns the change with its final offset. Must be called before {@link #plan}, and without holding a lock. */
    public LogAdjustment resolve() {
        return kind == Kind.REWIND
                ? new LogAdjustment(
                        partition, kind, partition.log().truncator().offsetBetweenTransactions(offset), minFetchOffset)
                : this;
    }

    /** Prepares the change for the checkpointer. */
    public LogCheckpoint.Truncation plan() throws IOException {
        return switch (kind) {
            case TRUNCATE, REWIND -> partition.log().truncator().planTruncation(offset);
            case RESTART -> partition.log().truncator().planRestart(offset);
            case SKIP -> partition.log().truncator().planSkip(offset);
            case SET_ASIDE -> partition.log().truncator().planSetAside();
        };
    }
}
