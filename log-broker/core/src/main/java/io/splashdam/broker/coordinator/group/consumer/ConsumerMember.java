package io.splashdam.broker.coordinator.group.consumer;

/** Represents a member of a group with the consumer protocol. Immutable. */
public record ConsumerMember(String memberId, MemberSubscription subscription, CurrentAssignment current)
        implements EpochGroup.Member {
    static ConsumerMember joining(String memberId) {
        return new ConsumerMember(memberId, MemberSubscription.NONE, CurrentAssignment.JOINING);
    }

    ConsumerMember with(MemberSubscription newSubscription) {
        return new ConsumerMember(memberId, newSubscription, current);
    }

    ConsumerMember with(CurrentAssignment newCurrent) {
        return new ConsumerMember(memberId, subscription, newCurrent);
    }

    @Override
    public int epoch() {
        return current.epoch();
    }

    /** Returns whether the member has joined with JoinGroup and uses the classic protocol. */
    @Override
    public boolean usesClassicProtocol() {
        return subscription.classic() != null;
    }
}
