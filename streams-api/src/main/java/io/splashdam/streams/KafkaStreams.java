package io.splashdam.streams;

import io.splashdam.streams.CloseOptions.GroupMembershipOperation;
import io.splashdam.streams.engine.app.CatchUp;
import io.splashdam.streams.engine.app.InstanceContext;
import io.splashdam.streams.engine.app.InstanceMetrics;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.query.AppQueries;
import io.splashdam.streams.engine.query.StoreQueries;
import io.splashdam.streams.engine.query.StoreSources;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.errors.InvalidStateStoreException;
import io.splashdam.streams.errors.StreamsNotStartedException;
import io.splashdam.streams.errors.StreamsStoppedException;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler;
import io.splashdam.streams.processor.StandbyUpdateListener;
import io.splashdam.streams.processor.StateRestoreListener;
import io.splashdam.streams.processor.StreamPartitioner;
import io.splashdam.streams.query.StateQueryRequest;
import io.splashdam.streams.query.StateQueryResult;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * Runs a topology on a cluster of Apache Kafka or Splashdam, or on a broker in this process.
 *
 * <pre>{@code
 * new KafkaStreams(topology, properties).start();          // on the cluster of bootstrap.servers
 *
 * try (var streams = new KafkaStreams(topology, StreamsConfig.of("word-count"), Embedded.on(splashdam))) {
 *     streams.start();
 *     streams.awaitTermination();
 * }
 * }</pre>
 *
 * <p>With exactly-once processing, the outputs, changelogs and input offsets of a commit are written atomically. After
 * a crash, the application continues from its last commit. If the user's code throws an exception, it stops in {@link
 * State#ERROR}, and {@link #failure} names the record.
 *
 * <p>Thread-safe.
 *
 * <p>On a cluster, {@code start()} returns at once, whereas an embedded {@code start()} throws if a topic or serde is missing.
 * {@code Splashdam.open(directory).closeOnExit()} closes the broker and its applications at SIGTERM or Ctrl-C.
 *
 * <p>If an input topic is created again, {@code auto.offset.reset} decides. With {@code latest}, a start also skips the records of
 * partitions that were added during the stop.
 *
 * <p>A store with damaged files is restored from its changelog. You can then delete the damaged files in
 * {@code STATE_DIR/APPLICATION/TASK.damaged}. A store is also restored if its files are older than {@code delete.retention.ms}.
 * Versioned stores require ALTER_CONFIGS, to pause compaction while they replay old rows.
 *
 * <p>The command {@code splashdam reset} deletes the state of a stopped application, and sets its offsets. {@code --keep-topic}
 * protects a topic that is named like an internal one. {@code --set state.dir=DIR} names the local stores. Other machines delete
 * theirs at the next start. {@code --timeout-ms} (15 s) limits the wait for the sessions of killed instances.
 *
 * <p>These rules apply to a program that comes from Apache's Kafka Streams:
 *
 * <ul>
 *   <li>A serde that keeps its schema id only in a header cannot read what Kafka Streams 4.4.0 has written to a store of the DSL.
 *   <li>{@code state.dir} must be writable, even if there are no stores on disk.
 *   <li>With a timestamp extractor, a dead letter topic or a deserialization handler of your choice, all records are deserialized.
 *       Otherwise standard serdes are not called for keys and values that no operator uses.
 *   <li>A new store that is derived from a table is filled with the existing rows, and so are the new changelogs when
 *       {@code topology.optimization} is switched off. With {@code state.changes=fail}, switching the optimization on requires a
 *       confirmation, because source tables are then rebuilt from their inputs.
 *   <li>To see the {@code publish} spans of OpenTelemetry in the trace of an input record, supply a producer with
 *       {@code default.client.supplier}. Its {@code send} must extract the context from the headers of the record, and call
 *       {@code super.send} within {@code context.makeCurrent()}.
 * </ul>
 */
public class KafkaStreams implements AutoCloseable {
    private static final Duration FOREVER = Duration.ofDays(1);

    private final Lifecycle app;
    private final AppQueries queries;

    @SuppressWarnings("unused") // Read by reflection.
    private final StoreSources topologyMetadata;

    /** Describes the lifecycle of an application. */
    public enum State {
        /** It has not been started. */
        CREATED,
        /** Tasks are being assigned, or their stores restored. */
        REBALANCING,
        /** It is processing records. */
        RUNNING,
        /** It is being closed. */
        PENDING_SHUTDOWN,
        /** It has been closed. */
        NOT_RUNNING,
        /** It is stopping after an error. */
        PENDING_ERROR,
        /** It has stopped after an error. */
        ERROR;

        /** Returns true if an application can go from this state to the given one. */
        public boolean isValidTransition(State newState) {
            return switch (this) {
                case CREATED -> newState == REBALANCING || newState == PENDING_SHUTDOWN;
                case REBALANCING -> newState == RUNNING || newState.isShuttingDown();
                case RUNNING -> newState.isRunningOrRebalancing() || newState.isShuttingDown();
                case PENDING_SHUTDOWN -> newState == NOT_RUNNING;
                case PENDING_ERROR -> newState == ERROR;
                case NOT_RUNNING, ERROR -> false;
            };
        }

        /** Returns true before the start. */
        public boolean hasNotStarted() {
            return this == CREATED;
        }

        /** Returns true between the start and the shutdown. */
        public boolean isRunningOrRebalancing() {
            return this == RUNNING || this == REBALANCING;
        }

        /** Returns true during the shutdown. */
        public boolean isShuttingDown() {
            return this == PENDING_SHUTDOWN || this == PENDING_ERROR;
        }

        /** Returns true after the shutdown. */
        public boolean hasCompletedShutdown() {
            return this == NOT_RUNNING || this == ERROR;
        }

        /** Returns true during and after the shutdown. */
        public boolean hasStartedOrFinishedShuttingDown() {
            return isShuttingDown() || hasCompletedShutdown();
        }
    }

    /** Is notified of changes of the state. */
    @FunctionalInterface
    public interface StateListener {
        /** Called for one change at a time, usually by the thread that has made it. It should not block. */
        void onChange(State newState, State oldState);
    }

    /**
     * Specifies how an application is closed.
     *
     * @deprecated Use {@link io.splashdam.streams.CloseOptions}.
     */
    @Deprecated
    public static class CloseOptions {
        private Duration timeout = FOREVER;
        private boolean leaveGroup;

        /** Sets how long the caller waits. */
        public CloseOptions timeout(Duration timeout) {
            this.timeout = timeout;
            return this;
        }

        /** Sets whether the instance leaves its group. By default, it does not. */
        public CloseOptions leaveGroup(boolean leaveGroup) {
            this.leaveGroup = leaveGroup;
            return this;
        }
    }

    /**
     * Creates an application.
     *
     * @param properties {@code bootstrap.servers}, the settings of {@link StreamsConfig}, and those of Kafka's clients
     * @throws ConfigException if a setting is missing or invalid
     */
    public KafkaStreams(Topology topology, Properties properties) {
        this(topology, properties, Time.SYSTEM);
    }

    /** Creates an application whose clients come from a supplier. */
    public KafkaStreams(Topology topology, Properties properties, KafkaClientSupplier clientSupplier) {
        this(topology, properties, clientSupplier, Time.SYSTEM);
    }

    /** Creates an application from parsed settings. */
    public KafkaStreams(Topology topology, StreamsConfig config) {
        this(topology, config, Time.SYSTEM);
    }

    /** Creates an application from parsed settings. Its clients come from a supplier. */
    public KafkaStreams(Topology topology, StreamsConfig config, KafkaClientSupplier clientSupplier) {
        this(topology, connecting(topology, config.originals(), clientSupplier, Time.SYSTEM));
    }

    /** Creates an application whose punctuations and commits follow the given clock. */
    public KafkaStreams(Topology topology, Properties properties, Time time) {
        this(topology, connecting(topology, properties, null, time));
    }

    /** Creates an application with a supplier of clients, and a clock for punctuations and commits. */
    public KafkaStreams(Topology topology, Properties properties, KafkaClientSupplier clientSupplier, Time time) {
        this(topology, connecting(topology, properties, clientSupplier, time));
    }

    /** Creates an application from parsed settings, with a clock for punctuations and commits. */
    public KafkaStreams(Topology topology, StreamsConfig config, Time time) {
        this(topology, connecting(topology, config.originals(), null, time));
    }

    /**
     * Creates an application on a given log, usually {@code Embedded.on(splashdam)}. It ignores {@code
     * bootstrap.servers}. An embedded broker closes its applications before it stops. Kafka Streams does not have this
     * constructor.
     *
     * @throws ConfigException if a setting is invalid
     */
    public KafkaStreams(Topology topology, StreamsConfig config, LogConnection log) {
        this(
                topology,
                InstanceContext.on(
                        log.unwrap(LogClient.class),
                        new AppSettings(Topology.settingsFor(topology, config.originals()))));
    }

    /** Creates an application on a given log from properties. Kafka Streams does not have this constructor. */
    public KafkaStreams(Topology topology, Properties properties, LogConnection log) {
        this(topology, new StreamsConfig(properties), log);
    }

    private KafkaStreams(Topology topology, InstanceContext context) {
        app = new Lifecycle(topology.processors(), context);
        queries = new AppQueries(app);
        topologyMetadata = new StoreSources(app.topology());
        InstanceMetrics.add(app);
    }

    private static InstanceContext connecting(
            Topology topology, Map<?, ?> settings, @Nullable KafkaClientSupplier supplier, Time time) {
        return InstanceContext.connecting(
                new AppSettings(Topology.settingsFor(topology, settings)),
                supplier,
                () -> Instant.ofEpochMilli(time.milliseconds()));
    }

    /**
     * Returns the metrics of the instance, its threads, its tasks, their stores and the clients that are open now, and
     * those that processors have added. On a given log, the built-in ones are recorded only if {@code
     * metrics.recording.level} or {@code metric.reporters} is set.
     */
    public Map<MetricName, ? extends Metric> metrics() {
        Map<MetricName, Metric> all = new HashMap<>(app.context().clients().metrics());
        all.putAll(app.context().metrics().metrics());
        return Collections.unmodifiableMap(all);
    }

    /**
     * Returns the ids under which the clients push their metrics to the brokers (KIP-714). Clients are left out if
     * {@code enable.metrics.push} is false for them, or if they have received no id in time.
     *
     * @throws IllegalArgumentException if the timeout is negative
     * @throws IllegalStateException if the application does not run
     */
    public ClientInstanceIds clientInstanceIds(Duration timeout) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("The timeout cannot be negative.");
        }
        if (!state().isRunningOrRebalancing()) {
            throw new IllegalStateException("Expected an application that runs, but it is " + state());
        }
        return app.context().clients().instanceIds(timeout);
    }

    /**
     * Starts the application, and returns while stores may still be restored.
     *
     * <p>With {@code bootstrap.servers}, it does not wait for the cluster. A missing topic or serde is then reported to
     * the uncaught exception handler. If the topology has global stores, this method blocks until they are restored.
     * On a given log, it checks topics and serdes at once.
     *
     * @throws io.splashdam.streams.errors.StreamsException if one of these checks fails, the serde or the topic of a
     *     global store is missing, or the state directory cannot be used
     * @throws IllegalStateException if it has been started before
     */
    public void start() {
        app.start();
    }

    /** Sets the listener for changes of the state, or none for null. Must be called before {@link #start}. */
    public void setStateListener(@Nullable StateListener listener) {
        app.setStateListener(listener);
    }

    /** Sets the listener for the restoration of stores, or none for null. Must be called before {@link #start}. */
    public void setGlobalStateRestoreListener(@Nullable StateRestoreListener listener) {
        app.setRestoreListener(listener != null ? listener : new StateRestoreListener() {});
    }

    /** Sets the listener for the updates of standby tasks, or none for null. Must be called before {@link #start}. */
    public void setStandbyUpdateListener(@Nullable StandbyUpdateListener standbyListener) {
        app.setStandbyListener(standbyListener);
    }

    /** Sets the handler that decides whether a failed thread is replaced. Must be called before {@link #start}. */
    public void setUncaughtExceptionHandler(StreamsUncaughtExceptionHandler handler) {
        app.setUncaughtExceptionHandler(Objects.requireNonNull(handler));
    }

    /** Commits and stops processing. Stores can still be queried, and the state does not change. */
    public void pause() {
        app.setPaused(true);
    }

    /** Continues processing after {@link #pause}. */
    public void resume() {
        app.setPaused(false);
    }

    /** Returns true if processing is paused. */
    public boolean isPaused() {
        return app.isPaused();
    }

    /** Returns the current state. */
    public State state() {
        return app.state();
    }

    /**
     * Returns a read-only view of the partitions of a store that this instance has. Each call of the view finds them anew,
     * and throws an {@link InvalidStateStoreException} if there are none, or stores are being restored.
     *
     * @throws InvalidStateStoreException if the application has not been started, or there is no such store
     */
    public <T> T store(StoreQueryParameters<T> storeQueryParameters) {
        expectStarted();
        StoreQueries.expectStore(app.topology(), storeQueryParameters.storeName());
        return queries.of(storeQueryParameters.storeName()).view(storeQueryParameters);
    }

    /**
     * Runs a query on the partitions of a store that this instance has, including standbys (KIP-796).
     *
     * @throws InvalidStateStoreException if there is no such store, or the application has not been started or has stopped
     */
    public <R> StateQueryResult<R> query(StateQueryRequest<R> request) {
        StoreQueries.expectStore(app.topology(), request.getStoreName());
        if (state().hasStartedOrFinishedShuttingDown()) {
            throw new StreamsStoppedException("The application is " + state() + " and cannot answer queries any more");
        }
        expectStarted();
        return queries.of(request.getStoreName()).run(request);
    }

    /** Returns true between the start and the shutdown. */
    protected boolean isRunningOrRebalancing() {
        return state().isRunningOrRebalancing();
    }

    /** Returns true during and after the shutdown. */
    protected boolean hasStartedOrFinishedShuttingDown() {
        return state().hasStartedOrFinishedShuttingDown();
    }

    /** Throws a {@link StreamsNotStartedException} before the start, and an {@link IllegalStateException} after the end. */
    protected void validateIsRunningOrRebalancing() {
        expectStarted();
    }

    private State expectStarted() {
        State now = state();
        if (now.hasNotStarted()) {
            throw new StreamsNotStartedException("The application has not been started; call start() first");
        }
        if (!now.isRunningOrRebalancing()) {
            throw new IllegalStateException("Expected an application that runs, but it is " + now);
        }
        return now;
    }

    /** Returns the instances that have an {@code application.server}, with their tasks. */
    public Collection<StreamsMetadata> metadataForAllStreamsClients() {
        expectStarted();
        return app.started().instances().all();
    }

    /** Returns the instances that have an active or standby partition of a store. */
    public Collection<StreamsMetadata> streamsMetadataForStore(String storeName) {
        expectStarted();
        return app.started().instances().having(storeName);
    }

    /** Returns the instances that have a key, or null if there is no such store. */
    public <K> @Nullable KeyQueryMetadata queryMetadataForKey(String storeName, K key, Serializer<K> keySerializer) {
        return queryMetadataForKey(storeName, key, new RecordHeaders(), keySerializer);
    }

    /** Returns the instances that have a key whose serializer uses headers. */
    public <K> @Nullable KeyQueryMetadata queryMetadataForKey(
            String storeName, K key, Headers headers, Serializer<K> keySerializer) {
        return metadataForKey(storeName, count -> {
            byte[] bytes = app.context()
                    .settings()
                    .serdes()
                    .registry()
                    .bindSide(keySerializer, Role.KEY)
                    .serialize(
                            app.topology().storeTopic(app.context().settings().applicationId(), storeName),
                            headers,
                            key);
            return PartitionHash.partition(bytes, 0, bytes.length, count);
        });
    }

    /** Returns the instances that have a key, or null if there is no such store. */
    public <K> @Nullable KeyQueryMetadata queryMetadataForKey(
            String storeName, K key, StreamPartitioner<? super K, ?> partitioner) {
        return queryMetadataForKey(storeName, key, new RecordHeaders(), partitioner);
    }

    /** Returns the instances that have a key whose partitioner uses headers. */
    public <K> @Nullable KeyQueryMetadata queryMetadataForKey(
            String storeName, K key, Headers headers, StreamPartitioner<? super K, ?> partitioner) {
        return metadataForKey(
                storeName,
                count -> partitioner
                        .partitions("", key, null, headers, count)
                        .flatMap(chosen -> chosen.stream().findFirst())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "The partitioner chooses no partition for the key " + key + " of store " + storeName)));
    }

    private @Nullable KeyQueryMetadata metadataForKey(String store, IntUnaryOperator partition) {
        expectStarted();
        return app.started().instances().ofKey(store, partition, app.server());
    }

    /** Returns the threads of this instance with their tasks, and the offsets that they know. */
    public Set<ThreadMetadata> metadataForLocalThreads() {
        return state().isRunningOrRebalancing() ? app.started().reports().threadMetadata() : Set.of();
    }

    /**
     * Returns the lag of each store of this instance, by name and partition. It includes standbys and stores that are
     * being restored. Requests the end offsets from the brokers.
     */
    public Map<String, Map<Integer, LagInfo>> allLocalStorePartitionLags() {
        return state().isRunningOrRebalancing() ? app.started().reports().lags() : Map.of();
    }

    /**
     * Starts another stream thread and returns its name. Returns nothing if the application does not run, or has
     * {@code exchange=local}. Blocks until the application has reached its cluster.
     */
    public Optional<String> addStreamThread() {
        try {
            return app.scaling().addStreamThread();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /**
     * Stops the newest stream thread and returns its name. Returns nothing if it is the last one. Must not be
     * called by a stream thread.
     */
    public Optional<String> removeStreamThread() {
        return removeStreamThread(FOREVER);
    }

    /**
     * Stops the newest stream thread like {@link #removeStreamThread()}.
     *
     * @throws org.apache.kafka.common.errors.TimeoutException if the thread has not ended in time
     */
    public Optional<String> removeStreamThread(Duration timeout) {
        try {
            return state().isRunningOrRebalancing() ? app.scaling().removeStreamThread(timeout) : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /**
     * Deletes the local stores, which are restored at the next start.
     *
     * @throws IllegalStateException if the application is running
     */
    public void cleanUp() {
        app.cleanUp();
    }

    /** Commits, stops all threads, and waits for them. */
    @Override
    public void close() {
        app.close(FOREVER, true);
    }

    /** Commits and stops all threads. Returns false if they have not ended in time. */
    public boolean close(Duration timeout) {
        return close(io.splashdam.streams.CloseOptions.timeout(timeout));
    }

    /**
     * Closes the application with the older form of the options.
     *
     * @deprecated Use {@link #close(io.splashdam.streams.CloseOptions)}.
     */
    @Deprecated
    public boolean close(CloseOptions options) {
        return close(io.splashdam.streams.CloseOptions.timeout(options.timeout)
                .withGroupMembershipOperation(
                        options.leaveGroup
                                ? GroupMembershipOperation.LEAVE_GROUP
                                : GroupMembershipOperation.REMAIN_IN_GROUP));
    }

    /** Closes the application like {@link #close(Duration)}. The options can keep its tasks reserved for a restart. */
    public boolean close(io.splashdam.streams.CloseOptions options) {
        Objects.requireNonNull(options, "options cannot be null");
        Duration timeout = options.timeout.orElse(FOREVER);
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("Timeout can't be negative.");
        }
        return app.close(timeout, options.operation != GroupMembershipOperation.REMAIN_IN_GROUP);
    }

    // Kafka Streams does not have the following methods.

    /** Returns the exception that has stopped the application, or that has occurred while it was closed, or null. */
    public @Nullable Throwable failure() {
        return app.failure();
    }

    /** Waits until the application has the expected state or has ended. Returns true if it has the expected state. */
    public boolean await(State expected, Duration timeout) throws InterruptedException {
        return app.await(expected, timeout);
    }

    /**
     * Waits until the application has been closed.
     *
     * @throws io.splashdam.streams.errors.StreamsException if it has failed; the cause is {@link #failure}
     */
    public void awaitTermination() throws InterruptedException {
        app.awaitTermination();
    }

    /**
     * Waits until all records that are in the source topics now have been processed and committed, and the stores
     * have been restored. This includes what they cause in topics that the topology both writes and reads, and the dead letters
     * that were replayed to the retries of this instance, but not later records of global stores. A record that waits in a
     * delay or retry counts as processed. Returns false on timeout, or if the application has been closed.
     *
     * @throws io.splashdam.streams.errors.StreamsException if it has failed; the cause is {@link #failure}
     */
    public boolean awaitCaughtUp(Duration timeout) throws InterruptedException {
        boolean isCaughtUp = new CatchUp(app).await(timeout);
        app.throwIfFailed();
        return isCaughtUp;
    }

    /**
     * Ends a bounded run: waits like {@link #awaitCaughtUp}, then closes all windows and forwards everything that waits
     * for time to advance. This includes suppressed changes and the unmatched records of left and outer joins.
     * If several instances share the tasks, each of them has to call it, and they wait for each other.
     * An instance that stands by waits for the active one.
     *
     * <p>The windows remain closed, so that records for them are late in a later run. They are not closed while
     * a delay or retry before them holds records. The records of other delays and retries stay stored, which is logged.
     *
     * @return true if everything has been committed in time. After a timeout, the next call continues. False if the
     *     application has been closed
     * @throws io.splashdam.streams.errors.StreamsException if it has failed; the cause is {@link #failure}
     */
    public boolean endInput(Duration timeout) throws InterruptedException {
        boolean hasEnded = new CatchUp(app).endInput(timeout);
        app.throwIfFailed();
        return hasEnded;
    }

    /**
     * Returns the records that this instance has dropped since its start, by operator and cause. Records that {@code
     * withLateRecords} has saved are not included. When a thread starts again from its last commit, the counts
     * return to that commit. Does not wait, and can also be called after the end.
     */
    public List<DroppedRecords> droppedRecords() {
        return counted(false);
    }

    /** Returns the same for the records that {@code withLateRecords} has received. Kafka Streams does not have this method. */
    public List<DroppedRecords> savedRecords() {
        return counted(true);
    }

    private List<DroppedRecords> counted(boolean areSaved) {
        return app.context().metrics().drops().all().stream()
                .filter(each -> (each.cause() == DroppedRecords.Cause.SAVED_LATE) == areSaved)
                .toList();
    }

    /**
     * Returns a read-only view of a key-value store of the running application. Its methods read on the caller's
     * thread. They throw an {@link io.splashdam.streams.errors.InvalidStateStoreException} while the store is being
     * restored. If instances share the tasks, {@code get} asks the other instances over HTTP, and throws it if the key's
     * instance cannot answer. Ranges contain only the keys of this instance. A range also throws it if one of its partitions moves to another instance.
     *
     * @throws IllegalArgumentException if there is no such store, or it is of another kind
     */
    public <K, V> ReadOnlyKeyValueStore<K, V> store(String name) {
        return queries.store(name);
    }

    /** Returns a read-only view of a window store, like {@link #store(String)}. */
    public <K, V> ReadOnlyWindowStore<K, V> windowStore(String name) {
        return queries.windowStore(name);
    }

    /** Returns a read-only view of a session store, like {@link #store(String)}. */
    public <K, V> ReadOnlySessionStore<K, V> sessionStore(String name) {
        return queries.sessionStore(name);
    }

    /** Returns the internal side of this object, for Splashdam's own modules. The result is not part of the public API. */
    public <T> T unwrap(Class<T> type) {
        return type.cast(app);
    }
}
