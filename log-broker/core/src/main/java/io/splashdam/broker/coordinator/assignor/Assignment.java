package io.splashdam.broker.coordinator.assignor;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Holds a set of partitions, by topic id. Immutable and sorted; contains no topic without partitions. Two assignments
 * are equal if they contain the same partitions.
 */
public record Assignment(SortedMap<UUID, SortedSet<Integer>> partitions) {
    /** The assignment without any partition. */
    public static final Assignment EMPTY = new Assignment(Collections.emptySortedMap());

    /** Returns an assignment with a copy of the given partitions. */
    public static Assignment of(Map<UUID, ? extends Collection<Integer>> partitions) {
        SortedMap<UUID, SortedSet<Integer>> sorted = new TreeMap<>();
        partitions.forEach((topicId, numbers) -> {
            if (!numbers.isEmpty()) {
                sorted.put(topicId, Collections.unmodifiableSortedSet(new TreeSet<>(numbers)));
            }
        });
        return sorted.isEmpty() ? EMPTY : new Assignment(Collections.unmodifiableSortedMap(sorted));
    }

    /** Returns the assigned partitions of a topic; empty if there are none. */
    public SortedSet<Integer> of(UUID topicId) {
        SortedSet<Integer> numbers = partitions.get(topicId);
        return numbers == null ? Collections.emptySortedSet() : numbers;
    }

    /** Returns the partitions that are in this assignment or in the other one. */
    public Assignment plus(Assignment other) {
        Map<UUID, SortedSet<Integer>> sum = new TreeMap<>();
        for (Assignment part : List.of(this, other)) {
            part.partitions.forEach((topicId, numbers) ->
                    sum.computeIfAbsent(topicId, id -> new TreeSet<>()).addAll(numbers));
        }
        return of(sum);
    }

    /** Returns the partitions that are in this assignment, but not in the other one. */
    public Assignment minus(Assignment other) {
        Map<UUID, List<Integer>> rest = new TreeMap<>();
        partitions.forEach((topicId, numbers) -> rest.put(
                topicId,
                numbers.stream()
                        .filter(number -> !other.of(topicId).contains(number))
                        .toList()));
        return of(rest);
    }

    /** Returns the partitions of some of the topics. */
    public Assignment ofTopics(Predicate<UUID> isWanted) {
        SortedMap<UUID, SortedSet<Integer>> wanted = new TreeMap<>(partitions);
        return wanted.keySet().removeIf(isWanted.negate()) ? of(wanted) : this;
    }

    /** Returns whether no partition is assigned. */
    public boolean isEmpty() {
        return partitions.isEmpty();
    }

    /** Returns the number of assigned partitions of all topics. */
    public int count() {
        int count = 0;
        for (SortedSet<Integer> numbers : partitions.values()) {
            count += numbers.size();
        }
        return count;
    }
}
