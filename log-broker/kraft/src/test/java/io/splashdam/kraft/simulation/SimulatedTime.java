package io.splashdam.kraft.simulation;

import io.splashdam.broker.simulation.cluster.SimulatedProcess;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.ExpirationService;

/** Gives Kafka's classes the clock and the timers of a simulated process. */
record SimulatedTime(SimulatedProcess process) implements Time, ExpirationService {
    private static final long START_WALL_MS = 1_700_000_000_000L;

    @Override
    public long milliseconds() {
        return START_WALL_MS + process.nowMs();
    }

    @Override
    public long nanoseconds() {
        return TimeUnit.MILLISECONDS.toNanos(process.nowMs());
    }

    @Override
    public void sleep(long durationMs) {
        throw new AssertionError("Expected nothing to sleep in a simulation");
    }

    @Override
    public <T> CompletableFuture<T> failAfter(long timeoutMs) {
        CompletableFuture<T> future = new CompletableFuture<>();
        process.after(timeoutMs, () -> future.completeExceptionally(new TimeoutException()));
        return future;
    }
}
