package io.splashdam.console;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.RemoteCluster;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.console.Site;
import io.splashdam.console.connectors.ConnectorCheck;
import io.splashdam.console.connectors.ConnectorsApi;
import io.splashdam.console.errors.ErrorsApi;
import io.splashdam.console.groups.ExhaustionCheck;
import io.splashdam.console.groups.GroupsApi;
import io.splashdam.console.groups.LagCheck;
import io.splashdam.console.http.Assets;
import io.splashdam.console.http.Gate;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Routes;
import io.splashdam.console.http.User;
import io.splashdam.console.messages.MessagesApi;
import io.splashdam.console.messages.ProduceApi;
import io.splashdam.console.nodes.NodeCheck;
import io.splashdam.console.nodes.NodesApi;
import io.splashdam.console.nodes.ReassignmentApi;
import io.splashdam.console.overview.OverviewApi;
import io.splashdam.console.paused.PausedApi;
import io.splashdam.console.read.BrokerTopics;
import io.splashdam.console.read.ClientTopics;
import io.splashdam.console.read.Readers;
import io.splashdam.console.read.UnavailableException;
import io.splashdam.console.report.AdminReports;
import io.splashdam.console.report.Backlogs;
import io.splashdam.console.report.LocalReport;
import io.splashdam.console.report.NodeCalls;
import io.splashdam.console.report.Reports;
import io.splashdam.console.schemas.Schemas;
import io.splashdam.console.schemas.SchemasApi;
import io.splashdam.console.snapshot.Observer;
import io.splashdam.console.streams.ApplicationCheck;
import io.splashdam.console.streams.JoinCheck;
import io.splashdam.console.streams.StepRecords;
import io.splashdam.console.streams.Stores;
import io.splashdam.console.streams.StreamsApi;
import io.splashdam.console.topics.TopicsApi;
import io.splashdam.console.transactions.TransactionCheck;
import io.splashdam.console.transactions.TransactionsApi;
import io.splashdam.console.watch.Monitor;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the parts of a console and connects them. Thread-safe. */
final class Screens implements AutoCloseable {
    private final NodeCalls calls;
    private final Gate gate;
    private final Monitor monitor;
    private final Routes routes;
    private final Assets assets = new Assets();
    private final List<Runnable> toClose = new ArrayList<>();
    private volatile boolean hasViewer;

    Screens(Site site, @Nullable Broker broker, NodeCalls calls) {
        this.calls = calls;
        gate = new Gate(site, broker);
        Supplier<ClusterImage> image = broker == null ? () -> ClusterImage.empty("", 0) : broker::image;
        AdminReports withoutConsole = broker != null && broker.image().isCluster() ? new AdminReports(broker) : null;
        if (withoutConsole != null) {
            toClose.add(withoutConsole::close);
        }
        Reports reports = new Reports(calls, new LocalReport(site, broker), withoutConsole);
        Observer observer = new Observer(
                broker == null ? positions -> Map.of() : new Backlogs(broker.client(), calls.threads())::read);
        monitor = new Monitor(broker == null ? InstantSource.system() : broker.clock(), nowMs -> {
            ClusterImage current = image.get();
            return observer.observe(nowMs, current, reports.collect(current));
        });
        routes = new Routes(monitor::invalidate);
        Schemas schemas = broker == null ? null : new Schemas(broker);
        new OverviewApi(
                        monitor,
                        broker != null,
                        broker != null || site.cluster() != null,
                        () -> schemas != null && schemas.exists())
                .addTo(routes);
        new StreamsApi(monitor, new Stores(site, calls), new StepRecords(site, calls)).addTo(routes);
        monitor.add(new ApplicationCheck(monitor.history()));
        monitor.add(new JoinCheck());
        new ConnectorsApi(monitor).addTo(routes);
        monitor.add(new ConnectorCheck());
        new PausedApi(site).addTo(routes);
        if (broker != null && schemas != null) {
            addScreensOf(broker, schemas);
        } else if (site.cluster() instanceof RemoteCluster cluster) {
            addErrorsOf(cluster);
        }
    }

    private void addErrorsOf(RemoteCluster cluster) {
        ClientTopics topics = ErrorsApi.topicsOf(cluster);
        Schemas schemas = new Schemas(cluster.clientSettings());
        ErrorsApi errors = new ErrorsApi(cluster, topics, monitor, schemas);
        errors.addTo(routes);
        new MessagesApi(new Readers(topics), monitor, schemas).addDetailTo(routes);
        // A console that nobody has opened needs no connection to the cluster.
        monitor.add(snapshot -> hasViewer ? errors.findings(snapshot) : List.of());
        toClose.addAll(List.of(errors::close, topics::close));
    }

    private void addScreensOf(Broker broker, Schemas schemas) {
        GroupsApi groups = new GroupsApi(broker, monitor, calls);
        groups.addTo(routes);
        monitor.add(new LagCheck(groups::assignedTopics));
        monitor.add(new ExhaustionCheck());
        Readers readers = new Readers(new BrokerTopics(broker));
        new MessagesApi(readers, monitor, schemas).addTo(routes);
        new ProduceApi(broker, readers, schemas).addTo(routes);
        new SchemasApi(schemas).addTo(routes);
        toClose.add(schemas::close);
        ErrorsApi errors = new ErrorsApi(broker, readers, monitor, schemas);
        errors.addTo(routes);
        monitor.add(errors);
        toClose.add(errors::close);
        new TopicsApi(broker, monitor).addTo(routes);
        new TransactionsApi(broker, monitor, calls).addTo(routes);
        monitor.add(new TransactionCheck());
        new NodesApi(monitor, broker::config).addTo(routes);
        monitor.add(new NodeCheck(broker::config));
        var reassignments = new ReassignmentApi(broker.client(), monitor);
        reassignments.addTo(routes);
        toClose.add(reassignments::close);
    }

    Page at(Request request) {
        try {
            User user = gate.admit(request);
            hasViewer = true;
            return request.isApi()
                    ? user.timed(() -> routes.respond(request, user))
                    : assets.page(request.uri().getRawPath());
        } catch (Refusal refusal) {
            return refusal.toPage(request);
        } catch (UnavailableException e) {
            return Refusal.unavailable("The request has failed, because " + e.reason() + ".")
                    .toPage(request);
        }
    }

    NodeCalls calls() {
        return calls;
    }

    Monitor monitor() {
        return monitor;
    }

    @Override
    public void close() {
        toClose.forEach(Runnable::run);
    }
}
