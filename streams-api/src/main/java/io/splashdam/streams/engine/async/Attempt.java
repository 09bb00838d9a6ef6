package io.splashdam.streams.engine.async;

import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Represents one attempt of a call. It completes once: with a result on any thread, or with a timeout on the task's
 * thread.
 *
 * <p>The completing thread writes the outcome before it adds the attempt to the completion queue.
 */
final class Attempt implements BiConsumer<@Nullable Object, @Nullable Throwable> {
    final Call call;
    final long deadlineMs;
    private final CompletionQueue completions;
    private final AtomicBoolean isCompleted = new AtomicBoolean();
    private @Nullable Object result;
    private @Nullable Throwable failure;

    Attempt(Call call, long deadlineMs, CompletionQueue completions) {
        this.call = call;
        this.deadlineMs = deadlineMs;
        this.completions = completions;
    }

    /** Completes the attempt with a result or a failure. May be called by any thread. */
    @Override
    public void accept(@Nullable Object value, @Nullable Throwable cause) {
        if (isCompleted.compareAndSet(false, true)) {
            result = value;
            failure = cause instanceof CompletionException wrapped && wrapped.getCause() != null
                    ? wrapped.getCause()
                    : cause;
            completions.add(this);
        }
    }

    /** Fails the attempt with a timeout. Returns false if it has already completed. */
    boolean timesOut(Throwable cause) {
        boolean isFirst = isCompleted.compareAndSet(false, true);
        if (isFirst) {
            failure = cause;
        }
        return isFirst;
    }

    @Nullable
    Object result() {
        return result;
    }

    @Nullable
    Throwable failure() {
        return failure;
    }
}
