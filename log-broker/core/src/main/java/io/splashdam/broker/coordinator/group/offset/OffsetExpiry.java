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
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Deletes expired offsets, as defined by {@link OffsetRetention}, and empty groups without offsets. A check of all
 * groups starts every {@code offsets.retention.check.interval.ms}. It is divided into several steps.
 *
 * <p>Owned by its {@code GroupShard}.
 */
public final class OffsetExpiry {
    private static final int MAX_GROUPS_PER_STEP = 256;

    /**
     * The number of tombstones after which a step ends. A step can exceed it, because all offsets of a group are
     * checked together.
     */
    private static final int MAX_TOMBSTONES_PER_STEP = 1_024;

    private final GroupConfig config;
    private final OffsetRetention retention;
    private final GroupListener listener;
    private final ArrayDeque<String> toCheck = new ArrayDeque<>();
    private long nextCheckMs = Long.MAX_VALUE;

    /** Creates the expiration check for one shard. {@link #start} schedules it. */
    public OffsetExpiry(GroupConfig config, GroupListener listener) {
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

    /**
     * Checks a limited number of groups and adds tombstones for what has expired. The next call continues with the
     * remaining groups.
     */
    public void check(Map<String, ClassicGroup> groups, GroupStore store, DecisionBuilder decisionBuilder) {
        if (toCheck.isEmpty()) {
            toCheck.addAll(groups.keySet());
            store.consumerGroups().forEach(group -> toCheck.add(group.groupId()));
            store.streamsGroups().forEach(group -> toCheck.add(group.groupId()));
        }
        int groupsLeft = MAX_GROUPS_PER_STEP;
        while (groupsLeft-- > 0 && decisionBuilder.recordCount() < MAX_TOMBSTONES_PER_STEP && !toCheck.isEmpty()) {
            String groupId = toCheck.remove();
            EpochGroup consumers = store.epochGroup(groupId);
            ClassicGroup group = groups.get(groupId);
            if (consumers != null) {
                check(consumers, store, decisionBuilder);
            } else if (group != null) {
                check(group, store, decisionBuilder);
            }
        }
        if (toCheck.isEmpty()) {
            start(decisionBuilder.now());
        }
    }

    private void check(ClassicGroup group, GroupStore store, DecisionBuilder decisionBuilder) {
        Predicate<String> isKept = OffsetRetention.keptTopics(group);
        String groupId = group.groupId();
        int kept = expire(
                groupId,
                store,
                decisionBuilder,
                (topic, offset) ->
                        !isKept.test(topic) && retention.isExpired(group, store, offset, decisionBuilder.now()));
        if (kept == 0 && group.isUnused() && store.group(groupId) != null) {
            decisionBuilder.append(GroupMetadataRecords.tombstone(groupId));
        }
    }

    private void check(EpochGroup group, GroupStore store, DecisionBuilder decisionBuilder) {
        String groupId = group.groupId();
        int kept = expire(
                groupId,
                store,
                decisionBuilder,
                (topic, offset) -> retention.isExpired(group, topic, offset, decisionBuilder.now()));
        if (kept == 0 && group.isEmpty()) {
            group.tombstones().forEach(decisionBuilder::append);
        }
    }

    /**
     * Deletes the expired offsets of a group. Returns the number of remaining offsets; pending offsets count as one.
     */
    private int expire(
            String groupId,
            GroupStore store,
            DecisionBuilder decisionBuilder,
            BiPredicate<String, StoredOffset> isExpired) {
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
