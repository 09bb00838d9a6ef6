package io.splashdam.broker;

import io.splashdam.broker.local.ClusterClient;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.monitoring.BrokerMonitoring;
import io.splashdam.broker.supervision.Supervisor;
import java.time.InstantSource;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Closes the clients in the process of a broker, and then its components in the reverse order of their start. Thread-safe. */
final class BrokerShutdown {
    private final BrokerMonitoring monitoring;
    private final @Nullable ClusterClient clusterClient;
    private final InstantSource clock;
    private final Supervisor supervisor;
    private final NodeMode mode;
    private final Deque<AutoCloseable> toClose;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final Set<AutoCloseable> clients = ConcurrentHashMap.newKeySet();
    private volatile boolean isAbandoned;

    BrokerShutdown(BrokerStartup startup, BrokerMonitoring monitoring, @Nullable ClusterClient clusterClient) {
        this.monitoring = monitoring;
        this.clusterClient = clusterClient;
        this.clock = startup.clock();
        this.supervisor = startup.supervisor();
        this.mode = startup.mode();
        this.toClose = startup.toClose();
    }

    /** Implements {@link Broker#onClose}. */
    Runnable onClose(AutoCloseable ownClient) {
        clients.add(ownClient);
        if (hasBegun()) {
            throw new IllegalStateException("Expected an open broker, but it has been closed");
        }
        return () -> clients.remove(ownClient);
    }

    /** Returns whether {@link #run} has been called. */
    boolean hasBegun() {
        return hasBegun.get();
    }

    /** Implements {@link Broker#close}. */
    void run() {
        if (hasBegun.getAndSet(true)) {
            return;
        }
        monitoring.onStopping();
        long sinceMs = clock.millis();
        clients.forEach(supervisor::tryClose);
        if (clusterClient != null) {
            supervisor.tryClose(clusterClient::close);
        }
        isAbandoned = !supervisor.tryClose(mode::beginShutdown);
        synchronized (toClose) {
            while (!toClose.isEmpty()) {
                close(toClose.pop());
            }
        }
        monitoring.onStopped(sinceMs, !isAbandoned);
    }

    /** A stuck thread may resume and write, so the directory must neither be marked as clean nor be unlocked. */
    private void close(AutoCloseable component) {
        boolean isSkipped = isAbandoned && component instanceof LogDirectory;
        if (!isSkipped && !supervisor.tryClose(component) && !(component instanceof ListenerFactory.Listener)) {
            isAbandoned = true;
        }
    }

    /** Implements {@link Broker#isAbandoned}. */
    boolean isAbandoned() {
        return isAbandoned;
    }
}
