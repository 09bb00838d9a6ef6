package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.GroupMemory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Identifies a task, which processes one partition of each input topic of a subtopology. */
public record GroupTask(String subtopologyId, int partition) implements Comparable<GroupTask> {
    @Override
    public int compareTo(GroupTask other) {
        int order = subtopologyId.compareTo(other.subtopologyId);
        return order == 0 ? Integer.compare(partition, other.partition) : order;
    }

    /** Returns the partitions of tasks by subtopology, as requests and records contain them. */
    public static SortedMap<String, List<Integer>> bySubtopology(SortedSet<GroupTask> tasks) {
        SortedMap<String, List<Integer>> partitions = new TreeMap<>();
        for (GroupTask task : tasks) {
            partitions
                    .computeIfAbsent(task.subtopologyId, id -> new ArrayList<>())
                    .add(task.partition);
        }
        return partitions;
    }

    /** Returns the estimated memory for these tasks in a collection. */
    static long sizeBytes(Collection<GroupTask> tasks) {
        long bytes = 0;
        for (GroupTask task : tasks) {
            bytes += 2L * GroupMemory.ELEMENT_BYTES + GroupMemory.bytesOf(task.subtopologyId);
        }
        return bytes;
    }

    @Override
    public String toString() {
        return subtopologyId + "_" + partition;
    }
}
