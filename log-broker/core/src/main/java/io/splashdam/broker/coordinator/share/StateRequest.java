package io.splashdam.broker.coordinator.share;

import io.splashdam.broker.limit.Owner;

/** Represents a request to the share coordinator for one share partition. {@link SharePersister} describes them. */
public sealed interface StateRequest {
    /** The estimated size of the objects of a request, without its group id and its batches. */
    int REQUEST_BYTES = 512;

    /** Returns the share partition. */
    SharePartitionKey key();

    /** Returns whether the numbers in the request are in their ranges. The key is not checked. */
    default boolean isValid() {
        return true;
    }

    /** Returns the memory that the request needs while it waits. */
    default int sizeBytes() {
        return REQUEST_BYTES + key().groupId().length();
    }

    /** Creates or resets a state. */
    record Initialize(SharePartitionKey key, int stateEpoch, long startOffset, Owner owner) implements StateRequest {
        /** The tag of the field with the id of the owner, which has eight bytes. Kafka ignores it. */
        public static final int OWNER_TAG = 21_331;

        @Override
        public boolean isValid() {
            return stateEpoch >= 0;
        }
    }

    /** Reads a state, and fences earlier leaders. */
    record Read(SharePartitionKey key, int leaderEpoch) implements StateRequest {
        @Override
        public boolean isValid() {
            return leaderEpoch >= 0;
        }
    }

    /** Changes a state. The batches may be in any order, and may overlap. */
    record Write(SharePartitionKey key, int leaderEpoch, ShareState change) implements StateRequest {
        @Override
        public boolean isValid() {
            return leaderEpoch >= 0
                    && change.stateEpoch() >= 0
                    && change.batches().stream().allMatch(StateBatch::isValid);
        }

        @Override
        public int sizeBytes() {
            return StateRequest.super.sizeBytes()
                    + StateBatch.HEAP_BYTES * change.batches().size();
        }
    }

    /** Reads a state without its batches. */
    record ReadSummary(SharePartitionKey key) implements StateRequest {}

    /** Deletes a state. */
    record Delete(SharePartitionKey key) implements StateRequest {}
}
