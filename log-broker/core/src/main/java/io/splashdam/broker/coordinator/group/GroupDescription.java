package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.group.classic.ClassicGroupState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes one group for DescribeGroups.
 *
 * @param error GROUP_ID_NOT_FOUND for an unknown group, with state DEAD; before version 6 it is sent as NONE
 * @param message explains the error; null if there is none
 * @param protocolName empty unless the group is stable
 */
public record GroupDescription(
        ErrorCode error,
        @Nullable String message,
        String groupId,
        ClassicGroupState state,
        String protocolType,
        String protocolName,
        List<DescribedMember> members) {

    /** Describes a member of the group. Its subscription and assignment are empty unless the group is stable. */
    public record DescribedMember(
            String memberId,
            @Nullable String groupInstanceId,
            String clientId,
            String clientHost,
            byte[] metadata,
            byte[] assignment) {}

    /** Returns the description for an error. */
    public static GroupDescription failed(ErrorCode error, String groupId) {
        return failed(error, null, groupId);
    }

    static GroupDescription ofEmbeddedMember(String groupId) {
        var member = new DescribedMember("embedded", null, "embedded", "", new byte[0], new byte[0]);
        return new GroupDescription(
                ErrorCode.NONE, null, groupId, ClassicGroupState.STABLE, "consumer", "", List.of(member));
    }

    static GroupDescription failed(ErrorCode error, @Nullable String message, String groupId) {
        return new GroupDescription(error, message, groupId, ClassicGroupState.DEAD, "", "", List.of());
    }
}
