package io.splashdam.broker.coordinator;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the memory that the members of all groups need, and limits it to {@code group.coordinator.members.max.bytes}.
 * The count includes names, subscriptions, assignments and {@link #MEMBER_BYTES} for each member, but not committed
 * offsets. Groups in the log are always loaded, even if they exceed the limit. Then new members are rejected.
 *
 * <p>Changed by the coordinator's thread. {@link #usedBytes} can be called by any thread.
 */
public final class GroupMemory {
    /** The estimated size of a member's objects, without its strings and byte arrays. */
    public static final int MEMBER_BYTES = 256;

    /** The estimated size of an element in a collection, without its content. */
    public static final int ELEMENT_BYTES = 32;

    private final long maxBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    /** Creates an empty budget of {@code maxBytes}. */
    public GroupMemory(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns the memory of a shard that has no limit. */
    public static ShardMemory unlimited() {
        return new GroupMemory(Long.MAX_VALUE).forShard();
    }

    /** Returns the number of bytes that all shards use together. */
    public long usedBytes() {
        return usedBytes.get();
    }

    /** Returns the limit for all shards together, in bytes. */
    public long maxBytes() {
        return maxBytes;
    }

    /** Creates the counter for one more shard. */
    public ShardMemory forShard() {
        return new ShardMemory();
    }

    /** Tracks the memory of one shard, which is released as a whole when the shard is unloaded. */
    public final class ShardMemory {
        private long bytes;

        /** Adds to the used bytes without checking the limit. A negative number releases bytes. */
        public void add(long more) {
            bytes += more;
            usedBytes.addAndGet(more);
        }

        /** Returns whether {@code more} additional bytes fit into the limit. */
        public boolean hasCapacityFor(long more) {
            return more <= 0 || usedBytes.get() <= maxBytes - more;
        }

        /** Returns the limit for all shards together, in bytes. */
        public long maxBytes() {
            return maxBytes;
        }

        /** Returns the number of bytes that this shard uses. */
        public long bytes() {
            return bytes;
        }

        /** Releases all bytes of this shard. */
        public void release() {
            add(-bytes);
        }
    }
}
