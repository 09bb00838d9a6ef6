package io.splashdam.streams.engine.localstate;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.state.StateException;
import io.splashdam.streams.engine.runtime.GlobalStores;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.processor.TaskId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Flushes the stores of the running stream threads to disk periodically, and deletes unused stores, on separate threads. */
public final class StoreFlushes implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StoreFlushes.class);
    private static final long CHECK_INTERVAL_MS = 1000;
    private static final long MIN_CLEANUP_INTERVAL_MS = 100;

    private final String applicationId;
    private final InstantSource clock = InstantSource.system();
    // A live list: threads are added and removed at run time.
    private final List<StreamThread> threads;
    // Used only by flushWhatIsDue, whose runs do not overlap.
    private final Map<StreamThread, FlushSchedule> schedules = new HashMap<>();
    private final long intervalMs;
    private final BooleanSupplier isBounded;
    private final ScheduledExecutorService timer;

    public StoreFlushes(String applicationId, List<StreamThread> threads, long intervalMs, BooleanSupplier isBounded) {
        this.isBounded = isBounded;
        this.applicationId = applicationId;
        this.intervalMs = intervalMs;
        this.threads = threads;
        // A flush of the global stores waits for their processors, and must not delay the others.
        this.timer = Executors.newScheduledThreadPool(2, StoreFlushes.daemon(applicationId + "-flush"));
        long checkIntervalMs = Math.min(CHECK_INTERVAL_MS, intervalMs);
        timer.scheduleWithFixedDelay(this::flushWhatIsDue, checkIntervalMs, checkIntervalMs, TimeUnit.MILLISECONDS);
    }

    private static ThreadFactory daemon(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Schedules a flush of the global stores once per interval. */
    public void alsoFlush(GlobalStores globals) {
        timer.scheduleWithFixedDelay(
                () -> runAndLogFailure(() -> globals.flush(clock.millis())),
                intervalMs,
                intervalMs,
                TimeUnit.MILLISECONDS);
    }

    /** Schedules {@link StateDirectory#deleteUnused}. */
    public void alsoDeleteUnused(StateDirectory directory, Predicate<TaskId> isKept, long delayMs) {
        Runnable delete = () -> {
            try {
                directory.deleteUnused(isKept, delayMs, clock.millis());
            } catch (IOException | UncheckedIOException e) {
                log.warn("Unused stores of {} could not be deleted: {}", applicationId, FailureText.of(e));
            }
        };
        long checkMs = Math.max(MIN_CLEANUP_INTERVAL_MS, delayMs / 10);
        timer.scheduleWithFixedDelay(delete, checkMs, checkMs, TimeUnit.MILLISECONDS);
    }

    private void flushWhatIsDue() {
        schedules.keySet().retainAll(threads);
        for (StreamThread thread : threads) {
            FlushSchedule schedule =
                    schedules.computeIfAbsent(thread, any -> new FlushSchedule(intervalMs, clock.millis()));
            if (schedule.isDue(clock.millis(), thread.unflushedChanges(), isBounded.getAsBoolean())) {
                thread.flushStores(flush -> timer.execute(() -> runAndLogFailure(flush)));
            }
        }
    }

    private void runAndLogFailure(Runnable flush) {
        try {
            flush.run();
        } catch (StateException e) {
            log.warn(
                    "Stores of {} could not be flushed; a restart will have more to replay: {}",
                    applicationId,
                    e.getMessage());
        } catch (RuntimeException e) {
            log.warn("Stores of {} could not be flushed; a restart will have more to replay", applicationId, e);
        }
    }

    /** Stops the timer. A running flush is not interrupted. */
    @Override
    public void close() {
        timer.shutdown();
    }
}
