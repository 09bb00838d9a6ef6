package io.splashdam.server.api.record;

import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.replication.ReplicationThrottle;

/** Applies the leader's replication throttle to one read of a follower's Fetch request (KIP-73). Not thread-safe. */
final class FetchThrottle {
    private static final int NOT_ASKED = -1;

    private final int replicaId;
    private int leftBytes = NOT_ASKED;
    private long delayMs = Long.MAX_VALUE;

    FetchThrottle(int replicaId) {
        this.replicaId = replicaId;
    }

    /** Starts another read of the request. */
    void reset() {
        leftBytes = NOT_ASKED;
        delayMs = Long.MAX_VALUE;
    }

    /** Returns whether the follower may only get the records of a partition that the throttle allows. */
    boolean isLimited(Partition leader, long fetchOffset) {
        Leadership leadership = leader.leadership();
        return leader.throttle() != null && leadership != null && !leadership.isInSync(replicaId, fetchOffset);
    }

    /** Returns how many bytes are left for a partition that {@link #isLimited}. */
    int leftBytes(Partition leader) {
        ReplicationThrottle throttle = leader.throttle();
        if (leftBytes == NOT_ASKED && throttle != null) {
            leftBytes = throttle.grant(replicaId);
            if (leftBytes == 0) {
                delayMs = throttle.delayMs(replicaId);
            }
        }
        return Math.max(0, leftBytes);
    }

    void onRead(int bytes) {
        leftBytes = Math.max(0, leftBytes - bytes);
    }

    /** Returns the time until withheld records may be sent, or {@code Long.MAX_VALUE} if there are none. */
    long delayMs() {
        return delayMs;
    }

    /** Counts the records of a response, also for a follower that is in sync. */
    void onSent(Partition leader, long fetchOffset, int bytes) {
        ReplicationThrottle throttle = leader.throttle();
        if (throttle != null && bytes > 0) {
            throttle.record(bytes, !isLimited(leader, fetchOffset));
        }
    }
}
