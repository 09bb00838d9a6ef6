package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A group whose members have their own epochs: a group with the consumer protocol (KIP-848) or the streams protocol
 * (KIP-1071), or a share group (KIP-932). Offsets and timers are handled in the same way for all of them.
 */
public interface EpochGroup {
    /** The epoch of a new group. As in Kafka, it is 1, so that the epoch of every member is greater than 0. */
    int FIRST_EPOCH = 1;

    /** The assignment epoch after the target assignment was deleted. */
    int NO_EPOCH = -1;

    /** A member of such a group. */
    interface Member {
        /** Returns the member id. */
        String memberId();

        /** Returns the member epoch. */
        int epoch();

        /** Returns whether the member still sends the requests of the classic protocol. */
        boolean usesClassicProtocol();
    }

    /** Returns the group id. */
    String groupId();

    /** Returns the memory in bytes that the content of the group needs. */
    long sizeBytes();

    /** Returns whether the group has no members. */
    boolean isEmpty();

    /** Returns the member with this id, or null if there is none. */
    @Nullable
    Member member(String memberId);

    /** Returns whether any member reads the topic. */
    boolean isSubscribedTo(String topic);

    /** Returns false for a share group. It has no committed offsets, does not expire, and keeps its id while it is empty. */
    default boolean commitsOffsets() {
        return true;
    }

    /** Returns the epoch since which a member owns a partition, or null if it does not own the partition. */
    @Nullable
    Integer ownedSince(String memberId, String topic, UUID topicId, int partition);

    /** Returns the tombstones that delete the group, but not its offsets. */
    List<CoordinatorRecord> tombstones();

    /** Returns whether nothing of any member is left, so that {@link #recordsOfIdle} describe the whole group. */
    boolean isIdle();

    /** Returns the records whose replay restores an idle group, but not its offsets. */
    List<CoordinatorRecord> recordsOfIdle();
}
