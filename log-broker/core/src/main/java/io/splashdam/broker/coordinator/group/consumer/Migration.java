package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.ConsumerGroupConfig;
import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.classic.ClassicMember;
import io.splashdam.broker.coordinator.group.classic.GroupMetadataRecords;
import io.splashdam.broker.coordinator.group.consumer.ConsumerProtocol.ReadAssignment;
import io.splashdam.broker.coordinator.group.consumer.ConsumerProtocol.Subscription;
import io.splashdam.broker.limit.KeyedLedger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Converts a group from one protocol to the other while its members continue ({@code group.consumer.migration.policy}).
 * A group is upgraded when the first member with the consumer protocol joins, and downgraded when the last one leaves.
 *
 * <p>The generation becomes the group epoch, and vice versa, so that the conversion does not fence commits of the
 * members.
 */
public final class Migration {
    private final ConsumerGroupConfig config;
    private final int classicMaxSize;

    /** Creates a converter with the migration policy and the size limits of the configuration. */
    public Migration(GroupConfig config) {
        this.config = config.consumer();
        this.classicMaxSize = config.maxSize();
    }

    // ---- upgrade

    /** Checks whether a classic group can be converted to the consumer protocol. Returns null if it can. */
    @Nullable
    public GroupError checkUpgrade(ClassicGroup group) {
        if (!config.isUpgradeEnabled()) {
            return cannotUpgrade(group, "group.consumer.migration.policy forbids it");
        }
        if (!group.isConsumerGroup()) {
            return cannotUpgrade(group, "its members are not consumers");
        }
        if (group.size() > config.maxSize()) {
            return cannotUpgrade(
                    group, "its " + group.size() + " members are more than group.consumer.max.size allows");
        }
        for (ClassicMember classicMember : group.members()) {
            ReadAssignment assignment = ConsumerProtocol.readAssignment(classicMember.assignment());
            if (assignment == null || ConsumerProtocol.readSubscription(subscription(group, classicMember)) == null) {
                return cannotUpgrade(group, "the subscription or assignment of a member cannot be read");
            }
            if (assignment.hasUserData()) {
                return cannotUpgrade(
                        group, "its assignor sends user data. Change to one of Kafka's own assignors first");
            }
        }
        return null;
    }

    private static GroupError cannotUpgrade(ClassicGroup group, String reason) {
        return new GroupError(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "Group " + group.groupId() + " must keep the classic protocol, because " + reason + ".");
    }

    private static byte[] subscription(ClassicGroup group, ClassicMember classicMember) {
        String protocol = group.protocolName() == null ? group.chooseProtocol() : group.protocolName();
        return Objects.requireNonNullElse(classicMember.metadata(protocol), ClassicMember.NO_BYTES);
    }

    /**
     * Returns a draft that converts the classic group to the consumer protocol. {@link #checkUpgrade} must have
     * succeeded.
     */
    public GroupDraft upgrade(ClassicGroup group, boolean isStored, ClusterImage image) {
        GroupDraft draft = new GroupDraft(new ConsumerGroup(group.groupId()));
        if (isStored) {
            draft.appendOther(GroupMetadataRecords.tombstone(group.groupId()));
        }
        List<ConsumerMember> members = new ArrayList<>();
        group.members().forEach(classicMember -> members.add(toConsumer(group, classicMember, image)));
        TreeSet<String> topics = new TreeSet<>();
        members.forEach(member -> topics.addAll(member.subscription().topicNames()));
        String groupId = group.groupId();
        List<CoordinatorRecord> records = new ArrayList<>();
        members.forEach(
                member -> records.add(ConsumerGroupRecords.member(groupId, member.memberId(), member.subscription())));
        records.add(ConsumerGroupRecords.group(groupId, group.generation(), GroupTopics.metadataHash(topics, image)));
        members.forEach(member -> records.add(ConsumerGroupRecords.targetMember(
                groupId, member.memberId(), member.current().assigned().withoutEpochs())));
        records.add(ConsumerGroupRecords.target(groupId, group.generation(), 0));
        members.forEach(
                member -> records.add(ConsumerGroupRecords.current(groupId, member.memberId(), member.current())));
        draft.append(records);
        return draft;
    }

    private static ConsumerMember toConsumer(ClassicGroup group, ClassicMember classicMember, ClusterImage image) {
        Subscription subscription = ConsumerProtocol.readSubscription(subscription(group, classicMember));
        ReadAssignment assignment = ConsumerProtocol.readAssignment(classicMember.assignment());
        if (subscription == null || assignment == null) {
            throw new IllegalStateException("Expected valid protocol metadata in group " + group.groupId()
                    + ", but that of member " + classicMember.memberId() + " is malformed");
        }
        int epoch = group.generation();
        return new ConsumerMember(
                classicMember.memberId(),
                new MemberSubscription(
                        classicMember.groupInstanceId(),
                        subscription.rackId(),
                        classicMember.clientId(),
                        classicMember.clientHost(),
                        new TreeSet<>(subscription.topics()),
                        "",
                        classicMember.rebalanceTimeoutMs(),
                        null,
                        new MemberSubscription.Classic(classicMember.sessionTimeoutMs(), classicMember.protocols())),
                new CurrentAssignment(
                        epoch,
                        epoch,
                        MemberState.STABLE,
                        OwnedPartitions.of(ConsumerProtocol.byId(assignment.partitions(), image), epoch),
                        OwnedPartitions.NONE));
    }

    // ---- downgrade

    /** Returns whether the group can be converted to the classic protocol: all remaining members must use it. */
    public boolean canDowngrade(ConsumerGroup remaining) {
        return !remaining.isEmpty()
                && remaining.classicMembers() == remaining.size()
                && config.isDowngradeEnabled()
                && remaining.size() <= classicMaxSize;
    }

    /** Returns a stable classic group with the remaining members. Each member has its target assignment. */
    public static ClassicGroup downgraded(ConsumerGroup remaining, ClusterImage image, KeyedLedger memory) {
        ClassicGroup group = new ClassicGroup(remaining.groupId(), memory);
        List<ClassicMember> members = new ArrayList<>();
        for (ConsumerMember each : remaining.members()) {
            members.add(toClassic(each));
        }
        group.takeOver(remaining.epoch(), members);
        for (ClassicMember classicMember : group.members()) {
            Subscription subscription = ConsumerProtocol.readSubscription(subscription(group, classicMember));
            short version = subscription == null ? 0 : subscription.version();
            Assignment target = remaining.target(classicMember.memberId());
            group.assign(classicMember, ConsumerProtocol.writeAssignment(target, version, image));
        }
        return group;
    }

    private static ClassicMember toClassic(ConsumerMember member) {
        MemberSubscription subscription = member.subscription();
        MemberSubscription.Classic classic = subscription.classic();
        if (classic == null) {
            throw new IllegalStateException(
                    "Expected member " + member.memberId() + " to use the classic protocol, but it does not");
        }
        return new ClassicMember(
                member.memberId(),
                subscription.instanceId(),
                subscription.clientId(),
                subscription.clientHost(),
                subscription.rebalanceTimeoutMs(),
                classic.sessionTimeoutMs(),
                classic.protocols());
    }
}
