package io.splashdam.streams.engine.app;

import io.splashdam.broker.console.PushedReports;
import io.splashdam.state.StateException;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.engine.changes.Rescaling;
import io.splashdam.streams.engine.changes.StateNames;
import io.splashdam.streams.engine.localstate.StateDirectory;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.metrics.ThreadState;
import io.splashdam.streams.engine.monitor.Looks;
import io.splashdam.streams.engine.monitor.StuckFunctions;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.runtime.ShutdownRequest;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.runtime.ThreadListener;
import io.splashdam.streams.engine.stores.TableFormats;
import io.splashdam.streams.engine.task.MisplacedKey;
import io.splashdam.streams.engine.task.RequiredSerdes;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.errors.MissingSourceTopicException;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.processor.StandbyUpdateListener;
import io.splashdam.streams.processor.StateRestoreListener;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the threads of an instance, and derives its state from theirs. It implements these parts of {@link
 * KafkaStreams}.
 *
 * <p>Thread-safe. The lock of this object guards its fields, because several threads start, stop and fail it. Listeners
 * and handlers are called without it, and queries do not need it.
 */
public final class Lifecycle {
    private static final Logger log = LoggerFactory.getLogger(KafkaStreams.class);

    /** How long an embedded broker that is being closed waits for the instance. */
    private static final Duration HOST_TIMEOUT = Duration.ofSeconds(30);

    private final ProcessorTopology topology;
    private final InstanceContext context;
    private final Planning planning;
    private final StuckFunctions stuck;
    private final Looks looks;
    private final ClientStates states = new ClientStates();
    private final ThreadFailures threadFailures;
    private volatile boolean isPaused;
    private volatile boolean hasRun;
    private volatile List<String> differences = List.of();
    private StateRestoreListener restoreListener = new StateRestoreListener() {};
    private @Nullable StandbyUpdateListener standbyListener;
    private volatile String server;
    private volatile @Nullable Throwable failure;
    /** Null before the start. */
    private volatile @Nullable AppThreads threads;

    private volatile @Nullable BackgroundStart backgroundStart;
    /** True while the background start has not started the threads. */
    private boolean isPreparing;

    private Runnable changeListener = () -> {};

    private Runnable leaveHost = () -> {};
    private Runnable leaveConsole = () -> {};
    private Runnable endReports = () -> {};
    private boolean isClosed;
    private int starting;
    private int alive;

    private boolean isFailureReportedByCaller;

    /** Creates an instance in the state {@code CREATED}. */
    public Lifecycle(ProcessorTopology topology, InstanceContext context) {
        if (topology.subTopologies().isEmpty() && topology.globals().isEmpty()) {
            throw new TopologyException("there is no source; begin with StreamsBuilder.stream(topic)");
        }
        this.context = context;
        this.threadFailures = new ThreadFailures(context);
        this.topology = StateNames.of(context.settings())
                .applyTo(TableFormats.apply(topology, context.settings().given()));
        StartChecks.checkNames(this.topology, context.settings());
        this.planning = new Planning(this.topology, context);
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
        expectCreated();
        states.setListener(listener);
    }

    /** Sets a listener for the pipeline. Unlike that of the user, it is called with the lock, so it must not block. */
    public synchronized void onChange(Runnable listener) {
        changeListener = listener;
    }

    public synchronized void setUncaughtExceptionHandler(StreamsUncaughtExceptionHandler handler) {
        expectCreated();
        threadFailures.setHandler(handler);
    }

    public synchronized void setRestoreListener(StateRestoreListener listener) {
        expectCreated();
        restoreListener = listener;
    }

    public synchronized void setStandbyListener(@Nullable StandbyUpdateListener listener) {
        expectCreated();
        standbyListener = listener;
    }

    /** Sets the {@code host:port} at which others can query this instance, unless {@code application.server} is set. */
    public synchronized void advertise(String hostAndPort) {
        expectCreated();
        server = server.isEmpty() ? hostAndPort : server;
    }

    private void expectCreated() {
        if (state() != State.CREATED) {
            throw new IllegalStateException("Expected an application that has not been started, but it is " + state());
        }
    }

    /**
     * Runs the checks of a start without starting the instance. It reads no input and writes nothing to the log.
     *
     * @param planned the numbers of partitions of missing topics that the caller creates before the start
     * @throws StartFailure if a start would fail
     */
    public synchronized void check(Map<String, Integer> planned) {
        expectCreated();
        RequiredSerdes.check(
                topology, context.settings().serdes(), context.exchange().omitsValues());
        AppThreads opened = open();
        try {
            opened.check(planned);
        } finally {
            release(opened);
        }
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
            states.deliver();
        }
    }

    private synchronized void startNow() {
        expectCreated();
        RequiredSerdes.check(
                topology, context.settings().serdes(), context.exchange().omitsValues());
        ApplicationHost console = context.logClient().host() instanceof ApplicationHost host ? host : null;
        advertise(console == null ? "" : console.advertisedAddress());
        AppThreads opened = open();
        try {
            opened.prepare();
        } catch (RuntimeException e) {
            release(opened);
            throw e;
        }
        threads = opened;
        if (console != null) {
            leaveConsole = console.show(this);
        }
        moveTo(State.REBALANCING);
        startThreads();
    }

    /** As in Kafka Streams, only the task that needs a missing serde fails. */
    private void startInBackground() {
        AppThreads opened;
        BackgroundStart background;
        synchronized (this) {
            expectCreated();
            try {
                opened = open();
            } catch (StartFailure e) {
                throw KafkaExceptions.of(e);
            }
            background = new BackgroundStart(
                    context.applicationId() + "-start", opened::prepare, new ThreadEvents(), this::onPrepared);
            backgroundStart = background;
            isPreparing = true;
            threads = opened;
            moveTo(State.REBALANCING);
            background.start();
        }
        states.deliver();
        if (!topology.globals().isEmpty()) {
            awaitGlobalStores(opened, background);
        }
    }

    /** Does the part of the start that does not need the log. */
    private AppThreads open() {
        AppThreads opened =
                new AppThreads(topology, planning, context, new ThreadEvents(), restoreListener, server, stuck, looks);
        opened.open(standbyListener);
        context.logClient().retain();
        HostBroker host = context.logClient().host();
        if (host != null) {
            leaveHost = host.beforeClose(() -> close(HOST_TIMEOUT, true));
        }
        return opened;
    }

    private void release(AppThreads ended) {
        endReports.run();
        ended.releaseResources(isClosed && failure == null);
        context.logClient().close();
        leaveHost.run();
    }

    private void onPrepared(@Nullable Throwable cause) {
        boolean isStarting;
        synchronized (this) {
            if (cause != null) {
                // Those who wait for the start must find its failure.
                recordFailure(cause);
            }
            isPreparing = false;
            notifyAll();
            isStarting = cause == null && state() == State.REBALANCING;
            if (isStarting) {
                startThreads();
            } else {
                started().discardThreads();
                // The background start ends in place of the threads.
                alive = 1;
            }
        }
        if (!isStarting) {
            onEnded(cause);
        }
        states.deliver();
    }

    private void startThreads() {
        starting = started().count();
        alive = starting;
        started().start(isPaused);
        InstanceReporter reporter = new InstanceReporter(this);
        endReports = context.logClient().pushReports(() -> new PushedReports(List.of(reporter.report()), List.of()));
    }

    /** Applications for Kafka Streams query global stores as soon as {@code start()} has returned. */
    private void awaitGlobalStores(AppThreads opened, BackgroundStart background) {
        try {
            Throwable first = background.awaitFirstAnswer();
            if (first == null) {
                opened.awaitGlobalStores();
            } else if (!(KafkaExceptions.of(first) instanceof MissingSourceTopicException)) {
                throw new StreamsException("The global stores cannot be restored: " + first.getMessage(), first);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Receives the events of all threads, on these threads. */
    private final class ThreadEvents implements ThreadListener {
        @Override
        public void running() {
            onRunning();
            states.deliver();
        }

        @Override
        public void rebalancing() {
            onRebalancing();
            states.deliver();
        }

        @Override
        public boolean knowsAllPartitions() {
            return started().knowsAllPartitions();
        }

        @Override
        public void onMisplaced(MisplacedKey found) {
            started().onMisplaced(found.source());
        }

        @Override
        public boolean waitsForCluster() {
            return context.waitsForCluster() && !context.settings().given().containsKey("cluster.timeout.ms");
        }

        @Override
        public boolean isSupervised(Throwable failure, @Nullable FailedRecord record) {
            return threadFailures.isSupervised(failure, record);
        }

        @Override
        public boolean isHeld() {
            return context.supervision().isHeld();
        }

        @Override
        public boolean shouldReplace(Throwable failure) {
            return threadFailures.shouldReplace(failure, Lifecycle.this::stopAllInstances);
        }

        @Override
        public void ended(@Nullable Throwable failure) {
            onEnded(failure);
            states.deliver();
        }
    }

    private synchronized void onRunning() {
        starting--;
        if (starting == 0 && state() == State.REBALANCING && failure == null) {
            started().startFlushes(() -> state() == State.RUNNING);
            hasRun = true;
            moveTo(State.RUNNING);
        }
    }

    private synchronized void onRebalancing() {
        starting++;
        if (state() == State.RUNNING) {
            moveTo(State.REBALANCING);
        }
    }

    private void stopAllInstances() {
        moveTo(State.PENDING_ERROR);
        started().threads().forEach(StreamThread::closeAllInstances);
        states.deliver();
    }

    private void onEnded(@Nullable Throwable cause) {
        if (cause != null) {
            recordFailure(cause);
        }
        if (cause instanceof ShutdownRequest) {
            // Leaving would begin another rebalance before all members have received the request.
            started().threads().forEach(StreamThread::closeWithoutLeaving);
        }
        if (cause != null) {
            started().close();
        }
        synchronized (this) {
            alive--;
            if (alive == 0) {
                release(started());
                moveTo(failure != null ? State.ERROR : State.NOT_RUNNING);
            }
        }
    }

    /** Declares that the caller reports the failure that stops the application, so that the log need not repeat it. */
    public synchronized void leaveFailureToCaller() {
        isFailureReportedByCaller = true;
    }

    /** Lets the console show why a recalculation would give other results. Replaces the texts of earlier calls. */
    public void showDifferences(List<String> texts) {
        differences = List.copyOf(texts);
    }

    List<String> differences() {
        return differences;
    }

    /** Records the failure that stops the application, unless there is one already. */
    private synchronized void recordFailure(Throwable cause) {
        if (failure != null) {
            return;
        }
        failure = cause;
        moveTo(State.PENDING_ERROR);
        if (isFailureReportedByCaller) {
            log.debug("Application {} stops", context.applicationId(), cause);
        } else if (cause instanceof StartFailure
                || cause instanceof StateException
                || cause instanceof ShutdownRequest) {
            log.error("Application {} stops: {}", context.applicationId(), cause.getMessage());
        } else {
            log.error("Application {} stops: {}", context.applicationId(), cause.getMessage(), cause);
        }
    }

    private synchronized void moveTo(State next) {
        State before = state();
        if (next.hasCompletedShutdown()) {
            context.metrics().close();
        }
        states.moveTo(next);
        leaveConsoleIfClosed();
        notifyAll();
        changeListener.run();
        if (state() != before) {
            log.info("Application {}: {} to {}", context.applicationId(), before, state());
        }
    }

    /** An application that has failed stays on the console until it is closed. */
    private void leaveConsoleIfClosed() {
        if (isClosed && state().hasCompletedShutdown()) {
            leaveConsole.run();
        }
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

    /** Implements {@link KafkaStreams#addStreamThread}. */
    public Optional<String> addStreamThread() throws InterruptedException {
        StreamThread added;
        synchronized (this) {
            awaitPrepared(deadlineNs(ChronoUnit.FOREVER.getDuration()));
            added = state().isRunningOrRebalancing() ? started().add() : null;
            if (added == null) {
                return Optional.empty();
            }
            alive++;
            onRebalancing();
            added.pause(isPaused);
            added.start();
        }
        states.deliver();
        return Optional.of(added.name());
    }

    /** Implements {@link KafkaStreams#removeStreamThread(Duration)}. */
    public Optional<String> removeStreamThread(Duration timeout) throws InterruptedException {
        long deadlineNs = deadlineNs(timeout);
        StreamThread removed;
        synchronized (this) {
            if (!awaitPrepared(deadlineNs)) {
                throw new TimeoutException(
                        "No thread was removed, because the cluster has not responded within " + timeout);
            }
            // A thread that an earlier call has closed may still be blocked.
            List<StreamThread> open = started().threads().stream()
                    .filter(thread -> thread.state() != ThreadState.PENDING_SHUTDOWN && !thread.hasEnded())
                    .toList();
            if (!state().isRunningOrRebalancing() || open.size() < 2) {
                return Optional.empty();
            }
            removed = open.get(open.size() - 1);
            removed.close();
        }
        if (!removed.awaitEnd(TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()))) {
            throw new TimeoutException(
                    removed.name() + " has not stopped within " + timeout + "; it stops when it can");
        }
        started().remove(removed);
        return Optional.of(removed.name());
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
        Throwable cause = failure;
        if (cause != null) {
            throw new StreamsException(
                    "Application " + context.applicationId() + " has stopped: " + cause.getMessage(), cause);
        }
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
        states.deliver();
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
        isClosed = true;
        leaveConsoleIfClosed();
        if (state() == State.CREATED) {
            moveTo(State.NOT_RUNNING);
        }
        if (state().hasCompletedShutdown()) {
            return null;
        }
        moveTo(State.PENDING_SHUTDOWN);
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
        return states.state();
    }

    /** Returns true if the instance has reached the state {@code RUNNING} at some time. */
    public boolean hasRun() {
        return hasRun;
    }

    public StuckFunctions stuckFunctions() {
        return stuck;
    }

    public Looks looks() {
        return looks;
    }

    public @Nullable Throwable failure() {
        return failure;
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
