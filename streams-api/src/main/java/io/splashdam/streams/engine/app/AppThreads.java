package io.splashdam.streams.engine.app;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.changes.ChangeCheck;
import io.splashdam.streams.engine.group.Instances;
import io.splashdam.streams.engine.localstate.AppStores;
import io.splashdam.streams.engine.localstate.KeptTotals;
import io.splashdam.streams.engine.localstate.StandbyReports;
import io.splashdam.streams.engine.localstate.StateDirectory;
import io.splashdam.streams.engine.localstate.TaskDatabases;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.HostTasks;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OffsetCopy;
import io.splashdam.streams.engine.metrics.NodeCounts;
import io.splashdam.streams.engine.monitor.AppMonitor;
import io.splashdam.streams.engine.monitor.Looks;
import io.splashdam.streams.engine.monitor.SlowFrames;
import io.splashdam.streams.engine.monitor.StuckFunctions;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.restore.FollowedStores;
import io.splashdam.streams.engine.runtime.GlobalStores;
import io.splashdam.streams.engine.runtime.GlobalStreamThread;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.runtime.ThreadListener;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.errors.StreamsRebalancingException;
import io.splashdam.streams.processor.StandbyUpdateListener;
import io.splashdam.streams.processor.StateRestoreListener;
import io.splashdam.streams.processor.TaskId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the threads of an application and what they share: the state directory, the global stores and the log client.
 *
 * <p>Guarded by the application's lock. Methods that are marked as thread-safe may be called without it after
 * {@link #prepare}.
 */
public final class AppThreads {
    // Replaced by prepare(), which resolves the source topics.
    private volatile ProcessorTopology topology;
    private final Planning planning;
    private final VersionGate gate;
    private final AppSettings config;
    private final InstanceContext context;
    private final LogClient logClient;
    private final ThreadListener listener;
    private final StateRestoreListener restoreListener;
    private final String server;
    private final List<StreamThread> threads = new CopyOnWriteArrayList<>();
    private final AppMonitor monitor;
    private final WaitWatch waits;
    private final LocalState localState;

    /** Null in the replacement of Kafka Streams, which applies {@code auto.offset.reset} to expired offsets. */
    private final @Nullable OffsetCopy offsetCopy;

    private volatile boolean isPaused;
    private volatile @Nullable TaskPlan taskPlan;
    private volatile @Nullable GroupLayout layout;
    private volatile @Nullable Members members;
    private volatile @Nullable TopicWatch topicWatch;
    private volatile @Nullable TombstoneWatch tombstoneWatch;
    private @Nullable StandbyUpdateListener standbyListener;
    private volatile @Nullable Election election;
    private Runnable endPresence = () -> {};
    private volatile @Nullable EndOfInput endOfInput;
    private volatile @Nullable AppStores stores;
    private volatile @Nullable KeptTotals totals;
    private volatile @Nullable GlobalStores globals;
    private volatile @Nullable GlobalStreamThread globalStreamThread;

    /** @param server the address at which the stores of this instance can be queried; empty if there is none */
    AppThreads(
            ProcessorTopology topology,
            Planning planning,
            VersionGate gate,
            InstanceContext context,
            ThreadListener listener,
            StateRestoreListener restoreListener,
            String server,
            StuckFunctions stuck,
            Looks looks) {
        this.monitor = new AppMonitor(context.applicationId(), context.metrics().meter(), stuck, looks, this::topology);
        this.topology = topology;
        this.planning = planning;
        this.gate = gate;
        this.context = context;
        this.config = context.settings();
        this.logClient = context.logClient();
        this.listener = listener;
        this.restoreListener = restoreListener;
        this.server = server;
        this.localState = new LocalState(context);
        String id = context.applicationId();
        this.offsetCopy =
                Profile.isKafkaStreams() ? null : new OffsetCopy(logClient, id, id, EngineConfig.definitionsTopic(id));
        this.waits = new WaitWatch(this, context, stuck);
    }

    /**
     * Locks the state directory. This does not need the log.
     *
     * @throws io.splashdam.streams.engine.plan.StartFailure if another instance uses the directory
     */
    void open(@Nullable StandbyUpdateListener standbyListener) {
        this.standbyListener = standbyListener;
        localState.lock(topology);
    }

    /**
     * Creates the repartition topics and the threads, without starting them. Must be called after {@link #open}, and
     * may be repeated after a failure.
     *
     * @throws io.splashdam.streams.engine.plan.StartFailure if a topic is missing
     */
    void prepare() {
        localState.deleteOutdatedStores();
        if (offsetCopy != null) {
            offsetCopy.restore();
        }
        createMissingTopics();
        Planning.Start start = planning.examine(Map.of());
        ChangeCheck changes = start.changes();
        changes.verify();
        planning.adopt(start.plan());
        topology = start.plan().topology();
        totals = Profile.isKafkaStreams() ? null : localState.readTotals(topology);
        boolean isInGroup = context.isInGroup(topology);

        StateDirectory opened = localState.directory();
        AppStores openStores = openStores(opened);
        if (!topology.globals().isEmpty()) {
            globalStreamThread = globalThread(openStores);
        }
        if (offsetCopy != null) {
            offsetCopy.discard(context.clock().millis());
        }
        changes.record(context.clock().millis());
        if (offsetCopy != null) {
            // The first start has only now created the topic. A stop during an outage of our brokers need not ask them.
            var _ = offsetCopy.isNeeded();
        }
        planning.discovery().setInstance(processId());
        TopicWatch watch = new TopicWatch(planning, context, start.separate(), this::usePlan);
        topicWatch = watch;
        changes.onTopicsCreated(context.clock().millis());
        var tombstones = new TombstoneWatch(context, watch, openStores, changes.fills());
        tombstones.start();
        tombstoneWatch = tombstones;
        if (isInGroup) {
            Members sharing = new Members(watch, context, opened, openStores, server, gate.version());
            members = sharing;
            usePlan(watch.plan());
            for (int number = 1; number <= config.threads(); number++) {
                threads.add(sharing.thread(number, listener));
            }
        } else {
            election = topology.subTopologies().isEmpty()
                    ? null
                    : logClient.election(config.applicationId(), server, gate.version());
            threads.addAll(new StandaloneThreads(watch, context, openStores, election).create(listener));
            usePlan(watch.plan());
        }
        if (!isInGroup && election == null) {
            endPresence = logClient.showPresence(config.applicationId());
        }
    }

    /** Implements {@link Lifecycle#check}. Must be called after {@link #open}, instead of {@link #prepare}. */
    void check(Map<String, Integer> planned, boolean isEarly) {
        localState.deleteOutdatedStores();
        planning.examine(planned, isEarly).changes().verify();
    }

    void createMissingTopics() {
        if (config.isOn("create.missing.topics")) {
            StartChecks.createMissingTopics(topology, config, logClient);
        }
    }

    private AppStores openStores(StateDirectory opened) {
        AppStores open = new AppStores(
                config,
                opened,
                new TaskDatabases(topology, config, opened, logClient),
                restoreListener,
                new StandbyReports(standbyListener),
                this::globals);
        stores = open;
        return open;
    }

    private void usePlan(TopicWatch.Plan plan) {
        endOfInput = null;
        topology = plan.topology();
        layout = plan.layout();
        taskPlan = plan.tasks();
    }

    private GlobalStreamThread globalThread(AppStores openStores) {
        GlobalStores stores = new GlobalStores(
                config.applicationId(),
                topology,
                config.serdes(),
                config.handlers(),
                context.metrics(),
                logClient,
                openStores);
        stores.checkTopics();
        globals = stores;
        return new GlobalStreamThread(
                context.ids().globalThread(),
                context.applicationId(),
                stores,
                () -> logClient.globalSource(config.guarantee()),
                () -> Objects.requireNonNull(topicWatch).globalPartitions(),
                InstantSource.system(),
                listener);
    }

    private @Nullable GlobalStores globals() {
        return globals;
    }

    /** Implements {@link KafkaStreams#endInput}. Must be called by only one thread. */
    boolean endInput(Lifecycle app, Duration timeout) throws InterruptedException {
        EndOfInput end = endOfInput;
        if (end == null) {
            end = new EndOfInput(
                    app, planned().groups().stream().flatMap(List::stream).toList(), sink -> false);
            endOfInput = end;
        }
        return election != null
                ? end.runElected(Objects.requireNonNull(layout), timeout)
                : end.run(members == null ? null : layout, timeout);
    }

    /** Returns the {@code host:port} that the active instance has announced, or null unless this instance stands by. Thread-safe. */
    public @Nullable String activeServer() {
        Election joined = election;
        return joined == null ? null : joined.activeAnnouncement();
    }

    /** Returns true if this instance runs all tasks of the application. Thread-safe. */
    public boolean hasAllTasks() {
        if (members == null) {
            return election == null || election.role() == Election.Role.ACTIVE;
        }
        return threads.stream().mapToInt(thread -> thread.taskIds().size()).sum()
                >= planned().taskCount();
    }

    /** Returns true if the instance shares its tasks with the other members of a group. Thread-safe. */
    public boolean isInGroup() {
        return members != null;
    }

    /** Returns the address of the other member of the group that runs a task, or null. Thread-safe. */
    public @Nullable String otherServer(TaskId task) {
        Members sharing = members;
        return sharing == null ? null : sharing.otherServer(task);
    }

    /** Creates another thread without starting it. Returns null if the threads are not members of a group. */
    @Nullable
    StreamThread add() {
        Members sharing = members;
        if (sharing == null) {
            return null;
        }
        int number = 1;
        while (isTaken(context.ids().streamThread(number))) {
            number++;
        }
        StreamThread added = sharing.thread(number, listener);
        threads.add(added);
        return added;
    }

    private boolean isTaken(String name) {
        return threads.stream().anyMatch(thread -> thread.name().equals(name));
    }

    /** Removes a thread that has ended. */
    void remove(StreamThread ended) {
        threads.remove(ended);
    }

    public List<StreamThread> threads() {
        return threads;
    }

    /** Returns the last known assignment of tasks to instances. Thread-safe. */
    public Instances instances() {
        GroupLayout known = layout;
        if (known == null) {

            return new Instances(
                    topology, new GroupLayout(topology, TaskPlan.EMPTY, config.applicationId(), topic -> 0), List.of());
        }
        Members sharing = members;
        return new Instances(
                topology,
                known,
                sharing != null
                        ? sharing.hosts()
                        : List.of(new HostTasks(
                                Objects.requireNonNullElse(activeServer(), server), known.tasks(), Set.of())));
    }

    /** Returns the reports on the threads. Thread-safe. */
    public ThreadReports reports() {
        return new ThreadReports(this);
    }

    /** Returns what has become of the records, including those of earlier runs. Thread-safe. */
    Map<String, NodeCounts> countsOfAllRuns() {
        KeptTotals kept = totals;
        Map<String, NodeCounts> sinceStart = context.metrics().meter().counts();
        return kept == null ? sinceStart : kept.plus(sinceStart);
    }

    /** Returns the samples of slow operators. Thread-safe. */
    SlowFrames frames() {
        return monitor.frames();
    }

    InstanceContext context() {
        return context;
    }

    /** Returns the open stores, or null before {@link #prepare}. Thread-safe. */
    @Nullable
    AppStores stores() {
        return stores;
    }

    /** Returns true if the tasks are known. Thread-safe. */
    boolean isPlanned() {
        return taskPlan != null;
    }

    public TaskPlan planned() {
        TaskPlan ready = taskPlan;
        if (ready == null) {
            throw new StreamsRebalancingException(
                    "The application has not reached its cluster yet; its stores can be queried once it runs");
        }
        return ready;
    }

    /** Returns the stores of standby tasks and of tasks that are being restored. Thread-safe. */
    public FollowedStores followedStores() {
        AppStores open = stores;
        return open == null ? new FollowedStores() : open.followed();
    }

    /** Returns a global store, or null if there is none with this name or it has not been opened. Thread-safe. */
    public @Nullable SharedStore globalStore(String name) {
        GlobalStores all = globals;
        return all == null ? null : all.store(name);
    }

    /** Returns the number of tasks of a sub-topology. Thread-safe. */
    public int partitionCount(int subTopology) {
        return planned().partitions().getOrDefault(subTopology, 0);
    }

    /** Returns the topology that the application runs. Thread-safe. */
    public ProcessorTopology topology() {
        return topology;
    }

    /** Returns the order of the present plan. Thread-safe. */
    OrderPlan order() {
        TaskPlan present = taskPlan;
        return present == null ? OrderPlan.ARRIVAL : present.order();
    }

    /** See {@link GrowthCheck#isUnchanged}. Thread-safe. */
    boolean knowsAllPartitions() {
        return Objects.requireNonNull(topicWatch).knowsAllPartitions();
    }

    /** See {@link TopicWatch#onMisplaced}. Thread-safe. */
    void onMisplaced(String source) {
        Objects.requireNonNull(topicWatch).onMisplaced(source);
    }

    /** See {@link TombstoneWatch#checkAgain}. Thread-safe. */
    boolean checkTombstones() {
        return Objects.requireNonNull(tombstoneWatch).checkAgain();
    }

    /** Looks for new partitions and topics now, and returns the topology that reads them. Thread-safe. */
    ProcessorTopology checkTopics() {
        TopicWatch watch = topicWatch;
        if (watch != null) {
            watch.check();
        }
        return topology;
    }

    /** Returns the number of stream threads, including the global thread. */
    int count() {
        return threads.size() + (globalStreamThread == null ? 0 : 1);
    }

    void start(boolean isPaused) {
        monitor.start();
        if (planned().order().isOrdered()) {
            waits.start();
        }
        if (globalStreamThread != null) {
            globalStreamThread.start();
        }
        if (topicWatch != null) {
            topicWatch.start();
        }
        pause(isPaused);
        threads.forEach(StreamThread::start);
    }

    /** Forgets the threads of an application that ends before they have been started. */
    void discardThreads() {
        threads.clear();
        globalStreamThread = null;
    }

    /** Waits until the global stores are restored, or their thread has ended. Thread-safe. */
    void awaitGlobalStores() {
        GlobalStores all = globals;
        if (all != null && globalStreamThread != null) {
            all.awaitFilled();
        }
    }

    /** Thread-safe. */
    boolean isPaused() {
        return isPaused;
    }

    /** Thread-safe. */
    String processId() {
        return localState.directory().processId();
    }

    void pause(boolean isPaused) {
        this.isPaused = isPaused;
        threads.forEach(thread -> thread.pause(isPaused));
    }

    /** Starts to flush the stores periodically, and to delete unused ones. Only the first call has an effect. */
    void startFlushes(BooleanSupplier isRunning) {
        localState.startFlushes(
                topology, threads, globals, isInGroup(), context.applicationClock()::isBounded, isRunning);
    }

    /** Signals all threads to commit and stop. Thread-safe. */
    void close() {
        threads.forEach(StreamThread::close);
        GlobalStreamThread global = globalStreamThread;
        if (global != null) {
            global.close();
        }
    }

    /** Waits for all threads to end, and returns false if the deadline passes first. Thread-safe. */
    boolean awaitEnd(long deadlineNs) throws InterruptedException {
        for (StreamThread thread : threads) {
            if (!thread.awaitEnd(leftMs(deadlineNs))) {
                return false;
            }
        }
        GlobalStreamThread global = globalStreamThread;
        return global == null || global.awaitEnd(leftMs(deadlineNs));
    }

    private static long leftMs(long deadlineNs) {
        return Math.max(0, (deadlineNs - System.nanoTime()) / 1_000_000);
    }

    /**
     * Releases the shared resources. Must be called only when no thread is running.
     *
     * @param isOrderly true if the instance has been closed, and has not failed
     */
    void releaseResources(boolean isOrderly) {
        endPresence.run();
        if (topicWatch != null) {
            topicWatch.close();
        }
        if (isOrderly) {
            planning.discovery().recordStop();
        }
        if (election != null) {
            election.close();
        }
        if (isOrderly && offsetCopy != null) {
            offsetCopy.save(context.clock().millis());
        }
        GlobalStores all = globals;
        if (all != null) {
            all.close();
        }
        monitor.close();
        if (isOrderly && totals instanceof KeptTotals kept) {
            kept.save(context.metrics().meter().counts());
        }
        waits.close();
        context.metrics().meter().lags().clear();
        localState.close();
    }
}
