package io.splashdam.broker.coordinator.share;

import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the share partitions of one shard, and counts their memory. It changes only by replaying records. Owned by its
 * {@link ShareShard}.
 *
 * <p>The coordinator does not know the users of a group, so each group has its own share of the budget.
 */
final class ShareStore implements ShareRecords.Visitor {
    /** The estimated size of the objects of a share partition, without its group id and its batches. */
    private static final int PARTITION_BYTES = 320;

    /** The maximum number of batches of a share partition. Its snapshot must fit into one record batch. */
    static final int MAX_BATCHES = 40_000;

    private final Map<SharePartitionKey, Entry> entries = new LinkedHashMap<>();
    private final int updatesPerSnapshot;
    private final Budget.Ledger ledger;

    /**
     * Holds a share partition.
     *
     * @param highestLeaderEpoch fences earlier leaders. Unlike the epoch in the snapshot, it survives a reset
     * @param updates the number of updates since a snapshot was last due
     */
    record Entry(ShareSnapshot current, int highestLeaderEpoch, int updates) {
        private static final Entry NONE = new Entry(ShareSnapshot.NONE, 0, 0);

        ShareState state() {
            return current.state();
        }
    }

    ShareStore(int updatesPerSnapshot, Budget budget) {
        this.updatesPerSnapshot = updatesPerSnapshot;
        this.ledger = budget.newLedger();
    }

    @Nullable
    Entry find(SharePartitionKey key) {
        return entries.get(key);
    }

    Map<SharePartitionKey, Entry> all() {
        return Collections.unmodifiableMap(entries);
    }

    boolean isSnapshotDue(Entry entry) {
        return entry.updates() >= updatesPerSnapshot;
    }

    /** Returns whether there is room for another share partition. */
    boolean admitNew(SharePartitionKey key) {
        return ledger.budget().admit(ownerOf(key), sizeBytes(key, Entry.NONE), key.groupId());
    }

    /** Returns whether there is room for the next state of a share partition. */
    boolean admitChange(SharePartitionKey key, ShareState current, ShareState next) {
        long added = next.batches().size() - current.batches().size();
        if (added <= 0) {
            return true;
        }
        return next.batches().size() <= MAX_BATCHES
                && ledger.budget().admitGrowth(ownerOf(key), added * StateBatch.HEAP_BYTES, key.groupId());
    }

    @Override
    public void onSnapshot(SharePartitionKey key, @Nullable ShareSnapshot snapshot) {
        if (snapshot == null) {
            count(key, entries.remove(key), null);
            return;
        }
        Entry before = entries.getOrDefault(key, Entry.NONE);
        put(key, before, snapshot, isSnapshotDue(before) ? 0 : before.updates());
    }

    /** A pruned log can begin with updates. The snapshot or tombstone of their key follows. */
    @Override
    public void onUpdate(SharePartitionKey key, ShareUpdate update) {
        Entry before = entries.getOrDefault(key, Entry.NONE);
        put(key, before, before.current().with(update), before.updates() + 1);
    }

    private void put(SharePartitionKey key, Entry before, ShareSnapshot current, int updates) {
        Entry next = new Entry(current, Math.max(before.highestLeaderEpoch(), current.leaderEpoch()), updates);
        count(key, entries.put(key, next), next);
    }

    private void count(SharePartitionKey key, @Nullable Entry before, @Nullable Entry after) {
        long added = sizeBytes(key, after) - sizeBytes(key, before);
        if (added != 0) {
            ledger.add(ownerOf(key), added);
        }
    }

    private static long sizeBytes(SharePartitionKey key, @Nullable Entry entry) {
        if (entry == null) {
            return 0;
        }
        long batchBytes = (long) StateBatch.HEAP_BYTES * entry.state().batches().size();
        return PARTITION_BYTES + GroupMemory.bytesOf(key.groupId()) + batchBytes;
    }

    private static Owner ownerOf(SharePartitionKey key) {
        return Owner.named("Group:" + key.groupId());
    }

    /** Releases the memory in the budget. */
    void close() {
        ledger.close();
    }
}
