package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.List;

/**
 * Represents the response to ListGroups.
 *
 * @param groups incomplete if there is an error, for example because a partition is still being loaded
 */
public record ListGroupsResponse(ErrorCode error, List<ListedGroup> groups) {}
