package io.splashdam.broker;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authentication;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.BrokerSecurity;
import io.splashdam.broker.access.SecuredMarker;
import io.splashdam.broker.backup.Backup;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.AuthenticationConfig;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.controller.MetadataMemory;
import io.splashdam.broker.controller.NewUsers;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.coordinator.SwapFile;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.host.Coordinators;
import io.splashdam.broker.coordinator.host.GroupEvents;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.local.ClusterClient;
import io.splashdam.broker.local.CommittedOffsets;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.TransactionalProducers;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.FileDescriptors;
import io.splashdam.broker.log.recovery.RecoveryReport;
import io.splashdam.broker.log.repair.LogRewrite;
import io.splashdam.broker.maintenance.ExpiryClock;
import io.splashdam.broker.maintenance.LogCleanerThread;
import io.splashdam.broker.maintenance.Maintenance;
import io.splashdam.broker.maintenance.PeerClocks;
import io.splashdam.broker.maintenance.Scrubber;
import io.splashdam.broker.maintenance.ShutdownRetention;
import io.splashdam.broker.maintenance.SnapshotRequests;
import io.splashdam.broker.metrics.CleanerMetrics;
import io.splashdam.broker.metrics.LimitMetrics;
import io.splashdam.broker.monitoring.BrokerMonitoring;
import io.splashdam.broker.monitoring.BrokerStatus;
import io.splashdam.broker.monitoring.LimitEvents;
import io.splashdam.broker.partition.NewProducers;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.replica.LocalStorage;
import io.splashdam.broker.replica.Repairs;
import io.splashdam.broker.replica.Replicas;
import io.splashdam.broker.replica.ReplicationThread;
import io.splashdam.broker.ring.DisruptorRing;
import io.splashdam.broker.ring.InlineRing;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.ring.RingLimits;
import io.splashdam.broker.share.SharePartitions;
import io.splashdam.broker.supervision.Progress.Trait;
import io.splashdam.broker.supervision.Supervised;
import io.splashdam.broker.supervision.SupervisedExecutor;
import io.splashdam.broker.supervision.Supervisor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.ServiceLoader;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements the steps that start a {@link Broker}, whose constructor calls them in the order of their declaration. A
 * step adds what it opens to {@link #toClose}, so that a failed start can close it too. Used once, by one thread.
 */
final class BrokerStartup {
    private static final Logger log = LoggerFactory.getLogger(Broker.class);

    /** The settings without the changes at runtime, which are stored in the metadata. */
    private final BrokerConfig initial;

    private final DynamicBrokerConfig config;
    private final Disk disk;
    private final Broker.Threads threads;
    private final InstantSource clock;
    private final ExpiryClock expiryClock;
    private final RandomGenerator random;
    private final Deque<AutoCloseable> toClose;
    private final Supervisor supervisor;
    private final NodeMode mode;
    private final Budgets budgets;
    private final Partitions partitions;
    private boolean isNewDirectory;

    /** Set before the first partition is opened. */
    private LongSupplier producerIdsEnd = () -> 0;

    private BrokerStartup(
            BrokerConfig initial,
            Disk disk,
            Broker.Threads threads,
            InstantSource clock,
            RandomGenerator random,
            @Nullable ControlPlane controlPlane,
            Deque<AutoCloseable> toClose)
            throws IOException {
        if (controlPlane == null) {
            supervisor = Supervisor.start(initial.stallTimeoutMs());
            toClose.push(supervisor);
            mode = new SingleNode(random, supervisor, toClose);
        } else {
            supervisor = controlPlane.supervisor();
            mode = new ClusterNode(initial, controlPlane, clock, toClose);
        }
        this.initial = initial;
        this.config = new DynamicBrokerConfig(initial);
        this.disk = disk;
        this.threads = threads;
        this.clock = clock;
        this.expiryClock = new ExpiryClock(clock, () -> System.nanoTime() / 1_000_000, controlPlane == null);
        this.random = random;
        this.toClose = toClose;
        this.budgets = initial.newBudgets(LimitEvents::log);
        this.partitions = new Partitions(new NewProducers(budgets.producers(), () -> producerIdsEnd.getAsLong()));
    }

    /** Starts a broker. If a step fails, closes what the earlier steps have opened. */
    static Broker start(
            BrokerConfig config,
            Disk disk,
            Broker.Threads threads,
            InstantSource clock,
            RandomGenerator random,
            @Nullable ControlPlane controlPlane)
            throws IOException {
        if (controlPlane == null && disk.exists(ControlPlaneFactory.DIRECTORY)) {
            throw new DirectoryUnusableException("data=" + disk + " belongs to a node of a cluster, which cannot run"
                    + " alone: add --quorum or --join as before, or choose another directory");
        }
        Deque<AutoCloseable> toClose = new ArrayDeque<>();
        try {
            return new Broker(new BrokerStartup(config, disk, threads, clock, random, controlPlane, toClose));
        } catch (IOException e) {
            toClose.forEach(BrokerStartup::closeQuietly);
            throw DirectoryUnusableException.withRemedy(disk, e);
        } catch (OutOfMemoryError e) {
            toClose.forEach(BrokerStartup::closeQuietly);
            throw new IOException(
                    "not enough memory or threads to start: " + e.getMessage()
                            + "; raise -Xmx, or ulimit -u (TasksMax of systemd, the pids limit of the container)",
                    e);
        } catch (RuntimeException | Error e) {
            toClose.forEach(BrokerStartup::closeQuietly);
            throw e;
        }
    }

    private static void closeQuietly(AutoCloseable component) {
        try {
            component.close();
        } catch (Exception e) {
            log.error("A component of the broker could not be closed", e);
        }
    }

    /**
     * Returns the implementation of {@code service} that {@code splashdam-server} provides.
     *
     * @param purpose completes the sentence "Cannot …" in the message of the exception
     */
    static <T> T loadService(Class<T> service, String purpose) throws IOException {
        return ServiceLoader.load(service)
                .findFirst()
                .orElseThrow(() -> new IOException("Cannot " + purpose
                        + ": splashdam-server is not on the class path. Add the dependency"
                        + " io.splashdam:splashdam-server."));
    }

    DynamicBrokerConfig config() {
        return config;
    }

    InstantSource clock() {
        return clock;
    }

    ExpiryClock expiryClock() {
        return expiryClock;
    }

    Deque<AutoCloseable> toClose() {
        return toClose;
    }

    Supervisor supervisor() {
        return supervisor;
    }

    NodeMode mode() {
        return mode;
    }

    Budgets budgets() {
        return budgets;
    }

    Partitions partitions() {
        return partitions;
    }

    BrokerSecurity openSecurity(Supplier<@Nullable SecurityImage> loaded) throws IOException {
        AuditLog audit = new AuditLog(clock);
        Authentication authentication = closeOnShutdown(openAuthentication(audit));
        return new BrokerSecurity(authentication, new Authorizer(initial.authorizer(), loaded, audit), audit);
    }

    private Authentication openAuthentication(AuditLog audit) throws IOException {
        AuthenticationConfig settings = config.current().authentication();
        SecuredMarker.check(disk, settings);
        if (!settings.isEnabled()) {
            return Authentication.NONE;
        }
        return ServiceLoader.load(Authentication.Factory.class)
                .findFirst()
                .map(factory -> factory.open(config, audit, clock))
                .orElse(Authentication.NONE);
    }

    BrokerMonitoring openMonitoring(BrokerSecurity security, Supplier<ClusterImage> images) throws IOException {
        ControlPlane cluster = mode.controlPlane();
        if (cluster != null) {
            cluster.closeConsole();
        }
        var status = new BrokerStatus(supervisor, () -> cluster == null ? null : cluster.waitingFor());
        return BrokerMonitoring.open(initial, security.monitors(), clock, status, partitions, images, toClose);
    }

    FileDescriptors divideFileDescriptors() throws IOException {
        int maxConnections = initial.network().limits().maxConnections();
        return disk.root() == null
                ? FileDescriptors.of(FileDescriptors.UNLIMITED, 0, maxConnections)
                : FileDescriptors.ofProcess(maxConnections);
    }

    LogDirectory openDirectory(FileDescriptors descriptors, BrokerMonitoring monitoring) throws IOException {
        SnapshotRequests.refuseIncompleteRestore(disk);
        isNewDirectory = !disk.exists(Backup.IDENTITY);
        LogDirectoryConfig settings = new LogDirectoryConfig(
                        initial.nodeId(), initial.storage().journalBytes())
                .withMaxOpenFiles(descriptors.segmentFiles());
        LogDirectory directory =
                closeOnShutdown(LogDirectory.open(disk, mode.directoryConfig(settings), clock, random));
        SecuredMarker.update(disk, initial.authentication());
        SnapshotRequests.deleteOld(directory);
        monitoring.onDirectoryOpened(directory);
        return directory;
    }

    /** Takes over the users, ACLs and settings that are stored in the metadata. */
    void applyMetadata(ClusterImage image, BrokerSecurity security, BrokerMonitoring monitoring) {
        security.authentication().updateUsers(image.security());
        monitoring.metrics().add(security.authentication());
        config.update(image.brokerConfigs(""), image.brokerConfigs(String.valueOf(image.nodeId())));
        monitoring.onAclsLoaded(security.authorizer(), security.audit());
    }

    RecoveryReport recoverLogs(LogDirectory directory, NodeMode.Loaded loaded) throws IOException {
        ClusterImage image = loaded.image();
        RecoveryReport report;
        try {
            report = directory.recover(
                    Replicas.expectedLogs(image, config.current()), loaded.isObsolete(), loaded.reasons());
        } catch (CorruptLogException e) {
            String remedy =
                    "restore a backup (later writes are lost), or see what would be lost with `splashdam repair --data "
                            + disk + "`";
            throw image.isCluster() ? e : e.withRemedy(remedy);
        }
        LogRewrite.runRequested(
                directory, image.isCluster() ? id -> Repairs.isLastCopy(id, image) : null, clock.millis());
        return report;
    }

    MetadataMemory startLimits(Controller controller, Supplier<ClusterImage> images, BrokerMonitoring monitoring) {
        producerIdsEnd = controller::producerIdsEnd;
        MetadataMemory memory = new MetadataMemory(budgets, images);
        monitoring.metrics().add(new LimitMetrics(budgets, memory::update));
        return memory;
    }

    Ring startRing(LogDirectory directory) {
        RingLimits limits = RingLimits.of(initial.ring().slots(), initial.ring().maxBytes());
        return closeOnShutdown(
                threads == Broker.Threads.OWN
                        ? DisruptorRing.start(directory, limits, clock)
                        : InlineRing.immediate(directory, limits, clock));
    }

    Coordinators createCoordinators(
            NodeMode.Loaded loaded,
            Supplier<ClusterImage> images,
            LocalStorage storage,
            Topics topics,
            BrokerMonitoring monitoring) {
        var components = new Coordinators.Components(
                config.current(),
                images,
                partitions,
                storage.ring(),
                clock,
                random,
                loaded.controller()::nextProducerId,
                new GroupEvents(monitoring.groups()),
                budgets,
                new SwapFile(disk, storage.directory().keptBytes()));
        Peers peers = loaded.peers();
        return closeOnShutdown(
                peers == null
                        ? Coordinators.ofSingleNode(components, topics)
                        : Coordinators.ofCluster(components, peers, topics::findOrCreateShareState));
    }

    SharePartitions createSharePartitions(
            Supplier<ClusterImage> images, Coordinators coordinators, BrokerMonitoring monitoring) {
        var shares = new SharePartitions(
                initial.group().share(), images, partitions, coordinators.sharePersister(), budgets, expiryClock::read);
        monitoring.metrics().add(shares.metrics());
        return closeOnShutdown(supervisor.add(shares));
    }

    /** Returns null if no registry is configured. Its module is then not looked for. */
    SchemaRegistryFactory.@Nullable Server openSchemaRegistry(Broker broker) throws IOException {
        Endpoint at = initial.schemasListener();
        if (at == null) {
            return null;
        }
        try {
            return closeOnShutdown(ServiceLoader.load(SchemaRegistryFactory.class)
                    .findFirst()
                    .orElseThrow(() -> new IOException("the schema registry is not on the class path; add the"
                            + " dependency io.splashdam:splashdam-registry"))
                    .open(broker, at));
        } catch (IOException e) {
            throw new IOException("schemas.listener=" + at.address() + ": " + e.getMessage(), e);
        }
    }

    /** Returns null on a single node. */
    @Nullable
    ClusterClient createClusterClient(NodeMode.Loaded loaded, Supplier<ClusterImage> images) {
        Peers peers = loaded.peers();
        if (peers == null) {
            return null;
        }
        return new ClusterClient(
                peers.clientRequests(),
                images,
                loaded.controller()::nextProducerId,
                initial.ring().maxBytes(),
                clock);
    }

    LocalClient createClient(
            Supplier<ClusterImage> images,
            Ring ring,
            Topics topics,
            Coordinators coordinators,
            BrokerSecurity security,
            @Nullable ClusterClient clusterClient) {
        GroupCoordinator groups = coordinators.groups();
        var offsets = new CommittedOffsets(groups, images);
        var producers = new TransactionalProducers(
                images, partitions, ring, coordinators.transactions(), groups, initial.transaction(), clock);
        return new LocalClient(
                images, partitions, ring, topics, security::readersOf, offsets, producers, clusterClient);
    }

    void startLogCleaner(LocalStorage storage, LogCleanerThread.Readers readers, BrokerMonitoring monitoring) {
        if (!initial.cleaning().isEnabled()) {
            return;
        }
        LogCleanerThread cleaner = closeOnShutdown(new LogCleanerThread(
                storage.directory(),
                partitions,
                storage.ring(),
                expiryClock,
                readers,
                config.current().cleaning()));
        config.addListener(changed -> cleaner.reconfigure(changed.cleaning()));
        cleaner.start();
        monitoring.metrics().add(new CleanerMetrics(cleaner::isAlive, cleaner::uncleanablePartitions));
    }

    /** Starts the thread for retention and backups, and returns it. */
    ScheduledExecutorService startMaintenance(LocalStorage storage, LogCleanerThread.Readers readers) {
        var timer = supervisor.add(
                new SupervisedExecutor("splashdam-maintenance", Trait.LONG_STEPS, Trait.NOT_NEEDED_TO_FOLLOW));
        toClose.push(timer::stop);
        LongSupplier producerExpirationMs = () -> config.current().storage().producerIdExpirationMs();
        var maintenance = new Maintenance(
                partitions, storage.ring(), storage.directory().writeOutage(), expiryClock, producerExpirationMs);
        maintenance.every(initial.storage().retentionCheckIntervalMs(), timer);
        if (mode.controlPlane() == null) {
            toClose.push(new ShutdownRetention(partitions, maintenance, readers, expiryClock));
        }
        long intervalMs = initial.storage().retentionCheckIntervalMs();
        Runnable expire = () ->
                storage.directory().removal().expire(initial.storage().setAsideRetentionMs(), expiryClock.earliestMs());
        var _ = timer.scheduleWithFixedDelay(expire, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
        if (!disk.isDurable() && storage.ring() instanceof InlineRing ring) {
            // Segments are compacted and freed only after a checkpoint. In memory, no full journal causes one.
            var _ = timer.scheduleWithFixedDelay(() -> checkpoint(ring), 1, 1, TimeUnit.SECONDS);
        }
        mode.serveBackups(storage, timer);
        return timer;
    }

    private static void checkpoint(InlineRing ring) {
        try {
            ring.stepCheckpoint();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void compareClocks(
            NodeMode.Loaded loaded,
            Supplier<ClusterImage> images,
            ScheduledExecutorService timer,
            BrokerMonitoring monitoring) {
        monitoring.metrics().add(expiryClock);
        Peers peers = loaded.peers();
        if (peers != null) {
            var clocks = new PeerClocks(expiryClock, peers, images);
            var _ = timer.scheduleWithFixedDelay(clocks::tick, 0, PeerClocks.TICK_MS, TimeUnit.MILLISECONDS);
        }
    }

    void startScrubber(LogDirectory directory, BrokerMonitoring monitoring) {
        var thread = supervisor.add(
                new ReplicationThread("splashdam-scrubber", Trait.LONG_STEPS, Trait.NOT_NEEDED_TO_FOLLOW));
        toClose.push(thread::stop);
        monitoring.metrics().add(new Scrubber(directory, initial.storage(), thread));
    }

    void createNewUsers(Controller controller, SecurityImage users, BrokerSecurity security) throws IOException {
        if (disk.exists(NewUsers.FILE)) {
            NewUsers.create(disk, controller, isNewDirectory ? users : SecurityImage.EMPTY, security.audit());
        }
    }

    private <T extends AutoCloseable> T closeOnShutdown(T component) {
        toClose.push(component);
        if (component instanceof Supervised threads) {
            supervisor.add(threads);
        }
        return component;
    }
}
