package io.splashdam.broker.replica;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.ReplicaSettings;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.replication.ReplicationThrottle;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the replication throttles of a broker (KIP-73). Thread-safe.
 *
 * @param leader limits what the broker sends to followers
 * @param follower limits what it fetches from leaders
 */
record Throttles(ReplicationThrottle leader, ReplicationThrottle follower) {
    /** Creates throttles whose rates follow the dynamic settings. */
    static Throttles of(DynamicBrokerConfig config, LongSupplier clockMs) {
        Throttles throttles = new Throttles(new ReplicationThrottle(clockMs), new ReplicationThrottle(clockMs));
        throttles.configure(config.current());
        config.addListener(throttles::configure);
        return throttles;
    }

    private void configure(BrokerConfig config) {
        leader.setRate(config.replication().leaderBytesPerSecond());
        follower.setRate(config.replication().followerBytesPerSecond());
    }

    /** Returns the throttle that applies to a replica in its role, or null if there is none. */
    @Nullable
    ReplicationThrottle select(Partition replica, ReplicaSettings settings) {
        if (replica.isLeader()) {
            return settings.isLeaderThrottled().test(replica.number()) ? leader : null;
        }
        return settings.isFollowerThrottled().test(replica.number()) ? follower : null;
    }
}
