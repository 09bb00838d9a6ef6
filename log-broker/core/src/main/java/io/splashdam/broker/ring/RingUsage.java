package io.splashdam.broker.ring;

/**
 * Describes how much of a ring's limits is in use.
 *
 * @param slots the number of slots ({@code ring.slots})
 * @param usedSlots slots that the append thread has not processed yet
 * @param maxBytes the limit for unacknowledged appends ({@code ring.max.bytes})
 * @param bytes the size of all appends that have not been acknowledged yet
 * @param rejections the number of appends since the start that did not fit into the ring; callers try them again
 * @param flushQueueMaxBytes the limit for written appends that wait for the flush thread
 * @param flushQueueBytes the size of written appends that wait for the flush thread
 * @param flushQueueGroups the number of groups that these appends form
 */
public record RingUsage(
        int slots,
        long usedSlots,
        long maxBytes,
        long bytes,
        long rejections,
        long flushQueueMaxBytes,
        long flushQueueBytes,
        int flushQueueGroups) {}
