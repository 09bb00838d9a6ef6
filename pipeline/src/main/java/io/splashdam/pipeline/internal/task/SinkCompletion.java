package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.BufferingSink;
import io.splashdam.pipeline.connector.Sink;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a {@link BufferingSink} has completed the records that it has received.
 *
 * <p>Owned by the thread of the {@link SinkTask}. Any thread may read the state, or {@linkplain #request request} a completion.
 */
final class SinkCompletion {
    private final Runnable wakeUp;
    private volatile boolean isComplete = true;
    private volatile boolean isCompletionRequested;

    /** The offsets before which the sink has received all records. It is empty unless some of these records are unsaved. */
    private volatile Map<TopicPartition, Long> buffered = Map.of();

    private final AtomicLong completions = new AtomicLong();

    SinkCompletion(Runnable wakeUp) {
        this.wakeUp = wakeUp;
    }

    /** Called before records are written to the sink. */
    void onWrite() {
        isComplete = false;
    }

    /** Calls {@link BufferingSink#complete}. Other sinks are always complete. */
    void attempt(@Nullable Sink sink, InstantSource clock) throws IOException {
        isComplete =
                !(sink instanceof BufferingSink buffering) || buffering.complete(clock.millis(), isCompletionRequested);
    }

    /** Called after an {@link #attempt}, when the saved offsets have been committed. */
    void countIfComplete() {
        if (isComplete) {
            isCompletionRequested = false;
            completions.incrementAndGet();
        }
    }

    void setBuffered(Map<TopicPartition, Long> offsets) {
        buffered = offsets;
    }

    /** Called when the sink has been closed without a failure. */
    void onClosed() {
        isComplete = true;
    }

    /** Requests the sink to complete its records now. */
    void request() {
        isCompletionRequested = true;
        wakeUp.run();
    }

    boolean isComplete() {
        return isComplete;
    }

    /** Returns how many attempts have found the sink complete. */
    long count() {
        return completions.get();
    }

    Map<TopicPartition, Long> buffered() {
        return buffered;
    }
}
