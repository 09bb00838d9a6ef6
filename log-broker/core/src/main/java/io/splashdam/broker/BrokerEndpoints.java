package io.splashdam.broker;

import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.console.WebConsole;
import io.splashdam.broker.monitoring.BrokerMonitoring;
import io.splashdam.broker.peer.Peers;
import java.io.IOException;
import java.util.Deque;
import java.util.Iterator;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Opens the listeners and the web console of a running {@link Broker}, which closes them at its shutdown. Other modules
 * implement both. Any thread may call the methods.
 */
final class BrokerEndpoints {
    private final Broker broker;
    private final BrokerMonitoring monitoring;
    private final @Nullable Peers peers;
    private final Deque<AutoCloseable> toClose;

    private volatile boolean hasListener;

    /** The factory for listeners, loaded when the first listener is opened. Guarded by {@link #toClose}. */
    private @Nullable ListenerFactory listenerFactory;

    BrokerEndpoints(Broker broker, BrokerMonitoring monitoring, @Nullable Peers peers, Deque<AutoCloseable> toClose) {
        this.broker = broker;
        this.monitoring = monitoring;
        this.peers = peers;
        this.toClose = toClose;
    }

    ListenerFactory.Listener listen(ListenerConfig listener) throws IOException {
        hasListener = true;
        synchronized (toClose) {
            ListenerFactory factory = listenerFactory;
            if (factory == null) {
                factory = BrokerStartup.loadService(ListenerFactory.class, "listen on " + listener.bind());
                listenerFactory = factory;
            }
            ListenerFactory.Listener opened = factory.listen(broker, listener);
            toClose.push(opened);
            return opened;
        }
    }

    boolean hasListener() {
        return hasListener;
    }

    ConsoleFactory.Server openConsole(String listener) throws IOException {
        WebConsole web = webConsole();
        if (web == null) {
            throw new IOException("Cannot open the console: add the dependency io.splashdam:splashdam-console.");
        }
        synchronized (toClose) {
            ConsoleFactory.Server server = monitoring.serve(listener);
            toClose.push(server);
            web.startRecording();
            return server;
        }
    }

    /** Returns the web console, which the first call creates. Returns null if its module is missing. */
    @Nullable
    WebConsole webConsole() {
        synchronized (toClose) {
            Iterator<WebConsoleFactory> factories =
                    ServiceLoader.load(WebConsoleFactory.class).iterator();
            if (monitoring.site().webConsole() == null && factories.hasNext()) {
                WebConsole web = factories.next().open(broker, peers);
                monitoring.site().setWebConsole(web);
                toClose.push(web);
            }
            return monitoring.site().webConsole();
        }
    }
}
