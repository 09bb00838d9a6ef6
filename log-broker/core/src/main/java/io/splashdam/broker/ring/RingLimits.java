package io.splashdam.broker.ring;

/**
 * Holds the limits of a ring.
 *
 * @param slots the number of slots, a power of two
 * @param maxBytes the size of all appends that have not been acknowledged yet ({@code ring.max.bytes})
 * @param flushQueueMaxBytes the size of written appends that wait for the flush thread
 * @param gatherMaxBytes the size of accumulated appends that triggers a write to the segments
 * @param inlineFlushMaxBytes the largest group that the append thread flushes itself while the flush thread is idle
 * @param checkpointIntervalMs the interval between two checkpoints
 */
public record RingLimits(
        int slots,
        long maxBytes,
        long flushQueueMaxBytes,
        long gatherMaxBytes,
        long inlineFlushMaxBytes,
        long checkpointIntervalMs) {
    /**
     * Creates limits from the two that are configurable. The others have fixed values.
     */
    public static RingLimits of(int slots, long maxBytes) {
        return new RingLimits(slots, maxBytes, 8L << 20, 1L << 20, 16L << 10, 1000);
    }
}
