package io.splashdam.broker.ring;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Implements a ring without threads: an append is written, flushed and acknowledged on the caller's thread before
 * {@code tryAppend} returns. With {@link #manual} the caller decides when each stage runs, so that a simulation can
 * interleave them.
 *
 * <p>Methods are synchronized, so several threads can use the ring one after the other. A callback may call the ring
 * again; that call runs after the current stage has finished.
 */
public final class InlineRing implements Ring {
    private final LogDirectory directory;
    private final InstantSource clock;
    private final WaitingRequests requests = new WaitingRequests(() -> {});
    private final ByteBudget budget;
    private final AppendStage append;
    private final FlushStage flush;
    private final FlushQueue flushQueue;
    private final boolean isManual;
    private final Deque<Runnable> calls = new ArrayDeque<>();
    private boolean isInStage;
    private boolean closed;

    private InlineRing(LogDirectory directory, RingLimits limits, InstantSource clock, boolean isManual) {
        this.directory = directory;
        this.clock = clock;
        this.isManual = isManual;
        budget = new ByteBudget(limits.maxBytes(), requests);
        flushQueue = new FlushQueue(Long.MAX_VALUE);
        append = new AppendStage(directory, flushQueue::put, budget, clock, limits.gatherMaxBytes());
        flush = new FlushStage(directory, flushQueue, this::freeJournalSpace);
    }

    /** Creates a ring that finishes each call before it returns. */
    public static InlineRing immediate(LogDirectory directory, RingLimits limits, InstantSource clock) {
        return new InlineRing(directory, limits, clock, false);
    }

    /**
     * Creates a ring that writes and flushes only when {@link #stepAppend}, {@link #stepFlush} and {@link
     * #stepCheckpoint} are called.
     */
    public static InlineRing manual(LogDirectory directory, RingLimits limits, InstantSource clock) {
        return new InlineRing(directory, limits, clock, true);
    }

    @Override
    public synchronized boolean tryAppend(
            Partition partition, ByteBuffer batches, AppendRule rule, AppendCallback reply) {
        if (closed) {
            reply.onRejected(ErrorCode.BROKER_NOT_AVAILABLE, DisruptorRing.STOPPED);
            return true;
        }
        if (!budget.tryReserve(batches.remaining())) {
            return false;
        }
        call(() -> append.append(partition, batches, rule, reply));
        return true;
    }

    @Override
    public synchronized boolean tryAppendGroup(AtomicGroup group, AtomicGroupCallback reply) {
        if (closed) {
            reply.onRejected(ErrorCode.BROKER_NOT_AVAILABLE, DisruptorRing.STOPPED);
            return true;
        }
        int bytes = group.bytes();
        if (!budget.tryReserve(bytes)) {
            return false;
        }
        call(() -> append.appendGroup(group, bytes, reply));
        return true;
    }

    @Override
    public synchronized boolean tryRun(AppendTask task) {
        if (closed) {
            task.onFlushed();
            return true;
        }
        call(() -> append.run(task));
        return true;
    }

    @Override
    public synchronized void runAndWait(LongConsumer task) {
        if (isInStage) {
            throw new IllegalStateException("Expected to wait for the ring outside of its callbacks");
        }
        run(task::accept);
        drain();
    }

    private void drain() {
        do {
            stepAppend();
        } while (stepFlush() > 0);
    }

    private void call(Runnable stageCall) {
        calls.add(stageCall);
        runPending();
    }

    /**
     * Runs the queued calls and offers waiting requests again. The immediate ring also writes and flushes, until
     * nothing is left to do.
     */
    private void runPending() {
        if (isInStage) {
            return;
        }
        isInStage = true;
        try {
            int flushed = 0;
            while (!calls.isEmpty() || flushed > 0 || requests.isDue()) {
                runCalls();
                flushed = 0;
                if (!isManual) {
                    append.finishGathering();
                    flushed = flush.doWork();
                }
                requests.offerAgain();
            }
        } finally {
            isInStage = false;
        }
    }

    private void runCalls() {
        Runnable next = calls.poll();
        while (next != null) {
            next.run();
            next = calls.poll();
        }
    }

    /** Writes the accumulated appends. */
    public synchronized void stepAppend() {
        step(() -> {
            append.finishGathering();
            return 0;
        });
    }

    /** Flushes and acknowledges the written groups. Returns their number. */
    public synchronized int stepFlush() {
        return step(flush::doWork);
    }

    /** Runs one round of the checkpointer, unless the data directory has failed. Returns the amount of work done. */
    public synchronized int stepCheckpoint() throws IOException {
        return directory.isFailed() ? 0 : directory.checkpointer().doWork(clock.millis());
    }

    private interface RingAction {
        int run();
    }

    private int step(RingAction step) {
        isInStage = true;
        try {
            return step.run();
        } finally {
            isInStage = false;
            runPending();
        }
    }

    private void freeJournalSpace(List<WrittenBatches> entry) throws IOException {
        while (!directory.journal().hasSpaceFor(entry)) {
            if (directory.isFailed() || directory.checkpointer().doWork(clock.millis()) == 0) {
                throw new IOException(
                        "The journal is full and a checkpoint cannot free space: " + directory.failureReason());
            }
        }
    }

    @Override
    public synchronized boolean trySubmit(BooleanSupplier request) {
        return requests.trySubmit(request);
    }

    @Override
    public synchronized void submit(BooleanSupplier request) {
        requests.submit(request);
        runPending();
    }

    /** Returns the current usage. The numbers of slots are 0, because this ring has none. */
    @Override
    public RingUsage usage() {
        return new RingUsage(
                0,
                0,
                budget.maxBytes(),
                budget.usedBytes(),
                requests.added(),
                flushQueue.maxBytes(),
                flushQueue.bytes(),
                flushQueue.groups());
    }

    @Override
    public synchronized void close() {
        drain();
        closed = true;
        requests.close();
    }
}
