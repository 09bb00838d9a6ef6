package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.coordinator.CoordinatorRecord;

/** The draft of a group with the consumer protocol. */
public final class GroupDraft extends Draft<ConsumerGroup> {
    /** Starts a draft without changes. The original group is never modified. */
    public GroupDraft(ConsumerGroup original) {
        super(original);
    }

    @Override
    protected ConsumerGroup copy(ConsumerGroup source) {
        return source.copy();
    }

    @Override
    protected void replay(CoordinatorRecord record, ConsumerGroup into) {
        ConsumerGroupRecords.replay(record, into);
    }
}
