package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.coordinator.SwapFile;
import io.splashdam.broker.limit.Budget;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Holds the idle groups of a shard that have left the heap (docs/internals/design/limits.md). Three integers of each
 * remain: the hash of its id, its block in the file, and the second in which its first offset expires. Owned by the
 * coordinator's thread.
 */
public final class SwappedGroups {
    /** The number of parts into which the hashes are divided. */
    public static final int BUCKETS = 1_024;

    /** The heap that a group is charged, in addition to the bytes that limit its disk space. */
    private static final int GROUP_BYTES = 16;

    /** Seconds are compared by their difference, which must fit into an integer. */
    private static final long MAX_RETENTION_MS = 1_000L << 30;

    private static final int HASH = 0;
    private static final int BLOCK = 1;
    private static final int EXPIRY = 2;
    private static final int FIELDS = 3;

    private final SwapFile file;
    private final Budget.Ledger ledger;
    private final ToIntFunction<String> hashes;
    private final int[][] buckets = new int[BUCKETS][];
    private int lastExpiredBucket;
    private volatile int count;
    private volatile int blocks;

    /**
     * Creates an empty set.
     *
     * @param hashes returns a hash that clients cannot predict
     */
    public SwappedGroups(SwapFile file, Budget budget, ToIntFunction<String> hashes) {
        this.file = file;
        this.ledger = budget.newLedger();
        this.hashes = hashes;
        Arrays.fill(buckets, new int[0]);
    }

    /** Returns the number of groups. Can be called by any thread. */
    public int count() {
        return count;
    }

    /** Returns the number of blocks that the groups have in the file. Can be called by any thread. */
    public int blocks() {
        return blocks;
    }

    /** Returns the bucket of a group, which is the same in all shards of a coordinator. */
    public int bucketOf(String groupId) {
        return Math.floorMod(hashes.applyAsInt(groupId), BUCKETS);
    }

    /** Adds a group of which nothing expires for the next {@code retentionMs}. See {@link SwapFile#put}. */
    public void put(IdleGroup group, long nowMs, long retentionMs, boolean isUrgent) throws IOException {
        byte[] content = group.encode();
        int block = file.put(content, isUrgent);
        int bucket = bucketOf(group.groupId());
        int at = buckets[bucket].length;
        buckets[bucket] = Arrays.copyOf(buckets[bucket], at + FIELDS);
        buckets[bucket][at + HASH] = hashes.applyAsInt(group.groupId());
        buckets[bucket][at + BLOCK] = block;
        buckets[bucket][at + EXPIRY] = secondOf(nowMs + Math.min(retentionMs, MAX_RETENTION_MS) + 999);
        account(group, content, 1);
    }

    private static int secondOf(long timeMs) {
        return (int) Math.floorDiv(timeMs, 1_000);
    }

    /** Returns whether a group is here. It almost never reads if the group is not. */
    public boolean contains(String groupId) {
        return find(groupId, false) != null;
    }

    /** Removes a group and returns it. Returns null, almost always without reading, if the group is not here. */
    public @Nullable IdleGroup take(String groupId) {
        return find(groupId, true);
    }

    private @Nullable IdleGroup find(String groupId, boolean shouldRemove) {
        if (count == 0) {
            return null;
        }
        int hash = hashes.applyAsInt(groupId);
        int bucket = bucketOf(groupId);
        int[] entries = buckets[bucket];
        for (int at = 0; at < entries.length; at += FIELDS) {
            if (entries[at + HASH] == hash) {
                byte[] content = file.get(entries[at + BLOCK]);
                IdleGroup group = IdleGroup.decode(content);
                if (group.groupId().equals(groupId)) {
                    if (shouldRemove) {
                        remove(bucket, at, group, content);
                    }
                    return group;
                }
            }
        }
        return null;
    }

    /** Removes and returns a group of which something has expired. Returns null if there is none. */
    public @Nullable IdleGroup takeExpired(long nowMs) {
        int second = secondOf(nowMs);
        for (int i = 0; i < BUCKETS && count > 0; i++) {
            int bucket = (lastExpiredBucket + i) % BUCKETS;
            int[] entries = buckets[bucket];
            for (int at = 0; at < entries.length; at += FIELDS) {
                if (second - entries[at + EXPIRY] >= 0) {
                    lastExpiredBucket = bucket;
                    byte[] content = file.get(entries[at + BLOCK]);
                    IdleGroup group = IdleGroup.decode(content);
                    remove(bucket, at, group, content);
                    return group;
                }
            }
        }
        return null;
    }

    private void remove(int bucket, int at, IdleGroup group, byte[] content) {
        int[] entries = buckets[bucket];
        file.free(entries[at + BLOCK]);
        System.arraycopy(entries, entries.length - FIELDS, entries, at, FIELDS);
        buckets[bucket] = Arrays.copyOf(entries, entries.length - FIELDS);
        account(group, content, -1);
    }

    // Only one thread writes the counts.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void account(IdleGroup group, byte[] content, int sign) {
        count += sign;
        blocks += sign * SwapFile.blocksOf(content.length);
        // The log can need far more space than the file, because each of its keys repeats the group id.
        int diskBlocks = SwapFile.blocksOf(Math.max(content.length, group.logBytes()));
        ledger.add(group.owner(), (long) sign * (GROUP_BYTES + diskBlocks));
    }

    /** Reads the groups of a bucket, and leaves them here. */
    public void forEach(int bucket, Consumer<IdleGroup> action) {
        int[] entries = buckets[bucket];
        for (int at = 0; at < entries.length; at += FIELDS) {
            action.accept(IdleGroup.decode(file.get(entries[at + BLOCK])));
        }
    }

    /** Releases the blocks and the counted memory. */
    public void close() {
        for (int[] entries : buckets) {
            for (int at = 0; at < entries.length; at += FIELDS) {
                file.free(entries[at + BLOCK]);
            }
        }
        Arrays.fill(buckets, new int[0]);
        ledger.close();
    }
}
