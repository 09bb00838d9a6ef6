package io.splashdam.server;

import io.splashdam.server.api.ApiRouter;
import io.splashdam.server.net.SocketListener;
import java.util.concurrent.CompletableFuture;

/**
 * Initializes SLF4J, Netty and the schemas of Kafka's messages on another thread, while a program reads its command line and
 * settings. See "Start" in docs/internals/performance-notes.md.
 *
 * <p>The program must call {@link #await} before it logs or uses a broker, because two threads that initialize these classes at
 * the same time can deadlock. Thread-safe.
 */
public final class Preloading {
    private final CompletableFuture<Void> done;

    /** Starts the thread. */
    public Preloading() {
        done = CompletableFuture.runAsync(Preloading::load, task -> new Thread(task, "splashdam-preloading").start());
    }

    private static void load() {
        SocketListener.preload();
        ApiRouter.preload();
    }

    /**
     * Waits for the thread.
     *
     * @throws java.util.concurrent.CompletionException if a class could not be initialized
     */
    public void await() {
        done.join();
    }
}
