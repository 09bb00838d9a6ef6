package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.List;

/**
 * Represents the response to OffsetDelete: an error for the group, or one error for each partition in the request, in
 * the same order.
 */
public record DeleteOffsetsResponse(ErrorCode error, List<ErrorCode> partitions) {}
