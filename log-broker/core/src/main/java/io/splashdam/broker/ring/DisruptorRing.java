package io.splashdam.broker.ring;

import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.dsl.Disruptor;
import com.lmax.disruptor.dsl.ProducerType;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.RepeatLog;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Implements the ring for production with the LMAX Disruptor. Any thread publishes, the append thread is the only event
 * handler, and a bounded queue connects it to the flush thread.
 *
 * <p>Publishing never blocks: the methods return false when the ring is full, so they are safe to call on an event
 * loop.
 */
public final class DisruptorRing implements Ring {
    private static final RepeatLog log = RepeatLog.of(DisruptorRing.class);

    static final String STOPPED = "The broker is stopping.";

    private static final long BACKLOG_POLL_NS = 1_000_000;

    private final LogDirectory directory;
    private final WaitingRequests requests;
    private final ByteBudget budget;
    private final ParkingWaitStrategy parking;
    private final Disruptor<Slot> disruptor;
    private final RingBuffer<Slot> slots;
    private final FlushQueue flushQueue;
    private final FlushStage flush;
    private final long inlineFlushMaxBytes;
    private final Progress appendProgress = new Progress();
    private final Progress flushProgress = new Progress();
    private final Thread flushThread;
    private final CheckpointLoop checkpoints;
    private final CountDownLatch appenderRuns = new CountDownLatch(1);
    private final CountDownLatch appenderEnded = new CountDownLatch(1);
    private volatile boolean closed;

    private DisruptorRing(LogDirectory directory, RingLimits limits, InstantSource clock) {
        this.directory = directory;
        requests = new WaitingRequests(this::wakeAppender);
        budget = new ByteBudget(limits.maxBytes(), requests);
        parking = new ParkingWaitStrategy(requests);
        flushQueue = new FlushQueue(limits.flushQueueMaxBytes());
        checkpoints = new CheckpointLoop(directory, clock, limits.checkpointIntervalMs());
        flush = new FlushStage(directory, flushQueue, checkpoints);
        inlineFlushMaxBytes = limits.inlineFlushMaxBytes();
        AppendStage append = new AppendStage(directory, this::flushOrEnqueue, budget, clock, limits.gatherMaxBytes());
        disruptor = new Disruptor<>(
                Slot::new,
                limits.slots(),
                task -> appendProgress.newThread("splashdam-append", false, task),
                ProducerType.MULTI,
                parking);
        disruptor.setDefaultExceptionHandler(new UnexpectedErrorHandler(directory));
        disruptor.handleEventsWith(new Appender(append, appenderRuns, appenderEnded));
        flushThread = flushProgress.newThread("splashdam-flush", false, this::flushUntilClosed);
        slots = disruptor.getRingBuffer();
    }

    /** Starts the threads of the ring and returns when it accepts appends. */
    public static DisruptorRing start(LogDirectory directory, RingLimits limits, InstantSource clock) {
        DisruptorRing ring = new DisruptorRing(directory, limits, clock);
        try {
            ring.checkpoints.start();
            ring.flushThread.start();
            ring.disruptor.start();
        } catch (OutOfMemoryError e) {
            // The process cannot create more threads. Stop those that run, or they would keep the process alive.
            ring.flushQueue.close();
            ring.checkpoints.close();
            throw e;
        }
        // The shutdown of the Disruptor does not wait for a handler that has not started, so requests in the ring would
        // never be answered.
        awaitQuietly(ring.appenderRuns);
        return ring;
    }

    /** The event handler on the append thread. */
    private record Appender(AppendStage stage, CountDownLatch runs, CountDownLatch ended)
            implements EventHandler<Slot> {
        @Override
        public void onStart() {
            runs.countDown();
        }

        @Override
        public void onShutdown() {
            ended.countDown();
        }

        @Override
        public void onEvent(Slot slot, long sequence, boolean endOfBatch) {
            Progress.advance();
            slot.dispatchTo(stage);
            if (endOfBatch) {
                stage.finishGathering();
            }
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Passes a written group on. If the group is small and the flush thread is idle, the append thread flushes it here,
     * which saves waking the other thread; new requests accumulate in the ring meanwhile. A large group goes to the
     * flush thread, so that the next one can be written while it is forced. See "Forces of single records" in
     * docs/internals/performance-notes.md.
     */
    private void flushOrEnqueue(AppendGroup group) {
        if (group.bytes() <= inlineFlushMaxBytes && flushQueue.isFlushThreadIdle()) {
            flush.flush(group);
            checkpoints.onWritten();
        } else {
            flushQueue.put(group);
        }
    }

    private void flushUntilClosed() {
        boolean shouldContinue = true;
        while (shouldContinue) {
            try {
                shouldContinue = flushNext();
            } catch (RuntimeException | Error e) {
                // The thread must survive any error, or later appends would never be answered.
                directory.fail(e);
                log.error("Unexpected error on the flush thread", e);
            }
        }
    }

    /** Flushes the groups in the queue. Returns false when the queue is closed and empty. */
    private boolean flushNext() {
        if (!flushQueue.await()) {
            return false;
        }
        Progress.advance();
        if (flush.doWork() > 0) {
            checkpoints.onWritten();
        }
        return true;
    }

    @Override
    public boolean tryAppend(Partition partition, ByteBuffer batches, AppendRule rule, AppendCallback reply) {
        if (closed) {
            reply.onRejected(ErrorCode.BROKER_NOT_AVAILABLE, STOPPED);
            return true;
        }
        int bytes = batches.remaining();
        if (!budget.tryReserve(bytes)) {
            return false;
        }
        boolean taken = slots.tryPublishEvent(Slot::append, partition, batches, new Slot.CallbackAndRule(reply, rule));
        return taken || releaseRejected(bytes);
    }

    @Override
    public boolean tryAppendGroup(AtomicGroup group, AtomicGroupCallback reply) {
        if (closed) {
            reply.onRejected(ErrorCode.BROKER_NOT_AVAILABLE, STOPPED);
            return true;
        }
        int bytes = group.bytes();
        if (!budget.tryReserve(bytes)) {
            return false;
        }
        boolean taken = slots.tryPublishEvent(Slot::group, group, reply, bytes);
        return taken || releaseRejected(bytes);
    }

    private boolean releaseRejected(int bytes) {
        budget.release(bytes);
        return false;
    }

    @Override
    public boolean tryRun(AppendTask task) {
        if (closed) {
            task.onFlushed();
            return true;
        }
        return slots.tryPublishEvent(Slot::task, task);
    }

    @Override
    public boolean trySubmit(BooleanSupplier request) {
        return requests.trySubmit(request);
    }

    @Override
    public void submit(BooleanSupplier request) {
        requests.submit(request);
    }

    private void wakeAppender() {
        parking.signalAllWhenBlocking();
    }

    @Override
    public RingUsage usage() {
        return new RingUsage(
                slots.getBufferSize(),
                slots.getBufferSize() - slots.remainingCapacity(),
                budget.maxBytes(),
                budget.usedBytes(),
                requests.added(),
                flushQueue.maxBytes(),
                flushQueue.bytes(),
                flushQueue.groups());
    }

    @Override
    public List<Progress> threads() {
        return List.of(appendProgress, flushProgress, checkpoints.progress());
    }

    @Override
    public void close() {
        closed = true;
        checkpoints.beginShutdown();
        // The Disruptor would spin for as long as the disk hangs.
        while (slots.remainingCapacity() < slots.getBufferSize() && appenderEnded.getCount() > 0) {
            LockSupport.parkNanos(BACKLOG_POLL_NS);
        }
        disruptor.shutdown();
        // The append thread may still be offering waiting requests.
        awaitQuietly(appenderEnded);
        requests.close();
        flushQueue.close();
        joinQuietly(flushThread);
        checkpoints.close();
    }

    private static void joinQuietly(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Handles exceptions that leave the append stage. The stage itself has rejected the pending appends by then. The
     * default handler of the Disruptor would end the append thread.
     */
    private record UnexpectedErrorHandler(LogDirectory directory) implements ExceptionHandler<Slot> {
        @Override
        public void handleEventException(Throwable e, long sequence, Slot slot) {
            directory.fail(e);
            log.error("Unexpected error on the append thread", e);
        }

        @Override
        public void handleOnStartException(Throwable e) {
            log.error("The append thread could not start", e);
        }

        @Override
        public void handleOnShutdownException(Throwable e) {
            log.error("The append thread did not stop cleanly", e);
        }
    }
}
