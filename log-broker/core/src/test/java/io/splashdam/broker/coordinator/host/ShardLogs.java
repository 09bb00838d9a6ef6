package io.splashdam.broker.coordinator.host;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.ShardLog;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.ring.Ring;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** Gives simulations access to the log of a coordinator's internal topic without a broker. */
public final class ShardLogs {
    private ShardLogs() {}

    /** Returns the log of an internal topic that already exists. */
    public static ShardLog of(IntFunction<Partition> partitions, Ring ring, InstantSource clock) {
        return new InternalTopicLog(
                partitions::apply, ring, clock, () -> CompletableFuture.completedFuture(ErrorCode.NONE));
    }
}
