package io.splashdam.broker.coordinator.group.streams;

import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;

/**
 * Holds the progress of the state that a member has on its disk.
 *
 * @param offsets the sum of the changelog offsets of each task
 * @param endOffsets the sum of the end offsets of these changelogs
 */
public record TaskOffsets(SortedMap<GroupTask, Long> offsets, SortedMap<GroupTask, Long> endOffsets) {
    static final TaskOffsets NONE = new TaskOffsets(Collections.emptySortedMap(), Collections.emptySortedMap());

    /** Returns the offsets after a heartbeat, which omits those that have not changed. */
    TaskOffsets updatedBy(StreamsHeartbeatRequest request) {
        return request.taskOffsets() == null && request.taskEndOffsets() == null
                ? this
                : new TaskOffsets(
                        Objects.requireNonNullElse(request.taskOffsets(), offsets),
                        Objects.requireNonNullElse(request.taskEndOffsets(), endOffsets));
    }

    long sizeBytes() {
        return GroupTask.sizeBytes(offsets.keySet()) + GroupTask.sizeBytes(endOffsets.keySet());
    }
}
