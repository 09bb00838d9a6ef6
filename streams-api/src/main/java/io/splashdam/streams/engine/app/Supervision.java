package io.splashdam.streams.engine.app;

import io.splashdam.state.StateException;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.operator.Skips;
import io.splashdam.streams.engine.runtime.ProcessingFailure;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a pipeline decide what happens after a record or a function has failed (docs/internals/design/errors.md).
 * Without a supervisor, such a failure stops the instance, as in Kafka Streams. Thread-safe.
 */
public final class Supervision {
    private final Map<FailedRecord, String> deadLetterTopics = new ConcurrentHashMap<>();
    private volatile Supervisor supervisor = (failure, record) -> false;
    private volatile Skips skips = Skips.NONE;
    private volatile String cause = "";
    private volatile boolean isHeld;

    /** Is called by the thread that has failed. */
    public interface Supervisor {
        /**
         * Returns true if the thread starts again from its last commit. The supervisor calls {@link Supervision#hold} or {@link Supervision#allowSkip}
         * before, or else the failure is repeated.
         *
         * @param record the record that can be skipped, or null
         */
        boolean onFailure(Throwable failure, @Nullable FailedRecord record);
    }

    /**
     * Must be called before the start.
     *
     * @param checksValues see {@link Skips#checksValues}
     * @param lateTopic see {@link Skips#lateTopic}
     */
    public void setSupervisor(Supervisor next, boolean checksValues, Supplier<String> lateTopic) {
        supervisor = next;
        skips = new Skips(checksValues, null, lateTopic);
    }

    /** Pauses the stream threads. Their stores can still be queried. */
    public void hold() {
        isHeld = true;
    }

    public void release() {
        isHeld = false;
    }

    /** Sets the text that reports and probes show as long as a failure lasts. An empty text ends that. */
    public void showCause(String text) {
        cause = text;
    }

    /** Lets a record become a dead letter the next time that it fails. The topic must exist. */
    public void allowSkip(FailedRecord record, String deadLetterTopic) {
        deadLetterTopics.put(record, deadLetterTopic);
    }

    /** Returns the text of {@link #showCause}. */
    public String cause() {
        return cause;
    }

    boolean isHeld() {
        return isHeld;
    }

    /** Returns the skips of the next engine. */
    Skips skips() {
        return skips;
    }

    boolean onFailure(Throwable failure, @Nullable FailedRecord record) {
        if (!isOfProgram(failure)) {
            return false;
        }
        if (record != null) {
            skips = new Skips(skips.checksValues(), deadLetterTopics, skips.lateTopic());
        }
        return supervisor.onFailure(failure, record);
    }

    /** Returns false for the failures of the log, the disk and the heap, after which a new process has a better chance. */
    private static boolean isOfProgram(Throwable failure) {
        if (failure instanceof Error) {
            return !(failure instanceof OutOfMemoryError);
        }
        return failure instanceof ProcessingFailure && !(failure.getCause() instanceof StateException);
    }
}
