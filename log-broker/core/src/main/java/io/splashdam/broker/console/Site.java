package io.splashdam.broker.console;

import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.metrics.ProcessMetrics;
import io.splashdam.broker.observe.MetricSample;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.observe.Metrics;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Holds what an HTTP server shows: a broker if the process has one, applications and connectors. Thread-safe. */
public final class Site {
    private final HttpGuard guard;
    private final HttpUsers monitors;
    private final String permission;
    private final Metrics metrics;
    private final @Nullable Supplier<Health> broker;
    private final boolean isConsole;
    private final List<ReportSource> remotes = new CopyOnWriteArrayList<>();
    private final Map<String, ApplicationPages> applications = new ConcurrentSkipListMap<>();
    private final Map<String, ConnectorComponent> connectors = new ConcurrentSkipListMap<>();
    private final List<PauseControl> pauseControls = new CopyOnWriteArrayList<>();
    private final Map<String, Supplier<Health>> pipelines = new ConcurrentSkipListMap<>();
    private final SourceEndpoints sources = new SourceEndpoints();
    private final PortTokens tokens = new PortTokens();

    private volatile @Nullable WebConsole webConsole;
    private volatile @Nullable RemoteCluster cluster;
    private volatile boolean hasServer;

    private Site(
            HttpGuard guard,
            HttpUsers monitors,
            String permission,
            Metrics metrics,
            @Nullable Supplier<Health> broker,
            boolean isConsole) {
        this.guard = guard;
        this.monitors = monitors;
        this.permission = permission;
        this.metrics = metrics;
        this.broker = broker;
        this.isConsole = isConsole;
    }

    /** Returns the site of a broker's console. {@code monitors} may read the metrics. */
    public static Site ofBroker(HttpGuard guard, HttpUsers monitors, Metrics metrics, Supplier<Health> health) {
        return new Site(guard, monitors, "DESCRIBE on the cluster", metrics, health, true);
    }

    /** Returns a site for a process without a broker. {@code monitors} have the permission to read the metrics. */
    public static Site withoutBroker(HttpGuard guard, HttpUsers monitors, String permission) {
        Metrics metrics = new Metrics(ConsoleConfig.OF_APPLICATIONS.maxSeries());
        metrics.add(new ProcessMetrics());
        return new Site(guard, monitors, permission, metrics, null, false);
    }

    /** Returns a site for a process without a broker, which is read in Java and gets no server. */
    public static Site withoutServer() {
        return withoutBroker(new HttpGuard("", List.of()), HttpUsers.EVERYONE, "");
    }

    /** Returns a site for another server, with the same broker and its host names, but without applications and connectors. */
    public Site withoutComponents(HttpGuard other) {
        return new Site(other.withHosts(guard.hostNames()), monitors, permission, metrics, broker, false);
    }

    /**
     * Returns an empty site that also has the web console, if its module is present. It is for a process without a broker,
     * whose caller starts and closes the {@link #webConsole}.
     */
    public Site asConsole(@Nullable RemoteCluster remote) {
        Site console = new Site(guard, monitors, permission, metrics, broker, true);
        console.cluster = remote;
        ServiceLoader.load(WebConsole.Factory.class)
                .findFirst()
                .ifPresent(factory -> console.setWebConsole(factory.open(console)));
        return console;
    }

    /** Returns the cluster of a process without a broker, or null if its console has no access to it. */
    public @Nullable RemoteCluster cluster() {
        return cluster;
    }

    /** Makes the servers of this site show a web console. */
    public void setWebConsole(WebConsole web) {
        webConsole = web;
    }

    /** Returns the web console, or null if there is none or the broker has not started. */
    public @Nullable WebConsole webConsole() {
        return webConsole;
    }

    /** Adds an application in the place of any other with its name. Returns an action that removes it. */
    public Runnable addApplication(ApplicationPages application) {
        return add(applications, application);
    }

    /** Adds a connector like {@link #addApplication}. */
    public Runnable addConnector(ConnectorComponent connector) {
        return add(connectors, connector);
    }

    /** Adds a pipeline to the probes, which show it only while it has problems. Returns an action that removes it. */
    public Runnable addPipeline(String id, Supplier<Health> health) {
        pipelines.put(id, health);
        return () -> pipelines.remove(id, health);
    }

    Map<String, Supplier<Health>> pipelines() {
        return pipelines;
    }

    /** Lets a source receive requests. Returns an action that removes it. */
    public Runnable addSource(SourceEndpoint source) {
        return sources.add(source);
    }

    /**
     * Makes the pages that have no logins require one of these tokens, for as long as this site exists.
     *
     * @param bySource the tokens by a unique name of their source. They replace earlier tokens of the same sources
     */
    public void requireTokens(Map<String, String> bySource) {
        tokens.putAll(bySource);
    }

    /** Adds the paused parts of a pipeline. Returns an action that removes them. */
    public Runnable addPauseControl(PauseControl control) {
        pauseControls.add(control);
        return () -> pauseControls.remove(control);
    }

    /** Returns one control for each pipeline in this process. */
    public List<PauseControl> pauseControls() {
        return List.copyOf(pauseControls);
    }

    PortTokens tokens() {
        return tokens;
    }

    SourceEndpoints sources() {
        return sources;
    }

    /** Adds the applications and connectors of other processes. */
    public void addRemote(ReportSource source) {
        remotes.add(source);
    }

    private static <C extends Component> Runnable add(Map<String, C> all, C component) {
        all.put(component.name(), component);
        return () -> all.remove(component.name(), component);
    }

    /**
     * Opens a server for this site.
     *
     * @param requiredTls creates the engines for HTTPS, which all pages except the probes then require. If it is null,
     *     HTTPS is optional and uses the certificate of the broker
     * @throws IOException if that fails. The message is a single line with the address and a remedy.
     */
    public ConsoleFactory.Server serve(
            InetSocketAddress address, ConsoleConfig limits, @Nullable Supplier<SSLEngine> requiredTls)
            throws IOException {
        HttpGuard ofPort = guard.withHosts(List.of(address.getHostString()));
        ConsoleFactory.Server server = ConsolePort.serve(address, limits, new Pages(this, ofPort, requiredTls));
        hasServer = true;
        return server;
    }

    /** Returns true if a server has been opened for this site. */
    public boolean hasServer() {
        return hasServer;
    }

    /** Returns the applications in the order of their names. */
    public List<ApplicationPages> applications() {
        return List.copyOf(applications.values());
    }

    /** Returns the connectors in the order of their names. */
    public List<Component> connectors() {
        return List.copyOf(connectors.values());
    }

    /** Returns the reports of the applications in this process, and of those that report to its broker. May block briefly. */
    public List<InstanceReport> instanceReports() {
        return Stream.concat(
                        applications.values().stream().map(ApplicationPages::report),
                        remotes.stream().flatMap(remote -> remote.instanceReports().stream()))
                .toList();
    }

    /** Returns the reports of connectors, like {@link #instanceReports}. */
    public List<ConnectorReport> connectorReports() {
        return Stream.concat(
                        connectors.values().stream().map(ConnectorComponent::report),
                        remotes.stream().flatMap(remote -> remote.connectorReports().stream()))
                .toList();
    }

    /** Returns the metrics of the process and of all components, in the Prometheus text format. */
    public String metrics() {
        return metrics.page(components());
    }

    /** Returns the values of {@link #metrics}. */
    public List<MetricSample> metricSamples() {
        return metrics.samples(components());
    }

    private List<MetricSource> components() {
        List<MetricSource> components = new ArrayList<>(applications.values());
        components.addAll(connectors.values());
        return components;
    }

    @Nullable
    Health brokerHealth() {
        return broker == null ? null : broker.get();
    }

    /** Returns the users who may read the metrics. */
    public HttpUsers monitors() {
        return monitors;
    }

    /** Names what these users need, for messages. */
    public String permission() {
        return permission;
    }

    /** Returns true if {@code /} belongs to the broker, even if there is exactly one application. */
    boolean isConsole() {
        return isConsole;
    }
}
