package io.splashdam.broker.ring;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.partition.CommitCallback;
import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.supervision.RepeatLog;
import org.jspecify.annotations.Nullable;

/**
 * A pending response to an append request. Completes at most once; later completions are ignored. Releases the reserved
 * buffer bytes before it notifies the caller.
 *
 * <p>Owned by the append thread until the request has been written, then by the flush thread. Runtime exceptions of the
 * caller's callback are logged and do not stop the thread.
 */
abstract class RingRequest {
    private static final RepeatLog log = RepeatLog.of(RingRequest.class);

    private final ByteBudget budget;
    private final int bytes;
    private boolean isCompleted;

    RingRequest(ByteBudget budget, int bytes) {
        this.budget = budget;
        this.bytes = bytes;
    }

    /** Completes the request successfully: its batches are as durable as their topic requires. */
    final void complete() {
        if (isCompleted) {
            return;
        }
        isCompleted = true;
        budget.release(bytes);
        try {
            notifyCompleted();
        } catch (RuntimeException e) {
            log.error("The callback of a completed append threw an exception", e);
        }
    }

    /** Completes the request with an error. */
    final void fail(ErrorCode error, String message) {
        if (isCompleted) {
            return;
        }
        isCompleted = true;
        budget.release(bytes);
        reportFailure(error, message);
    }

    final void reportFailure(ErrorCode error, String message) {
        try {
            notifyFailed(error, message);
        } catch (RuntimeException e) {
            log.error("The callback of a rejected append threw an exception", e);
        }
    }

    abstract void notifyCompleted();

    abstract void notifyFailed(ErrorCode error, String message);

    /** The response to an append of batches to one partition. */
    static final class OfAppend extends RingRequest implements CommitCallback {
        private final AppendCallback reply;
        private long baseOffset = -1;
        private long logAppendTimeMs = -1;
        private @Nullable Leadership leadership;
        private long requiredOffset;

        OfAppend(ByteBudget budget, int bytes, AppendCallback reply) {
            super(budget, bytes);
            this.reply = reply;
        }

        /** Sets what the caller receives when the append completes. */
        void setResult(long newBaseOffset, long newLogAppendTimeMs) {
            baseOffset = newBaseOffset;
            logAppendTimeMs = newLogAppendTimeMs;
        }

        Owner owner() {
            return reply.owner();
        }

        ErrorCode checkPrecondition() {
            return reply.checkPrecondition();
        }

        /** Delays the response after the flush until the high watermark has reached {@code offset}, if there is a leadership. */
        void requireCommit(@Nullable Leadership leader, long offset) {
            leadership = leader;
            requiredOffset = offset;
        }

        @Override
        void notifyCompleted() {
            if (leadership == null) {
                onCommitted();
            } else {
                reply.onWaitingForFollowers();
                leadership.awaitHighWatermark(requiredOffset, reply.timeoutMs(), this);
            }
        }

        @Override
        public void onCommitted() {
            try {
                reply.onAppended(baseOffset, logAppendTimeMs);
            } catch (RuntimeException e) {
                log.error("The callback of a completed append threw an exception", e);
            }
        }

        @Override
        public boolean waitsBelowMinIsr() {
            return reply.waitsBelowMinIsr();
        }

        @Override
        public void onNotCommitted(ErrorCode error, String message) {
            reportFailure(error, message);
        }

        @Override
        void notifyFailed(ErrorCode error, String message) {
            reply.onRejected(error, message);
        }
    }

    /** The response to an atomic append to several partitions. */
    static final class OfGroup extends RingRequest {
        private final AtomicGroupCallback reply;
        private final long[] baseOffsets;

        OfGroup(ByteBudget budget, int bytes, AtomicGroupCallback reply, long[] baseOffsets) {
            super(budget, bytes);
            this.reply = reply;
            this.baseOffsets = baseOffsets;
        }

        @Override
        void notifyCompleted() {
            reply.onAppended(baseOffsets);
        }

        @Override
        void notifyFailed(ErrorCode error, String message) {
            reply.onRejected(error, message);
        }
    }

    /**
     * The notification that everything published before a task has been flushed. An error is reported in the same way.
     */
    static final class OfTask extends RingRequest {
        private final AppendTask task;

        OfTask(ByteBudget budget, AppendTask task) {
            super(budget, 0);
            this.task = task;
        }

        @Override
        void notifyCompleted() {
            task.onFlushed();
        }

        @Override
        void notifyFailed(ErrorCode error, String message) {
            task.onFlushed();
        }
    }
}
