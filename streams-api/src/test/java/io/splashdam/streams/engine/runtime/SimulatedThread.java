package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.commit.CommitSchedule;
import io.splashdam.streams.engine.input.SimulatedInput;
import io.splashdam.streams.engine.input.TimeSlice;
import io.splashdam.streams.engine.input.WorkLimit;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.MinimumCommit;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.metrics.AppMetrics;
import io.splashdam.streams.engine.metrics.ThreadMetrics;
import io.splashdam.streams.engine.operator.Skips;
import io.splashdam.streams.engine.order.ReplayTimes;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.restore.RestoredTask;
import io.splashdam.streams.engine.restore.StartOffsets;
import io.splashdam.streams.engine.restore.StateUpdater;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.restore.TaskStores;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.task.TaskBuilder;
import io.splashdam.streams.engine.task.TaskOrder;
import io.splashdam.streams.engine.time.ApplicationClock;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.processor.TaskId;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Takes the place of a {@link StreamThread} in the simulation: runs a real {@link TaskEngine} and {@link PollLoop}, one
 * step for each call. It is the only class of the simulation that creates engines and tasks.
 */
public final class SimulatedThread {
    private static final long PURGE_INTERVAL_MS = 200;
    private static final long UNLIMITED_MS = Long.MAX_VALUE;

    private final Application application;
    private final Ports ports;
    private final TaskPlan plan;
    private final EngineConfig config;
    private final TaskEngine engine;
    private final PollLoop pollLoop;
    private final TaskRegistry registry;
    private boolean mayCommit;

    /** @param topology as the planner has laid it out */
    public record Application(
            String id,
            ProcessorTopology topology,
            ExchangeMode exchange,
            DefaultSerdes serdes,
            int cacheBytes,
            int maxCommitBytes,
            int commitIntervalMs) {
        public Application with(ProcessorTopology other) {
            return new Application(id, other, exchange, serdes, cacheBytes, maxCommitBytes, commitIntervalMs);
        }

        /** Returns the tasks without an order. */
        public TaskPlan plan(LogClient log) {
            return TaskPlan.of(topology(), log::partitionCount, exchange);
        }

        @Override
        public String toString() {
            return "%s (%s, %s, cache %d, commit after %d bytes or %d ms)"
                    .formatted(id, exchange, serdes.appConfigs(), cacheBytes, maxCommitBytes, commitIntervalMs);
        }
    }

    /**
     * @param background runs the jobs that a real thread leaves to other threads
     * @param whileBlocked lets services answer while the thread waits for them
     */
    public record Ports(
            LogClient log,
            RecordSource source,
            OutputTransaction transaction,
            StoreOpener stores,
            Executor background,
            InstantSource clock,
            Runnable whileBlocked) {}

    public SimulatedThread(Application application, TaskPlan plan, Ports ports) {
        this.application = application;
        this.ports = ports;
        this.plan = plan;
        this.config = new EngineConfig(
                application.id(),
                "0",
                ProcessingGuarantee.EXACTLY_ONCE,
                application.exchange(),
                PURGE_INTERVAL_MS,
                application.serdes(),
                ExceptionHandlers.failing(),
                Skips.NONE,
                new ReplayTimes(),
                new ApplicationClock(),
                AppMetrics.unreported(false),
                OffsetReset.EARLIEST,
                CacheSize.fixed(application.cacheBytes()),
                application.maxCommitBytes());
        this.engine =
                new TaskEngine(application.topology(), plan, config, ports.log(), ports.stores(), ports.transaction());
        engine.attach(ports.source(), new WorkLimit(UNLIMITED_MS, 4, 64), ports.background());
        this.registry = registry(engine);
        SimulatedInput.ignoreRealTime(registry.timeSlice(), registry.dispatcher(), ports.clock(), ports.whileBlocked());
        long intervalMs = application.commitIntervalMs();
        CommitSchedule schedule = new CommitSchedule(
                new CommitSchedule.Intervals(intervalMs / 4, intervalMs, 4 * intervalMs, MinimumCommit.NONE),
                ports.clock().millis());
        this.pollLoop = new PollLoop(new Tasks(), schedule, ports.clock(), ThreadMetrics.NONE, () -> true, () -> false);
        engine.punctuate(ports.clock().millis());
    }

    public ApplicationClock applicationClock() {
        return config.applicationClock();
    }

    private static TaskRegistry registry(TaskEngine engine) {
        try {
            return (TaskRegistry)
                    SimulatedInput.field(TaskEngine.class, "registry").get(engine);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Expected the field with the tasks of an engine", e);
        }
    }

    /** Starts all tasks of one of the {@linkplain TaskPlan#groups groups}, like {@link StandaloneTasks}. */
    public void startGroup(int index) {
        engine.start(plan.groups().get(index)).forEach(ports.source()::assign);
    }

    /** Starts without tasks, like {@code GroupMemberTasks}. */
    public void startMember() {
        engine.open();
    }

    /** Restores a task like the {@link StateUpdater}, and starts it. */
    public void add(TaskId id, GroupLayout layout) {
        RestoredTask restored = restore(id, layout);
        engine.add(layout.subTopology(id), restored);
        restored.offsets().forEach(ports.source()::assign);
    }

    /** Starts all tasks of a plan that bypasses the repartition topics. */
    public void addAll(GroupLayout layout) {
        List<RestoredTask> all =
                layout.tasks().stream().map(id -> restore(id, layout)).toList();
        engine.addAll(all);
        all.stream()
                .flatMap(task -> task.offsets().entrySet().stream())
                .filter(offset -> !layout.repartitions().contains(offset.getKey()))
                .forEach(offset -> ports.source().assign(offset.getKey(), offset.getValue()));
    }

    private RestoredTask restore(TaskId id, GroupLayout layout) {
        SubTopology subTopology = layout.subTopology(id);
        long nowMs = ports.clock().millis();
        Map<TopicPartition, Long> committed = new HashMap<>(ports.log().committedOffsets(application.id()));
        committed.keySet().retainAll(layout.inputs(id));
        TaskStores taskStores = new TaskStores(application.topology(), plan, config, ports.log(), ports.stores());
        taskStores.createChangelogs(subTopology);
        StateStores stores = taskStores.open(
                subTopology,
                id.partition(),
                taskStores.cacheSize(layout.stateful().size()));
        long replayed = stores == null
                ? 0
                : taskStores.restore(subTopology, id.partition(), stores, nowMs, () -> committed, () -> false);
        Map<TopicPartition, Long> offsets = new StartOffsets(application.topology(), plan, config, ports.log())
                .of(layout.inputs(id), committed, nowMs);
        return new RestoredTask(id, stores, replayed, offsets, committed);
    }

    /** Commits all work, as before an orderly stop. */
    public void commit() {
        engine.commitIfNeeded();
    }

    /** Commits, and closes a task that has been revoked. */
    public void remove(TaskId id) {
        engine.commitIfNeeded();
        engine.remove(id);
    }

    /** @param canCommit false postpones a commit that is due, as during a rebalance */
    public void runCycle(boolean canCommit) {
        mayCommit = canCommit;
        engine.forwardAsyncResults();
        pollLoop.run(() -> false, PollLoop.MAX_WAIT_MS);
    }

    /** See {@link SimulatedInput#expectBoundedQueues}. */
    public void expectBoundedQueues(long limitBytes, long maxBatchBytes) {
        SimulatedInput.expectBoundedQueues(registry.dispatcher(), limitBytes, maxBatchBytes);
    }

    public void writeStores() {
        engine.writeStores();
    }

    /** Discards the uncommitted work. */
    public void close() {
        engine.close();
    }

    /** Creates a task without an engine. It has empty stores and no caches, and all its sinks write to {@code outputs}. */
    public static Task plainTask(
            String id,
            ProcessorTopology topology,
            SubTopology subTopology,
            int partition,
            DefaultSerdes serdes,
            Outputs outputs) {
        EngineConfig config = new EngineConfig(id, serdes, OffsetReset.EARLIEST, 0, Long.MAX_VALUE);
        AppMetrics metrics = AppMetrics.unreported(false);
        StoreOpener opener = (task, specs) -> new MemoryBackend(specs.size());
        TaskStores stores = new TaskStores(topology, TaskPlan.EMPTY, config, null, opener);
        TaskBuilder.Environment environment = new TaskBuilder.Environment(
                id,
                outputs,
                serdes,
                config.handlers(),
                Skips.NONE,
                metrics,
                false,
                false,
                false,
                null,
                topic -> ExchangeMode.TOPIC.topic(topology, id, topic),
                topic -> "",
                null,
                topic -> 0,
                store -> topology.changelogTopic(id, store),
                opener::shared,
                () -> null,
                1_800_000_000_000L,
                new TimeSlice(),
                TaskOrder.none());
        StateStores opened = stores.open(subTopology, partition, stores.cacheSize(1));
        if (opened != null) {
            // Stores with a clock give sessions and outer joins the exact limits that they have in an ordered task.
            opened.all().forEach(store -> store.time().setClock(timestampMs -> timestampMs));
        }
        return new TaskBuilder(topology, subTopology, partition, environment).build(opened);
    }

    private final class Tasks implements ThreadTasks {
        @Override
        public TaskEngine engine() {
            return engine;
        }

        @Override
        public RecordSource source() {
            return ports.source();
        }

        @Override
        public void start() {}

        @Override
        public boolean canCommit() {
            return mayCommit;
        }
    }
}
