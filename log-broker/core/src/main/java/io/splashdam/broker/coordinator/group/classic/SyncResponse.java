package io.splashdam.broker.coordinator.group.classic;

import io.splashdam.broker.cluster.ErrorCode;
import org.jspecify.annotations.Nullable;

/** Represents the response to SyncGroup, with the member's assignment. The assignment is empty if there is an error. */
public record SyncResponse(
        ErrorCode error,
        @Nullable String protocolType,
        @Nullable String protocolName,
        byte[] assignment) {
    private static final byte[] NOTHING = {};

    /** Returns the response for an error. */
    public static SyncResponse failed(ErrorCode error) {
        return new SyncResponse(error, null, null, NOTHING);
    }
}
