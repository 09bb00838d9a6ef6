package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.consumer.GroupTopics;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.Subtopology;
import io.splashdam.broker.coordinator.group.streams.StreamsStatus.Code;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds the result of comparing a topology with the topics of the cluster.
 *
 * @param topology contains the partition counts of the internal topics if it is ready
 * @param metadataHash changes when one of the required topics changes
 * @param taskCounts the number of tasks by subtopology; empty unless the topology is ready
 * @param missingTopics the internal topics that have to be created
 * @param status why the topics do not allow an assignment; null if they do, or if there is an error
 * @param error why the topology cannot run at all; null if it can
 */
record ConfiguredTopology(
        GroupTopology topology,
        long metadataHash,
        SortedMap<String, Integer> taskCounts,
        List<InternalTopic> missingTopics,
        @Nullable StreamsStatus status,
        @Nullable GroupError error) {
    /** Limits the time and memory for an assignment. The tasks of a member must also fit into one batch. */
    static final int MAX_TASKS = 100_000;

    /** The assignor compares all members for each task. */
    private static final long MAX_TASKS_TIMES_MEMBERS = 20_000_000;

    private static final int MAX_NAMES_IN_STATUS = 3;

    /** Returns whether tasks can be assigned. */
    boolean isReady() {
        return status == null && error == null;
    }

    static ConfiguredTopology of(GroupTopology topology, ClusterImage image) {
        long hash = GroupTopics.metadataHash(topology.requiredTopics(), image);
        ConfiguredTopology given =
                new ConfiguredTopology(topology, hash, Collections.emptySortedMap(), List.of(), null, null);
        SortedSet<String> missing = new TreeSet<>();
        topology.subtopologies().forEach(subtopology -> missing.addAll(subtopology.sourceTopics()));
        missing.removeIf(name -> image.topic(name) != null);
        if (!missing.isEmpty()) {
            return given.notReady(
                    Code.MISSING_SOURCE_TOPICS,
                    "The topology reads topics that do not exist: " + summary(missing) + ". Create them.",
                    List.of());
        }
        PartitionCounts counts = new PartitionCounts(topology, image);
        String flaw = counts.deriveRepartitionTopics();
        if (flaw != null) {
            return given.invalid(flaw);
        }
        String conflict = counts.copartition();
        if (conflict != null) {
            return given.notReady(Code.INCORRECTLY_PARTITIONED_TOPICS, conflict, List.of());
        }
        counts.deriveChangelogs();
        return given.checkInternalTopics(counts, image);
    }

    private ConfiguredTopology checkInternalTopics(PartitionCounts counts, ClusterImage image) {
        SortedMap<String, InternalTopic> missing = new TreeMap<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            for (InternalTopic topic : subtopology.internalTopics()) {
                InternalTopic expected = counts.expected(topic);
                TopicImage found = image.topic(topic.name());
                if (found == null) {
                    missing.put(topic.name(), expected);
                } else if (found.partitions() != expected.partitions()) {
                    String detail = "The topology needs " + expected.partitions() + " partitions of topic "
                            + topic.name() + ", but it has " + found.partitions() + ". Reset the application.";
                    return notReady(Code.INCORRECTLY_PARTITIONED_TOPICS, detail, List.of());
                }
            }
        }
        long tasks = topology.subtopologies().stream().mapToLong(counts::tasks).sum();
        if (tasks > MAX_TASKS) {
            return invalid("The topology has " + tasks + " tasks, but a group can have at most " + MAX_TASKS + ".");
        }
        return missing.isEmpty()
                ? ready(counts)
                : notReady(
                        Code.MISSING_INTERNAL_TOPICS,
                        "The group waits for its internal topics: " + summary(missing.keySet()),
                        List.copyOf(missing.values()));
    }

    private ConfiguredTopology ready(PartitionCounts counts) {
        SortedMap<String, Integer> tasks = new TreeMap<>();
        List<Subtopology> configured = new ArrayList<>();
        for (Subtopology each : topology.subtopologies()) {
            tasks.put(each.id(), counts.tasks(each));
            configured.add(new Subtopology(
                    each.id(),
                    each.sourceTopics(),
                    each.sourceRegexes(),
                    each.changelogs().stream().map(counts::expected).toList(),
                    each.repartitionSinks(),
                    each.repartitionSources().stream().map(counts::expected).toList(),
                    each.copartitionGroups()));
        }
        return new ConfiguredTopology(
                new GroupTopology(topology.epoch(), configured), metadataHash, tasks, List.of(), null, null);
    }

    private ConfiguredTopology notReady(Code code, String detail, List<InternalTopic> missing) {
        return new ConfiguredTopology(
                topology, metadataHash, taskCounts, missing, new StreamsStatus(code, detail), null);
    }

    private ConfiguredTopology invalid(String message) {
        GroupError invalid = new GroupError(ErrorCode.STREAMS_INVALID_TOPOLOGY, message);
        return new ConfiguredTopology(topology, metadataHash, taskCounts, List.of(), null, invalid);
    }

    private static String summary(Set<String> names) {
        String first = names.stream().limit(MAX_NAMES_IN_STATUS).collect(Collectors.joining(", "));
        int more = names.size() - MAX_NAMES_IN_STATUS;
        return more > 0 ? first + " and " + more + " more" : first;
    }

    /** Returns the error for a group whose assignment would take too long, or null. */
    @Nullable
    GroupError checkSize(int members) {
        long tasks = taskCounts.values().stream().mapToLong(count -> count).sum();
        return tasks * members <= MAX_TASKS_TIMES_MEMBERS
                ? null
                : new GroupError(
                        ErrorCode.GROUP_MAX_SIZE_REACHED,
                        "A group with " + tasks + " tasks can have at most " + MAX_TASKS_TIMES_MEMBERS / tasks
                                + " members. Run fewer stream threads.");
    }

    /** Returns the error for a member that reports a task which does not exist, or null. */
    @Nullable
    GroupError check(@Nullable Tasks owned) {
        if (owned == null || !isReady()) {
            return error;
        }
        for (SortedSet<GroupTask> role : owned.roles()) {
            for (GroupTask task : role) {
                Integer count = taskCounts.get(task.subtopologyId());
                if (count == null) {
                    return StreamsRequestCheck.invalid(
                            "The member reports a task of the unknown subtopology " + task.subtopologyId() + ".");
                }
                if (task.partition() < 0 || task.partition() >= count) {
                    return StreamsRequestCheck.invalid("The member reports task " + task.partition()
                            + " of subtopology " + task.subtopologyId() + ", which has only " + count + " tasks.");
                }
            }
        }
        return null;
    }

    /** Returns the tasks of the selected subtopologies; none unless the topology is ready. */
    SortedSet<GroupTask> tasks(Predicate<Subtopology> isSelected) {
        SortedSet<GroupTask> tasks = new TreeSet<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            int count = isSelected.test(subtopology) ? taskCounts.getOrDefault(subtopology.id(), 0) : 0;
            for (int partition = 0; partition < count; partition++) {
                tasks.add(new GroupTask(subtopology.id(), partition));
            }
        }
        return tasks;
    }
}
