package io.splashdam.streams.engine.runtime;

import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Creates the latches with which other threads wait until a {@link StreamThread} has reached a certain point.
 *
 * <p>Any thread may call the methods. The conditions are tested on the stream thread.
 */
public final class ThreadLatches {
    private final ThreadRequests requests;
    private final WaitingResultsCounter waitingResults;
    private final Runnable wakeup;

    ThreadLatches(ThreadRequests requests, WaitingResultsCounter waitingResults, Runnable wakeup) {
        this.requests = requests;
        this.waitingResults = waitingResults;
        this.wakeup = wakeup;
    }

    /**
     * Returns a latch that opens when the tasks have followed the present time of their writers, and have committed the
     * results.
     */
    public CountDownLatch followWriters() {
        return await(current -> current.dispatcher().checkTime(() -> true));
    }

    /** Returns a latch that opens when the records that have arrived by now no longer delay output. */
    public CountDownLatch followWaits() {
        return await(current -> current.dispatcher().checkWaits());
    }

    /** Ends the waits of the inputs, and then returns a latch like {@link #followWriters}. */
    public CountDownLatch endWaits() {
        return await(current -> current.inputEnd().endWaits());
    }

    /** Returns a latch that opens when the thread has noticed a {@link StreamThread#pause}. */
    public CountDownLatch followPause() {
        return await(current -> current.dispatcher()::isPaused);
    }

    /** Returns such a latch for the dead letters that have been replayed until now. */
    public CountDownLatch followReplays() {
        return await(TaskEngine::checkReplays);
    }

    /** Returns a latch that opens when the tasks have counted their waiting results. */
    public CountDownLatch countWaitingResults() {
        CountDownLatch counted = new CountDownLatch(1);
        // The caller need not wait for the commit, which a rebalance can delay.
        await(current -> {
            waitingResults.count(current);
            counted.countDown();
            return () -> true;
        });
        return counted;
    }

    private CountDownLatch await(Function<TaskEngine, BooleanSupplier> check) {
        CountDownLatch done = requests.commitWhen(check);
        wakeup.run();
        return done;
    }
}
