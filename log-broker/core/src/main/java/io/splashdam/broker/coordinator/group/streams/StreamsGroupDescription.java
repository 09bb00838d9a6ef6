package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes one group for StreamsGroupDescribe.
 *
 * @param message explains the error; null if there is none
 * @param topology with the partition counts of the internal topics if they are ready; null if there is an error
 */
public record StreamsGroupDescription(
        ErrorCode error,
        @Nullable String message,
        String groupId,
        StreamsGroupState state,
        int epoch,
        int assignmentEpoch,
        @Nullable GroupTopology topology,
        List<DescribedMember> members) {

    /** Describes a member with its target assignment, and the offsets that it has reported to this coordinator. */
    public record DescribedMember(StreamsMember member, Tasks target, TaskOffsets offsets) {}

    /** Returns the description for an error. */
    public static StreamsGroupDescription failed(ErrorCode error, @Nullable String message, String groupId) {
        return new StreamsGroupDescription(error, message, groupId, StreamsGroupState.DEAD, 0, 0, null, List.of());
    }

    /**
     * Describes a group.
     *
     * @param state null if the group has no members
     */
    public static StreamsGroupDescription of(StreamsGroup group, @Nullable TransientState state, ClusterImage image) {
        List<DescribedMember> members = new ArrayList<>();
        for (StreamsMember member : group.members()) {
            TaskOffsets offsets = state == null ? TaskOffsets.NONE : state.offsets(member.memberId());
            members.add(new DescribedMember(member, group.target(member.memberId()), offsets));
        }
        GroupTopology topology = group.topology();
        if (topology != null) {
            topology = (state == null ? ConfiguredTopology.of(topology, image) : state.configured(topology, image))
                    .topology();
        }
        return new StreamsGroupDescription(
                ErrorCode.NONE,
                null,
                group.groupId(),
                group.state(),
                group.epoch(),
                group.assignmentEpoch(),
                topology,
                members);
    }
}
