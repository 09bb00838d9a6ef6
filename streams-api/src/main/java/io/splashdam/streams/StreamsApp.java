package io.splashdam.streams;

import io.splashdam.access.HttpUsers;
import io.splashdam.engine.app.AppThreads;
import io.splashdam.engine.app.AskedStore;
import io.splashdam.engine.app.QueryableStore;
import io.splashdam.engine.app.StoreOwner;
import io.splashdam.engine.app.WindowedQueries;
import io.splashdam.engine.runtime.EndOffsetCheck;
import io.splashdam.engine.runtime.Exchange;
import io.splashdam.engine.runtime.LogClient;
import io.splashdam.engine.runtime.StartFailure;
import io.splashdam.engine.runtime.StateDirectory;
import io.splashdam.engine.runtime.StreamThread;
import io.splashdam.engine.task.TaskBuilder;
import io.splashdam.engine.topology.ProcessorTopology;
import io.splashdam.engine.topology.StoreSerdes;
import io.splashdam.state.StateException;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import io.splashdam.streams.processor.StateRestoreListener;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A topology that runs.
 *
 * <pre>{@code
 * try (StreamsApp app = new StreamsApp(topology, AppConfig.of("word-count"), Embedded.on(splashdam))) {
 *     app.start();
 *     app.awaitEnd();
 * }
 * }</pre>
 *
 * <p>Outputs, changelogs and input offsets of each commit are written together or not at all; after a kill an application goes on
 * where its last commit stood. If the user's code throws, the application stops in {@link State#ERROR} and {@link #failure} says
 * at which record.
 *
 * <p>Any thread. The fields are guarded by this object's lock, since several threads start, stop and fail it; nothing that waits
 * is done under it.
 */
public final class StreamsApp implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StreamsApp.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final long CAUGHT_UP_CHECK_MS = 20;

    private final ProcessorTopology topology;
    private final AppConfig config;
    private final LogClient logClient;
    private State state = State.CREATED;
    private StateListener listener = (to, from) -> {};
    private @Nullable Consumer<Throwable> failureHandler;
    private volatile @Nullable StreamsUncaughtExceptionHandler uncaughtHandler;
    private boolean isPaused;
    private volatile StateRestoreListener restoreListener = new StateRestoreListener() {};
    private String server;
    private @Nullable Throwable failure;
    private @Nullable AppThreads threads; // once started
    private int starting;
    private int alive;

    /** Hears changes of an application's state, on the thread that makes them. */
    @FunctionalInterface
    public interface StateListener {
        void onChange(State newState, State oldState);
    }

    public StreamsApp(ProcessorTopology topology, AppConfig config, LogClient logClient) {
        this.topology = topology.snapshot();
        this.config = config;
        this.logClient = logClient;
        this.server = config.applicationServer();
    }

    /** Before {@link #start}. */
    public synchronized void setStateListener(StateListener newListener) {
        expectCreated();
        listener = newListener;
    }

    /** Before {@link #start}: is told why the application stopped, beside the log, on its stream thread; it must not wait for the end. */
    public synchronized void setFailureHandler(Consumer<Throwable> handler) {
        expectCreated();
        failureHandler = handler;
    }

    /**
     * Before {@link #start}: decides whether a thread that has failed is replaced. Not asked when the log cannot be used any longer, or
     * another instance has taken over.
     */
    public synchronized void setUncaughtExceptionHandler(StreamsUncaughtExceptionHandler handler) {
        expectCreated();
        uncaughtHandler = handler;
    }

    /** Lets it commit and rest; its stores can be asked meanwhile. As in Kafka Streams the state stays what it is; any time. */
    public synchronized void pause() {
        pause(true);
    }

    /** Ends a {@link #pause}. */
    public synchronized void resume() {
        pause(false);
    }

    private void pause(boolean isToRest) {
        isPaused = isToRest;
        AppThreads running = threads;
        if (running != null) {
            running.pause(isToRest);
        }
    }

    public synchronized boolean isPaused() {
        return isPaused;
    }

    /** Before {@link #start}: hears how the stores catch up. */
    public synchronized void setGlobalStateRestoreListener(StateRestoreListener newListener) {
        expectCreated();
        restoreListener = newListener;
    }

    /**
     * Before {@link #start}: where the stores in this process can be asked, {@code host:port}, unless {@code application.server} says it.
     * Other instances of the application are told.
     */
    public synchronized void advertise(String hostAndPort) {
        expectCreated();
        server = server.isEmpty() ? hostAndPort : server;
    }

    private void expectCreated() {
        if (state != State.CREATED) {
            throw new IllegalStateException("Expected an application that has not been started, but it is " + state);
        }
    }

    /**
     * Starts it; returns when its threads run, while stores may still be restored.
     *
     * @throws StartFailure when a topic is missing or another instance runs
     * @throws io.splashdam.streams.errors.TopologyException when a serde is missing
     */
    public synchronized void start() {
        expectCreated();
        AppThreads prepared = new AppThreads(topology, config, logClient, listener(), restoreListener, server);
        TaskBuilder.check(topology, config.serdes(), prepared.exchange() == Exchange.LOCAL);
        logClient.retain();
        try {
            prepared.prepare();
        } catch (RuntimeException e) {
            letGo(prepared);
            throw e;
        }
        threads = prepared;
        starting = prepared.count();
        alive = starting;
        to(State.REBALANCING);
        prepared.start(isPaused);
    }

    private void letGo(AppThreads ended) {
        ended.releaseResources();
        logClient.close();
    }

    private StreamThread.Listener listener() {
        return new StreamThread.Listener() {
            @Override
            public void running() {
                onRunning();
            }

            @Override
            public void rebalancing() {
                onRebalancing();
            }

            @Override
            public boolean shouldReplace(Throwable failure) {
                return isToReplace(failure);
            }

            @Override
            public void ended(@Nullable Throwable failure) {
                onEnded(failure);
            }
        };
    }

    private synchronized void onRunning() {
        starting--;
        if (starting == 0 && state == State.REBALANCING && failure == null) {
            started().startFlushes();
            to(State.RUNNING);
        }
    }

    private synchronized void onRebalancing() {
        starting++;
        if (state == State.RUNNING) {
            to(State.REBALANCING);
        }
    }

    /** Not under the lock: the handler is the user's. */
    private boolean isToReplace(Throwable failure) {
        StreamsUncaughtExceptionHandler handler = uncaughtHandler;
        if (handler == null) {
            return false;
        }
        StreamThreadExceptionResponse response = handler.handle(failure);
        if (response == StreamThreadExceptionResponse.SHUTDOWN_APPLICATION) {
            log.warn(
                    "Application {}: this instance stops; others have to be stopped by themselves",
                    config.applicationId());
        }
        return response == StreamThreadExceptionResponse.REPLACE_THREAD;
    }

    private synchronized void onEnded(@Nullable Throwable cause) {
        alive--;
        if (cause != null && failure == null) {
            failure = cause;
            if (cause instanceof StartFailure || cause instanceof StateException) {
                log.error("Application {} stops: {}", config.applicationId(), cause.getMessage());
            } else {
                log.error("Application {} stops: {}", config.applicationId(), cause.getMessage(), cause);
            }
            Consumer<Throwable> handler = failureHandler;
            if (handler != null) {
                handler.accept(cause);
            }
        }
        if (cause != null) {
            started().close();
        }
        if (alive == 0) {
            letGo(started());
            to(failure != null ? State.ERROR : State.NOT_RUNNING);
        }
    }

    /**
     * Begins one more thread, which gets its share of the tasks, and answers its name; empty when it does not run, or its threads do not share
     * tasks as a group ({@code exchange=topic} on a cluster does).
     */
    synchronized Optional<String> addStreamThread() {
        StreamThread added = state.isRunningOrRebalancing() ? started().add() : null;
        if (added == null) {
            return Optional.empty();
        }
        alive++;
        onRebalancing();
        added.pause(isPaused);
        added.start();
        return Optional.of(added.name());
    }

    /** Ends the newest thread, whose tasks go to the others, and answers its name; empty when it is the last one, or was not done in time. */
    Optional<String> removeStreamThread(Duration timeout) throws InterruptedException {
        StreamThread removed;
        AppThreads running;
        synchronized (this) {
            running = started();
            List<StreamThread> all = running.threads();
            if (!state.isRunningOrRebalancing() || all.size() < 2) {
                return Optional.empty();
            }
            removed = all.get(all.size() - 1);
        }
        removed.close();
        if (!removed.awaitEnd(timeout.toMillis())) {
            return Optional.empty();
        }
        running.remove(removed);
        return Optional.of(removed.name());
    }

    /** What runs; @throws IllegalStateException when nothing does yet */
    synchronized AppThreads running() {
        return started();
    }

    private AppThreads started() {
        AppThreads running = threads;
        if (running == null) {
            throw new IllegalStateException("Expected an application that has been started, but it is " + state);
        }
        return running;
    }

    private void to(State next) {
        State before = state;
        state = next;
        notifyAll();
        log.info("Application {}: {} to {}", config.applicationId(), before, next);
        listener.onChange(next, before);
    }

    public synchronized State state() {
        return state;
    }

    /** Why it is in {@link State#ERROR}. */
    public synchronized @Nullable Throwable failure() {
        return failure;
    }

    /** Waits until it is in {@code expected} or has ended; true when it is in {@code expected}. */
    public synchronized boolean await(State expected, Duration timeout) throws InterruptedException {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (state != expected && !state.hasEnded()) {
            long leftMs = (deadlineNs - System.nanoTime()) / 1_000_000;
            if (leftMs <= 0) {
                return false;
            }
            wait(leftMs);
        }
        return state == expected;
    }

    /**
     * Waits until everything that is in its topics now has been processed and committed; true when it has. For programs that end, and for
     * tests.
     */
    public boolean awaitCaughtUp(Duration timeout) throws InterruptedException {
        ProcessorTopology resolved;
        synchronized (this) {
            resolved = started().topology();
        }
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        boolean isCaughtUp = awaitCommitted(resolved.sourceTopics(), deadlineNs);
        Set<String> between = topicsBetween(resolved);
        // a record may go through all of them, in whatever order
        for (int i = 0; isCaughtUp && i < between.size(); i++) {
            isCaughtUp = awaitCommitted(between, deadlineNs);
        }
        return isCaughtUp;
    }

    /**
     * Closes all windows that hold records and hands on everything that waits for time to advance, as if the input had ended: results of
     * {@code emitStrategy(onWindowClose())} and {@code suppress}, and records of left and outer joins that have met none. Each leaves once. For
     * programs that end, after {@link #awaitCaughtUp}; only this instance's tasks are concerned.
     *
     * <p>What has been closed stays closed: records that come to these windows in a later run are late.
     *
     * @return true when everything has been handed on and committed within the time; else it goes on at the next call
     */
    public boolean endInput(Duration timeout) throws InterruptedException {
        AppThreads running;
        synchronized (this) {
            running = started();
        }
        return running.endInput(this::awaitCaughtUp, timeout);
    }

    private Set<String> topicsBetween(ProcessorTopology resolved) {
        Exchange chosen = config.exchange();
        if ((chosen == null ? logClient.defaultExchange() : chosen) == Exchange.LOCAL) {
            return Set.of();
        }
        return resolved.repartitions().stream()
                .map(each -> Exchange.physical(config.applicationId(), each.topic()))
                .collect(Collectors.toSet());
    }

    private boolean awaitCommitted(Set<String> topics, long deadlineNs) throws InterruptedException {
        EndOffsetCheck asked = new EndOffsetCheck(config.applicationId(), topics, logClient);
        while (!asked.isCommitted()) {
            if (state().hasEnded() || System.nanoTime() > deadlineNs) {
                return false;
            }
            Thread.sleep(CAUGHT_UP_CHECK_MS);
        }
        return true;
    }

    /**
     * Records that each task has left out since it began: too late for their window, without a key or value that an operator needs, or
     * as an exception handler said; as Kafka Streams' {@code dropped-records-total}. Empty when it does not run.
     */
    public Map<String, Long> droppedRecords() {
        AppThreads asked;
        synchronized (this) {
            asked = threads;
        }
        return asked == null ? Map.of() : asked.droppedRecords();
    }

    /** Waits until it has ended, cleanly or not. */
    public synchronized State awaitEnd() throws InterruptedException {
        while (!state.hasEnded()) {
            wait();
        }
        return state;
    }

    /** Commits, stops and lets go; waits for that up to 30 seconds. */
    @Override
    public void close() {
        close(CLOSE_TIMEOUT);
    }

    /** Commits, stops and lets go. True when that was done within the time. Not from a stream thread. */
    public boolean close(Duration timeout) {
        return close(CloseOptions.timeout(timeout));
    }

    /** The same; its tasks may wait for a restart. */
    public boolean close(CloseOptions options) {
        AppThreads running;
        synchronized (this) {
            if (state == State.CREATED) {
                to(State.NOT_RUNNING);
            }
            if (state.hasEnded()) {
                return true;
            }
            if (state != State.PENDING_SHUTDOWN) {
                to(State.PENDING_SHUTDOWN);
            }
            running = started();
        }
        if (options.operation() == CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP) {
            running.threads().forEach(StreamThread::closeWithoutLeaving);
        }
        running.close();
        try {
            return running.awaitEnd(System.nanoTime() + options.timeout().toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Deletes the stores on disk; they are restored at the next start. Only while the application does not run. */
    public synchronized void cleanUp() {
        if (state != State.CREATED && !state.hasEnded()) {
            throw new IllegalStateException("Expected an application that does not run, but it is " + state);
        }
        try (StateDirectory opened = StateDirectory.open(config.stateDir(), config.applicationId())) {
            opened.clean();
        }
    }

    /**
     * A table of the topology, to be asked while the application runs: {@code app.store("counts")}.
     *
     * @throws IllegalArgumentException when there is no such store
     */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public <K, V> ReadOnlyKeyValueStore<K, V> store(String name) {
        AskedStore asked = asked(name);
        return new QueryableStore<>(asked.owner(), (Serde<K>) asked.key(), (Serde<V>) asked.value());
    }

    /** A table of windows, to be asked while the application runs: {@code app.windowStore("per-minute")}; else as {@link #store}. */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public <K, V> ReadOnlyWindowStore<K, V> windowStore(String name) {
        AskedStore asked = asked(name);
        return WindowedQueries.windows(
                asked.owner(), (Serde<K>) asked.key(), (Serde<V>) asked.value(), asked.windowSizeMs());
    }

    /** A table of sessions, to be asked while the application runs: {@code app.sessionStore("visits")}; else as {@link #store}. */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public <K, V> ReadOnlySessionStore<K, V> sessionStore(String name) {
        AskedStore asked = asked(name);
        return WindowedQueries.sessions(asked.owner(), (Serde<K>) asked.key(), (Serde<V>) asked.value());
    }

    /** A store for those who do not know what it keeps; else as {@link #store}. */
    public AskedStore asked(String name) {
        StoreSerdes chosen = topology.storeSerdes(name);
        return new AskedStore(
                name,
                owner(name),
                config.serdes().key(name, chosen.key()),
                config.serdes().value(name, chosen.value()),
                chosen.windowSizeMs());
    }

    public ProcessorTopology topology() {
        return topology;
    }

    /** {@code application.id}. */
    public String applicationId() {
        return config.applicationId();
    }

    /** Returns the users who may query the stores over HTTP. With {@code state.server.login.required=false}, everyone may. */
    public HttpUsers readers() {
        boolean isOpen = String.valueOf(config.given().get("state.server.login.required"))
                .equalsIgnoreCase("false");
        return isOpen ? HttpUsers.EVERYONE : logClient.readersOf(applicationId());
    }

    private synchronized StoreOwner owner(String name) {
        AppThreads asked = threads;
        if (asked == null) {
            throw new IllegalStateException(
                    "The application has not been started; its stores can be asked once it runs");
        }
        return asked.owner(name);
    }
}
