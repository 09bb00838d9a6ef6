package io.splashdam.streams.engine.runtime;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the requests of other threads to a {@link StreamThread}, which runs them between two iterations of its loop.
 * Requests outlive the engine of the thread.
 *
 * <p>Any thread may add or reject a request. Only the stream thread calls {@link #onNewEngine} and {@link #run}.
 */
final class ThreadRequests {
    /**
     * Large caches are written in steps of about this size, because no records are processed meanwhile
     * (docs/internals/design/stores.md).
     */
    private static final long WRITE_STEP_BYTES = 8L << 20;

    /** Between two steps, the thread catches up with its input for this long. */
    private static final long WRITE_STEP_GAP_MS = 200;

    private final InstantSource clock;
    private final Queue<Awaited> awaited = new ConcurrentLinkedQueue<>();

    /** The requests that the present engine works on, and its tests for them. */
    private final Map<Awaited, BooleanSupplier> checks = new HashMap<>();

    /** Not null while a flush of the stores is requested. */
    private volatile @Nullable Executor storeFlusher;

    private volatile @Nullable EndInputRequest endInputRequest;
    private long writeStepEndedMs;

    /** When the thread has last begun to work on a request. */
    private long requestedMs;

    /** A request to commit as soon as a test, which this thread creates, becomes true. */
    private record Awaited(Function<TaskEngine, BooleanSupplier> check, CountDownLatch done) {}

    /** A request for {@link InputEnd#endInput}. It is repeated if its commit fails. */
    private record EndInputRequest(Predicate<TaskEngine> step, CompletableFuture<Boolean> done) {}

    ThreadRequests(InstantSource clock) {
        this.clock = clock;
    }

    /** See {@link StreamThread#flushStores}. */
    void flushStores(Executor flusher) {
        storeFlusher = flusher;
    }

    /** See {@link StreamThread#endInput}. */
    CompletableFuture<Boolean> endInput(Predicate<TaskEngine> step) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        endInputRequest = new EndInputRequest(step, done);
        return done;
    }

    void rejectEndInput() {
        EndInputRequest end = endInputRequest;
        if (end != null) {
            end.done().complete(false);
        }
    }

    /** Returns a latch that opens when the test has become true, and the thread has committed. */
    CountDownLatch commitWhen(Function<TaskEngine, BooleanSupplier> check) {
        var request = new Awaited(check, new CountDownLatch(1));
        awaited.add(request);
        return request.done();
    }

    void onNewEngine() {
        checks.clear();
    }

    /**
     * Returns how long the next poll may wait. A test may need further iterations of the loop, which no record causes. The
     * wait grows, because a request can also remain for seconds.
     */
    long maxWaitMs() {
        return checks.isEmpty() ? Long.MAX_VALUE : 1 + Math.abs(clock.millis() - requestedMs) / 4;
    }

    /** Runs the requests that are possible now. */
    void run(ThreadTasks tasks, boolean isRunningAllTasks, BooleanSupplier isPaused) {
        writeStoresIfRequested(tasks);
        if (isRunningAllTasks) {
            endInputIfRequested(tasks);
        }
        commitIfAwaited(tasks, isPaused);
    }

    private void writeStoresIfRequested(ThreadTasks tasks) {
        Executor flusher = storeFlusher;
        if (flusher == null || !tasks.canCommit() || Math.abs(clock.millis() - writeStepEndedMs) < WRITE_STEP_GAP_MS) {
            return;
        }
        TaskEngine engine = tasks.engine();
        if (engine.writeStores(WRITE_STEP_BYTES)) {
            storeFlusher = null;
            flusher.execute(engine::flushStores);
        } else {
            writeStepEndedMs = clock.millis();
        }
    }

    private void endInputIfRequested(ThreadTasks tasks) {
        EndInputRequest request = endInputRequest;
        if (request != null && !tasks.isStandby() && tasks.canCommit()) {
            boolean hasChanged = request.step().test(tasks.engine());
            if (!tasks.engine().inputEnd().isEndUnfinished()) {
                endInputRequest = null;
                request.done().complete(hasChanged);
            }
        }
    }

    private void commitIfAwaited(ThreadTasks tasks, BooleanSupplier isPaused) {
        TaskEngine engine = tasks.engine();
        for (Awaited request : awaited) {
            requestedMs = checks.containsKey(request) ? requestedMs : clock.millis();
            if (checks.computeIfAbsent(request, any -> request.check().apply(engine))
                            .getAsBoolean()
                    && tasks.canCommit()) {
                if (!isPaused.getAsBoolean()) {
                    engine.punctuate(clock.millis());
                    engine.commitIfNeeded();
                }
                awaited.remove(request);
                checks.remove(request);
                request.done().countDown();
            }
        }
    }
}
