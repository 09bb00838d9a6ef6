package io.splashdam.broker.monitoring;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authentication;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.BrokerSecurity;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.supervision.Supervisor;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the console of a node without a running broker: while it waits for its cluster, or if it is only a controller.
 * With ACLs, only super users may read its metrics. Thread-safe.
 */
public final class NodeConsole implements AutoCloseable {
    private final BrokerStatus status;
    private final ConsoleFactory.@Nullable Server server;

    /**
     * Opens the port, if one is configured.
     *
     * @param waitingFor returns why the start waits for other nodes, or null
     */
    public NodeConsole(
            BrokerConfig config,
            Authentication authentication,
            Supervisor supervisor,
            Supplier<@Nullable String> waitingFor)
            throws IOException {
        var audit = new AuditLog(InstantSource.system());
        var security =
                new BrokerSecurity(authentication, new Authorizer(config.authorizer(), () -> null, audit), audit);
        status = new BrokerStatus(supervisor, waitingFor);
        Site site = Site.ofBroker(
                HttpGuard.of(config), security.monitors(), BrokerMonitoring.metricsOf(config, status), status::health);
        server = BrokerMonitoring.serve(site, config);
    }

    /** Returns the open port, or null if the console is off. */
    public ConsoleFactory.@Nullable Server server() {
        return server;
    }

    /** Notes that a controller without a broker has started. */
    public void markReady() {
        status.setPhase(BrokerStatus.Phase.READY);
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
