package io.splashdam.broker;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authentication;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.BrokerSecurity;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.backup.remote.BackupSessions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.console.WebConsole;
import io.splashdam.broker.controller.BrokerConfigChanges;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.controller.GroupConfigChanges;
import io.splashdam.broker.controller.LimitedSecurityChanges;
import io.splashdam.broker.controller.MetadataMemory;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.host.Coordinators;
import io.splashdam.broker.coordinator.host.ShareGroupActivation;
import io.splashdam.broker.coordinator.routing.ShareOffsets;
import io.splashdam.broker.coordinator.routing.TransactionVerifier;
import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.transaction.MarkerWriter;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.local.BrokerRequests;
import io.splashdam.broker.local.ClusterClient;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.FileDescriptors;
import io.splashdam.broker.log.recovery.RecoveryReport;
import io.splashdam.broker.metrics.ProducerTraffic;
import io.splashdam.broker.metrics.ShareCoordinatorMetrics;
import io.splashdam.broker.monitoring.BrokerMonitoring;
import io.splashdam.broker.monitoring.BrokerStatus;
import io.splashdam.broker.observe.Metrics;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.quota.ClientQuotas;
import io.splashdam.broker.replica.LocalStorage;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.share.SharePartitions;
import io.splashdam.broker.supervision.Supervisor;
import io.splashdam.broker.telemetry.RemoteReports;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Implements a broker. Creates all components in dependency order, with the steps of {@link BrokerStartup}, and
 * closes them with {@link BrokerShutdown}. All public methods may be called by any thread.
 */
public final class Broker implements AutoCloseable {
    private final DynamicBrokerConfig config;
    private final InstantSource clock;
    private final LogDirectory directory;
    private final RecoveryReport recoveryReport;
    private final Partitions partitions;
    private final Ring ring;
    private final NodeMode mode;
    private final Controller controller;
    private final Budgets budgets;
    private final RemoteReports remoteReports;
    private final MetadataMemory metadataMemory;
    private final Topics topics;
    private final BrokerConfigChanges brokerConfigChanges;
    private final GroupConfigChanges groupSettings;
    private final Coordinators coordinators;
    private final SharePartitions shares;
    private final ShareGroupActivation shareActivation;
    private final LocalClient client;
    private final BrokerShutdown shutdown;
    private final Supervisor supervisor;
    private final BrokerMonitoring monitoring;
    private final ScheduledExecutorService maintenance;
    private final BackupSessions backups;
    private final BrokerSecurity security;
    private final @Nullable Peers peers;
    private final ProducerTraffic producerTraffic = new ProducerTraffic();
    private final ClientQuotas quotas;
    private final SchemaRegistryFactory.@Nullable Server schemaRegistry;
    private final BrokerEndpoints endpoints;
    private volatile ClusterImage image;

    /** Defines which threads run the stages of the ring. */
    public enum Threads {
        /** The append, flush and checkpoint stages have one thread each. */
        OWN,
        /** All stages run on the thread that appends. */
        CALLER
    }

    Broker(BrokerStartup startup) throws IOException {
        config = startup.config();
        clock = startup.clock();
        supervisor = startup.supervisor();
        mode = startup.mode();
        partitions = startup.partitions();

        security = startup.openSecurity(this::loadedSecurity);
        monitoring = startup.openMonitoring(security, this::image);
        FileDescriptors descriptors = startup.divideFileDescriptors();
        directory = startup.openDirectory(descriptors, monitoring);

        NodeMode.Loaded loaded = mode.load(directory, this::image, security.authentication());
        controller = loaded.controller();
        peers = loaded.peers();
        image = loaded.image();
        startup.applyMetadata(image, security, monitoring);
        recoveryReport = startup.recoverLogs(directory, loaded);
        monitoring.onRecovered(recoveryReport, descriptors);

        quotas = new ClientQuotas(config().quota(), () -> image.security(), () -> System.nanoTime() / 1_000_000);
        budgets = startup.budgets();
        metadataMemory = startup.startLimits(controller, this::image, monitoring);
        ring = startup.startRing(directory);
        topics = new Topics(controller, config, this::image, metadataMemory, directory.ignoresCase());
        brokerConfigChanges = new BrokerConfigChanges(controller, config, this::image);
        groupSettings = new GroupConfigChanges(controller, config, metadataMemory);
        LocalStorage storage = new LocalStorage(directory, partitions, ring, config, monitoring.topics());
        coordinators = startup.createCoordinators(loaded, this::image, storage, topics, monitoring);
        mode.start(storage, image, this::publish, coordinators::onTopicDeleted, coordinators);
        coordinators.start(startup.expiryClock()::read).forEach(supervisor::add);
        shares = startup.createSharePartitions(this::image, coordinators, monitoring);

        shareActivation = new ShareGroupActivation(this::image, topics);
        ClusterClient clusterClient = startup.createClusterClient(loaded, this::image);
        client = startup.createClient(this::image, ring, topics, coordinators, security, clusterClient);
        UnreadOffsets unread = new UnreadOffsets(this::image, groups(), peers);
        startup.startLogCleaner(storage, unread::first, monitoring);
        maintenance = startup.startMaintenance(storage, unread::first);
        backups = new BackupSessions(
                new BackupSessions.Source(directory, partitions, ring, this::image, controller::producerIdsEnd),
                maintenance);
        startup.compareClocks(loaded, this::image, maintenance, monitoring);
        startup.startScrubber(directory, monitoring);
        startup.createNewUsers(controller, image().security(), security);
        remoteReports = new RemoteReports(() -> console() != null, budgets.reports(), groups().admin(), clock());
        site().addRemote(remoteReports);
        mode.addMetrics(monitoring.metrics());
        monitoring.metrics().add(new ShareCoordinatorMetrics(shareCoordinator()));
        monitoring.onComponentsStarted(
                directory, ring, groups(), shareOffsets(), transactions(), controlPlane(), mode::isUnreachable);
        shutdown = new BrokerShutdown(startup, monitoring, clusterClient);
        endpoints = new BrokerEndpoints(this, monitoring, peers, startup.toClose());
        schemaRegistry = startup.openSchemaRegistry(this);
    }

    /** Returns the broker behind the public API. */
    public static Broker of(Splashdam splashdam) {
        return splashdam.broker();
    }

    /**
     * Starts a broker whose data is on {@code disk}. Reads the metadata, recovers the logs, and returns when all
     * partitions can be read and written. If the settings describe a cluster, it first waits for the controllers.
     *
     * @param random creates the ids of topics and of the data directory
     * @throws IOException if the data directory is in use, not writable, damaged, or written by a newer version. The
     *     message is a single line that explains the problem and how to solve it.
     */
    public static Broker start(
            BrokerConfig config, Disk disk, Threads threads, InstantSource clock, RandomGenerator random)
            throws IOException {
        ControlPlane controlPlane = joinCluster(config, disk, clock, new CompletableFuture<>());
        return start(config, disk, threads, clock, random, controlPlane);
    }

    /**
     * Founds or joins the cluster that the settings describe, and blocks until that is done. Returns null for a single node.
     *
     * @param cancelled when it completes, the waits of this method, {@link #start} and {@link #markReady} fail
     */
    public static @Nullable ControlPlane joinCluster(
            BrokerConfig config, Disk disk, InstantSource clock, CompletableFuture<?> cancelled) throws IOException {
        return config.cluster() == null ? null : ControlPlaneFactory.load().open(config, disk, clock, cancelled);
    }

    /**
     * Starts a broker with a given connection to the controllers of its cluster. It stays fenced until {@link #markReady}.
     *
     * @param controlPlane is closed by the broker, also if the start fails; null for a single node
     */
    public static Broker start(
            BrokerConfig config,
            Disk disk,
            Threads threads,
            InstantSource clock,
            RandomGenerator random,
            @Nullable ControlPlane controlPlane)
            throws IOException {
        return BrokerStartup.start(config, disk, threads, clock, random, controlPlane);
    }

    /** The console already serves requests while the metadata is being loaded. */
    private @Nullable SecurityImage loadedSecurity() {
        ClusterImage loaded = image;
        return loaded == null ? null : loaded.security();
    }

    private void publish(ClusterImage changed) {
        security.authentication().updateUsers(changed.security());
        image = changed;
        coordinators.onMetadataChanged();
    }

    /** Returns the current settings of this broker. */
    public BrokerConfig config() {
        return config.current();
    }

    /** Returns the settings with a way to be notified when one of them is changed at runtime. */
    public DynamicBrokerConfig dynamicConfig() {
        return config;
    }

    /** Returns the wall clock of this broker. */
    public InstantSource clock() {
        return clock;
    }

    /**
     * Returns the current metadata of the cluster. The image is immutable; call this method again to see later changes.
     */
    public ClusterImage image() {
        return image;
    }

    /** Returns the authorizer of all listeners. It does not apply to the in-process client. */
    public Authorizer authorizer() {
        return security.authorizer();
    }

    /** Returns the log of refusals and administrative changes. */
    public AuditLog audit() {
        return security.audit();
    }

    /** Returns the users and the certificate that all endpoints share. */
    public Authentication authentication() {
        return security.authentication();
    }

    /** Returns the users of an HTTP endpoint that admits those whose permissions pass a test. */
    public HttpUsers httpUsers(Predicate<Permissions> isAllowed) {
        return security.users(isAllowed);
    }

    /** Returns what the producers of all listeners have sent. */
    public ProducerTraffic producerTraffic() {
        return producerTraffic;
    }

    /** Returns the partitions that this broker hosts. */
    public Partitions partitions() {
        return partitions;
    }

    /** Returns the ring, through which all appends pass. */
    public Ring ring() {
        return ring;
    }

    /** Returns the controller, which changes the cluster's metadata. */
    public Controller controller() {
        return controller;
    }

    /** Returns the connection to the controllers of the cluster, or null on a single node. */
    public @Nullable ControlPlane controlPlane() {
        return mode.controlPlane();
    }

    /** Returns the operations on topics: create, delete, add partitions and change settings. */
    public Topics topics() {
        return topics;
    }

    /** Returns the operations on users, ACLs and quotas. */
    public LimitedSecurityChanges securityChanges() {
        return new LimitedSecurityChanges(controller, metadataMemory);
    }

    /** Returns the limits on the state that clients create. */
    public Budgets budgets() {
        return budgets;
    }

    /** Returns the usage of quotas, which all listeners and the console share. */
    public ClientQuotas quotas() {
        return quotas;
    }

    /** Returns the operations on the dynamic settings of brokers. */
    public BrokerConfigChanges brokers() {
        return brokerConfigChanges;
    }

    /** Returns a single background thread for tasks that may block on the disk. */
    public Executor maintenance() {
        return maintenance;
    }

    /** Returns the part that serves backups through the listeners. */
    public BackupSessions backups() {
        return backups;
    }

    /** Returns the operations on the settings of individual consumer groups. */
    public GroupConfigChanges groupSettings() {
        return groupSettings;
    }

    /** Returns the transaction coordinator. It creates {@code __transaction_state} when the first producer needs it. */
    public TransactionCoordinator transactions() {
        return coordinators.transactions();
    }

    /** Returns the log that transaction markers are written to. */
    public MarkerWriter markers() {
        return coordinators.markers();
    }

    /** Returns the verifier for the first writes of transactions. */
    public TransactionVerifier verifier() {
        return coordinators.verifier();
    }

    /** Returns the step that precedes the first share group. */
    public ShareGroupActivation shareActivation() {
        return shareActivation;
    }

    /** Returns the start offsets and the lag of share groups. */
    public ShareOffsets shareOffsets() {
        return new ShareOffsets(this::image, partitions, sharePersister(), this::highWatermarkAt);
    }

    private CompletionStage<Long> highWatermarkAt(int brokerId, TopicPartition partition) {
        return Objects.requireNonNull(peers)
                .clientRequests()
                .listOffset(brokerId, partition, BrokerRequests.LATEST, IsolationLevel.READ_UNCOMMITTED);
    }

    /** Returns the group coordinator. It creates {@code __consumer_offsets} when the first group needs it. */
    public GroupCoordinator groups() {
        return coordinators.groups();
    }

    /** Returns the share coordinator of this broker. It has no thread until {@code __share_group_state} exists. */
    public ShareCoordinator shareCoordinator() {
        return coordinators.shares();
    }

    /** Returns the access to the share coordinators of all brokers. It creates their topic for the first request. */
    public SharePersister sharePersister() {
        return coordinators.sharePersister();
    }

    /** Returns the share partitions that this broker leads. They have no thread until a member fetches. */
    public SharePartitions shares() {
        return shares;
    }

    /** Returns the in-process client. */
    public LocalClient client() {
        return client;
    }

    /** Returns the data directory with the logs of all partitions. */
    public LogDirectory directory() {
        return directory;
    }

    /** Returns the status of this broker, which {@code /health} and {@code /ready} report. */
    public BrokerStatus status() {
        return monitoring.status();
    }

    /** Returns the supervisor, to which components add their essential threads. */
    public Supervisor supervisor() {
        return supervisor;
    }

    /** Returns the registry to which components add their metrics. */
    public Metrics metrics() {
        return monitoring.metrics();
    }

    /** Returns what the console shows. Applications and connectors in this process add themselves. */
    public Site site() {
        return monitoring.site();
    }

    /** Returns what applications in other processes have sent for the console. */
    public RemoteReports remoteReports() {
        return remoteReports;
    }

    /** Returns the HTTP listener for health checks and metrics, or null if {@code console.listener} is not set. */
    public ConsoleFactory.@Nullable Server console() {
        return monitoring.console();
    }

    /** Returns the port of the schema registry, or null if {@code schemas.listener} is not set. */
    public SchemaRegistryFactory.@Nullable Server schemaRegistry() {
        return schemaRegistry;
    }

    /** Returns the value of {@code schema.registry.url} for clients on this machine, or null if there is no registry. */
    public @Nullable String schemaRegistryUrl() {
        Endpoint at = config().schemasListener();
        if (at == null || schemaRegistry == null) {
            return null;
        }
        return at.isEveryAddress() ? "http://127.0.0.1:" + schemaRegistry.port() : schemaRegistry.url();
    }

    /** Returns the settings with which a client in this process may do everything in the registry; empty if there is none. */
    public Map<String, String> schemaRegistrySettings() {
        String url = schemaRegistryUrl();
        return url == null || schemaRegistry == null
                ? Map.of()
                : Map.of("schema.registry.url", url, "bearer.auth.token", schemaRegistry.token());
    }

    /**
     * Marks the broker as ready. Called by the code that started it, once all listeners are open; from then on {@code
     * /ready} reports success. In a cluster it blocks until the controller has unfenced the broker.
     */
    public void markReady() {
        // A node without a console still reports to the consoles of the others.
        WebConsole web = console() != null || peers != null ? endpoints.webConsole() : null;
        mode.awaitReady();
        if (web != null && console() != null) {
            web.startRecording();
        }
        monitoring.onReady();
    }

    /**
     * Opens the web console on an address, until the broker is closed.
     *
     * @param listener {@code HOST:PORT} or {@code auto}, as for {@code console.listener}
     * @throws IOException if the address cannot be bound, or {@code splashdam-console} is missing
     */
    public ConsoleFactory.Server openConsole(String listener) throws IOException {
        return endpoints.openConsole(listener);
    }

    /** Notes the fetch of another broker, which shows that this one can be reached. */
    public void onFollowerFetch() {
        mode.onFollowerFetch();
    }

    /** Returns what recovery found and repaired at the start. */
    public RecoveryReport recoveryReport() {
        return recoveryReport;
    }

    /**
     * Opens a listener for Kafka clients. If a configured listener has this address, clients receive its advertised
     * address. Otherwise they receive the bound address.
     *
     * @param port the port to bind, or 0 for any free port
     * @throws IOException if the address cannot be bound. The message is a single line with the address and a remedy.
     */
    public ListenerFactory.Listener listen(String host, int port) throws IOException {
        return listen(config().network().listenerAt(host, port));
    }

    /**
     * Opens a listener for Kafka clients.
     *
     * @throws IOException if the address cannot be bound. The message is a single line with the address and a remedy.
     */
    public ListenerFactory.Listener listen(ListenerConfig listener) throws IOException {
        return endpoints.listen(listener);
    }

    /** Returns true once a listener for Kafka clients has been requested. */
    public boolean hasListener() {
        return endpoints.hasListener();
    }

    /**
     * Makes {@link #close} first close a client in this process. Returns an action that cancels the registration.
     *
     * @throws IllegalStateException if the broker is closed
     */
    public Runnable onClose(AutoCloseable ownClient) {
        return shutdown.onClose(ownClient);
    }

    /** Returns whether {@link #close} has been called. */
    public boolean isClosed() {
        return shutdown.hasBegun();
    }

    /**
     * Shuts the broker down: closes the listeners, completes the appends in progress and closes the logs. Further calls
     * have no effect. If a thread is stuck, this method leaves behind what depends on it; see {@link #isAbandoned}.
     */
    @Override
    public void close() {
        shutdown.run();
    }

    /**
     * Returns whether {@link #close} has given up because of a stuck thread. The data directory is still locked then.
     */
    public boolean isAbandoned() {
        return shutdown.isAbandoned();
    }
}
