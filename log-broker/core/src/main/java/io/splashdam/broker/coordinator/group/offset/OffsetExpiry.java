package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.classic.GroupMetadataRecords;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import io.splashdam.broker.coordinator.group.offset.GroupStore.StoredOffset;
import io.splashdam.broker.limit.AbandonedNames;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Deletes expired offsets, as defined by {@link OffsetRetention}, and empty groups without offsets. A check of all
 * groups starts every {@code offsets.retention.check.interval.ms}. It is divided into several steps. Groups that are
 * {@link AbandonedNames} expire early.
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

    /** The last groups of a series never expire early. */
    private static final int SUCCESSORS = 100;

    private final Map<String, ClassicGroup> groups;
    private final GroupStore store;
    private final AbandonedNames abandoned;
    private final GroupConfig config;
    private final OffsetRetention retention;
    private final GroupListener listener;
    private final ArrayDeque<String> toCheck = new ArrayDeque<>();
    private long nextCheckMs = Long.MAX_VALUE;

    /** Creates the expiration check for one shard. {@link #start} schedules it. */
    public OffsetExpiry(
            GroupConfig config,
            GroupListener listener,
            Map<String, ClassicGroup> groups,
            GroupStore store,
            GroupMemory memory) {
        this.groups = groups;
        this.store = store;
        this.abandoned = new AbandonedNames(List.of(memory.members(), memory.offsets()), SUCCESSORS, this::lastUseMs);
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

    /** Returns whether {@link #expireEarly} must be called. */
    public boolean isEarlyExpiryDue() {
        return abandoned.isDue();
    }

    /** Deletes a limited number of abandoned groups. Returns whether the decision has records. */
    public boolean expireEarly(DecisionBuilder decisionBuilder) {
        abandoned.expire(() -> decisionBuilder.recordCount() < MAX_TOMBSTONES_PER_STEP, groupId -> {
            // A group that is spared still counts as chosen, so that no shorter series loses its offsets instead.
            int offsets = mayReturn(groupId, decisionBuilder.now()) ? 0 : delete(groupId, decisionBuilder);
            if (offsets > 0) {
                listener.onOffsetsExpired(groupId, offsets);
            }
        });
        return decisionBuilder.recordCount() > 0;
    }

    /** Adds the tombstones for a group without members and for its offsets. Returns the number of the offsets. */
    public int delete(String groupId, DecisionBuilder decisionBuilder) {
        int before = decisionBuilder.recordCount();
        store.offsets(groupId)
                .forEach((topic, partitions) -> partitions
                        .keySet()
                        .forEach(partition ->
                                decisionBuilder.append(OffsetCommitRecords.tombstone(groupId, topic, partition))));
        int offsets = decisionBuilder.recordCount() - before;
        EpochGroup other = store.epochGroup(groupId);
        if (other != null) {
            other.tombstones().forEach(decisionBuilder::append);
        } else if (store.group(groupId) != null) {
            decisionBuilder.append(GroupMetadataRecords.tombstone(groupId));
        }
        return offsets;
    }

    private boolean mayReturn(String groupId, ClockReading now) {
        long keptMs = config.offsetsEarlyExpiryMs();
        return !store.offsets(groupId).isEmpty() && (keptMs < 0 || now.wallMs() - lastUseMs(groupId) < keptMs);
    }

    private long lastUseMs(String groupId) {
        EpochGroup other = store.epochGroup(groupId);
        ClassicGroup group = groups.get(groupId);
        if (other != null && !other.isEmpty() || group != null && !group.isUnused() || store.hasPending(groupId)) {
            return AbandonedNames.IN_USE;
        }
        GroupStore.Stored stored = store.group(groupId);
        long lastMs = stored == null ? 0 : stored.group().stateTimestampMs();
        for (Map<Integer, StoredOffset> partitions : store.offsets(groupId).values()) {
            for (StoredOffset each : partitions.values()) {
                lastMs = Math.max(lastMs, each.offset().commitTimestampMs());
            }
        }
        return lastMs;
    }

    /**
     * Checks a limited number of groups and adds tombstones for what has expired. The next call continues with the
     * remaining groups.
     */
    public void check(DecisionBuilder decisionBuilder) {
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
                check(consumers, decisionBuilder);
            } else if (group != null) {
                check(group, decisionBuilder);
            }
        }
        if (toCheck.isEmpty()) {
            start(decisionBuilder.now());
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
        if (kept == 0 && group.isEmpty()) {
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
