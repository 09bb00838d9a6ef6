package io.splashdam.broker.ring;

import com.lmax.disruptor.AlertException;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.WaitStrategy;
import io.splashdam.broker.supervision.Progress;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A Disruptor wait strategy that parks the event handler when the ring is empty. A publisher unparks the thread only if
 * it is parked, so publishing to a busy ring costs one memory fence, and an idle ring uses no CPU. The Disruptor's own
 * {@code BlockingWaitStrategy} takes a lock at every publish (WaitStrategyBenchmark).
 *
 * <p>The event handler's thread also offers the requests that wait for space: after each batch of events, and when it
 * is woken up for this. Supports only one event handler.
 */
final class ParkingWaitStrategy implements WaitStrategy {
    private final WaitingRequests requests;
    private volatile @Nullable Thread parkedThread;

    ParkingWaitStrategy(WaitingRequests requests) {
        this.requests = requests;
    }

    @Override
    public long waitFor(long sequence, Sequence cursor, Sequence dependent, SequenceBarrier barrier)
            throws AlertException {
        // The slots of the previous batch are free now.
        requests.offerAgain();
        long available = dependent.get();
        while (available < sequence) {
            barrier.checkAlert();
            parkedThread = Thread.currentThread();
            VarHandle.fullFence();
            if (dependent.get() < sequence && !requests.isDue() && !barrier.isAlerted()) {
                Progress.idle();
                LockSupport.park(this);
                Progress.advance();
            }
            parkedThread = null;
            requests.offerAgain();
            available = dependent.get();
        }
        return available;
    }

    /** Wakes the event handler's thread up if it is parked. */
    @Override
    public void signalAllWhenBlocking() {
        // What the caller has written must be visible before the field is read. Otherwise a wake-up could be lost.
        VarHandle.fullFence();
        Thread thread = parkedThread;
        if (thread != null) {
            LockSupport.unpark(thread);
        }
    }
}
