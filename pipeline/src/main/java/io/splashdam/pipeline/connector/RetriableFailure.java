package io.splashdam.pipeline.connector;

import io.splashdam.broker.cluster.TopicPartition;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports a failure that may be temporary, such as a lost connection. The connector closes everything, waits, and opens
 * the external system again at the last committed offsets.
 */
public final class RetriableFailure extends IOException {
    private static final long serialVersionUID = 1L;

    private final long retryAfterMs;
    private final transient Map<TopicPartition, Long> writtenOffsets;

    /**
     * Creates a failure that may be retried at any time.
     *
     * @param message one line that says what failed and where
     */
    public RetriableFailure(String message, @Nullable Throwable cause) {
        this(message, cause, 0);
    }

    /**
     * Creates a failure with the delay that the external system asked for.
     *
     * @param retryAfterMs the minimum delay before the next attempt, as in HTTP's {@code Retry-After}; 0 if there is
     *     none
     */
    public RetriableFailure(String message, @Nullable Throwable cause, long retryAfterMs) {
        this(message, cause, retryAfterMs, Map.of());
    }

    private RetriableFailure(
            String message, @Nullable Throwable cause, long retryAfterMs, Map<TopicPartition, Long> writtenOffsets) {
        super(message, cause);
        this.retryAfterMs = retryAfterMs;
        this.writtenOffsets = Map.copyOf(writtenOffsets);
    }

    /**
     * Returns a copy of this failure that also says which records were written before it. For sinks whose target does
     * not store offsets, so that these records are not written again.
     *
     * @param nextOffsets the offset of the next record to write, by partition
     */
    public RetriableFailure withWrittenOffsets(Map<TopicPartition, Long> nextOffsets) {
        return new RetriableFailure(String.valueOf(getMessage()), getCause(), retryAfterMs, nextOffsets);
    }

    /**
     * Returns the minimum delay before the next attempt in milliseconds; 0 if the external system did not ask for one.
     */
    public long retryAfterMs() {
        return retryAfterMs;
    }

    /**
     * Returns the offset of the next record to write, by partition. A missing partition is written again from the first
     * record of the failed call.
     */
    public Map<TopicPartition, Long> writtenOffsets() {
        return writtenOffsets;
    }
}
