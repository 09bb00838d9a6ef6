package io.splashdam.broker.coordinator.group.classic;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Represents a LeaveGroup request. It has exactly one member before version 3. */
public record LeaveRequest(String groupId, List<LeavingMember> members) {
    /**
     * Identifies a member that leaves or is removed.
     *
     * @param memberId empty if an administrator removes a static member by its instance id
     * @param reason why the member leaves, for the log; may be empty
     */
    public record LeavingMember(String memberId, @Nullable String groupInstanceId, String reason) {}
}
