package io.splashdam.broker.coordinator.group.share;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.group.consumer.Draft;
import io.splashdam.broker.coordinator.group.consumer.GroupTopics;

/** The draft of a share group. */
public final class ShareDraft extends Draft<ShareGroup> {
    /** Starts a draft without changes. The original group is never modified. */
    public ShareDraft(ShareGroup original) {
        super(original);
    }

    /** Removes a member, and increases the group epoch. */
    public void remove(String memberId, ClusterImage image) {
        append(ShareGroupRecords.memberTombstones(group().groupId(), memberId));
        increaseEpoch(image);
    }

    /** Removes the topics that no longer exist from the partitions with state. */
    public void forgetDeletedTopics(ClusterImage image) {
        setStatePartitions(group().statePartitions().ofExistingTopics(image));
    }

    /** Increases the group epoch. A group without members needs no assignment for the new epoch. */
    void increaseEpoch(ClusterImage image) {
        String groupId = group().groupId();
        append(ShareGroupRecords.group(
                groupId, group().epoch() + 1, GroupTopics.metadataHash(group().topicNames(), image)));
        if (group().isEmpty()) {
            append(ShareGroupRecords.target(groupId, group().epoch(), 0));
        }
    }

    void setStatePartitions(StatePartitions changed) {
        if (!changed.equals(group().statePartitions())) {
            append(ShareGroupRecords.statePartitions(group().groupId(), changed));
        }
    }

    @Override
    protected ShareGroup copy(ShareGroup source) {
        return source.copy();
    }

    @Override
    protected void replay(CoordinatorRecord record, ShareGroup into) {
        SchemaReader key = new SchemaReader(record.key());
        short type = key.int16();
        key.string();
        ShareGroupRecords.replay(type, key, record.value(), into);
    }
}
