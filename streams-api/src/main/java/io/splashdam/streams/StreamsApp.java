package io.splashdam.streams;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.state.StateException;
import io.splashdam.streams.engine.app.AppThreads;
import io.splashdam.streams.engine.app.AskedStore;
import io.splashdam.streams.engine.app.BackgroundStart;
import io.splashdam.streams.engine.app.ClientStates;
import io.splashdam.streams.engine.app.InstanceContext;
import io.splashdam.streams.engine.app.KafkaExceptions;
import io.splashdam.streams.engine.app.QueryableStore;
import io.splashdam.streams.engine.app.StoreOwner;
import io.splashdam.streams.engine.app.StoreQueries;
import io.splashdam.streams.engine.app.WindowedQueries;
import io.splashdam.streams.engine.metrics.ThreadState;
import io.splashdam.streams.engine.runtime.EndOffsetCheck;
import io.splashdam.streams.engine.runtime.Exchange;
import io.splashdam.streams.engine.runtime.LogAccessFailure;
import io.splashdam.streams.engine.runtime.LogClient;
import io.splashdam.streams.engine.runtime.ShutdownRequest;
import io.splashdam.streams.engine.runtime.StartFailure;
import io.splashdam.streams.engine.runtime.StateDirectory;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.stores.TableFormats;
import io.splashdam.streams.engine.task.TaskBuilder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.errors.MissingSourceTopicException;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.processor.StandbyUpdateListener;
import io.splashdam.streams.processor.StateRestoreListener;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a topology on an embedded broker or a cluster. Kafka Streams does not have this class.
 *
 * <pre>{@code
 * try (StreamsApp app = new StreamsApp(topology, AppConfig.of("word-count"), Embedded.on(splashdam))) {
 *     app.start();
 *     app.awaitEnd();
 * }
 * }</pre>
 *
 * <p>The outputs, changelogs and input offsets of a commit are written atomically. After a crash, the application
 * continues from its last commit. If the user's code throws an exception, it stops in {@link State#ERROR}, and
 * {@link #failure} names the record.
 *
 * <p>Thread-safe. The lock of this object guards its fields, because several threads start, stop and fail it. Listeners
 * and handlers are called without it, and queries do not need it.
 */
public final class StreamsApp implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StreamsApp.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final long CAUGHT_UP_CHECK_MS = 20;

    private final ProcessorTopology topology;
    private final AppConfig config;
    private final LogClient logClient;
    private final InstanceContext context;
    private final AtomicInteger failedThreads = new AtomicInteger();
    private volatile State state = State.CREATED;
    private StateListener listener = (to, from) -> {};
    private volatile @Nullable Consumer<Throwable> failureHandler;
    private volatile @Nullable StreamsUncaughtExceptionHandler uncaughtHandler;
    private volatile boolean isPaused;
    private volatile StateRestoreListener restoreListener = new StateRestoreListener() {};
    private @Nullable StandbyUpdateListener standbyListener;
    private volatile String server;
    private volatile @Nullable Throwable failure;
    private volatile @Nullable AppThreads threads; // once started
    private final ClientStates clientStates = new ClientStates();
    /** Null unless the application has been started by {@link KafkaStreams}. */
    private volatile @Nullable BackgroundStart backgroundStart;
    /** True while the background start has not started the threads. */
    private boolean isPreparing;

    private int starting;
    private int alive;

    /** Is notified of changes of the state, one at a time and usually on the thread that has made them. */
    @FunctionalInterface
    public interface StateListener {
        void onChange(State newState, State oldState);
    }

    /** Creates an application that runs a topology on a log, for example on {@code Embedded.on(splashdam)}. */
    public StreamsApp(ProcessorTopology topology, AppConfig config, LogClient logClient) {
        this(
                topology,
                config,
                logClient,
                InstanceContext.of(config, config.applicationId(), false, InstantSource.system()));
    }

    StreamsApp(ProcessorTopology topology, AppConfig config, LogClient logClient, InstanceContext context) {
        if (topology.subTopologies().isEmpty() && topology.globals().isEmpty()) {
            throw new TopologyException("there is no source; begin with StreamsBuilder.stream(topic)");
        }
        this.context = context;
        this.topology = TableFormats.apply(topology, config.given());
        this.config = config;
        this.logClient = logClient.withSettings(config.given());
        this.server = config.applicationServer();
    }

    /** Sets the listener for changes of the state. Must be called before {@link #start}. */
    public synchronized void setStateListener(StateListener newListener) {
        expectCreated();
        listener = newListener;
    }

    /**
     * Sets a handler for the exception that stops the application. It runs on the stream thread, and must not wait
     * for the end. Must be called before {@link #start}.
     */
    public synchronized void setFailureHandler(Consumer<Throwable> handler) {
        expectCreated();
        failureHandler = handler;
    }

    /**
     * Sets the handler that decides whether a failed thread is replaced. It is not called if the log is no longer
     * usable, or another instance has taken over. Must be called before {@link #start}.
     */
    public synchronized void setUncaughtExceptionHandler(StreamsUncaughtExceptionHandler handler) {
        expectCreated();
        uncaughtHandler = handler;
    }

    /** Commits and stops processing. Stores can still be queried, and the state does not change. */
    public synchronized void pause() {
        pause(true);
    }

    /** Continues processing after {@link #pause}. */
    public synchronized void resume() {
        pause(false);
    }

    private void pause(boolean isToRest) {
        isPaused = isToRest;
        AppThreads running = threads;
        if (running != null && !isPreparing) {
            running.pause(isToRest);
        }
    }

    /** Returns true if processing is paused. */
    public boolean isPaused() {
        return isPaused;
    }

    /** Sets the listener for the restoration of stores. Must be called before {@link #start}. */
    public synchronized void setGlobalStateRestoreListener(StateRestoreListener newListener) {
        expectCreated();
        restoreListener = newListener;
    }

    /** Sets the listener for the updates of standby tasks, or none for null. Must be called before {@link #start}. */
    public synchronized void setStandbyUpdateListener(@Nullable StandbyUpdateListener newListener) {
        expectCreated();
        standbyListener = newListener;
    }

    /**
     * Sets the {@code host:port} at which other instances can query this one, unless {@code application.server} is
     * set. Must be called before {@link #start}.
     */
    public synchronized void advertise(String hostAndPort) {
        expectCreated();
        server = server.isEmpty() ? hostAndPort : server;
    }

    /** Returns the address of this instance, or an empty string. Must be called after the start. */
    String server() {
        return server;
    }

    synchronized void expectCreated() {
        if (state != State.CREATED) {
            throw new IllegalStateException("Expected an application that has not been started, but it is " + state);
        }
    }

    /**
     * Starts the stream threads, and returns while stores may still be restored.
     *
     * @throws StartFailure if a topic is missing or another instance is running
     * @throws io.splashdam.streams.errors.TopologyException if a serde is missing
     */
    public void start() {
        synchronized (this) {
            AppThreads opened = create();
            TaskBuilder.check(topology, config.serdes(), opened.exchange() == Exchange.LOCAL);
            open(opened);
            try {
                opened.prepare();
            } catch (RuntimeException e) {
                letGo(opened);
                throw e;
            }
            threads = opened;
            to(State.REBALANCING);
            startThreads();
        }
        clientStates.deliver();
    }

    /** Implements {@link KafkaStreams#start}. As in Kafka Streams, only the task that needs a missing serde fails. */
    void startInBackground() {
        AppThreads opened;
        BackgroundStart background;
        synchronized (this) {
            opened = create();
            open(opened);
            background = new BackgroundStart(
                    config.applicationId() + "-start", opened::prepare, listener(), this::onPrepared);
            backgroundStart = background;
            isPreparing = true;
            threads = opened;
            to(State.REBALANCING);
            background.start();
        }
        clientStates.deliver();
        if (!topology.globals().isEmpty()) {
            awaitGlobalStores(opened, background);
        }
    }

    private AppThreads create() {
        expectCreated();
        return new AppThreads(topology, config, context, logClient, listener(), restoreListener, server);
    }

    /** Does the part of the start that does not need the log. */
    private void open(AppThreads created) {
        created.open(standbyListener);
        logClient.retain();
    }

    private void onPrepared(@Nullable Throwable cause) {
        boolean isStarting;
        synchronized (this) {
            isPreparing = false;
            notifyAll();
            isStarting = cause == null && state == State.REBALANCING;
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
        clientStates.deliver();
    }

    private void startThreads() {
        starting = started().count();
        alive = starting;
        started().start(isPaused);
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

    private void letGo(AppThreads ended) {
        ended.releaseResources();
        logClient.close();
    }

    private StreamThread.Listener listener() {
        return new StreamThread.Listener() {
            @Override
            public void running() {
                onRunning();
                clientStates.deliver();
            }

            @Override
            public void rebalancing() {
                onRebalancing();
                clientStates.deliver();
            }

            @Override
            public boolean waitsForCluster() {
                return backgroundStart != null && !config.given().containsKey("cluster.timeout.ms");
            }

            @Override
            public boolean shouldReplace(Throwable failure) {
                failedThreads.incrementAndGet();
                return isToReplace(failure);
            }

            @Override
            public void ended(@Nullable Throwable failure) {
                onEnded(failure);
                clientStates.deliver();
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
        boolean isKafkaStreams = backgroundStart != null;
        if (handler == null || (failure instanceof LogAccessFailure && !isKafkaStreams)) {
            return false;
        }
        StreamThreadExceptionResponse response;
        try {
            response = handler.handle(isKafkaStreams ? KafkaExceptions.of(failure) : failure);
        } catch (RuntimeException | Error e) {
            log.error("Application {}: the uncaught exception handler has failed", config.applicationId(), e);
            return false;
        }
        if (response == StreamThreadExceptionResponse.SHUTDOWN_APPLICATION) {
            clientStates.moveTo(KafkaStreams.State.PENDING_ERROR);
            started().threads().forEach(StreamThread::closeAllInstances);
            clientStates.deliver();
        }
        return response == StreamThreadExceptionResponse.REPLACE_THREAD;
    }

    private void onEnded(@Nullable Throwable cause) {
        Consumer<Throwable> handler = failureHandler;
        if (cause != null && recordFailure(cause) && handler != null) {
            handler.accept(cause);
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
                letGo(started());
                to(failure != null ? State.ERROR : State.NOT_RUNNING);
            }
        }
    }

    /** Records the failure that stops the application. Returns false if there is one already. */
    private synchronized boolean recordFailure(Throwable cause) {
        if (failure != null) {
            return false;
        }
        failure = cause;
        clientStates.moveTo(KafkaStreams.State.PENDING_ERROR);
        if (cause instanceof StartFailure || cause instanceof StateException || cause instanceof ShutdownRequest) {
            log.error("Application {} stops: {}", config.applicationId(), cause.getMessage());
        } else {
            log.error("Application {} stops: {}", config.applicationId(), cause.getMessage(), cause);
        }
        return true;
    }

    /**
     * Begins one more thread, which gets its share of the tasks, and answers its name; empty when it does not run, or its threads do not share
     * tasks as a group ({@code exchange=topic} on a cluster does).
     */
    synchronized Optional<String> addStreamThread() throws InterruptedException {
        awaitPrepared(Long.MAX_VALUE);
        StreamThread added = canChangeThreads() ? started().add() : null;
        if (added == null) {
            return Optional.empty();
        }
        alive++;
        onRebalancing();
        added.pause(isPaused);
        added.start();
        return Optional.of(added.name());
    }

    /** Implements {@link KafkaStreams#removeStreamThread(Duration)}. */
    Optional<String> removeStreamThread(Duration timeout) throws InterruptedException {
        long deadlineNs = deadlineNs(timeout);
        StreamThread removed;
        synchronized (this) {
            if (!awaitPrepared(deadlineNs - System.nanoTime())) {
                throw new TimeoutException(
                        "No thread was removed, because the cluster has not responded within " + timeout);
            }
            // A thread that an earlier call has closed may still be blocked.
            List<StreamThread> open = started().threads().stream()
                    .filter(thread -> thread.state() != ThreadState.PENDING_SHUTDOWN && !thread.hasEnded())
                    .toList();
            if (!canChangeThreads() || open.size() < 2) {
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

    private boolean canChangeThreads() {
        return state.isRunningOrRebalancing() && failure == null;
    }

    private static long deadlineNs(Duration timeout) {
        // The conversion saturates; half of the range can be added to the current time.
        return System.nanoTime() + Math.min(Long.MAX_VALUE / 2, TimeUnit.NANOSECONDS.convert(timeout));
    }

    int aliveThreads() {
        AppThreads running = threads;
        return running == null
                ? 0
                : (int) running.threads().stream()
                        .filter(thread -> !thread.hasEnded())
                        .count();
    }

    int failedThreads() {
        return failedThreads.get();
    }

    /** Returns false if the background start has not ended in time. */
    private synchronized boolean awaitPrepared(long timeoutNs) throws InterruptedException {
        long startNs = System.nanoTime();
        for (long leftNs = timeoutNs; isPreparing && leftNs > 0; leftNs = timeoutNs - (System.nanoTime() - startNs)) {
            TimeUnit.NANOSECONDS.timedWait(this, leftNs);
        }
        return !isPreparing;
    }

    /** Returns the states that {@link KafkaStreams} reports. */
    ClientStates clientStates() {
        return clientStates;
    }

    /** Returns the threads, or throws an {@link IllegalStateException} before the start. */
    AppThreads started() {
        AppThreads running = threads;
        if (running == null) {
            throw new IllegalStateException("Expected an application that has been started, but it is " + state);
        }
        return running;
    }

    private void to(State next) {
        State before = state;
        if (next.hasEnded()) {
            context.metrics().close();
        }
        state = next;
        clientStates.moveTo(KafkaStreams.State.of(next));
        notifyAll();
        log.info("Application {}: {} to {}", config.applicationId(), before, next);
        clientStates.addNotification(() -> listener.onChange(next, before));
    }

    /** Returns the current state. */
    public State state() {
        return state;
    }

    /** Returns the exception that has stopped the application, or null. */
    public @Nullable Throwable failure() {
        return failure;
    }

    /** Waits until the application has the expected state or has ended. Returns true if it has the expected state. */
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
     * Waits until all records that are in the source topics now have been processed and committed, and the stores
     * have been restored. It does not wait for later records of global stores. Returns false on timeout, or if the
     * application has ended.
     */
    public boolean awaitCaughtUp(Duration timeout) throws InterruptedException {
        AppThreads running;
        synchronized (this) {
            if (isPreparing && !await(State.RUNNING, timeout)) {
                return false;
            }
            running = started();
        }
        ProcessorTopology resolved = running.checkTopics();
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        boolean isCaughtUp = awaitCommitted(topicsOfTasks(resolved), deadlineNs);
        Set<String> between = topicsBetween(resolved);
        // a record may go through all of them, in whatever order
        for (int i = 0; isCaughtUp && i < between.size(); i++) {
            isCaughtUp = awaitCommitted(between, deadlineNs);
        }
        return isCaughtUp;
    }

    /**
     * Closes all windows and forwards everything that waits for time to advance, as if the input had ended. This
     * includes suppressed changes and the unmatched records of left and outer joins. It applies to the tasks of this
     * instance, and should follow {@link #awaitCaughtUp}.
     *
     * <p>The windows remain closed, so that records for them are late in a later run.
     *
     * @return true if everything has been committed in time; otherwise the next call continues
     */
    public boolean endInput(Duration timeout) throws InterruptedException {
        return started().endInput(this::awaitCaughtUp, timeout);
    }

    /** Returns the source topics without those of global stores, whose offsets are never committed. */
    private static Set<String> topicsOfTasks(ProcessorTopology resolved) {
        Set<String> topics = new HashSet<>(resolved.sourceTopics());
        resolved.globals()
                .forEach(global -> topics.removeAll(global.sources().get(0).topics()));
        return topics;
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
        // The stores can be queried only when they have been restored.
        while (state == State.REBALANCING || !asked.isCommitted()) {
            if (state().hasEnded() || System.nanoTime() > deadlineNs) {
                return false;
            }
            Thread.sleep(CAUGHT_UP_CHECK_MS);
        }
        return true;
    }

    /**
     * Returns the number of records that each task has dropped since it was created, like Kafka Streams' {@code
     * dropped-records-total}. Empty if the application does not run.
     */
    public Map<String, Long> droppedRecords() {
        AppThreads asked = threads;
        return asked == null ? Map.of() : asked.droppedRecords();
    }

    /** Waits until the application has ended, and returns its final state. */
    public synchronized State awaitEnd() throws InterruptedException {
        while (!state.hasEnded()) {
            wait();
        }
        return state;
    }

    /** Commits, stops all threads, and waits up to 30 seconds for them. */
    @Override
    public void close() {
        close(CLOSE_TIMEOUT);
    }

    /**
     * Commits and stops all threads. Returns false if they have not ended in time. Must not be called by a stream
     * thread.
     */
    public boolean close(Duration timeout) {
        return close(CloseOptions.timeout(timeout));
    }

    /** Closes the application like {@link #close(Duration)}. The options can keep its tasks reserved for a restart. */
    public boolean close(CloseOptions options) {
        AppThreads running = beginShutdown();
        if (running != null) {
            if (options.operation == CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP) {
                running.threads().forEach(StreamThread::closeWithoutLeaving);
            }
            running.close();
        }
        clientStates.deliver();
        long deadlineNs = deadlineNs(options.timeout.orElse(CLOSE_TIMEOUT));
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
        if (state == State.CREATED) {
            to(State.NOT_RUNNING);
        }
        if (state.hasEnded()) {
            return null;
        }
        if (state != State.PENDING_SHUTDOWN) {
            to(State.PENDING_SHUTDOWN);
        }
        BackgroundStart background = backgroundStart;
        if (background != null) {
            background.cancel();
        }
        return started();
    }

    /**
     * Deletes the local stores, which are restored at the next start.
     *
     * @throws IllegalStateException if the application is running
     */
    public synchronized void cleanUp() {
        if (state != State.CREATED && !state.hasEnded()) {
            throw new IllegalStateException("Expected an application that does not run, but it is " + state);
        }
        try (StateDirectory opened = StateDirectory.open(config.stateDir(), config.applicationId())) {
            opened.clean();
        }
    }

    /**
     * Returns a read-only view of a key-value store of the running application. Its methods read on the caller's
     * thread. They throw an {@link io.splashdam.streams.errors.InvalidStateStoreException} while the store is being
     * restored.
     *
     * @throws IllegalArgumentException if there is no such store
     */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public <K, V> ReadOnlyKeyValueStore<K, V> store(String name) {
        AskedStore asked = asked(name);
        return new QueryableStore<>(asked.owner(), (Codec<K>) asked.key(), (Codec<V>) asked.value());
    }

    /** Returns a read-only view of a window store, like {@link #store}. */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public <K, V> ReadOnlyWindowStore<K, V> windowStore(String name) {
        AskedStore asked = asked(name);
        return WindowedQueries.windows(
                asked.owner(), (Codec<K>) asked.key(), (Codec<V>) asked.value(), asked.windowSizeMs());
    }

    /** Returns a read-only view of a session store, like {@link #store}. */
    @SuppressWarnings("unchecked") // the caller names the types that the topology gave the store
    public <K, V> ReadOnlySessionStore<K, V> sessionStore(String name) {
        AskedStore asked = asked(name);
        return WindowedQueries.sessions(asked.owner(), (Codec<K>) asked.key(), (Codec<V>) asked.value());
    }

    /** Returns a store of any kind with its codecs, like {@link #store}. */
    public AskedStore asked(String name) {
        long windowSizeMs = topology.storeSerdes(name).windowSizeMs();
        return new AskedStore(name, owner(name), keyCodec(name), valueCodec(name), windowSizeMs);
    }

    private Codec<?> keyCodec(String store) {
        return Codecs.forStore(
                config.serdes().key(store, topology.storeSerdes(store).key()),
                topology.storeTopic(config.applicationId(), store));
    }

    private Codec<?> valueCodec(String store) {
        return Codecs.forStoreValues(
                config.serdes().value(store, topology.storeSerdes(store).value()),
                topology.storeTopic(config.applicationId(), store),
                topology.hasHeaders(store));
    }

    StoreQueries queries(String store) {
        return new StoreQueries(started(), store, keyCodec(store), valueCodec(store), config.given());
    }

    /** Returns the topology that the application runs. */
    public ProcessorTopology topology() {
        return topology;
    }

    /** Returns the {@code application.id}. */
    public String applicationId() {
        return config.applicationId();
    }

    /** Returns the users who may query the stores over HTTP. With {@code state.server.login.required=false}, everyone may. */
    public HttpUsers readers() {
        boolean isOpen = String.valueOf(config.given().get("state.server.login.required"))
                .equalsIgnoreCase("false");
        return isOpen ? HttpUsers.EVERYONE : logClient.readersOf(applicationId());
    }

    private StoreOwner owner(String name) {
        AppThreads asked = threads;
        if (asked == null) {
            throw new IllegalStateException(
                    "The application has not been started; its stores can be asked once it runs");
        }
        return asked.owner(name);
    }
}
