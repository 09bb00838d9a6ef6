package io.splashdam.broker.share.delivery;

import io.splashdam.broker.coordinator.share.DeliveryState;
import io.splashdam.broker.coordinator.share.StateBatch;
import org.jspecify.annotations.Nullable;

/**
 * Holds the state that consecutive records have in common.
 *
 * @param batch the offsets that were first acquired together with these. They are also delivered again together
 * @param lock null unless the state is {@link DeliveryState#ACQUIRED}
 */
record InFlightRange(
        OffsetRange offsets,
        OffsetRange batch,
        DeliveryState state,
        int deliveryCount,
        @Nullable Lock lock) {

    /** Gives records to one member until a monotonic time. */
    record Lock(String memberId, long deadlineMs) {}

    /** Returns records that were never delivered. */
    static InFlightRange undelivered(OffsetRange offsets) {
        return new InFlightRange(offsets, offsets, DeliveryState.AVAILABLE, 0, null);
    }

    boolean isAvailable() {
        return state == DeliveryState.AVAILABLE;
    }

    /** Returns whether the records are never delivered again. */
    boolean isComplete() {
        return state != DeliveryState.AVAILABLE && state != DeliveryState.ACQUIRED;
    }

    boolean isLockedBy(String memberId) {
        return lock != null && lock.memberId().equals(memberId);
    }

    /** Returns when the lock ends, or {@link Long#MAX_VALUE} if there is none. */
    long deadlineMs() {
        return lock == null ? Long.MAX_VALUE : lock.deadlineMs();
    }

    InFlightRange acquired(Lock newLock) {
        return new InFlightRange(offsets, batch, DeliveryState.ACQUIRED, deliveryCount + 1, newLock);
    }

    InFlightRange renewed(Lock newLock) {
        return new InFlightRange(offsets, batch, state, deliveryCount, newLock);
    }

    InFlightRange unlocked(DeliveryState newState) {
        return new InFlightRange(offsets, batch, newState, deliveryCount, null);
    }

    InFlightRange withOffsets(OffsetRange others) {
        return new InFlightRange(others, batch, state, deliveryCount, lock);
    }

    /** Returns whether {@code next} follows directly, and differs only in its offsets. */
    boolean isContinuedBy(InFlightRange next) {
        return offsets.last() + 1 == next.offsets.first()
                && withOffsets(next.offsets).equals(next);
    }

    /** Returns what is stored. An acquisition is not stored, so it does not count after a restart. */
    StateBatch stored() {
        return lock == null
                ? new StateBatch(offsets.first(), offsets.last(), state, deliveryCount)
                : new StateBatch(offsets.first(), offsets.last(), DeliveryState.AVAILABLE, deliveryCount - 1);
    }
}
