package io.splashdam.state.cache;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Divides a part of the heap among the caches that want to grow (docs/internals/design/stores.md). If they want more
 * than there is, the largest ones get equal shares of what the others leave. It also limits the sum of their initial
 * sizes.
 *
 * <p>Thread-safe. The lock is taken only when a cache changes its size.
 */
public final class CachePool {
    /** This much of the heap is left to a broker, the clients and the caches at their initial size. */
    private static final long RESERVED_HEAP_BYTES = 128L << 20;

    /** The pool of all applications in this process. The arrays of a cache can be twice as large as its entries. */
    public static final CachePool OF_PROCESS = new CachePool(
            Math.max(0, Runtime.getRuntime().maxMemory() - RESERVED_HEAP_BYTES) / 8,
            Runtime.getRuntime().maxMemory() / 8,
            HeapState::current);

    private final long sizeBytes;
    private final Supplier<HeapState> heap;
    private final Map<CacheLimit, Long> wantedBytes = new HashMap<>();
    private volatile long maxShareBytes;
    private final long maxOwnBytes;
    private long ownBytes;
    private volatile double ownShare = 1;

    public CachePool(long sizeBytes, Supplier<HeapState> heap) {
        this(sizeBytes, Long.MAX_VALUE, heap);
    }

    CachePool(long sizeBytes, long maxOwnBytes, Supplier<HeapState> heap) {
        this.maxOwnBytes = maxOwnBytes;
        this.sizeBytes = sizeBytes;
        this.heap = heap;
    }

    HeapState heap() {
        return heap.get();
    }

    /** Returns the most that a cache gets of what it wants. This falls when other caches want more. */
    long maxShareBytes() {
        return maxShareBytes;
    }

    /** Adds the initial size of a cache, or subtracts that of a closed one. */
    synchronized void addOwn(long bytes) {
        ownBytes += bytes;
        ownShare = Math.min(1, (double) maxOwnBytes / Math.max(1, ownBytes));
    }

    /** Returns the part of its initial size that each cache gets. This falls when further applications start. */
    double ownShare() {
        return ownShare;
    }

    /** Replaces the request of a cache. With 0, the cache leaves the pool. */
    synchronized void request(CacheLimit cache, long bytes) {
        if (bytes == 0) {
            wantedBytes.remove(cache);
        } else {
            wantedBytes.put(cache, bytes);
        }
        long leftBytes = sizeBytes;
        long shareBytes = 0;
        int caches = wantedBytes.size();
        for (long wanted : wantedBytes.values().stream().sorted().toList()) {
            if (wanted > leftBytes / caches) {
                shareBytes = leftBytes / caches;
                break;
            }
            shareBytes = wanted;
            leftBytes -= wanted;
            caches--;
        }
        maxShareBytes = shareBytes;
    }
}
