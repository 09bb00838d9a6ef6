package io.splashdam.broker.coordinator;

import io.splashdam.broker.record.BatchView;

/**
 * Holds the limits of a {@link CoordinatorRuntime}.
 *
 * @param maxPendingBytes {@code group.coordinator.pending.max.bytes}: the maximum size of all requests that are queued
 *     or wait for their response; further requests fail immediately with a retriable error
 * @param maxBatchBytes the maximum size of an appended batch: {@code max.message.bytes} of the internal topic
 * @param reloadBackoffMs the time between a failed append or load and the next attempt to load the shard
 */
public record CoordinatorRuntimeConfig(long maxPendingBytes, int maxBatchBytes, long reloadBackoffMs) {
    /** The default of {@code reloadBackoffMs}. */
    public static final long RELOAD_BACKOFF_MS = 1_000;

    /** Validates the limits. */
    public CoordinatorRuntimeConfig {
        if (maxPendingBytes < 1) {
            throw new IllegalArgumentException(
                    "Expected group.coordinator.pending.max.bytes of at least 1, but it is " + maxPendingBytes);
        }
        if (maxBatchBytes < 1024) {
            throw new IllegalArgumentException("Expected batches of at least 1024 bytes, but got " + maxBatchBytes);
        }
        if (reloadBackoffMs < 0) {
            throw new IllegalArgumentException("Expected a backoff of at least 0 ms, but got " + reloadBackoffMs);
        }
    }

    /**
     * Returns the maximum total size of the records of one batch, as computed by {@link CoordinatorRecord#sizeBytes}.
     */
    public int maxDecisionBytes() {
        return maxBatchBytes - BatchView.HEADER_BYTES;
    }
}
