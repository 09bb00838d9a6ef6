package io.splashdam.kraft.concurrent;

import io.splashdam.broker.supervision.Progress;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Supervises a thread that one of Kafka's classes creates and hides. That class gets this object as its clock, which
 * its thread reads at each step. Thread-safe.
 */
public final class KafkaThread implements Time {
    static {
        // After an unexpected error, Kafka's threads end the JVM, which may be the user's. The packaged jar has its own
        // copy of this class.
        Exit.Procedure endThread = (status, message) -> {
            throw new IllegalStateException(
                    "Expected " + Thread.currentThread().getName() + " to run, but it has failed");
        };
        Exit.setExitProcedure(endThread);
        Exit.setHaltProcedure(endThread);
    }

    private final String namePrefix;
    private final Progress progress;

    /** Creates the clock for the thread whose name has this prefix, and adds its progress to the components. */
    public KafkaThread(String namePrefix, Progress progress, Components components) {
        this.namePrefix = namePrefix;
        this.progress = progress;
        components.supervise(progress);
    }

    @SuppressWarnings("ReferenceEquality")
    private void onRead() {
        Thread current = Thread.currentThread();
        if (progress.thread() == null && current.getName().startsWith(namePrefix)) {
            progress.attach();
        }
        if (current == progress.thread()) {
            Progress.advance();
        }
    }

    @Override
    public long milliseconds() {
        onRead();
        return SYSTEM.milliseconds();
    }

    @Override
    public long nanoseconds() {
        onRead();
        return SYSTEM.nanoseconds();
    }

    @Override
    public void sleep(long ms) {
        SYSTEM.sleep(ms);
    }

    @Override
    public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) throws InterruptedException {
        SYSTEM.waitObject(monitor, condition, deadlineMs);
    }
}
