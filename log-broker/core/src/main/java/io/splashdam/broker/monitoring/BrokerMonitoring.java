package io.splashdam.broker.monitoring;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.console.ConsolePort;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.routing.ShareOffsets;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.FileDescriptors;
import io.splashdam.broker.log.recovery.RecoveryReport;
import io.splashdam.broker.metrics.CheckpointMetrics;
import io.splashdam.broker.metrics.DiskMetrics;
import io.splashdam.broker.metrics.GroupMetrics;
import io.splashdam.broker.metrics.JournalMetrics;
import io.splashdam.broker.metrics.LogMetrics;
import io.splashdam.broker.metrics.PartitionStateMetrics;
import io.splashdam.broker.metrics.ProcessMetrics;
import io.splashdam.broker.metrics.RingMetrics;
import io.splashdam.broker.metrics.TopicMetrics;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.observe.Metrics;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Deque;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The monitoring of one broker: its status, metrics and HTTP console, and the log lines about startup and shutdown.
 * Created before all other components, so that the console can report the progress of the recovery. Updated by the
 * thread that starts the broker.
 */
public final class BrokerMonitoring {
    private static final Logger log = LoggerFactory.getLogger(BrokerMonitoring.class);

    private final BrokerConfig config;
    private final InstantSource clock;
    private final long startedMs;
    private final BrokerStatus status;
    private final Metrics metrics;
    private final Site site;
    private final TopicMetrics topics = new TopicMetrics();
    private final GroupMetrics groups;
    private final Supplier<ClusterImage> image;
    private final Partitions partitions;
    private volatile ConsoleFactory.@Nullable Server console;

    private BrokerMonitoring(
            BrokerConfig config,
            HttpUsers users,
            InstantSource clock,
            BrokerStatus status,
            Partitions partitions,
            Supplier<ClusterImage> image) {
        this.config = config;
        this.clock = clock;
        this.status = status;
        this.startedMs = clock.millis();
        this.partitions = partitions;
        this.image = image;
        this.metrics = metricsOf(config, status);
        this.site = Site.ofBroker(HttpGuard.of(config), users, metrics, status::health);
        this.groups = new GroupMetrics(partitions, image, System::nanoTime);
    }

    /**
     * Creates the metrics, and opens the console if one is configured.
     *
     * @param toClose receives the console, which is therefore closed last
     */
    public static BrokerMonitoring open(
            BrokerConfig config,
            HttpUsers users,
            InstantSource clock,
            BrokerStatus status,
            Partitions partitions,
            Supplier<ClusterImage> image,
            Deque<AutoCloseable> toClose)
            throws IOException {
        BrokerMonitoring brokerMonitoring = new BrokerMonitoring(config, users, clock, status, partitions, image);
        brokerMonitoring.console = serve(brokerMonitoring.site, config);
        if (brokerMonitoring.console != null) {
            toClose.push(brokerMonitoring.console);
        }
        return brokerMonitoring;
    }

    /** Returns the metrics that every node has. */
    static Metrics metricsOf(BrokerConfig config, BrokerStatus status) {
        Metrics metrics = new Metrics(config.console().maxSeries());
        metrics.add(new StatusMetrics(status));
        metrics.add(new ProcessMetrics());
        return metrics;
    }

    /** Opens the console. Returns null if none is configured. Later ports of the site also require {@code console.token}. */
    static ConsoleFactory.@Nullable Server serve(Site site, BrokerConfig config) throws IOException {
        if (config.consoleToken() instanceof String token) {
            site.requireTokens(Map.of("console.token", token));
        }
        return config.console().listen() == null ? null : ConsolePort.open(site, config.console(), null);
    }

    public void onDirectoryOpened(LogDirectory directory) {
        status.onDirectoryOpened(directory);
        JournalMetrics journal = new JournalMetrics(directory.journal(), System::nanoTime, config.slowForceMs());
        CheckpointMetrics checkpoint = new CheckpointMetrics(clock, System::nanoTime);
        directory.journal().setListener(journal);
        directory.checkpointer().setListener(checkpoint);
        metrics.add(journal);
        metrics.add(checkpoint);
        log.info(EventLine.of("start")
                .with("data", directory.disk())
                .with("cluster.id", directory.clusterId())
                .with("node.id", directory.nodeId())
                .toString());
    }

    public void onAclsLoaded(Authorizer authorizer, AuditLog audit) {
        metrics.add(page -> page.counter("splashdam_refusals_total", "Failed logins and denied operations.")
                .add(audit.refusalCount()));
        int acls = image.get().security().acls().size();
        if (acls > 0 && !authorizer.isEnabled()) {
            log.warn(EventLine.of("acls.ignored")
                    .with("acls", acls)
                    .with("remedy", "every client may do everything; set authorizer.class.name")
                    .toString());
        }
    }

    public void onRecovered(RecoveryReport report, FileDescriptors descriptors) {
        log.info(EventLine.of("recovered")
                // A directory without logs, such as a new one, has nothing to recover.
                .with("clean", report.isClean() || report.logs() == 0)
                .with("logs", report.logs())
                .with("journal.entries", report.journalEntries())
                .with("rewritten.bytes", report.rewrittenBytes())
                .with("cut.bytes", report.truncatedBytes())
                .with("ms", clock.millis() - startedMs)
                .toString());
        if (descriptors.isShortFor(report.logs())) {
            log.warn(EventLine.of("files.limited")
                    .with("partitions", report.logs())
                    .with("segment.files", descriptors.segmentFiles())
                    .with("ulimit", descriptors.limit())
                    .with(
                            "remedy",
                            "writes to many partitions at a time are slower; raise ulimit -n (systemd: LimitNOFILE)")
                    .toString());
        }
    }

    public void onComponentsStarted(
            LogDirectory directory,
            Ring ring,
            GroupCoordinator coordinator,
            ShareOffsets shareOffsets,
            TransactionCoordinator transactions,
            @Nullable ControlPlane controlPlane,
            BooleanSupplier isUnreachable) {
        groups.setCoordinator(coordinator, shareOffsets, config.group().pendingMaxBytes());
        metrics.add(topics);
        metrics.add(new LogMetrics(
                directory, partitions, image, () -> controlPlane == null || controlPlane.isActiveController()));
        metrics.add(new RingMetrics(ring));
        metrics.add(groups);
        metrics.add(new PartitionStateMetrics(partitions));
        metrics.add(new DiskMetrics());
        long transactionBytes = config.transaction().pendingMaxBytes();
        metrics.add(page ->
                page.bound("transaction.coordinator.pending.max.bytes", transactions.pendingBytes(), transactionBytes));
        if (controlPlane != null) {
            metrics.add(controlPlane.quorumMetrics());
            var catchUp =
                    new CatchUp(directory.logs().stream().map(PartitionLog::id).toList());
            status.onJoined(controlPlane, isUnreachable, () -> catchUp.remaining(image.get()));
        }
        status.setPhase(BrokerStatus.Phase.RECOVERED);
    }

    /** Opens a further server. It becomes the console if there is none. */
    public ConsoleFactory.Server serve(String listener) throws IOException {
        ConsoleFactory.Server server = ConsolePort.open(site, config.console().withListener(listener), null);
        if (console == null) {
            console = server;
        }
        return server;
    }

    public void onReady() {
        status.setPhase(BrokerStatus.Phase.READY);
        EventLine line = EventLine.of("ready").with("ms", clock.millis() - startedMs);
        ConsoleFactory.Server served = console;
        if (served != null) {
            line.with("console", "http://" + served.host() + ":" + served.port());
        }
        log.info(line.toString());
    }

    public void onStopping() {
        status.setPhase(BrokerStatus.Phase.STOPPING);
        log.info(EventLine.of("stopping").toString());
    }

    public void onStopped(long stoppingSinceMs, boolean isComplete) {
        RepeatLog.flush();
        if (!isComplete) {
            log.error(EventLine.of("stop.abandoned")
                    .with(
                            "remedy",
                            "a stuck thread holds the data directory until the process ends; the next start recovers it")
                    .toString());
            return;
        }
        log.info(EventLine.of("stopped")
                .with("ms", clock.millis() - stoppingSinceMs)
                .toString());
    }

    public BrokerStatus status() {
        return status;
    }

    public Metrics metrics() {
        return metrics;
    }

    public Site site() {
        return site;
    }

    public TopicMetrics topics() {
        return topics;
    }

    public GroupMetrics groups() {
        return groups;
    }

    public ConsoleFactory.@Nullable Server console() {
        return console;
    }
}
