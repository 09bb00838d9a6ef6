package io.splashdam.streams.engine.input;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Divides a part of the heap among the input queues of all stream threads in this process
 * (docs/internals/design/stores.md). Thread-safe.
 */
public final class InputMemory {
    private static final long TOTAL_BYTES = Runtime.getRuntime().maxMemory() / 8;
    private static final AtomicInteger THREADS = new AtomicInteger();

    private InputMemory() {}

    /** Runs a stream thread, which has a share until it ends. */
    public static void runWithShare(Runnable thread) {
        THREADS.incrementAndGet();
        try {
            thread.run();
        } finally {
            THREADS.decrementAndGet();
        }
    }

    /** Returns what a thread gets of the bytes that it wants. */
    static long share(long wantedBytes) {
        return Math.min(wantedBytes, TOTAL_BYTES / Math.max(1, THREADS.get()));
    }
}
