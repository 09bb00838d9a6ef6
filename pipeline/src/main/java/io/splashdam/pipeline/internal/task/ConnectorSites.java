package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.console.Health;
import io.splashdam.broker.console.PauseControl;
import io.splashdam.broker.console.PushedReports;
import io.splashdam.broker.console.Site;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.http.ConsoleHost;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Shows the connectors of a {@link ConnectRunner} on HTTP servers and on the console of the cluster. Thread-safe. */
public final class ConnectorSites {
    private final LogClient logClient;
    private final List<Site> sites = new ArrayList<>();
    private final List<Runnable> leaveSites = new ArrayList<>();
    private final List<Receiver> receivers = new ArrayList<>();

    public ConnectorSites(LogClient logClient) {
        this.logClient = logClient;
        if (logClient.host() instanceof ConsoleHost host) {
            sites.add(host.site());
        }
    }

    /**
     * Shows the connectors that are started later on an HTTP server, until the runner is closed. The console of an
     * embedded broker shows them without this call.
     */
    public synchronized void showOn(Site site) {
        sites.add(site);
    }

    /** Returns the sites that show the connectors. */
    public synchronized List<Site> sites() {
        return List.copyOf(sites);
    }

    /** Sends further reports to the cluster's console, until the returned action is run. */
    public Runnable pushReports(Supplier<PushedReports> reports) {
        return logClient.pushReports(reports);
    }

    /** Lets the consoles continue the paused parts of the pipeline. */
    public synchronized void show(PauseControl control) {
        sites.forEach(site -> leaveSites.add(site.addPauseControl(control)));
    }

    /** Shows the condition of the whole pipeline in the probes. */
    public synchronized void show(String pipelineId, Supplier<Health> health) {
        sites.forEach(site -> leaveSites.add(site.addPipeline(pipelineId, health)));
    }

    public synchronized void show(ShownConnector shown) {
        sites.forEach(site -> leaveSites.add(site.addConnector(shown)));
        leaveSites.add(logClient.pushReports(() -> new PushedReports(List.of(), List.of(shown.report()))));
        if (shown.task() instanceof SourceTask source && source.reception != null) {
            receivers.add(source.reception.receiver());
            leaveSites.addAll(source.reception.showOn(sites));
        }
    }

    /** Lets the sources answer their open requests. Called before a server closes its connections. */
    public synchronized void stopReceiving() {
        receivers.forEach(Receiver::stop);
    }

    public synchronized void leave() {
        stopReceiving();
        leaveSites.forEach(Runnable::run);
    }
}
