package io.splashdam.broker.monitoring;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authentication;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.BrokerSecurity;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.metrics.LogMetrics;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.observe.Metrics;
import io.splashdam.broker.supervision.Supervisor;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the console of a node without a running broker: while it waits for its cluster, or if it is only a controller.
 * With ACLs, only super users may read its metrics. Thread-safe.
 */
public final class NodeConsole implements AutoCloseable {
    private final BrokerStatus status;
    private final Metrics metrics;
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
        metrics = BrokerMonitoring.metricsOf(config, status);
        Site site = Site.ofBroker(HttpGuard.of(config), security.monitors(), metrics, status::health);
        server = BrokerMonitoring.serve(site, config);
    }

    /** Returns the open port, or null if the console is off. */
    public ConsoleFactory.@Nullable Server server() {
        return server;
    }

    /** Notes that a controller without a broker has started, and adds its metrics. */
    public void markReady(MetricSource quorumMetrics, BooleanSupplier isActiveController) {
        metrics.add(page -> LogMetrics.addActiveController(page, isActiveController.getAsBoolean()));
        metrics.add(quorumMetrics);
        status.setPhase(BrokerStatus.Phase.READY);
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
