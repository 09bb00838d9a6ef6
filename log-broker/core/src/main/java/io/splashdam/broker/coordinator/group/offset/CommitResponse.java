package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.Collections;
import java.util.List;

/** Represents the response to OffsetCommit: one error for each offset in the request, in the same order. */
public record CommitResponse(List<ErrorCode> errors) {
    /**
     * Returns the response for a request that is rejected as a whole. Kafka's response has no top-level error, so each
     * partition gets the error.
     */
    public static CommitResponse failed(ErrorCode error, int count) {
        return new CommitResponse(Collections.nCopies(count, error));
    }
}
