package io.splashdam.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.classic.ClassicMember;
import io.splashdam.broker.coordinator.group.consumer.ConsumerGroup;
import io.splashdam.broker.coordinator.group.consumer.ConsumerMember;
import io.splashdam.broker.coordinator.group.offset.GroupStore;

/** Checks that the memory counted by a shard equals the sum over its current members. */
final class MemoryCheck {
    private MemoryCheck() {}

    static void check(GroupShard shard) {
        GroupMemory expected = GroupMemory.unlimited();
        for (ClassicGroup group : shard.groups().values()) {
            long bytes = group.size() == 0 ? 0 : GroupMemory.bytesOf(group.protocolType());
            for (ClassicMember classicMember : group.members()) {
                bytes += classicMember.sizeBytes();
            }
            for (String pending : group.pendingJoinDeadlinesMs().keySet()) {
                bytes += GroupMemory.ELEMENT_BYTES + GroupMemory.bytesOf(pending);
            }
            GroupStore.Stored stored = shard.store().group(group.groupId());
            expected.members().add(group.groupId(), bytes + (stored == null ? 0 : stored.sizeBytes()));
        }
        for (ConsumerGroup group : shard.store().consumerGroups()) {
            expected.members()
                    .add(
                            group.groupId(),
                            GroupMemory.ELEMENT_BYTES + anew(group).sizeBytes());
        }
        assertThat(shard.memory().members().total())
                .as("bytes of members")
                .isEqualTo(expected.members().total());
    }

    private static ConsumerGroup anew(ConsumerGroup group) {
        ConsumerGroup anew = new ConsumerGroup(group.groupId());
        for (ConsumerMember member : group.members()) {
            anew.subscription(member.memberId(), member.subscription());
            anew.current(member.memberId(), member.current());
        }
        group.targets().forEach(anew::target);
        group.resolvedRegexes().forEach(anew::resolved);
        return anew;
    }
}
