package io.splashdam.broker.coordinator.share;

import io.splashdam.broker.coordinator.CoordinatorRecord;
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
 * <p>A share partition counts for the user who caused its initialization. Kafka's brokers do not name that user, so the
 * group then has a share of its own.
 */
final class ShareStore {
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
     * @param owner is stored with each snapshot
     */
    record Entry(ShareSnapshot current, int highestLeaderEpoch, int updates, Owner owner) {
        private static final Entry NONE = new Entry(ShareSnapshot.NONE, 0, 0, Owner.NONE);

        ShareState state() {
            return current.state();
        }

        private Entry next(ShareSnapshot snapshot, int newUpdates, Owner newOwner) {
            int leaderEpoch = Math.max(highestLeaderEpoch, snapshot.leaderEpoch());
            return new Entry(snapshot, leaderEpoch, newUpdates, newOwner);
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
    boolean admitNew(SharePartitionKey key, Owner owner) {
        return ledger.budget().admit(accountOf(key, owner), sizeBytes(key, Entry.NONE), key.groupId());
    }

    /** Returns whether there is room for the next state of a share partition. */
    boolean admitChange(SharePartitionKey key, Entry entry, ShareState next) {
        long added = next.batches().size() - entry.state().batches().size();
        if (added <= 0) {
            return true;
        }
        return next.batches().size() <= MAX_BATCHES
                && ledger.budget()
                        .admitGrowth(accountOf(key, entry.owner()), added * StateBatch.HEAP_BYTES, key.groupId());
    }

    void replay(CoordinatorRecord record) {
        ShareRecords.decode(record, new ShareRecords.Visitor() {
            @Override
            public void onSnapshot(SharePartitionKey key, @Nullable ShareSnapshot snapshot) {
                if (snapshot == null) {
                    count(key, entries.remove(key), -1);
                } else {
                    applySnapshot(key, snapshot, record.owner());
                }
            }

            @Override
            public void onUpdate(SharePartitionKey key, ShareUpdate update) {
                applyUpdate(key, update);
            }
        });
    }

    private void applySnapshot(SharePartitionKey key, ShareSnapshot snapshot, Owner owner) {
        Entry before = entries.getOrDefault(key, Entry.NONE);
        put(key, before.next(snapshot, isSnapshotDue(before) ? 0 : before.updates(), owner));
    }

    /** A pruned log can begin with updates. The snapshot or tombstone of their key follows. */
    private void applyUpdate(SharePartitionKey key, ShareUpdate update) {
        Entry before = entries.getOrDefault(key, Entry.NONE);
        put(key, before.next(before.current().with(update), before.updates() + 1, before.owner()));
    }

    private void put(SharePartitionKey key, Entry next) {
        count(key, entries.put(key, next), -1);
        count(key, next, 1);
    }

    private void count(SharePartitionKey key, @Nullable Entry entry, int sign) {
        if (entry != null) {
            ledger.add(accountOf(key, entry.owner()), sign * sizeBytes(key, entry));
        }
    }

    private static long sizeBytes(SharePartitionKey key, Entry entry) {
        long batchBytes = (long) StateBatch.HEAP_BYTES * entry.state().batches().size();
        return PARTITION_BYTES + GroupMemory.bytesOf(key.groupId()) + batchBytes;
    }

    private static Owner accountOf(SharePartitionKey key, Owner owner) {
        return owner.isNone() ? Owner.named("Group:" + key.groupId()) : owner;
    }

    /** Releases the memory in the budget. */
    void close() {
        ledger.close();
    }
}
