package io.splashdam.app.worker;

import io.splashdam.broker.console.ConnectorComponent;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.Health;
import io.splashdam.broker.console.PushedReports;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.pipeline.internal.task.ConnectorMetrics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Presents the connectors of a worker in consoles, probes and metrics. Thread-safe. */
public final class ShownPlugins {
    private final List<Site> sites = new CopyOnWriteArrayList<>();
    private List<Runnable> removals = List.of();
    private volatile List<ConnectorReport> reports = List.of();

    public void showOn(Site site) {
        sites.add(site);
    }

    /** Returns the latest reports, for the console of brokers in other processes. */
    public PushedReports pushed() {
        return new PushedReports(List.of(), reports);
    }

    synchronized void update(List<ConnectorReport> latest) {
        reports = latest;
        List<Runnable> earlier = removals;
        removals = sites.stream()
                .flatMap(site -> latest.stream().map(report -> site.addConnector(new Shown(report))))
                .toList();
        earlier.forEach(Runnable::run);
    }

    private record Shown(ConnectorReport report) implements ConnectorComponent {
        @Override
        public String name() {
            return report.pipeline() + "-" + report.name();
        }

        /** A failed connector must not make a probe restart the broker, or hide it from clients. */
        @Override
        public Health health() {
            return new Health(
                    report.state(),
                    false,
                    true,
                    report.error().isEmpty() ? List.of() : List.of(report.error()),
                    Map.of("records", report.records(), "rejected", report.rejected()));
        }

        @Override
        public void writeTo(MetricPage page) {
            new ConnectorMetrics(report).writeTo(page);
        }
    }
}
