package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.offset.DeletedTopics;
import io.splashdam.broker.coordinator.group.offset.GroupStore;
import io.splashdam.broker.coordinator.group.offset.IdleGroup;
import io.splashdam.broker.coordinator.group.offset.OffsetExpiry;
import io.splashdam.broker.coordinator.group.offset.SwappedGroups;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Moves the groups of one shard between its {@link GroupStore} and its {@link SwappedGroups}. Each group is in one of
 * them, and nothing is written to the log for a move. Owned by its {@link GroupShard}.
 */
final class IdleGroups {
    /** Larger groups stay on the heap, which limits what a request can make the coordinator read. */
    private static final long MAX_GROUP_BYTES = 128 << 10;

    /** A step reads this many expired groups from the swap file. The pause keeps their tombstones from piling up. */
    private static final int MAX_SWAPPED_PER_STEP = 16;

    private static final long SWAPPED_STEP_MS = 10;

    private final GroupStore store;
    private final GroupMemory memory;
    private final ClassicGroups classics;
    private final ConsumerGroups consumers;
    private final OffsetExpiry expiry;
    private final Supplier<ClusterImage> images;
    private final GroupSwap swap;
    private final SwappedGroups swapped;

    /**
     * Names a group that can be swapped out.
     *
     * @param lifetimeMs the time from its creation to its last use
     * @param sizeBytes its size on the heap
     */
    record Candidate(IdleGroups shard, String groupId, Owner owner, long lifetimeMs, long sizeBytes) {}

    IdleGroups(
            GroupStore store,
            GroupMemory memory,
            ClassicGroups classics,
            ConsumerGroups consumers,
            OffsetExpiry expiry,
            Supplier<ClusterImage> images,
            GroupSwap swap) {
        this.store = store;
        this.memory = memory;
        this.classics = classics;
        this.consumers = consumers;
        this.expiry = expiry;
        this.images = images;
        this.swap = swap;
        this.swapped = swap.newSwappedGroups();
    }

    SwappedGroups swapped() {
        return swapped;
    }

    void addCandidates(Set<Owner> owners, List<Candidate> into) {
        for (String groupId : expiry.groupIds(each -> owners.contains(memory.ownerOf(each)) && isSwappable(each))) {
            Owner owner = memory.ownerOf(groupId);
            long lifetimeMs = owner.sinceMs() == 0 ? Long.MAX_VALUE : store.lastUseMs(groupId) - owner.sinceMs();
            into.add(new Candidate(this, groupId, owner, lifetimeMs, sizeOf(groupId)));
        }
    }

    private boolean isSwappable(String groupId) {
        ClassicGroup classic = classics.get(groupId);
        return (classic == null || classic.isUnused()) && sizeOf(groupId) <= MAX_GROUP_BYTES && store.isIdle(groupId);
    }

    private long sizeOf(String groupId) {
        return memory.members().sizeOf(groupId) + memory.offsets().sizeOf(groupId);
    }

    void swapOut(String groupId, long nowMs, boolean isUrgent) throws IOException {
        Owner owner = memory.ownerOf(groupId);
        Budget members = memory.members().budget();
        // A swapped group counts for the limit of offsets. One without offsets needs room there, except for a large
        // load.
        if (store.offsets(groupId).isEmpty()
                && members.used() <= members.limit()
                && !memory.offsets().budget().admit(owner, 1, groupId)) {
            return;
        }
        // During a load, only the store knows the protocol type of a classic group.
        ListedGroup listed = GroupDescriber.listed(groupId, null, store, owner);
        IdleGroup group = new IdleGroup(
                groupId,
                listed.type(),
                listed.protocolType(),
                memory.members().ownerOf(groupId),
                memory.offsets().ownerOf(groupId),
                store.recordsOfIdle(groupId));
        swapped.put(group, nowMs, expiry.retentionLeftMs(groupId, nowMs), isUrgent);
        store.removeIdle(groupId);
        classics.removeIfUnused(groupId);
        consumers.removeTimersIfUnknown(groupId);
    }

    /** Does for a record in the log what {@link #prepare} does for a request, so that a load needs no more heap. */
    void prepareLoaded(CoordinatorRecord record, ClockReading now) {
        if (!swap.makeRoomIfDue(now.nowMs()) && swap.isHeapAlmostFull()) {
            throw new IllegalStateException(
                    "Expected disk space for the idle groups, but their file cannot be written");
        }
        String groupId = swapped.count() == 0 ? null : GroupStore.groupIdOf(record);
        IdleGroup group = groupId == null || store.contains(groupId) ? null : swapped.take(groupId);
        if (group != null) {
            restore(group, false);
        }
    }

    /** Makes room for a request, and swaps its group in if there is room. The decision must be applied before the request is handled. */
    Decision prepare(String groupId, ClockReading now) {
        boolean hasRoom = swap.makeRoomIfDue(now.nowMs());
        IdleGroup group = hasRoom && !store.contains(groupId) ? swapped.take(groupId) : null;
        if (group == null) {
            return Decision.EMPTY;
        }
        DecisionBuilder decisionBuilder = new DecisionBuilder(now);
        swapIn(group, decisionBuilder);
        return decisionBuilder.decision();
    }

    /** Returns true if a group is in the swap file. Its requests cannot be handled then. */
    boolean isSwapped(String groupId) {
        return !store.contains(groupId) && swapped.contains(groupId);
    }

    /** Begins a check for expired offsets with the swapped groups. Returns false if none of them is left to check. */
    boolean expireSwapped(DecisionBuilder decisionBuilder) {
        long nowMs = decisionBuilder.nowMs();
        int maxCount = swap.makeRoomIfDue(nowMs) ? MAX_SWAPPED_PER_STEP : 0;
        int count = 0;
        for (; count < maxCount && decisionBuilder.recordCount() < OffsetExpiry.MAX_TOMBSTONES_PER_STEP; count++) {
            IdleGroup group = swapped.takeExpired(nowMs);
            if (group == null) {
                break;
            }
            swapIn(group, decisionBuilder);
            expiry.check(group.groupId(), decisionBuilder);
        }
        if (count == 0) {
            // Groups also become idle while nothing grows.
            swap.makeRoom(nowMs);
        } else {
            expiry.continueAt(nowMs + SWAPPED_STEP_MS);
        }
        return count > 0;
    }

    private void swapIn(IdleGroup group, DecisionBuilder decisionBuilder) {
        restore(group, true);
        DeletedTopics.deleteMissedOffsets(group.groupId(), store, images.get(), decisionBuilder);
    }

    /**
     * Puts a group that was taken from {@link #swapped} back into the store.
     *
     * @param isLoaded false while the log is being replayed, because the classic groups are restored at its end
     */
    private void restore(IdleGroup group, boolean isLoaded) {
        String groupId = group.groupId();
        memory.members().claim(groupId, group.membersOwner());
        memory.offsets().claim(groupId, group.offsetsOwner());
        // With this wall-clock time, no timestamp is in the past. The retention therefore begins at sinceMs.
        group.records().forEach(each -> store.replay(each.record(), new ClockReading(each.sinceMs(), 0)));
        if (store.epochGroup(groupId) == null) {
            ClassicGroup classic = classics.getOrCreate(groupId);
            GroupStore.Stored stored = store.group(groupId);
            if (isLoaded && stored != null) {
                classic.restore(stored.group());
            }
        }
    }
}
