package io.splashdam.broker.coordinator.group.share;

import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import java.util.Collections;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Holds a member of a share group. Immutable. */
public record ShareMember(String memberId, Subscription subscription, Current current) implements EpochGroup.Member {

    /** Holds what a member has sent about itself. */
    public record Subscription(
            @Nullable String rackId, String clientId, String clientHost, SortedSet<String> topicNames) {
        static final Subscription NONE = new Subscription(null, "", "", Collections.emptySortedSet());
    }

    /** Holds the epoch of a member, and the partitions that it has received with this epoch. */
    public record Current(int epoch, int previousEpoch, Assignment assignment) {
        static final Current JOINING = new Current(0, -1, Assignment.EMPTY);
    }

    static ShareMember joining(String memberId) {
        return new ShareMember(memberId, Subscription.NONE, Current.JOINING);
    }

    @Override
    public int epoch() {
        return current.epoch();
    }

    @Override
    public boolean usesClassicProtocol() {
        return false;
    }

    long sizeBytes() {
        long bytes = GroupMemory.MEMBER_BYTES
                + GroupMemory.bytesOf(memberId)
                + GroupMemory.bytesOf(subscription.rackId())
                + GroupMemory.bytesOf(subscription.clientId())
                + GroupMemory.bytesOf(subscription.clientHost())
                + ShareGroup.bytesOf(current.assignment());
        for (String name : subscription.topicNames()) {
            bytes += 2 * GroupMemory.ELEMENT_BYTES + GroupMemory.bytesOf(name);
        }
        return bytes;
    }
}
