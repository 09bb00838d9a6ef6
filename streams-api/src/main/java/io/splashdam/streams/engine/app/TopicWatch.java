package io.splashdam.streams.engine.app;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.changes.EarlierRuns;
import io.splashdam.streams.engine.changes.Neighbors;
import io.splashdam.streams.engine.changes.SeparateApplications;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RepartitionTopics;
import io.splashdam.streams.engine.plan.Bypass;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.Layout;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.plan.TaskCountChange;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.ThreadPlan;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Checks regularly whether the source topics have changed: a topic has new partitions, has been deleted, or is new and
 * matches a pattern, or has other writers or misplaced keys. It then plans the tasks again.
 *
 * <p>Thread-safe. The checks run on a thread of their own, so that they do not delay records.
 */
final class TopicWatch implements AutoCloseable {
    private static final Logger log = EscapingLogger.of(TopicWatch.class);

    /** The time between two checks while a topic is missing, and the shortest time between two requested checks. */
    private static final long SHORT_INTERVAL_MS = 500;

    private final Planning planning;
    private final AppSettings config;
    private final LogClient logClient;
    private final ExchangeMode exchange;
    private final List<Lifecycle> pipeline;
    private final SeparateApplications separate;
    private final Discovery discovery;
    private final InstantSource clock;
    private final long intervalMs;
    private final Consumer<Plan> onChange;
    private final Map<String, Integer> firstPartitions;
    private final Thread thread;
    private final GrowthCheck growth;

    /** True while an exchange may be inserted. Other threads must not close the windows of the keys that it moves. */
    private volatile boolean isPlacingKeys;

    private volatile Plan plan;
    private volatile Map<String, Integer> globalPartitions = Map.of();
    private volatile @Nullable StartFailure failure;
    /** See {@link Planning#changesOfOthers}. */
    private volatile int checkedChanges;

    /** The lineage of the other applications in the present plan. */
    private Set<Long> plannedLineage = Set.of();

    private Neighbors plannedNeighbors = Neighbors.NONE;
    private volatile boolean isRequested;
    private LongSupplier rareTask = () -> Long.MAX_VALUE;
    private long rareTaskDueMs = Long.MAX_VALUE;
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Holds the tasks for the source topics of one moment.
     *
     * @param bypass see {@link Bypass#of}; null if there is none
     */
    record Plan(
            ExecutionPlan execution,
            TaskPlan tasks,
            @Nullable TaskPlan bypass,
            GroupLayout layout,
            Map<String, Integer> sourcePartitions) {
        ProcessorTopology topology() {
            return execution.topology();
        }
    }

    /**
     * Plans the tasks and creates the repartition topics. The checks begin with {@link #start}.
     *
     * @throws StartFailure if a topic is missing
     */
    TopicWatch(Planning planning, InstanceContext context, SeparateApplications separate, Consumer<Plan> onChange) {
        this.planning = planning;
        this.config = context.settings();
        this.logClient = context.logClient();
        this.exchange = context.exchange();
        this.pipeline = context.others();
        this.separate = separate;
        this.discovery = planning.discovery();
        this.clock = context.clock();
        this.intervalMs = config.topicCheckIntervalMs();
        this.onChange = onChange;
        this.checkedChanges = planning.changesOfOthers();
        planning.followOtherInstances();
        // Only now are the exchanges of all applications known.
        Planning.Input input = planning.input(separate, Map.of());
        this.firstPartitions = input.draft().sourcePartitions();
        this.plan = plan(input, TaskPlan.EMPTY);
        if (!discovery.found().equals(input.neighbors())) {
            // The announcement was refused, or another application has started at the same time.
            input = planning.input(separate, Map.of());
            this.plan = plan(input, TaskPlan.EMPTY);
        }
        discovery.setPlanned(input.neighbors());
        this.growth = new GrowthCheck(config.applicationId(), logClient, discovery, this::request);
        growth.setPlanned(plan, Map.of());
        separate.record(plan.tasks(), clock.millis());
        plan.execution()
                .findings()
                .forEach(warning ->
                        log.warn("Application {}: {} (docs/guides/time.md)", config.applicationId(), warning));
        ThreadPlan threads = plan.execution().threads();
        if (threads.hasIdleThreads() && !logClient.hasGroups()) {
            log.warn("Application {}: {} See docs/operating/scaling.md", config.applicationId(), threads.explain());
        }
        this.thread = new Thread(this::run, config.applicationId() + "-topic-watch");
        thread.setDaemon(true);
    }

    /** Lets the checks also run a task, which returns the time at which it is due again. It is repeated after a failure. */
    synchronized void setRareTask(LongSupplier task, long dueMs) {
        rareTask = task;
        rareTaskDueMs = dueMs;
    }

    void start() {
        thread.start();
    }

    /** Returns the latest plan that was valid. */
    Plan plan() {
        return plan;
    }

    /**
     * Returns true if there is a later plan than this one.
     *
     * @throws StartFailure while the topology cannot run on the present topics
     */
    // Each plan is a new object, and this is called for each batch.
    @SuppressWarnings("ReferenceEquality")
    boolean isOutdated(Plan used) {
        StartFailure present = failure;
        if (present != null) {
            throw new StartFailure(present.kind(), String.valueOf(present.getMessage()));
        }
        return plan != used;
    }

    /** Returns the numbers of partitions that the topics of global stores had at the last check. */
    Map<String, Integer> globalPartitions() {
        return globalPartitions;
    }

    /** See {@link GrowthCheck#isUnchanged}. */
    boolean knowsAllPartitions() {
        if (checkedChanges != planning.changesOfOthers()) {
            // The commits of a writer with another layout would be misunderstood.
            request();
            return false;
        }
        return growth.isUnchanged() && !isPlacingKeys;
    }

    /** Plans again, so that a misplaced record reaches the task of its key. Throws the exception of the log if that fails. */
    synchronized void onMisplaced(String source) {
        planning.keys().onMisplaced(source);
        isPlacingKeys = true;
        try {
            replan();
        } catch (LogAccessFailure e) {
            // After a timeout, the thread finds the record again.
            if (!LogAccessFailure.isTimeout(e)) {
                throw e;
            }
        } finally {
            isPlacingKeys = false;
        }
    }

    /** Requests a check soon, without waiting for it. */
    void request() {
        isRequested = true;
    }

    private void run() {
        long stepMs = Math.min(intervalMs, SHORT_INTERVAL_MS);
        long waitedMs = 0;
        try {
            while (!closed.await(stepMs, TimeUnit.MILLISECONDS)) {
                waitedMs += stepMs;
                if (waitedMs >= intervalMs || isRequested || failure != null) {
                    waitedMs = 0;
                    isRequested = false;
                    check();
                }
            }
        } catch (InterruptedException e) {
            log.trace("closed");
        }
    }

    /** Checks the topics on the calling thread. The lock keeps the plans in the order of their checks. */
    synchronized void check() {
        if (closed.getCount() == 0) {
            return;
        }
        try {
            replan();
            if (clock.millis() >= rareTaskDueMs) {
                rareTaskDueMs = rareTask.getAsLong();
            }
        } catch (StartFailure e) {
            failure = e;
        } catch (RuntimeException e) {
            if (closed.getCount() > 0) {
                log.warn("Application {}: cannot check the source topics: {}", config.applicationId(), e.getMessage());
            }
        }
    }

    private void replan() {
        int changes = planning.changesOfOthers();
        planning.followOtherInstances();
        Map<String, Integer> upstream = growth.read(plan.tasks().order());
        globalPartitions = plan.topology().globals().stream()
                .map(subTopology -> subTopology.sources().get(0).topics().get(0))
                .collect(Collectors.toMap(topic -> topic, logClient::partitionCount));
        Planning.Input input = planning.input(separate, Map.of());
        Map<String, Integer> partitions = input.draft().sourcePartitions();
        if (!partitions.equals(plan.sourcePartitions())
                || hasOtherWriters()
                || !input.neighbors().equals(plannedNeighbors)
                || !input.draft()
                        .layout()
                        .entries()
                        .equals(plan.execution().layout().entries())
                || !lineage(input).equals(plannedLineage)) {
            Plan next = plan(input, plan.tasks());
            separate.record(next.tasks(), clock.millis());
            next.topology().repartitions().stream()
                    .filter(each -> !plan.topology().isRepartition(each.topic()))
                    .forEach(each -> log.info(
                            "Application {} now repartitions an input, because {}. Its tasks continue from their last commit."
                                    + " Records that other tasks have overtaken can be late (docs/operating/scaling.md)",
                            config.applicationId(),
                            each.reason()));
            if (!partitions.equals(plan.sourcePartitions())) {
                log.info(
                        "Application {}: the source topics now have these partitions: {}",
                        config.applicationId(),
                        partitions);
            }
            plan = next;
            onChange.accept(plan);
            discovery.setPlanned(input.neighbors());
        } else {
            // Records in additional partitions of a repartition topic would never be read.
            createRepartitionTopics(plan.execution());
            discovery.announce(plan.tasks(), false);
        }
        growth.setPlanned(plan, upstream);
        checkedChanges = changes;
        failure = null;
    }

    private static Set<Long> lineage(Planning.Input input) {
        return input.others().stream().map(OrderedApplication::lineage).collect(Collectors.toSet());
    }

    private Plan plan(Planning.Input input, TaskPlan earlier) {
        ExecutionPlan execution = input.plan();
        ProcessorTopology topology = execution.topology();
        Map<String, Integer> sourcePartitions = input.draft().sourcePartitions();
        Map<String, Integer> partitions = new HashMap<>(sourcePartitions);
        ToIntFunction<String> count = topic -> partitions.computeIfAbsent(topic, logClient::partitionCount);
        TaskPlan tasks = execution.tasks().withAddedPartitions(added(sourcePartitions));
        expectSameOwners(topology, earlier, tasks);
        Layout recorded = input.draft().catalog().layout();
        if (!recorded.entries().equals(execution.layout().entries())) {
            EarlierRuns.record(recorded, execution, logClient, clock.millis());
        }
        createRepartitionTopics(execution);
        tasks.repartitionPartitionCounts()
                .forEach((name, planned) ->
                        partitions.put(ExchangeMode.physical(config.applicationId(), name), planned));
        planning.adopt(execution);
        plannedLineage = lineage(input);
        plannedNeighbors = input.neighbors();
        discovery.announce(tasks, true);
        TaskPlan bypass = Bypass.of(execution, count)
                .map(each -> each.withAddedPartitions(tasks.addedPartitions()))
                .orElse(null);
        return new Plan(
                execution,
                tasks,
                bypass,
                new GroupLayout(topology, tasks, config.applicationId(), count),
                sourcePartitions);
    }

    /** Returns true if an upstream application has changed, or now has more tasks before this one. */
    private boolean hasOtherWriters() {
        TaskPlan tasks = plan.tasks();
        return separate.hasChanged()
                || (!pipeline.isEmpty()
                        && !tasks.withOrder(tasks.order(), logClient::partitionCount)
                                .upstreamTasks()
                                .equals(tasks.upstreamTasks()));
    }

    private Set<TopicPartition> added(Map<String, Integer> sourcePartitions) {
        Set<TopicPartition> added = new HashSet<>();
        sourcePartitions.forEach((topic, count) -> IntStream.range(firstPartitions.getOrDefault(topic, 0), count)
                .forEach(partition -> added.add(new TopicPartition(topic, partition))));
        return added;
    }

    private void createRepartitionTopics(ExecutionPlan execution) {
        if (exchange.hasTopics()) {
            new RepartitionTopics(config.applicationId(), logClient, config.topicSettings())
                    .create(execution.tasks(), execution.topology());
        }
    }

    /** Refuses a plan in which keys reach other tasks than those with their state. */
    private static void expectSameOwners(ProcessorTopology topology, TaskPlan earlier, TaskPlan next) {
        for (SubTopology subTopology : topology.subTopologies()) {
            int before = earlier.partitions().getOrDefault(subTopology.id(), 0);
            int now = next.partitions().getOrDefault(subTopology.id(), 0);
            if (before == now || before == 0 || now == 0) {
                continue;
            }
            for (StoreSpec store : subTopology.stores()) {
                TaskCountChange change = new TaskCountChange(before, now, store.hasOwnChangelog());
                if (subTopology.storesByKey().contains(store.name()) && change.isRefused()) {
                    throw change.failure(store.name());
                }
            }
        }
    }

    /** Ends the checks, and waits for the thread so that it does not use the log client afterwards. */
    @Override
    public void close() {
        closed.countDown();
        // An interrupt during a check could close a file of an embedded broker.
        if (logClient.hasGroups()) {
            thread.interrupt();
        }
        try {
            thread.join();
            growth.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
