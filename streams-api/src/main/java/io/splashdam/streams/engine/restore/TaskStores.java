package io.splashdam.streams.engine.restore;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.state.changelog.ChangelogRestore;
import io.splashdam.state.changelog.RestorePlan;
import io.splashdam.state.changelog.RestoreProgress;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.StreamsMetrics;
import io.splashdam.streams.engine.log.CappedChangelogs;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ChangelogSettings;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.TaskCountChange;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.stores.own.StoreEnvironment;
import io.splashdam.streams.engine.stores.own.TaskBackends;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Opens the stores of tasks and restores them from their changelogs. Owned by the thread that uses it. */
public final class TaskStores {
    /**
     * The minimum heap size of a task's stores, even if the configured cache is smaller, because the changes of a
     * commit are kept on the heap.
     */
    private static final long MIN_TASK_CACHE_BYTES = 256 * 1024;

    /**
     * The heap that the indexes of all window and session stores may use, however small the cache is. See "Topologies
     * through Kafka's clients" in docs/internals/performance-notes.md.
     */
    private static final long INDEX_BYTES = Runtime.getRuntime().maxMemory() / 16;

    /** How long changelogs keep deletions. A store that was not updated for longer is restored from the beginning. */
    private static final long DELETE_RETENTION_MS = 86_400_000;

    /** Apache Kafka compacts only full segments, which have 1 GiB by default (docs/internals/design/retention.md). */
    private static final int SEGMENT_BYTES = 64 << 20;

    private final TaskPlan taskPlan;
    private final EngineConfig config;
    private final LogClient logClient;
    private final StoreOpener opener;
    private final CappedChangelogs cappedChangelogs;
    private final LatestWindows latestWindows;

    public TaskStores(
            ProcessorTopology topology,
            TaskPlan taskPlan,
            EngineConfig config,
            LogClient logClient,
            StoreOpener opener) {
        this.taskPlan = taskPlan;
        this.config = config;
        this.logClient = logClient;
        this.opener = opener;
        this.cappedChangelogs = new CappedChangelogs(config, logClient, opener.changelogSettings());
        this.latestWindows = new LatestWindows(topology, taskPlan, logClient, config.applicationId());
    }

    /** Returns the heap size that each of the tasks with stores may use. */
    public CacheSize cacheSize(long statefulTasks) {
        return config.cache().share(Math.max(1, statefulTasks), MIN_TASK_CACHE_BYTES);
    }

    public void createChangelogs(SubTopology subTopology) {
        int tasks = taskPlan.partitions().getOrDefault(subTopology.id(), 0);
        subTopology.stores().stream().filter(StoreSpec::hasOwnChangelog).forEach(store -> {
            String topic = config.changelogTopic(store);
            Map<String, String> topicConfig =
                    ChangelogSettings.of(store, config.additionalWindowRetentionMs(), opener.changelogSettings());
            // The restoration depends on this value, so the default of the log is not used.
            topicConfig.putIfAbsent("delete.retention.ms", Long.toString(DELETE_RETENTION_MS));
            if (logClient.host() == null && !Profile.isKafkaStreams()) {
                topicConfig.putIfAbsent("segment.bytes", Integer.toString(SEGMENT_BYTES));
            }
            // A capped retention must be longer than that of Kafka Streams, which CappedChangelogs leaves alone.
            long additionalMs = config.additionalWindowRetentionMs() + 1;
            var _ = logClient.createTopicIfAbsent(
                    topic,
                    tasks,
                    topicConfig,
                    ChangelogSettings.required(store, additionalMs, opener.changelogSettings()));
            int present = logClient.partitionCount(topic);
            // The store of calls has no keys, and another sub-topology may have had its name.
            boolean isOfCalls = CallStore.hasName(store.name());
            if (isOfCalls ? present < tasks : present != tasks && mayGrow(subTopology, tasks, present)) {
                logClient.growTopic(topic, tasks);
            } else if (present != tasks && !isOfCalls && !hasSparePartitions(topic, tasks, present)) {
                throw new TaskCountChange(present, tasks, true).failure(store.name());
            }
        });
    }

    /** Partitions that were added by mistake cannot be removed. They do no harm while they are empty. */
    private boolean hasSparePartitions(String changelog, int tasks, int present) {
        return present > tasks
                && IntStream.range(tasks, present)
                        .allMatch(partition -> logClient.endOffset(new TopicPartition(changelog, partition)) == 0);
    }

    /** A changelog is larger than the plan if another instance has noticed the new partitions of a source first. */
    private boolean mayGrow(SubTopology subTopology, int tasks, int present) {
        return subTopology.storesByKey().isEmpty()
                && (present < tasks
                        || subTopology.sources().stream()
                                .flatMap(source -> source.topics().stream())
                                .anyMatch(topic -> logClient.partitionCount(topic) >= present));
    }

    /** Opens the existing stores of a task. Returns null if the sub-topology has no stores. */
    public @Nullable StateStores open(SubTopology subTopology, int partition, CacheSize cache) {
        return open(subTopology, partition, cache, databases(subTopology, List.of(partition)));
    }

    /** Returns an object that opens the databases of several tasks in parallel. */
    public ParallelDatabases databases(SubTopology subTopology, List<Integer> partitions) {
        return new ParallelDatabases(
                opener,
                partitions.stream()
                        .map(partition -> new TaskId(subTopology.id(), partition))
                        .toList());
    }

    /** Opens the stores of one of several tasks, like {@link #open(SubTopology, int, CacheSize)}. */
    public @Nullable StateStores open(
            SubTopology subTopology, int partition, CacheSize cache, ParallelDatabases databases) {
        if (subTopology.stores().isEmpty()) {
            return null;
        }
        TaskId task = new TaskId(subTopology.id(), partition);
        boolean isWiped = config.guarantee() == ProcessingGuarantee.EXACTLY_ONCE && !opener.isTemporary();
        StoreEnvironment environment = environment(
                config.applicationId(),
                task,
                config.serdes(),
                config.metrics(),
                store -> subTopology.stores().stream()
                        .filter(spec -> spec.name().equals(store))
                        .map(config::changelogTopic)
                        .findFirst()
                        .orElseGet(() -> EngineConfig.changelogTopic(config.applicationId(), store)),
                opener,
                isWiped ? StoreEnvironment.Recovery.WIPE : StoreEnvironment.Recovery.REPLAY);
        StateStores stores = TaskBackends.open(
                subTopology.stores(),
                environment,
                specs -> databases.open(task, specs),
                specs -> opener.heap().open(task, specs),
                cache);
        int tasks = taskPlan.partitions().values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        stores.allowIndexBytes(INDEX_BYTES / Math.max(1, tasks));
        return stores;
    }

    public static StoreEnvironment environment(
            String applicationId,
            TaskId task,
            DefaultSerdes serdes,
            StreamsMetrics metrics,
            UnaryOperator<String> topic,
            StoreOpener opener,
            StoreEnvironment.Recovery recovery) {
        String user = "a store of task " + task;
        return new StoreEnvironment(
                applicationId,
                task,
                serdes.appConfigs(),
                chosen -> serdes.key(user, chosen),
                chosen -> serdes.value(user, chosen),
                metrics,
                topic,
                () -> opener.directory(task),
                opener.isInMemoryByDefault(),
                recovery);
    }

    /**
     * Replays the changelogs of all stores up to their ends. Returns the number of replayed changes.
     *
     * @param committed returns the offsets from which the task will read
     * @throws SuspendableRestore.Suspended if {@code shouldSuspend} has returned true
     */
    public long restore(
            SubTopology subTopology,
            int partition,
            StateStores opened,
            long nowMs,
            Supplier<Map<TopicPartition, Long>> committed,
            BooleanSupplier shouldSuspend) {
        TaskId task = new TaskId(subTopology.id(), partition);
        long replayed = 0;
        for (String store : logged(subTopology)) {
            StoreSpec spec = opened.store(store).spec();
            try (ChangelogReader changelog = reader(spec, partition, committed)) {
                RestoreProgress progress = new SuspendableRestore(
                        store,
                        opener.onRestoreStart(task, store),
                        shouldSuspend,
                        check(opened, store, partition, nowMs));
                ChangelogRestore.Outcome outcome = ChangelogRestore.run(opened, store, changelog, nowMs, progress);
                if (!(outcome.plan() instanceof RestorePlan.Full)) {
                    guard(opened, store, partition, nowMs);
                }
                opener.onRestored(task, store, outcome);
                replayed += outcome.records();
            }
        }
        return replayed;
    }

    /** Lets a store refuse the use of windows that its changelog has lost. Queries may be reading the store. */
    void guard(StateStores stores, String store, int partition, long nowMs) {
        synchronized (stores) {
            cappedChangelogs.guard(stores.store(store), partition, nowMs);
        }
    }

    /** Returns an action that fails if a plan would restore a store without windows that it needs, and else guards them. */
    Consumer<RestorePlan> check(StateStores stores, String name, int partition, long nowMs) {
        StoreSpec store = stores.store(name).spec();
        return plan -> {
            if (plan instanceof RestorePlan.Full full) {
                cappedChangelogs.expectComplete(
                        store, partition, full, () -> latestWindows.timeMs(store, partition), nowMs);
                guard(stores, name, partition, nowMs);
            }
        };
    }

    /** Opens the changelog of a store for a standby task. */
    ChangelogReader standbyReader(StoreSpec store, int partition) {
        return reader(store, partition, this::latestOffsets);
    }

    private ChangelogReader reader(StoreSpec store, int partition, Supplier<Map<TopicPartition, Long>> committed) {
        String topic = config.changelogTopic(store);
        if (store.sourceTopic() == null) {
            return logClient.changelog(topic, partition);
        }
        TopicPartition input = new TopicPartition(topic, partition);
        long committedOffset = committed.get().getOrDefault(input, 0L);
        return new SourceTopicReader(
                logClient.changelog(topic, partition),
                committedOffset,
                () -> latestOffsets().getOrDefault(input, 0L));
    }

    private Map<TopicPartition, Long> latestOffsets() {
        return logClient.latestCommittedOffsets(config.applicationId());
    }

    /** Returns the position of the stores as a sum of changelog offsets. */
    public static long position(StateStores stores) {
        return stores.all().stream()
                .mapToLong(store -> Math.max(0, stores.position(store.name())))
                .sum();
    }

    static List<String> logged(SubTopology subTopology) {
        return subTopology.stores().stream()
                .filter(StoreSpec::isLogged)
                .map(StoreSpec::name)
                .toList();
    }
}
