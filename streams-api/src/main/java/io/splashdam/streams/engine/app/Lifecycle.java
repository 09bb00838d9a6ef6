package io.splashdam.streams.engine.app;

import io.splashdam.broker.console.PushedReports;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.engine.changes.Rescaling;
import io.splashdam.streams.engine.changes.StateNames;
import io.splashdam.streams.engine.localstate.StateDirectory;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.monitor.Looks;
import io.splashdam.streams.engine.monitor.StuckFunctions;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.stores.TableFormats;
import io.splashdam.streams.engine.task.RequiredSerdes;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.processor.StandbyUpdateListener;
import io.splashdam.streams.processor.StateRestoreListener;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the threads of an instance. It implements these parts of {@link KafkaStreams}. {@link ThreadEvents}
 * derives the state of the instance from the states of its threads.
 *
 * <p>Thread-safe. The lock of this object guards its fields, because several threads start, stop and fail it. Listeners
 * and handlers are called without it, and queries do not need it.
 */
public final class Lifecycle {
    private static final Logger log = LoggerFactory.getLogger(Lifecycle.class);

    /** How long an embedded broker that is being closed waits for the instance. */
    private static final Duration HOST_TIMEOUT = Duration.ofSeconds(30);

    private final ProcessorTopology topology;
    private final InstanceContext context;
    private final Planning planning;
    private final VersionGate gate;
    private final StuckFunctions stuck;
    private final Looks looks;
    private final StateTransitions transitions;
    private final ThreadFailures threadFailures;
    private final ThreadEvents events;
    private volatile boolean isPaused;
    private volatile List<String> differences = List.of();
    private StateRestoreListener restoreListener = new StateRestoreListener() {};
    private @Nullable StandbyUpdateListener standbyListener;
    private volatile String server;
    /** Null before the start. */
    private volatile @Nullable AppThreads threads;

    private volatile @Nullable BackgroundStart backgroundStart;
    /** True while the background start has not started the threads. */
    private boolean isPreparing;

    private Runnable leaveHost = () -> {};
    private Runnable endReports = () -> {};

    /** Creates an instance in the state {@code CREATED}. */
    public Lifecycle(ProcessorTopology topology, InstanceContext context) {
        if (topology.subTopologies().isEmpty() && topology.globals().isEmpty()) {
            throw new TopologyException("there is no source; begin with StreamsBuilder.stream(topic)");
        }
        this.context = context;
        this.threadFailures = new ThreadFailures(context);
        this.transitions = new StateTransitions(this, context);
        this.events = new ThreadEvents(this, context, transitions, threadFailures);
        this.topology = StateNames.of(context.settings())
                .applyTo(TableFormats.apply(topology, context.settings().given()));
        StartChecks.checkNames(this.topology, context.settings());
        this.planning = new Planning(this.topology, context);
        this.gate = new VersionGate(this.topology, context);
        this.stuck = new StuckFunctions(
                context.applicationId(),
                context.metrics().meter(),
                node -> topology().nodeLabel(node));
        this.looks = new Looks(context.metrics().meter(), this::topology);
        this.server = context.settings().text("application.server");
        // Kafka Streams reports invalid settings before the start.
        context.settings().ofMembers(this.topology);
    }

    public synchronized void setStateListener(KafkaStreams.@Nullable StateListener listener) {
        transitions.expectCreated();
        transitions.setListener(listener);
    }

    /** Sets a listener for the pipeline. Unlike that of the user, it is called with the lock, so it must not block. */
    public synchronized void onChange(Runnable listener) {
        transitions.onChange(listener);
    }

    public synchronized void setUncaughtExceptionHandler(StreamsUncaughtExceptionHandler handler) {
        transitions.expectCreated();
        threadFailures.setHandler(handler);
    }

    public synchronized void setRestoreListener(StateRestoreListener listener) {
        transitions.expectCreated();
        restoreListener = listener;
    }

    public synchronized void setStandbyListener(@Nullable StandbyUpdateListener listener) {
        transitions.expectCreated();
        standbyListener = listener;
    }

    /** Sets the {@code host:port} at which others can query this instance, unless {@code application.server} is set. */
    public synchronized void advertise(String hostAndPort) {
        transitions.expectCreated();
        server = server.isEmpty() ? hostAndPort : server;
    }

    /**
     * Runs the checks of a start without starting the instance. It reads no input and writes nothing to the log.
     *
     * @param planned the numbers of partitions of missing topics that the caller creates before the start
     * @param isEarly true while another version runs, which may still read the records in its repartition topics
     * @throws StartFailure if a start would fail
     */
    public synchronized void check(Map<String, Integer> planned, boolean isEarly) {
        transitions.expectCreated();
        RequiredSerdes.check(
                topology, context.settings().serdes(), context.exchange().omitsValues());
        AppThreads opened = open();
        try {
            opened.check(planned, isEarly);
        } finally {
            release(opened);
        }
    }

    /** Looks whether another version runs. An application of a pipeline leaves the wait to the pipeline, which calls this before the start. */
    public VersionGate.Turn lookForOtherVersion() {
        return gate.look(this::readProcessId);
    }

    private synchronized String readProcessId() {
        AppThreads opened = open();
        try {
            return opened.processId();
        } finally {
            release(opened);
        }
    }

    public VersionGate gate() {
        return gate;
    }

    /**
     * Returns what a start would do.
     *
     * @param planned as in {@link #check}
     */
    public StartPreview preview(Map<String, Integer> planned) {
        return new StartPreview(planning, context, planned);
    }

    /** Returns the state that an application which has not started would have with more tasks. */
    public Rescaling rescale(int tasks, Set<String> keyedStores) {
        return planning.rescale(tasks, keyedStores);
    }

    /** Implements {@link KafkaStreams#start}. */
    public void start() {
        if (context.waitsForCluster()) {
            startInBackground();
        } else {
            startNow();
            transitions.deliver();
        }
    }

    private synchronized void startNow() {
        transitions.expectCreated();
        RequiredSerdes.check(
                topology, context.settings().serdes(), context.exchange().omitsValues());
        ApplicationHost console = context.logClient().host() instanceof ApplicationHost host ? host : null;
        advertise(console == null ? "" : console.advertisedAddress());
        AppThreads opened = open();
        boolean waits;
        try {
            waits = beginsToWait(opened);
            if (!waits) {
                opened.prepare();
            }
        } catch (RuntimeException e) {
            release(opened);
            throw e;
        }
        threads = opened;
        if (console != null) {
            transitions.setLeaveConsole(console.show(this));
        }
        transitions.moveTo(State.REBALANCING);
        if (waits) {
            prepareInBackground(opened).start();
        } else {
            startThreads();
        }
    }

    /** Returns true if another version runs. An instance that could never replace it fails now, while the other one still works. */
    private boolean beginsToWait(AppThreads opened) {
        if (context.pipeline().get() != null || !gate.isTaken(opened::processId)) {
            return false;
        }
        opened.createMissingTopics();
        opened.check(Map.of(), true);
        gate.showWait(VersionGate.explainWait("Application " + context.applicationId()));
        log.warn("{}", gate.waitReason());
        return true;
    }

    /** Requires the lock. */
    private BackgroundStart prepareInBackground(AppThreads opened) {
        var background = new BackgroundStart(
                context.applicationId() + "-start", () -> prepareInTurn(opened), events, this::onPrepared);
        backgroundStart = background;
        isPreparing = true;
        return background;
    }

    private void prepareInTurn(AppThreads opened) {
        if (!gate.waitReason().isEmpty() || beginsToWait(opened)) {
            Objects.requireNonNull(backgroundStart).onWaiting();
            gate.awaitOpen(opened::processId);
            gate.showWait("");
        }
        opened.prepare();
    }

    /** As in Kafka Streams, only the task that needs a missing serde fails. */
    private void startInBackground() {
        AppThreads opened;
        BackgroundStart background;
        synchronized (this) {
            transitions.expectCreated();
            try {
                opened = open();
            } catch (StartFailure e) {
                throw KafkaExceptions.of(e);
            }
            background = prepareInBackground(opened);
            threads = opened;
            transitions.moveTo(State.REBALANCING);
            background.start();
        }
        transitions.deliver();
        if (!topology.globals().isEmpty()) {
            background.awaitGlobalStores(opened);
        }
    }

    /** Does the part of the start that does not need the log. */
    private AppThreads open() {
        AppThreads opened =
                new AppThreads(topology, planning, gate, context, events, restoreListener, server, stuck, looks);
        opened.open(standbyListener);
        context.logClient().retain();
        HostBroker host = context.logClient().host();
        if (host != null) {
            leaveHost = host.beforeClose(() -> close(HOST_TIMEOUT, true));
        }
        return opened;
    }

    /** Releases what {@link #open} has acquired. Requires the lock. */
    void release(AppThreads ended) {
        endReports.run();
        ended.releaseResources(transitions.isOrderly());
        context.logClient().close();
        leaveHost.run();
    }

    private void onPrepared(@Nullable Throwable cause) {
        boolean isStarting;
        synchronized (this) {
            if (cause != null) {
                // Those who wait for the start must find its failure.
                transitions.recordFailure(cause);
            }
            isPreparing = false;
            notifyAll();
            isStarting = cause == null && state() == State.REBALANCING;
            if (isStarting) {
                startThreads();
            } else {
                started().discardThreads();
                events.onStartAbandoned();
            }
        }
        if (!isStarting) {
            events.onEnded(cause);
        }
        transitions.deliver();
    }

    private void startThreads() {
        events.onStarting(started().count());
        started().start(isPaused);
        InstanceReporter reporter = new InstanceReporter(this);
        endReports = context.logClient().pushReports(() -> new PushedReports(List.of(reporter.report()), List.of()));
    }

    /** Declares that the caller reports the failure that stops the application, so that the log need not repeat it. */
    public synchronized void leaveFailureToCaller() {
        transitions.leaveFailureToCaller();
    }

    /** Lets the console show why a recalculation would give other results. Replaces the texts of earlier calls. */
    public void showDifferences(List<String> texts) {
        differences = List.copyOf(texts);
    }

    List<String> differences() {
        return differences;
    }

    /** Implements {@link KafkaStreams#pause} and {@link KafkaStreams#resume}. */
    public synchronized void setPaused(boolean isOn) {
        isPaused = isOn;
        AppThreads running = threads;
        if (running != null && !isPreparing) {
            running.pause(isOn);
        }
    }

    public boolean isPaused() {
        return isPaused;
    }

    /** Returns the operations that add or remove a stream thread. */
    public ThreadScaling scaling() {
        return new ThreadScaling(this, events, transitions);
    }

    /** Returns false if the background start has not ended before the deadline. */
    boolean awaitPrepared(long deadlineNs) throws InterruptedException {
        return await(() -> !isPreparing, deadlineNs);
    }

    /** Implements {@link KafkaStreams#await}. */
    public synchronized boolean await(State expected, Duration timeout) throws InterruptedException {
        await(() -> state() == expected || state().hasCompletedShutdown(), deadlineNs(timeout));
        return state() == expected;
    }

    /** Implements {@link KafkaStreams#awaitTermination}. */
    public void awaitTermination() throws InterruptedException {
        await(State.NOT_RUNNING, ChronoUnit.FOREVER.getDuration());
        throwIfFailed();
    }

    /** Throws a {@link StreamsException} whose cause is the {@link #failure}, if there is one. */
    public void throwIfFailed() {
        transitions.throwIfFailed();
    }

    private synchronized boolean await(BooleanSupplier condition, long deadlineNs) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            long leftNs = deadlineNs - System.nanoTime();
            if (leftNs <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, leftNs);
        }
        return true;
    }

    static long deadlineNs(Duration timeout) {
        // The conversion saturates; half of the range can be added to the current time.
        return System.nanoTime() + Math.min(Long.MAX_VALUE / 2, TimeUnit.NANOSECONDS.convert(timeout));
    }

    /** Commits and stops all threads. Returns false if they have not ended in time. */
    public boolean close(Duration timeout, boolean leavesGroup) {
        // A start that waits for the schema registry holds the lock.
        context.settings().serdes().registry().close();
        AppThreads running = beginShutdown();
        if (running != null) {
            if (!leavesGroup) {
                running.threads().forEach(StreamThread::closeWithoutLeaving);
            }
            running.close();
        }
        transitions.deliver();
        long deadlineNs = deadlineNs(timeout);
        BackgroundStart background = backgroundStart;
        try {
            return running == null
                    || ((background == null || background.awaitEnd(deadlineNs)) && running.awaitEnd(deadlineNs));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the threads that have to be closed, or null if the application has ended. */
    private synchronized @Nullable AppThreads beginShutdown() {
        transitions.onClose();
        if (state() == State.CREATED) {
            transitions.moveTo(State.NOT_RUNNING);
        }
        if (state().hasCompletedShutdown()) {
            return null;
        }
        transitions.moveTo(State.PENDING_SHUTDOWN);
        BackgroundStart background = backgroundStart;
        if (background != null) {
            background.cancel();
        }
        return started();
    }

    /** Implements {@link KafkaStreams#cleanUp}. */
    public synchronized void cleanUp() {
        if (state() != State.CREATED && !state().hasCompletedShutdown()) {
            throw new IllegalStateException("Expected an application that does not run, but it is " + state());
        }
        try (StateDirectory opened =
                StateDirectory.open(context.settings().stateDirectory(context.logClient()), context.applicationId())) {
            opened.clean();
        } catch (StartFailure e) {
            throw KafkaExceptions.of(e);
        }
    }

    public State state() {
        return transitions.state();
    }

    /** Returns true if the instance has reached the state {@code RUNNING} at some time. */
    public boolean hasRun() {
        return events.hasRun();
    }

    public StuckFunctions stuckFunctions() {
        return stuck;
    }

    public Looks looks() {
        return looks;
    }

    public @Nullable Throwable failure() {
        return transitions.failure();
    }

    /** Returns the topology with the store formats of the settings. After the start, it is that of the plan. */
    public ProcessorTopology topology() {
        AppThreads running = threads;
        return running == null ? topology : running.topology();
    }

    /** Lets the applications of a pipeline keep one order through the topics between them. Must be called before they start. */
    public static void connect(List<Lifecycle> pipeline) {
        pipeline.forEach(app -> app.context
                .pipeline()
                .set(pipeline.stream().filter(other -> !other.equals(app)).toList()));
    }

    Planning planning() {
        return planning;
    }

    public InstanceContext context() {
        return context;
    }

    /** Returns the address of this instance, or an empty string. */
    public String server() {
        return server;
    }

    /** Returns the threads, or throws an {@link IllegalStateException} before the start. */
    public AppThreads started() {
        AppThreads running = threads;
        if (running == null) {
            throw new IllegalStateException("Expected an application that has been started, but it is " + state());
        }
        return running;
    }

    /** Returns the threads, or null before the start. */
    @Nullable
    AppThreads threads() {
        return threads;
    }

    /** Returns the number of stream threads that have not ended. */
    public int aliveThreads() {
        AppThreads running = threads;
        return running == null
                ? 0
                : (int) running.threads().stream()
                        .filter(thread -> !thread.hasEnded())
                        .count();
    }

    int failedThreads() {
        return threadFailures.count();
    }
}
