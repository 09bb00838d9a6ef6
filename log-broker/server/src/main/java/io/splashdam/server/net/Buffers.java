package io.splashdam.server.net;

import io.netty.buffer.PooledByteBufAllocator;

/** Provides the buffer pool of the network layer. Thread-safe. */
public final class Buffers {
    private static final int PAGE_BYTES = 8192;

    /** Netty's chunk size is the page size shifted left by this order: 8 KiB &lt;&lt; 9 = 4 MiB. */
    private static final int CHUNK_ORDER = 9;

    // Netty's default, the adaptive allocator, does not pool large buffers if the heap is as small as a broker's
    // (BuffersBenchmark). There are only direct arenas: records never use the heap.
    private static final PooledByteBufAllocator POOL = new PooledByteBufAllocator(
            true,
            0,
            Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors())),
            PAGE_BYTES,
            CHUNK_ORDER,
            PooledByteBufAllocator.defaultSmallCacheSize(),
            PooledByteBufAllocator.defaultNormalCacheSize(),
            false);

    private Buffers() {}

    /** Returns the pool from which the buffers of requests and responses are allocated. */
    public static PooledByteBufAllocator pool() {
        return POOL;
    }
}
