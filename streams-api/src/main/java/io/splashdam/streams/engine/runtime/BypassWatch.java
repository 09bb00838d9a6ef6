package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the repartition topics have grown during a bypass. A former member can still write to them until its commit is
 * refused. All who wait for the committed offsets to reach the ends would then wait until the bypass ends.
 *
 * <p>Owned by the stream thread. The ends are read in the background.
 */
final class BypassWatch {
    private static final long POLL_MS = 1_000;

    private final LogClient logClient;
    private final Supplier<Map<TopicPartition, Long>> offsets;
    private @Nullable Executor background;
    private CompletableFuture<Boolean> request = CompletableFuture.completedFuture(false);
    private long requestedMs;

    /** @param offsets returns the offsets of the bypassed partitions */
    BypassWatch(LogClient logClient, Supplier<Map<TopicPartition, Long>> offsets) {
        this.logClient = logClient;
        this.offsets = offsets;
    }

    /** Without this call, no ends are read. */
    void attach(Executor reader) {
        background = reader;
    }

    /** Returns true if a partition has grown, and starts the next request otherwise if it is due. */
    boolean poll(long nowMs) {
        if (background == null || !request.isDone()) {
            return false;
        }
        boolean hasGrown = request.join();
        if (!hasGrown && Math.abs(nowMs - requestedMs) >= POLL_MS) {
            requestedMs = nowMs;
            Map<TopicPartition, Long> drained = offsets.get();
            request = CompletableFuture.supplyAsync(() -> hasGrown(drained), background);
        }
        return hasGrown;
    }

    private boolean hasGrown(Map<TopicPartition, Long> drained) {
        try {
            return !drained.isEmpty()
                    && logClient.logEndOffsets(drained.keySet()).entrySet().stream()
                            .anyMatch(end -> end.getValue() > drained.getOrDefault(end.getKey(), 0L));
        } catch (LogAccessFailure e) {
            // The next request tries again. If the cause lasts, the consumer or a commit reports it.
            return false;
        }
    }
}
