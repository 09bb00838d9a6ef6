package io.splashdam.broker.partition;

import io.splashdam.broker.replication.InSyncReplicas;
import io.splashdam.broker.replication.IsrChannel;
import java.util.function.LongSupplier;

/**
 * Holds what all leaders of a broker share.
 *
 * @param controller receives changes of the in-sync replicas
 * @param brokers looks up the registrations of followers
 * @param clockMs a monotonic clock
 * @param maxLagMs {@code replica.lag.time.max.ms}
 * @param backpressure slows producers to the rate of the followers
 */
public record LeaderServices(
        IsrChannel controller,
        InSyncReplicas.Brokers brokers,
        LongSupplier clockMs,
        long maxLagMs,
        Backpressure backpressure) {}
