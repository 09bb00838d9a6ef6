package io.splashdam.broker.ring;

import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Progress.Trait;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;

/**
 * Runs the checkpointer on its own thread, which forces segments in the background so that journal space can be reused.
 * A round starts once per interval while there is work, and immediately when the journal fills up. Without work the
 * thread sleeps.
 *
 * <p>Methods are synchronized because the flush thread waits here for journal space. This is rare and takes long, so
 * the cost of the lock does not matter.
 */
final class CheckpointLoop implements FlushStage.JournalSpace, AutoCloseable {
    private static final RepeatLog log = RepeatLog.of(CheckpointLoop.class);

    private final LogDirectory directory;
    private final InstantSource clock;
    private final long intervalMs;
    private final Progress progress = new Progress(Trait.LONG_STEPS);
    private final Thread thread = progress.newThread("splashdam-checkpoint", false, this::run);
    private volatile boolean hasWork;
    private volatile boolean isUrgent;
    /**
     * The newest journal file at the start of the last round. Each journal file triggers at most one immediate round
     * when it fills up, because further rounds could not free more space.
     */
    private volatile long handledFile = -1;

    private volatile boolean isStopping;
    private boolean closed;

    CheckpointLoop(LogDirectory directory, InstantSource clock, long intervalMs) {
        this.directory = directory;
        this.clock = clock;
        this.intervalMs = intervalMs;
    }

    void start() {
        directory.writeOutage().onBegin(this::onWritesRejected);
        // The first round creates the reserve file.
        hasWork = true;
        thread.start();
    }

    Progress progress() {
        return progress;
    }

    /** Wakes the checkpointer, which checks whether the disk accepts writes again. */
    private synchronized void onWritesRejected() {
        hasWork = true;
        notifyAll();
    }

    /**
     * Called on the flush thread after each write. The fields are read without the lock first: a stale value costs at
     * most one unnecessary synchronization.
     */
    void onWritten() {
        boolean isNewlyFilling = !isUrgent
                && directory.journal().startedFiles() > handledFile
                && directory.journal().isFilling();
        if (!hasWork || isNewlyFilling) {
            synchronized (this) {
                hasWork = true;
                isUrgent |= isNewlyFilling;
                notifyAll();
            }
        }
    }

    @Override
    public void await(List<WrittenBatches> entry) throws IOException {
        while (!directory.journal().hasSpaceFor(entry)) {
            if (directory.isFailed()) {
                throw new IOException(
                        "The journal is full, and the data directory has failed: " + directory.failureReason());
            }
            if (isStopping && directory.journal().isShortOfSpace()) {
                throw new IOException("The disk has no space left for the journal, and the broker is stopping");
            }
            waitForCheckpoint();
        }
    }

    /** Makes {@link #await} fail instead of waiting while the disk is full. Called at shutdown. */
    void beginShutdown() {
        isStopping = true;
    }

    private synchronized void waitForCheckpoint() {
        // An immediate round does not help while the disk is full.
        isUrgent = !directory.journal().isShortOfSpace();
        notifyAll();
        waitMs(intervalMs);
    }

    private void run() {
        boolean shouldContinue = true;
        while (shouldContinue) {
            try {
                shouldContinue = runNext();
            } catch (RuntimeException | Error e) {
                // The thread must survive any error, because the flush thread may be waiting for it.
                directory.fail(e);
                log.error("Unexpected error in a checkpoint", e);
            }
            wakeWaiting();
        }
    }

    /** Runs the next round. Returns false when the ring has been closed. */
    private boolean runNext() {
        Progress.advance();
        // Called without the lock of this object, because threads that hold the checkpointer's lock may need it.
        boolean isIdle = directory.isFailed() || directory.checkpointer().isIdle();
        if (!awaitWork(isIdle)) {
            return false;
        }
        try {
            if (!directory.isFailed()) {
                directory.writeOutage().makeReserve();
                directory.checkpointer().doWork(clock.millis());
            }
            if (!directory.checkpointer().isIdle()) {
                // Work that is not due yet remains: a log with durability=os, or a file to delete. The next round runs
                // after the interval even if the journal is full, because an immediate one could not do more.
                hasWork = true;
            }
        } catch (IOException e) {
            // Nothing is lost: the journal keeps its entries until a checkpoint succeeds.
            directory.writeOutage().begin("the checkpoint", e);
        }
        return true;
    }

    /**
     * Waits until the next round is due. Waits without a time limit only if the checkpointer has no work for later
     * either. Returns false when the ring has been closed.
     */
    private synchronized boolean awaitWork(boolean isIdle) {
        while (isIdle && !hasWork && !isUrgent && !closed) {
            waitMs(0);
        }
        long deadlineNs = System.nanoTime() + intervalMs * 1_000_000;
        long leftMs = intervalMs;
        while (leftMs > 0 && !isUrgent && !closed) {
            waitMs(leftMs);
            leftMs = (deadlineNs - System.nanoTime()) / 1_000_000;
        }
        handledFile = directory.journal().startedFiles();
        hasWork = false;
        isUrgent = false;
        return !closed;
    }

    private synchronized void wakeWaiting() {
        notifyAll();
    }

    private void waitMs(long ms) {
        try {
            Progress.idle();
            wait(ms);
            Progress.advance();
        } catch (InterruptedException e) {
            throw new IllegalStateException(
                    "Expected " + Thread.currentThread().getName() + " never to be interrupted, but it was", e);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
