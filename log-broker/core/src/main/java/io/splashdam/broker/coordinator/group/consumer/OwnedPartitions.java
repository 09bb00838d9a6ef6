package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.coordinator.assignor.Assignment;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the partitions that a member owns, each with the epoch in which it was assigned. Immutable and sorted; contains
 * no topic without partitions.
 */
public record OwnedPartitions(SortedMap<UUID, SortedMap<Integer, Integer>> epochs) {
    public static final OwnedPartitions NONE = new OwnedPartitions(Collections.emptySortedMap());

    static OwnedPartitions of(Map<UUID, ? extends Map<Integer, Integer>> epochs) {
        SortedMap<UUID, SortedMap<Integer, Integer>> sorted = new TreeMap<>();
        epochs.forEach((topicId, partitions) -> {
            if (!partitions.isEmpty()) {
                sorted.put(topicId, Collections.unmodifiableSortedMap(new TreeMap<>(partitions)));
            }
        });
        return sorted.isEmpty() ? NONE : new OwnedPartitions(Collections.unmodifiableSortedMap(sorted));
    }

    static OwnedPartitions of(Assignment assignment, int epoch) {
        SortedMap<UUID, SortedMap<Integer, Integer>> epochs = new TreeMap<>();
        assignment.partitions().forEach((topicId, partitions) -> {
            SortedMap<Integer, Integer> topic = new TreeMap<>();
            partitions.forEach(partition -> topic.put(partition, epoch));
            epochs.put(topicId, topic);
        });
        return of(epochs);
    }

    SortedMap<Integer, Integer> of(UUID topicId) {
        SortedMap<Integer, Integer> partitions = epochs.get(topicId);
        return partitions == null ? Collections.emptySortedMap() : partitions;
    }

    boolean contains(UUID topicId, int partition) {
        return of(topicId).containsKey(partition);
    }

    /** Returns the epoch in which the partition was assigned, or null if the member does not own it. */
    @Nullable
    public Integer epoch(UUID topicId, int partition) {
        return of(topicId).get(partition);
    }

    boolean isEmpty() {
        return epochs.isEmpty();
    }

    boolean containsAll(Assignment assignment) {
        for (Map.Entry<UUID, ? extends Iterable<Integer>> topic :
                assignment.partitions().entrySet()) {
            for (int partition : topic.getValue()) {
                if (!contains(topic.getKey(), partition)) {
                    return false;
                }
            }
        }
        return true;
    }

    boolean intersects(Assignment assignment) {
        for (Map.Entry<UUID, ? extends Iterable<Integer>> topic :
                assignment.partitions().entrySet()) {
            for (int partition : topic.getValue()) {
                if (contains(topic.getKey(), partition)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the same partitions with changed epochs. */
    public OwnedPartitions withEpochs(IntUnaryOperator change) {
        SortedMap<UUID, SortedMap<Integer, Integer>> changed = new TreeMap<>();
        epochs.forEach((topicId, partitions) -> {
            SortedMap<Integer, Integer> topic = new TreeMap<>();
            partitions.forEach((partition, epoch) -> topic.put(partition, change.applyAsInt(epoch)));
            changed.put(topicId, topic);
        });
        return of(changed);
    }

    /** Returns the same partitions without their epochs. */
    public Assignment withoutEpochs() {
        SortedMap<UUID, java.util.Set<Integer>> plain = new TreeMap<>();
        epochs.forEach((topicId, partitions) -> plain.put(topicId, partitions.keySet()));
        return Assignment.of(plain);
    }
}
