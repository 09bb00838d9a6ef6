package io.splashdam.junit;

import io.splashdam.broker.Broker;
import io.splashdam.broker.ListenerFactory.Listener;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.log.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A broker with one listener that can be stopped and started again, with the same disk and ports. Synchronized, because
 * any thread of a test may call it.
 */
final class TestBroker {
    private static final String HOST = "127.0.0.1";

    private final Map<String, String> settings;
    private final Disk disk;
    private final Broker.Threads threads;
    private int port;
    private @Nullable String schemaRegistryUrl;
    private @Nullable RunningBroker running;

    private record RunningBroker(Broker broker, Listener listener) {}

    /**
     * Creates a stopped broker.
     *
     * @param port 0 for any free port, which is kept after the first start
     */
    TestBroker(Map<String, String> settings, Disk disk, Broker.Threads threads, int port) {
        this.settings = new HashMap<>(settings);
        this.disk = disk;
        this.threads = threads;
        this.port = port;
    }

    synchronized void start() {
        if (running != null) {
            return;
        }
        try {
            Broker broker =
                    Broker.start(BrokerConfig.of(settings), disk, threads, InstantSource.system(), new SecureRandom());
            try {
                Listener listener = broker.listen(HOST, port);
                port = listener.port();
                schemaRegistryUrl = broker.schemaRegistryUrl();
                ConsoleFactory.Server registry = broker.schemaRegistry();
                if (registry != null) {
                    settings.put("schemas.listener", URI.create(registry.url()).getAuthority());
                }
                broker.markReady();
                running = new RunningBroker(broker, listener);
            } catch (IOException | RuntimeException e) {
                broker.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    synchronized void stop() {
        RunningBroker stopped = running;
        running = null;
        if (stopped != null) {
            stopped.broker().close();
        }
    }

    /** Closes all connections before the broker stops, so that clients do not receive outstanding responses. */
    synchronized void kill() {
        RunningBroker cut = running;
        if (cut != null) {
            cut.listener().abort();
            stop();
        }
    }

    synchronized Broker broker() {
        RunningBroker now = running;
        if (now == null) {
            throw new IllegalStateException("The broker is stopped: call start() first.");
        }
        return now.broker();
    }

    /** Returns the address of the registry, even while the broker is stopped. */
    synchronized String schemaRegistryUrl() {
        if (schemaRegistryUrl == null) {
            throw new IllegalStateException("The broker has no schema registry: call schemas() where it is declared.");
        }
        return schemaRegistryUrl;
    }

    /** Returns the broker's address, even while the broker is stopped. */
    synchronized String bootstrap() {
        return HOST + ":" + port;
    }
}
