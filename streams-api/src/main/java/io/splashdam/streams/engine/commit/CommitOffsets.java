package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which offsets a commit contains besides those of the records that were processed since the last one.
 *
 * <p>Owned by the thread of the engine.
 */
public final class CommitOffsets {
    /**
     * The next offsets of a group member's partitions. Every commit of a member contains at least these, so that the
     * group coordinator can reject the commit of a former member.
     */
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    /**
     * The start offsets of a group that has no committed offsets. The first commit contains them, because an
     * application that has data in its stores but no committed offsets is not allowed to start again.
     */
    private final Map<TopicPartition, Long> initialOffsets = new HashMap<>();

    /** Start offsets that must be committed: a new engine would choose later ones, or their metadata is outdated. */
    private final Map<TopicPartition, Long> chosenOffsets = new HashMap<>();

    /** Called when the tasks of an engine without a group start at these offsets. */
    public void onStarted(
            Map<TopicPartition, Long> start,
            Map<TopicPartition, Long> committed,
            Map<TopicPartition, Long> chosenByTime) {
        if (start.keySet().stream().noneMatch(committed::containsKey)) {
            initialOffsets.putAll(start);
        }
        chosenOffsets.putAll(chosenByTime);
    }

    /** Called when a task of a group member starts at these offsets. */
    public void onAdded(Map<TopicPartition, Long> start, Map<TopicPartition, Long> chosenByTime) {
        positions.putAll(start);
        chosenOffsets.putAll(chosenByTime);
    }

    /** Called when a group member no longer reads these partitions. */
    public void onRemoved(List<TopicPartition> partitions) {
        partitions.forEach(positions::remove);
        chosenOffsets.keySet().retainAll(positions.keySet());
    }

    /** Returns true if start offsets have to be committed even if no record arrives. */
    public boolean hasChosen() {
        return !chosenOffsets.isEmpty();
    }

    /** Adds to the offsets of the processed records the others that the next commit must contain. */
    public void addTo(Map<TopicPartition, Long> nextOffsets) {
        if (nextOffsets.isEmpty()) {
            nextOffsets.putAll(positions);
            nextOffsets.putAll(initialOffsets);
        } else if (!positions.isEmpty()) {
            positions.putAll(nextOffsets);
        }
        initialOffsets.clear();
        chosenOffsets.forEach(nextOffsets::putIfAbsent);
        chosenOffsets.clear();
    }
}
