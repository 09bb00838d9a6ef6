package io.splashdam.streams.engine.app;

import io.splashdam.state.cache.CachePool;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.streams.KafkaClientSupplier;
import io.splashdam.streams.engine.changes.StoreDefinitions;
import io.splashdam.streams.engine.kafka.KafkaClients;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.kafka.MetricsRegistry;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.metrics.AppMetrics;
import io.splashdam.streams.engine.metrics.ClientIds;
import io.splashdam.streams.engine.metrics.DropCounts.LateLoss;
import io.splashdam.streams.engine.order.ReplayTimes;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.runtime.ThreadListener;
import io.splashdam.streams.engine.runtime.ThreadTasks;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.time.ApplicationClock;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Holds what all threads of an instance share from its creation on. Thread-safe.
 *
 * @param clock the wall clock of punctuations and commits
 * @param waitsForCluster true if the instance connects to {@code bootstrap.servers}, which need not respond yet
 * @param chosenExchange is set by the start of this application, or of an earlier one in its pipeline
 * @param pipeline the other applications of its pipeline, which are set before the start; null if it runs alone
 */
public record InstanceContext(
        AppSettings settings,
        LogClient logClient,
        KafkaClients clients,
        ClientIds ids,
        AppMetrics metrics,
        InstantSource clock,
        boolean waitsForCluster,
        AtomicReference<ExchangeMode> chosenExchange,
        AtomicReference<List<Lifecycle>> pipeline,
        Supervision supervision,
        ReplayTimes replayTimes,
        ApplicationClock applicationClock) {
    /** Returns the context of an instance that connects to {@code bootstrap.servers}. */
    public static InstanceContext connecting(
            AppSettings settings, @Nullable KafkaClientSupplier supplier, InstantSource clock) {
        Artifact.checkClassPath();
        if (settings.bootstrapServers().isEmpty()) {
            throw new ConfigException("bootstrap.servers is missing: expected host:port of a broker");
        }
        ClientIds ids = ids(settings, settings.applicationId() + "-" + UUID.randomUUID());
        KafkaClients clients = new KafkaClients(supplier != null ? supplier : settings.clientSupplier(), ids);
        LogClient cluster = configured(KafkaCluster.at(settings.bootstrapServers(), Map.of(), clients), settings);
        settings.logWarnings(cluster, supplier == null);
        return new InstanceContext(
                settings,
                cluster,
                clients,
                ids,
                metrics(settings, ids, true),
                clock,
                true,
                new AtomicReference<>(),
                new AtomicReference<>(),
                new Supervision(),
                new ReplayTimes(),
                new ApplicationClock());
    }

    /** Returns the context of an instance on a given log. In the process of a broker, it has built-in metrics only if its settings mention them. */
    public static InstanceContext on(LogClient logClient, AppSettings settings) {
        settings.logWarnings(logClient, false);
        HostBroker host = logClient.host();
        settings.serdes().registry().withDefaults(host == null ? Map.of() : host.registrySettings());
        ClientIds ids = ids(settings, settings.applicationId());
        boolean isRemote = host == null && logClient.hasGroups();
        // JMX requires unique ids, also for two instances in one process.
        String clientId = ids(settings, settings.applicationId() + "-" + UUID.randomUUID())
                .instance();
        LogClient own = configured(isRemote ? logClient.withClientId(clientId) : logClient, settings);
        boolean hasMetrics = isRemote
                || settings.given().containsKey("metrics.recording.level")
                || settings.given().containsKey("metric.reporters");
        return new InstanceContext(
                settings,
                own,
                own.implementation(KafkaCluster.class)
                        .filter(_ -> isRemote)
                        .map(KafkaCluster::clients)
                        .orElseGet(KafkaClients::new),
                ids,
                metrics(settings, ids, hasMetrics),
                InstantSource.system(),
                false,
                new AtomicReference<>(),
                new AtomicReference<>(),
                new Supervision(),
                new ReplayTimes(),
                new ApplicationClock());
    }

    /**
     * With {@code exchange=local}, further instances stand by. If that exchange is set and a transaction can fence the
     * first instance, they replace it instead, so that a restart after a crash need not wait for an election.
     */
    private static LogClient configured(LogClient logClient, AppSettings settings) {
        LogClient own = logClient.withSettings(settings.given());
        return settings.exchange().isPresent() && settings.guarantee() == ProcessingGuarantee.EXACTLY_ONCE
                ? own
                : own.withElections(StoreDefinitions.topic(settings.applicationId()));
    }

    private static ClientIds ids(AppSettings settings, String byDefault) {
        String given = settings.text("client.id");
        return new ClientIds(given.isEmpty() ? byDefault : given);
    }

    private static AppMetrics metrics(AppSettings settings, ClientIds ids, boolean hasBuiltIn) {
        return new AppMetrics(() -> MetricsRegistry.create(ids.instance(), settings.given()), hasBuiltIn);
    }

    String applicationId() {
        return settings.applicationId();
    }

    /** Describes the late records that an operator has dropped, if they exceed {@code late.records.max.percent}. */
    public Optional<LateLoss> lateLoss(String operator, long received) {
        return metrics.drops().lateLoss(operator, received, settings.maxLatePercent());
    }

    ExchangeMode exchange() {
        return Objects.requireNonNullElseGet(chosenExchange.get(), () -> settings.exchange(logClient));
    }

    /** Returns the other applications of the pipeline. */
    List<Lifecycle> others() {
        return Objects.requireNonNullElse(pipeline.get(), List.of());
    }

    /** A topology that has only global stores needs neither a group nor stream threads. */
    boolean isInGroup(ProcessorTopology topology) {
        return exchange().hasTopics()
                && logClient.hasGroups()
                && !topology.subTopologies().isEmpty();
    }

    StreamThread thread(int number, Supplier<ThreadTasks> tasks, ThreadListener listener) {
        return new StreamThread(
                ids.streamThread(number),
                applicationId(),
                tasks,
                settings.commitIntervals(logClient),
                clock,
                metrics,
                listener);
    }

    /** Returns the settings of one of {@code threadCount} threads that share the cache. */
    EngineConfig engineConfig(String taskGroup, int threadCount) {
        return new EngineConfig(
                applicationId(),
                taskGroup,
                settings.guarantee(),
                exchange(),
                settings.number("repartition.purge.interval.ms"),
                settings.serdes(),
                settings.handlers(),
                supervision.skips(),
                replayTimes,
                applicationClock,
                metrics,
                settings.offsetReset(),
                cacheSize(threadCount),
                Math.min(maxShareBytes(), settings.maxCommitBytes()));
    }

    private CacheSize cacheSize(int threadCount) {
        long bytes = settings.maxCacheBytes() / threadCount;
        return new CacheSize(
                bytes, Math.min(maxShareBytes(), bytes), settings.isCacheSizeGiven() ? null : CachePool.OF_PROCESS);
    }

    /**
     * A commit contains the buffered output and the flushed cache entries. Each entry is written at most twice, to the
     * changelog and to the output.
     */
    private long maxShareBytes() {
        return logClient.maxTransactionBytes() / 4;
    }
}
