package io.splashdam.broker.coordinator.group.classic;

import org.jspecify.annotations.Nullable;

/** Represents a Heartbeat request of a member with the classic protocol. */
public record HeartbeatRequest(
        String groupId,
        int generation,
        String memberId,
        @Nullable String groupInstanceId) {}
