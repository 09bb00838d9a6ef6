package io.splashdam.broker.coordinator.group.share;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.assignor.Assignment;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the partitions for which a share group has, or may have, state at the share coordinator. Immutable.
 *
 * @param initializing may have state. The initialization is in progress, or has failed
 * @param initialized have state, and can be assigned
 * @param deleting the topics whose deletion of state is in progress, or has failed
 * @param names the name of each of these topics
 */
public record StatePartitions(
        Assignment initializing, Assignment initialized, SortedSet<UUID> deleting, Map<UUID, String> names) {
    static final StatePartitions NONE =
            new StatePartitions(Assignment.EMPTY, Assignment.EMPTY, Collections.emptySortedSet(), Map.of());

    /** Returns a copy in which the initialization of these partitions has begun. Initialized partitions stay so. */
    StatePartitions withInitializing(Assignment partitions, ClusterImage image) {
        Predicate<UUID> isOther = topicId -> partitions.of(topicId).isEmpty();
        return of(
                initializing.plus(partitions.minus(initialized)),
                initialized,
                deleting.stream().filter(isOther),
                image);
    }

    StatePartitions withInitialized(Assignment partitions, ClusterImage image) {
        return of(initializing.minus(partitions), initialized.plus(partitions), deleting.stream(), image);
    }

    StatePartitions withDeleting(Set<UUID> topicIds, ClusterImage image) {
        Predicate<UUID> isOther = topicId -> !topicIds.contains(topicId);
        return of(
                initializing.ofTopics(isOther),
                initialized.ofTopics(isOther),
                Stream.concat(deleting.stream(), topicIds.stream()),
                image);
    }

    StatePartitions withDeleted(Set<UUID> topicIds, ClusterImage image) {
        return of(initializing, initialized, deleting.stream().filter(topicId -> !topicIds.contains(topicId)), image);
    }

    /** Returns a copy without the topics that no longer exist. The share coordinator deletes their state by itself. */
    StatePartitions ofExistingTopics(ClusterImage image) {
        boolean isCurrent = names.keySet().stream().allMatch(topicId -> image.topic(topicId) != null);
        return isCurrent ? this : of(initializing, initialized, deleting.stream(), image);
    }

    /** Leaves out the topics that no longer exist, and looks up the names of the others. */
    private static StatePartitions of(
            Assignment initializing, Assignment initialized, Stream<UUID> deleting, ClusterImage image) {
        Map<UUID, String> names = new TreeMap<>();
        Predicate<UUID> exists = topicId -> image.topic(topicId) != null;
        SortedSet<UUID> deletingIds = deleting.filter(exists).collect(Collectors.toCollection(TreeSet::new));
        Stream.of(initializing.partitions().keySet(), initialized.partitions().keySet(), deletingIds)
                .flatMap(Set::stream)
                .flatMap(topicId -> Stream.ofNullable(image.topic(topicId)))
                .forEach(topic -> names.put(topic.id(), topic.name()));
        return new StatePartitions(initializing.ofTopics(exists), initialized.ofTopics(exists), deletingIds, names);
    }

    String nameOf(UUID topicId) {
        return Objects.requireNonNull(names.get(topicId));
    }

    long sizeBytes() {
        long bytes = ShareGroup.bytesOf(initializing) + ShareGroup.bytesOf(initialized);
        for (String name : names.values()) {
            bytes += 2 * GroupMemory.ELEMENT_BYTES + GroupMemory.bytesOf(name);
        }
        return bytes;
    }
}
