package io.splashdam.state.rocksdb;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Cache;
import org.rocksdb.LRUCache;
import org.rocksdb.WriteBufferManager;

/**
 * Manages the native memory that all stores of this process share: a block cache, which also limits the size of the
 * memtables.
 *
 * <p>The first application creates it, so its setting {@code state.memory} determines the size. It is never released.
 * Thread-safe.
 */
public final class RocksMemory {
    /** The default of {@code state.memory}, which follows the memory of the machine or container. */
    public static final long DEFAULT_BYTES = ProcessMemory.current().stateBytes();

    /**
     * The cache does not keep a block that is larger than its shard. The Bloom filter of a file is one block, with 1.25
     * bytes per key. RocksDB's default shards have 1 MiB in a cache of 64 MiB, so that each lookup in a file with a
     * million keys would read the whole filter again. The curve {@code state} of {@code perf scale} measures this.
     */
    private static final long MIN_SHARD_BYTES = 16L << 20;

    private static final long AMPLE_MEMTABLE_BYTES = 64L << 20;

    /** RocksDB's own maximum. */
    private static final int MAX_SHARD_BITS = 6;

    private static final AtomicReference<@Nullable RocksMemory> SHARED = new AtomicReference<>();

    private final long sizeBytes;
    private final Cache blockCache;
    private final WriteBufferManager writeBuffers;

    private RocksMemory(long sizeBytes) {
        NativeLibrary.load();
        this.sizeBytes = sizeBytes;
        this.blockCache = new LRUCache(sizeBytes, shardBits(sizeBytes));
        // Unlike the block cache, memtables fill up even if the state is small.
        long memtableBytes = Math.min(sizeBytes / 2, Math.max(AMPLE_MEMTABLE_BYTES, sizeBytes / 8));
        this.writeBuffers = new WriteBufferManager(memtableBytes, blockCache);
    }

    /** Returns the binary logarithm of the number of shards for a cache of this size. */
    static int shardBits(long sizeBytes) {
        long shards = Math.max(1, sizeBytes / MIN_SHARD_BYTES);
        return Math.min(MAX_SHARD_BITS, Long.numberOfTrailingZeros(Long.highestOneBit(shards)));
    }

    /** Returns the shared memory. Only the first call uses {@code sizeBytes}. */
    public static RocksMemory shared(long sizeBytes) {
        RocksMemory present = SHARED.get();
        if (present == null) {
            // Two applications that start at the same time must not create two caches.
            synchronized (SHARED) {
                present = SHARED.get();
                if (present == null) {
                    present = new RocksMemory(sizeBytes);
                    SHARED.set(present);
                }
            }
        }
        return present;
    }

    /** Returns the size in bytes. */
    public long sizeBytes() {
        return sizeBytes;
    }

    Cache blockCache() {
        return blockCache;
    }

    WriteBufferManager writeBuffers() {
        return writeBuffers;
    }
}
