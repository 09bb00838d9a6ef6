package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;

/** A member of a streams group, which is one stream thread of an application. Immutable. */
public record StreamsMember(String memberId, MemberMetadata metadata, CurrentTasks current)
        implements EpochGroup.Member {
    static StreamsMember joining(String memberId) {
        return new StreamsMember(memberId, MemberMetadata.NONE, CurrentTasks.JOINING);
    }

    @Override
    public int epoch() {
        return current.epoch();
    }

    @Override
    public boolean usesClassicProtocol() {
        return false;
    }

    StreamsMember with(MemberMetadata changed) {
        return new StreamsMember(memberId, changed, current);
    }

    StreamsMember with(CurrentTasks changed) {
        return new StreamsMember(memberId, metadata, changed);
    }

    long sizeBytes() {
        return GroupMemory.bytesOf(memberId) + metadata.sizeBytes() + current.sizeBytes();
    }
}
