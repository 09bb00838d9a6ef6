package io.splashdam.broker.coordinator.share;

/** Holds the stored state of the records from {@code firstOffset} to {@code lastOffset}, both inclusive. */
public record StateBatch(long firstOffset, long lastOffset, DeliveryState state, int deliveryCount) {
    /** The estimated size of a batch in a list. */
    static final int HEAP_BYTES = 48;

    /** Returns whether the batch has at least one offset, and whether its numbers can be stored. */
    boolean isValid() {
        boolean hasOffsets = firstOffset >= 0 && firstOffset <= lastOffset && lastOffset < Long.MAX_VALUE;
        return hasOffsets && deliveryCount >= 0 && deliveryCount <= Short.MAX_VALUE;
    }
}
