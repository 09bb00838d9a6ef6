package io.splashdam.junit;

import io.splashdam.broker.Broker;
import io.splashdam.broker.ListenerFactory.Listener;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.log.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * A broker with one listener that can be stopped and started again, with the same disk and port. Synchronized, because
 * any thread of a test may call it.
 */
final class TestBroker {
    private static final String HOST = "127.0.0.1";

    private final BrokerConfig config;
    private final Disk disk;
    private final Broker.Threads threads;
    private int port;
    private @Nullable RunningBroker running;

    private record RunningBroker(Broker broker, Listener listener) {}

    /**
     * Creates a stopped broker.
     *
     * @param port 0 for any free port, which is kept after the first start
     */
    TestBroker(BrokerConfig config, Disk disk, Broker.Threads threads, int port) {
        this.config = config;
        this.disk = disk;
        this.threads = threads;
        this.port = port;
    }

    synchronized void start() {
        if (running != null) {
            return;
        }
        try {
            Broker broker = Broker.start(config, disk, threads, InstantSource.system(), new SecureRandom());
            try {
                Listener listener = broker.listen(HOST, port);
                port = listener.port();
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

    /** Returns the broker's address, even while the broker is stopped. */
    synchronized String bootstrap() {
        return HOST + ":" + port;
    }
}
