package io.splashdam.streams.engine.app;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.runtime.ProcessingFailure;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Decides with the user's handler whether a failed thread is replaced, and counts the failures.
 *
 * <p>Thread-safe. The handler runs on the failed thread, without the lock of the {@link Lifecycle}.
 */
final class ThreadFailures {
    private static final Logger log = EscapingLogger.of(KafkaStreams.class);

    private final InstanceContext context;
    private final AtomicInteger failedThreads = new AtomicInteger();
    private volatile @Nullable StreamsUncaughtExceptionHandler uncaughtHandler;

    ThreadFailures(InstanceContext context) {
        this.context = context;
    }

    void setHandler(StreamsUncaughtExceptionHandler handler) {
        uncaughtHandler = handler;
    }

    /** Counts the failure of a thread, and returns true if a supervisor has accepted it. The user's handler takes precedence. */
    boolean isSupervised(Throwable failure, @Nullable FailedRecord record) {
        failedThreads.incrementAndGet();
        if (failure instanceof ProcessingFailure processing) {
            context.metrics().meter().onFailure(processing.operator());
        }
        return uncaughtHandler == null && context.supervision().onFailure(failure, record);
    }

    /**
     * Returns true if a thread whose failure is not supervised is to be replaced.
     *
     * @param stopAllInstances is run if the handler returns {@code SHUTDOWN_APPLICATION}
     */
    boolean shouldReplace(Throwable failure, Runnable stopAllInstances) {
        // A log that was given to the instance has been closed, or has exceeded its timeout.
        return handle(failure, stopAllInstances)
                && (context.waitsForCluster() || !(failure instanceof LogAccessFailure));
    }

    /** Calls the user's handler. Returns true if it wants the thread to be replaced. */
    private boolean handle(Throwable failure, Runnable stopAllInstances) {
        StreamsUncaughtExceptionHandler handler = uncaughtHandler;
        if (handler == null) {
            return false;
        }
        StreamThreadExceptionResponse response;
        try {
            response = handler.handle(KafkaExceptions.of(failure));
        } catch (RuntimeException | Error e) {
            log.error("Application {}: the uncaught exception handler has failed", context.applicationId(), e);
            return false;
        }
        if (response == StreamThreadExceptionResponse.SHUTDOWN_APPLICATION) {
            stopAllInstances.run();
        }
        return response == StreamThreadExceptionResponse.REPLACE_THREAD;
    }

    /** Returns how often a thread has failed. */
    int count() {
        return failedThreads.get();
    }
}
