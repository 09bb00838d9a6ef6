package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StateBackend;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.engine.changes.Neighbors;
import io.splashdam.streams.engine.commit.BypassCheck;
import io.splashdam.streams.engine.commit.OpenCallsCheck;
import io.splashdam.streams.engine.plan.Bypass;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.runtime.SimulatedThread;
import io.splashdam.streams.engine.time.ApplicationClock;
import io.splashdam.streams.processor.TaskId;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.serialization.Serde;

/**
 * Runs one application on simulated instances. With {@code exchange=packed}, 1 to 4 instances share the tasks, and the
 * deployment acts as their group coordinator. With {@code exchange=local}, each group of sub-topologies has one thread.
 */
final class Deployment {
    private SimulatedThread.Application application;
    private final SimulatedLog log;
    private final OpenCalls calls;
    private boolean isService = true;
    private boolean hasExports;
    private final Random random;
    private final InstantSource clock;
    private final int bufferBytes;

    private TaskPlan plan;
    private GroupLayout layout;

    /** Null if the application cannot bypass its repartition topics. */
    private TaskPlan bypass;

    /** Null unless instances come and go, so that one of them sometimes has all tasks. */
    private Set<Path> bypassPaths;

    /** The instance that bypasses the repartition topics, or null. */
    private Instance alone;

    private int sharedSteps;

    private Neighbors neighbors;
    private boolean isStopped;
    private final List<Instance> instances = new ArrayList<>();
    private final List<TaskId> unassigned = new ArrayList<>();

    private static final class Instance {
        final Map<TaskId, StateBackend> disk = new HashMap<>();
        final List<TaskId> tasks = new ArrayList<>();

        /** The instance runs in one of so many steps. */
        int slowness;

        /** Null while the instance is down. */
        SimulatedThread thread;

        SimulatedSource source;
        SimulatedTransaction transaction;
        List<Runnable> backgroundJobs;
    }

    Deployment(
            String id,
            Pipeline pipeline,
            Serde<String> values,
            SimulatedLog log,
            OpenCalls calls,
            Random random,
            InstantSource clock) {
        this.log = log;
        this.calls = calls;
        this.random = random;
        this.clock = clock;
        this.bufferBytes = oneOf(1, 300, 3_000, 1 << 24);
        List<ExchangeMode> exchanges = pipeline.exchanges(id);
        ExchangeMode exchange = exchanges.get(random.nextInt(4) == 0 ? exchanges.size() - 1 : 0);
        ExecutionPlan planned = pipeline.plan(id, Map.of(id, exchange));
        this.application = new SimulatedThread.Application(
                id,
                planned.topology(),
                exchange,
                Pipeline.serdes(
                        values,
                        Map.of(
                                "exchange.buffer.bytes",
                                bufferBytes,
                                "windows.open.ms",
                                pipeline.followersKeptMs().get())),
                oneOf(0, 1 << 20, 1 << 20),
                oneOf(100, 1_000, 1 << 20),
                oneOf(10, 100, 300));
        this.plan = planned.tasks();
        for (int count = isLocal() ? plan.groups().size() : 1 + random.nextInt(4); count > 0; count--) {
            Instance instance = new Instance();
            instance.slowness = oneOf(1, 1, 2, 8);
            instances.add(instance);
        }
    }

    private int oneOf(int... values) {
        return values[random.nextInt(values.length)];
    }

    private boolean isLocal() {
        return application.exchange() == ExchangeMode.LOCAL;
    }

    /** Lets the instances work, starts those that are down, and assigns tasks. Each of these happens only by chance. */
    void step() {
        if (isStopped) {
            return;
        }
        calls.setCaller(application.id());
        if (bypassPaths != null && bypass != null) {
            changeInstances();
        }
        for (Instance instance : instances) {
            if (instance.thread == null) {
                if (alone == null && random.nextInt(6) == 0) {
                    start(instance);
                }
            } else if (random.nextInt(instance.slowness) == 0) {
                run(instance);
            }
        }
        unassigned.removeIf(task -> random.nextBoolean() && assign(task, anyInstance()));
    }

    /** Lets instances come and go from now on, or keeps them as they are if the argument is null. */
    void setBypassPaths(Set<Path> paths) {
        bypassPaths = paths;
    }

    /** Leaves all tasks to one instance if a bypass may begin, or lets the others return. */
    private void changeInstances() {
        if (alone != null && random.nextInt(15) == 0) {
            Trace.print("%s: further instances end the bypass", application.id());
            if (!laggingPartitions().isEmpty()) {
                bypassPaths.add(Path.BYPASS_ENDED);
            }
            alone.thread.commit();
            shutDown(alone);
            // The others get tasks before the next bypass can begin.
            sharedSteps = random.nextInt(40);
        } else if (alone == null && sharedSteps-- <= 0 && random.nextInt(3) == 0 && mayBypass()) {
            stop();
            resume();
            if (mayBypass()) {
                startAlone(anyInstance());
            }
        }
    }

    private boolean mayBypass() {
        Map<TopicPartition, Long> committed = new HashMap<>(log.latestCommittedOffsets(application.id()));
        committed.keySet().retainAll(layout.inputs());
        var check = new BypassCheck(log, application.id(), layout);
        return check.continuesBypass(committed) || check.isCaughtUp(input -> committed.getOrDefault(input, 0L));
    }

    private void startAlone(Instance instance) {
        Trace.print("%s bypasses its repartition topics", application.id());
        if (log.logEndOffsets(layout.repartitions()).values().stream().anyMatch(end -> end > 0)) {
            bypassPaths.add(Path.BYPASS_AFTER_TOPICS);
        }
        alone = instance;
        start(instance);
        instance.thread.addAll(layout);
        instance.tasks.addAll(unassigned);
        unassigned.clear();
    }

    /** @param isOn false for bounded runs, in which the wall clock fires no timers */
    void setExports(boolean isOn) {
        hasExports = isOn;
    }

    void setService(boolean isOn) {
        isService = isOn;
    }

    private void start(Instance instance) {
        Trace.print("%s: instance %s starts", application.id(), instances.indexOf(instance));
        instance.source = log.source(ProcessingGuarantee.EXACTLY_ONCE);
        instance.transaction = log.transaction(application.id(), "0", ProcessingGuarantee.EXACTLY_ONCE);
        instance.backgroundJobs = new ArrayList<>();
        StoreOpener stores =
                (task, specs) -> instance.disk.computeIfAbsent(task, any -> new MemoryBackend(specs.size()));

        instance.thread = new SimulatedThread(
                application,
                instance == alone ? bypass : plan,
                new SimulatedThread.Ports(
                        log,
                        instance.source,
                        instance.transaction,
                        stores,
                        instance.backgroundJobs::add,
                        clock,
                        calls::endSome));
        instance.thread.applicationClock().setInput(() -> true, () -> isService);
        instance.thread.applicationClock().setSources(topic -> hasExports, topic -> ApplicationClock.NO_SOURCE);
        if (isLocal()) {
            instance.thread.startGroup(instances.indexOf(instance));
        } else {
            instance.thread.startMember();
        }
    }

    private void run(Instance instance) {
        if (!instance.backgroundJobs.isEmpty() && random.nextBoolean()) {
            instance.backgroundJobs.remove(0).run();
        }
        if (random.nextBoolean()) {
            instance.transaction.send();
        }
        if (random.nextBoolean()) {
            instance.transaction.decide(true);
        }
        instance.thread.runCycle(random.nextBoolean());
        instance.thread.expectBoundedQueues(bufferBytes, instance.source.maxBatchBytes());
    }

    private boolean assign(TaskId task, Instance instance) {
        if (instance.thread == null) {
            return false;
        }
        Trace.print("%s: instance %s gets task %s", application.id(), instances.indexOf(instance), task);

        instance.thread.add(task, layout);
        return instance.tasks.add(task);
    }

    /** Crashes an instance, revokes one of its tasks, or lets it write its stores to its disk. */
    void disturb() {
        calls.setCaller(application.id());
        Instance instance = anyInstance();
        if (instance.thread == null) {
            return;
        }

        int choice = random.nextInt(3);
        if (choice == 0) {
            crash(instance);
        } else if (choice == 1 && !instance.tasks.isEmpty() && instance != alone) {
            TaskId task = instance.tasks.remove(random.nextInt(instance.tasks.size()));
            Trace.print("%s: task %s is revoked", application.id(), task);
            instance.thread.remove(task);
            instance.source.unassign(layout.inputs(task));
            unassigned.add(task);
        } else {
            instance.thread.writeStores();
        }
    }

    /** Plans the order, which depends on the exchanges of all applications. Running instances crash, and start with the new plan. */
    void connect(Pipeline pipeline, List<Deployment> all) {
        Map<String, ExchangeMode> exchanges = new HashMap<>();
        all.forEach(each -> exchanges.put(each.application.id(), each.application.exchange()));
        instances.stream().filter(instance -> instance.thread != null).forEach(this::crash);
        ExecutionPlan planned = pipeline.plan(application.id(), exchanges);
        application = application.with(planned.topology());
        plan = planned.tasks();
        bypass = Bypass.of(planned, log::partitionCount).orElse(null);
        if (!isLocal()) {
            plan.repartitionPartitionCounts()
                    .forEach((topic, count) ->
                            log.createTopicIfAbsent(ExchangeMode.physical(application.id(), topic), count, Map.of()));
        }
        layout = new GroupLayout(application.topology(), plan, application.id(), log::partitionCount);
        unassigned.clear();
        unassigned.addAll(isLocal() ? Set.of() : layout.tasks());
    }

    /** Plans again and announces that plan, if the application has other neighbors. Returns true in that case. */
    boolean follow(Pipeline pipeline) {
        Neighbors found = pipeline.neighbors(id());
        if (found.equals(neighbors)) {
            return false;
        }
        neighbors = found;
        connect(pipeline, List.of(this));
        pipeline.announcements().announce(id(), plan);
        return true;
    }

    String id() {
        return application.id();
    }

    /** Lets all instances commit and close. They stay down until {@link #resume}. */
    void stop() {
        Trace.print("%s stops", application.id());
        calls.setCaller(application.id());
        isStopped = true;
        for (Instance instance : instances) {
            if (instance.thread != null) {
                instance.thread.commit();
                shutDown(instance);
            }
        }
    }

    void resume() {
        Trace.print("%s continues", application.id());
        isStopped = false;
    }

    void retire() {
        instances.stream().filter(instance -> instance.thread != null).forEach(this::crash);
    }

    /** Crashes all instances. They start again with {@code processing.order=arrival}. */
    void switchToArrival() {
        instances.stream().filter(instance -> instance.thread != null).forEach(this::crash);
        bypass = null;
        // Watermarks imply the order.
        plan = application.topology().hasWatermarks() ? plan : application.plan(log);
    }

    private void crash(Instance instance) {
        Trace.print("%s: instance %s crashes", application.id(), instances.indexOf(instance));
        instance.transaction.decide(random.nextBoolean());
        shutDown(instance);
        if (random.nextInt(3) == 0) {
            instance.disk.clear();
        }
    }

    private void shutDown(Instance instance) {
        instance.thread.close();
        instance.thread = null;
        alone = null;
        unassigned.addAll(instance.tasks);
        instance.tasks.clear();
    }

    private Instance anyInstance() {
        return instances.get(random.nextInt(instances.size()));
    }

    /** Returns the input partitions that have records after their committed offsets, or in stored calls. */
    List<TopicPartition> laggingPartitions() {
        Map<TopicPartition, Long> committed = log.latestCommittedOffsets(application.id());
        Set<TopicPartition> withCalls =
                OpenCallsCheck.stored(application.id(), log).keySet();
        return layout.tasks().stream()
                .flatMap(task -> layout.inputs(task).stream())
                .filter(input -> withCalls.contains(input)
                        || !log.partition(input)
                                .recordsFrom(committed.getOrDefault(input, 0L))
                                .isEmpty())
                .toList();
    }

    void close() {
        instances.stream()
                .map(instance -> instance.thread)
                .filter(Objects::nonNull)
                .forEach(SimulatedThread::close);
    }

    @Override
    public String toString() {
        return "%s on %d instances".formatted(application, instances.size());
    }
}
