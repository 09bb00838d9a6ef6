package io.splashdam.server.api;

import io.splashdam.server.net.Connection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Admits one expensive request of each client at a time to the queue of a thread that all clients depend on. Another
 * client's request therefore waits for one of them at most. Thread-safe.
 */
final class SharedThread {
    private final Executor thread;

    /**
     * The clients that have a request in the thread's queue, with their paused connections. Guarded by this object,
     * because a client's connections are on several event loops.
     */
    private final Map<String, Map<Connection, Runnable>> waiting = new HashMap<>();

    /**
     * Creates the admission to a thread.
     *
     * @param thread runs a task after the requests that are queued now have been decided
     */
    SharedThread(Executor thread) {
        this.thread = thread;
    }

    /** Runs {@code handle}, which queues a request, on the event loop. The connection pauses until then. */
    void admit(Connection connection, Runnable handle) {
        if (enter(connection, handle)) {
            run(connection.client(), handle);
        }
    }

    /** Drops the request of a closed connection. */
    synchronized void onClose(Connection connection) {
        Map<Connection, Runnable> others = waiting.get(connection.client());
        if (others != null) {
            others.remove(connection);
        }
    }

    private synchronized boolean enter(Connection connection, Runnable handle) {
        Map<Connection, Runnable> others = waiting.putIfAbsent(connection.client(), new LinkedHashMap<>());
        if (others != null) {
            connection.pause();
            others.put(connection, handle);
        }
        return others == null;
    }

    private void run(String client, Runnable handle) {
        try {
            handle.run();
        } finally {
            thread.execute(() -> admitNext(client));
        }
    }

    private synchronized void admitNext(String client) {
        Iterator<Map.Entry<Connection, Runnable>> others =
                waiting.getOrDefault(client, Map.of()).entrySet().iterator();
        if (!others.hasNext()) {
            waiting.remove(client);
            return;
        }
        var next = others.next();
        Connection connection = next.getKey();
        Runnable handle = next.getValue();
        others.remove();
        connection.turns().execute(() -> {
            run(client, handle);
            connection.resume();
        });
    }
}
