package io.splashdam.server.api;

import io.splashdam.server.api.request.Futures;
import io.splashdam.server.net.Connection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * Admits one expensive request of each client at a time to the queue of a thread that all clients depend on. Another
 * client's request therefore waits for one of them at most. Thread-safe.
 */
final class SharedThread {
    private final BiConsumer<CompletionStage<?>, Runnable> afterDecision;

    /**
     * The clients that have a request in the thread's queue, with their paused connections. Guarded by this object,
     * because a client's connections are on several event loops.
     */
    private final Map<String, Map<Connection, Handler>> waiting = new HashMap<>();

    /** Queues a request. */
    interface Handler {
        /** Returns the future response. */
        CompletionStage<?> run();
    }

    /**
     * Creates the admission to a thread.
     *
     * @param afterDecision runs a task when the thread has decided the request that has this response
     */
    SharedThread(BiConsumer<CompletionStage<?>, Runnable> afterDecision) {
        this.afterDecision = afterDecision;
    }

    /** Runs {@code handle} on the event loop. The connection pauses until then. */
    void admit(Connection connection, Handler handle) {
        if (enter(connection, handle)) {
            run(connection.client(), handle);
        }
    }

    /** Drops the request of a closed connection. */
    synchronized void onClose(Connection connection) {
        Map<Connection, Handler> others = waiting.get(connection.client());
        if (others != null) {
            others.remove(connection);
        }
    }

    private synchronized boolean enter(Connection connection, Handler handle) {
        Map<Connection, Handler> others = waiting.putIfAbsent(connection.client(), new LinkedHashMap<>());
        if (others != null) {
            connection.pause();
            others.put(connection, handle);
        }
        return others == null;
    }

    private void run(String client, Handler handle) {
        CompletionStage<?> response = Futures.completed(false);
        try {
            response = handle.run();
        } finally {
            afterDecision.accept(response, () -> admitNext(client));
        }
    }

    private synchronized void admitNext(String client) {
        Iterator<Map.Entry<Connection, Handler>> others =
                waiting.getOrDefault(client, Map.of()).entrySet().iterator();
        if (!others.hasNext()) {
            waiting.remove(client);
            return;
        }
        var next = others.next();
        Connection connection = next.getKey();
        Handler handle = next.getValue();
        others.remove();
        // All connections of the client wait for this one, so it must not wait for their turns.
        connection.turns().executeFirst(() -> {
            run(client, handle);
            connection.resume();
        });
    }
}
