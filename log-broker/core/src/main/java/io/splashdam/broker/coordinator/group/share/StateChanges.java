package io.splashdam.broker.coordinator.group.share;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.ShareState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Adds the records that precede and follow a {@link StateChange} to a draft. The first records name all partitions that
 * may have state afterwards, so that no state is left behind if the change is interrupted.
 */
public final class StateChanges {
    private StateChanges() {}

    /** Begins the initialization of partitions. The group epoch must be higher than in an earlier attempt. */
    static StateChange beginInitialization(ShareDraft draft, Assignment partitions, ClusterImage image) {
        draft.setStatePartitions(draft.group().statePartitions().withInitializing(partitions, image));
        return change(draft.group(), StateChange.Kind.INITIALIZE, partitions);
    }

    /** Begins to set the start offsets of an empty group. If that fails, initialized partitions keep their state. */
    public static StateChange beginReset(
            ShareDraft draft, Map<SharePartitionKey, Long> startOffsets, ClusterImage image) {
        draft.increaseEpoch(image);
        ShareGroup group = draft.group();
        draft.setStatePartitions(group.statePartitions().withInitializing(assignmentOf(startOffsets.keySet()), image));
        return new StateChange(group.groupId(), StateChange.Kind.RESET, group.epoch(), startOffsets);
    }

    /** Begins to delete the state of an empty group for those of the topics that it has state for. */
    public static StateChange beginOffsetDeletion(ShareDraft draft, Set<UUID> topicIds, ClusterImage image) {
        return beginDeletion(draft, StateChange.Kind.DELETE_OFFSETS, topicIds::contains, image);
    }

    /** Begins to delete an empty group with all its state. */
    public static StateChange beginGroupDeletion(ShareDraft draft, ClusterImage image) {
        return beginDeletion(draft, StateChange.Kind.DELETE_GROUP, topicId -> true, image);
    }

    private static StateChange beginDeletion(
            ShareDraft draft, StateChange.Kind kind, Predicate<UUID> isDeleted, ClusterImage image) {
        StatePartitions stored = draft.group().statePartitions();
        Assignment partitions = partitionsOf(stored.names().keySet().stream()
                .filter(isDeleted)
                .flatMap(topicId -> Stream.ofNullable(image.topic(topicId)))
                .toList());
        draft.setStatePartitions(stored.withDeleting(partitions.partitions().keySet(), image));
        return change(draft.group(), kind, partitions);
    }

    /**
     * Records the result of a change.
     *
     * @param failed the partitions for which the share coordinator has not confirmed the change
     */
    public static void complete(
            ShareDraft draft, StateChange change, Set<SharePartitionKey> failed, ClusterImage image) {
        StatePartitions stored = draft.group().statePartitions();
        Assignment all = assignmentOf(change.startOffsets().keySet());
        Assignment unconfirmed = assignmentOf(failed);
        if (!change.isDeletion()) {
            draft.setStatePartitions(stored.withInitialized(all.minus(unconfirmed), image));
        } else if (change.kind() == StateChange.Kind.DELETE_GROUP && failed.isEmpty()) {
            draft.append(draft.group().tombstones());
        } else {
            Assignment deleted = all.ofTopics(topicId -> unconfirmed.of(topicId).isEmpty());
            draft.setStatePartitions(stored.withDeleted(deleted.partitions().keySet(), image));
        }
    }

    private static StateChange change(ShareGroup group, StateChange.Kind kind, Assignment partitions) {
        Map<SharePartitionKey, Long> startOffsets = new LinkedHashMap<>();
        partitions.partitions().forEach((topicId, numbers) -> {
            for (int number : numbers) {
                startOffsets.put(new SharePartitionKey(group.groupId(), topicId, number), (long) ShareState.UNKNOWN);
            }
        });
        return new StateChange(group.groupId(), kind, group.epoch(), startOffsets);
    }

    static Assignment partitionsOf(List<TopicImage> topics) {
        Map<UUID, List<Integer>> partitions = new TreeMap<>();
        topics.forEach(topic -> partitions.put(
                topic.id(), IntStream.range(0, topic.partitions()).boxed().toList()));
        return Assignment.of(partitions);
    }

    private static Assignment assignmentOf(Set<SharePartitionKey> keys) {
        Map<UUID, List<Integer>> partitions = new TreeMap<>();
        keys.forEach(key -> partitions
                .computeIfAbsent(key.topicId(), id -> new ArrayList<>())
                .add(key.partition()));
        return Assignment.of(partitions);
    }
}
