package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.classic.GroupMetadataRecords;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import io.splashdam.broker.coordinator.group.offset.GroupStore.StoredOffset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Deletes expired offsets, as defined by {@link OffsetRetention}, and empty groups without offsets. A check of all
 * groups starts every {@code offsets.retention.check.interval.ms}. It is divided into several steps.
 * {@link PermanentGroups} and share groups are left out.
 *
 * <p>Owned by its {@code GroupShard}.
 */
public final class OffsetExpiry {
    private static final int MAX_GROUPS_PER_STEP = 256;

    /**
     * The number of tombstones after which a step ends. A step can exceed it, because all offsets of a group are
     * checked together.
     */
    public static final int MAX_TOMBSTONES_PER_STEP = 1_024;

    private final Map<String, ClassicGroup> groups;
    private final GroupStore store;
    private final GroupConfig config;
    private final OffsetRetention retention;
    private final GroupListener listener;
    private final ArrayDeque<String> toCheck = new ArrayDeque<>();
    private long nextCheckMs = Long.MAX_VALUE;

    /** Creates the expiration check for one shard. {@link #start} schedules it. */
    public OffsetExpiry(
            GroupConfig config, GroupListener listener, Map<String, ClassicGroup> groups, GroupStore store) {
        this.groups = groups;
        this.store = store;
        this.config = config;
        this.retention = new OffsetRetention(config);
        this.listener = listener;
    }

    /** Schedules the first check, one check interval from now. */
    public void start(ClockReading now) {
        nextCheckMs = now.nowMs() + config.offsetsRetentionCheckIntervalMs();
    }

    /** Returns the monotonic time of the next check. It is in the past while a check is in progress. */
    public long nextCheckMs() {
        return nextCheckMs;
    }

    /** Postpones the check that is due. */
    public void continueAt(long timeMs) {
        nextCheckMs = timeMs;
    }

    /** Returns whether the next call of {@link #check(DecisionBuilder)} begins a check. */
    public boolean isBetweenChecks() {
        return toCheck.isEmpty();
    }

    /** Returns the wanted ids of the groups of all protocols that are not swapped out. */
    public List<String> groupIds(Predicate<String> isWanted) {
        return Stream.of(
                        groups.keySet().stream(),
                        store.consumerGroups().stream().map(EpochGroup::groupId),
                        store.streamsGroups().stream().map(EpochGroup::groupId),
                        store.shareGroups().stream().map(EpochGroup::groupId))
                .flatMap(ids -> ids.filter(isWanted))
                .distinct()
                .toList();
    }

    /** Returns the time until something of a group without members expires. */
    public long retentionLeftMs(String groupId, long nowMs) {
        if (PermanentGroups.contains(store, groupId)) {
            return Long.MAX_VALUE;
        }
        GroupStore.Stored classic = store.epochGroup(groupId) == null ? store.group(groupId) : null;
        return store.allOffsets(groupId)
                .mapToLong(offset -> Math.max(0, retention.leftMs(classic, offset, nowMs)))
                .min()
                .orElse(0);
    }

    /** Adds the tombstones for a group without members and for its offsets. */
    public void delete(String groupId, DecisionBuilder decisionBuilder) {
        store.offsets(groupId)
                .forEach((topic, partitions) -> partitions
                        .keySet()
                        .forEach(partition ->
                                decisionBuilder.append(OffsetCommitRecords.tombstone(groupId, topic, partition))));
        EpochGroup other = store.epochGroup(groupId);
        if (other != null) {
            other.tombstones().forEach(decisionBuilder::append);
        } else if (store.group(groupId) != null) {
            decisionBuilder.append(GroupMetadataRecords.tombstone(groupId));
        }
    }

    /**
     * Checks a limited number of groups and adds tombstones for what has expired. The next call continues with the
     * remaining groups.
     */
    public void check(DecisionBuilder decisionBuilder) {
        if (toCheck.isEmpty()) {
            toCheck.addAll(groupIds(groupId -> true));
        }
        int groupsLeft = MAX_GROUPS_PER_STEP;
        while (groupsLeft-- > 0 && decisionBuilder.recordCount() < MAX_TOMBSTONES_PER_STEP && !toCheck.isEmpty()) {
            check(toCheck.remove(), decisionBuilder);
        }
        if (toCheck.isEmpty()) {
            start(decisionBuilder.now());
        }
    }

    /** Adds tombstones for what has expired of one group, if it is in the store. */
    public void check(String groupId, DecisionBuilder decisionBuilder) {
        if (PermanentGroups.contains(store, groupId)) {
            return;
        }
        EpochGroup consumers = store.epochGroup(groupId);
        ClassicGroup group = groups.get(groupId);
        if (consumers != null) {
            check(consumers, decisionBuilder);
        } else if (group != null) {
            check(group, decisionBuilder);
        }
    }

    private void check(ClassicGroup group, DecisionBuilder decisionBuilder) {
        Predicate<String> isKept = OffsetRetention.keptTopics(group);
        String groupId = group.groupId();
        int kept = expire(
                groupId,
                decisionBuilder,
                (topic, offset) ->
                        !isKept.test(topic) && retention.isExpired(group, store, offset, decisionBuilder.now()));
        if (kept == 0 && group.isUnused() && store.group(groupId) != null) {
            decisionBuilder.append(GroupMetadataRecords.tombstone(groupId));
        }
    }

    private void check(EpochGroup group, DecisionBuilder decisionBuilder) {
        String groupId = group.groupId();
        int kept = expire(
                groupId,
                decisionBuilder,
                (topic, offset) -> retention.isExpired(group, topic, offset, decisionBuilder.now()));
        if (kept == 0 && group.isEmpty() && group.commitsOffsets()) {
            group.tombstones().forEach(decisionBuilder::append);
        }
    }

    /**
     * Deletes the expired offsets of a group. Returns the number of remaining offsets; pending offsets count as one.
     */
    private int expire(String groupId, DecisionBuilder decisionBuilder, BiPredicate<String, StoredOffset> isExpired) {
        int before = decisionBuilder.recordCount();
        int[] kept = {store.hasPending(groupId) ? 1 : 0};
        store.offsets(groupId)
                .forEach((topic, partitions) -> partitions.forEach((partition, offset) -> {
                    if (!store.isPending(groupId, topic, partition) && isExpired.test(topic, offset)) {
                        decisionBuilder.append(OffsetCommitRecords.tombstone(groupId, topic, partition));
                    } else {
                        kept[0]++;
                    }
                }));
        if (decisionBuilder.recordCount() > before) {
            listener.onOffsetsExpired(groupId, decisionBuilder.recordCount() - before);
        }
        return kept[0];
    }
}
