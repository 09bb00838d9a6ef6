package io.splashdam.streams;

import io.splashdam.engine.app.Instances;
import io.splashdam.engine.app.StoreQueries;
import io.splashdam.engine.kafka.KafkaCluster;
import io.splashdam.engine.task.PartitionHash;
import io.splashdam.engine.topology.ProcessorTopology;
import io.splashdam.engine.topology.SubTopology;
import io.splashdam.state.serde.Serializer;
import io.splashdam.streams.errors.InvalidStateStoreException;
import io.splashdam.streams.errors.StreamsNotStartedException;
import io.splashdam.streams.errors.StreamsRebalancingException;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler;
import io.splashdam.streams.processor.StateRestoreListener;
import io.splashdam.streams.processor.StreamPartitioner;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/**
 * An application on a cluster that speaks Kafka's protocol, under the name and with the properties that programs for Kafka Streams have:
 * {@code new KafkaStreams(topology, properties)}. What it does is {@link StreamsApp}'s; needs Kafka's clients on the class path.
 *
 * <p>Any thread.
 */
public final class KafkaStreams implements AutoCloseable {
    private static final Duration FOREVER = Duration.ofDays(1);

    private final StreamsApp app;

    /** What an application is doing, with Kafka Streams' questions; {@link io.splashdam.streams.State} says the same. */
    public enum State {
        CREATED,
        REBALANCING,
        RUNNING,
        PENDING_SHUTDOWN,
        NOT_RUNNING,
        ERROR;

        static State of(io.splashdam.streams.State state) {
            return valueOf(state.name());
        }

        public boolean hasNotStarted() {
            return this == CREATED;
        }

        public boolean isRunningOrRebalancing() {
            return this == RUNNING || this == REBALANCING;
        }

        public boolean isShuttingDown() {
            return this == PENDING_SHUTDOWN;
        }

        public boolean hasCompletedShutdown() {
            return this == NOT_RUNNING || this == ERROR;
        }

        public boolean hasStartedOrFinishedShuttingDown() {
            return isShuttingDown() || hasCompletedShutdown();
        }
    }

    /** Hears changes of the state, on the thread that makes them. */
    @FunctionalInterface
    public interface StateListener {
        void onChange(State newState, State oldState);
    }

    /**
     * @param properties {@code bootstrap.servers}, settings of the application ({@link AppConfig}), and of Kafka's clients
     * @throws IllegalArgumentException for a setting that is missing, wrong or unknown
     */
    public KafkaStreams(ProcessorTopology topology, Properties properties) {
        this(topology, AppConfig.parse(properties));
    }

    /** The same with settings that have been read already. */
    public KafkaStreams(ProcessorTopology topology, AppConfig config) {
        Map<String, Object> clients = new HashMap<>(config.given());
        clients.keySet().removeIf(key -> !KafkaCluster.isSetting(key));
        Object bootstrap = clients.remove(AppConfig.BOOTSTRAP_SERVERS_CONFIG);
        if (bootstrap == null) {
            throw new IllegalArgumentException("bootstrap.servers is missing: expected host:port of a broker");
        }
        app = new StreamsApp(topology, config, KafkaCluster.at(bootstrap.toString(), clients));
    }

    /** See {@link StreamsApp#start}. */
    public void start() {
        app.start();
    }

    /** Before {@link #start}. */
    public void setStateListener(StateListener listener) {
        app.setStateListener((newState, oldState) -> listener.onChange(State.of(newState), State.of(oldState)));
    }

    /** Before {@link #start}. */
    public void setGlobalStateRestoreListener(StateRestoreListener listener) {
        app.setGlobalStateRestoreListener(listener);
    }

    /** Before {@link #start}; see {@link StreamsApp#setUncaughtExceptionHandler}. */
    public void setUncaughtExceptionHandler(StreamsUncaughtExceptionHandler handler) {
        app.setUncaughtExceptionHandler(handler);
    }

    /** See {@link StreamsApp#pause}. */
    public void pause() {
        app.pause();
    }

    /** See {@link StreamsApp#resume}. */
    public void resume() {
        app.resume();
    }

    public boolean isPaused() {
        return app.isPaused();
    }

    public State state() {
        return State.of(app.state());
    }

    /** See {@link StreamsApp#store}. */
    public <K, V> ReadOnlyKeyValueStore<K, V> store(String name) {
        return app.store(name);
    }

    /**
     * A store, to be asked for what this instance has of it: {@code streams.store(fromNameAndType("counts", QueryableStoreTypes.keyValueStore()))}.
     *
     * @throws InvalidStateStoreException while stores are being restored ({@link StreamsRebalancingException}: ask again), before the start, and
     *     when there is no such store
     */
    public <T> T store(StoreQueryParameters<T> storeQueryParameters) {
        State now = expectStarted();
        if (now == State.REBALANCING) {
            throw new StreamsRebalancingException("Store " + storeQueryParameters.storeName()
                    + " cannot be asked while stores are restored or change hands; ask again");
        }
        return StoreQueries.view(app, storeQueryParameters);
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

    /** The instances of the application that say where they can be asked ({@code application.server}), and what they have. */
    public Collection<StreamsMetadata> metadataForAllStreamsClients() {
        expectStarted();
        return app.running().instances().all();
    }

    /** Those that run a part of the store. */
    public Collection<StreamsMetadata> streamsMetadataForStore(String storeName) {
        expectStarted();
        return app.running().instances().having(storeName);
    }

    /** Who has a key, which may be another instance; {@link KeyQueryMetadata#NOT_AVAILABLE} when there is no such store. */
    public <K> KeyQueryMetadata queryMetadataForKey(String storeName, K key, Serializer<K> keySerializer) {
        byte[] bytes = keySerializer.serialize("", key);
        return metadataForKey(storeName, count -> PartitionHash.partition(bytes, 0, bytes.length, count));
    }

    /** The same for a store whose records a partitioner has dealt out. */
    public <K> KeyQueryMetadata queryMetadataForKey(
            String storeName, K key, StreamPartitioner<? super K, ?> partitioner) {
        return metadataForKey(
                storeName,
                count -> partitioner
                        .partitions("", key, null, count)
                        .flatMap(chosen -> chosen.stream().findFirst())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "The partitioner chooses no partition for the key " + key + " of store " + storeName)));
    }

    private KeyQueryMetadata metadataForKey(String store, IntUnaryOperator partition) {
        expectStarted();
        Instances instances = app.running().instances();
        SubTopology part = instances.partOf(store);
        return part == null
                ? KeyQueryMetadata.NOT_AVAILABLE
                : instances.of(new TaskId(part.id(), partition.applyAsInt(instances.partitions(part))));
    }

    /** What the threads of this instance have, and how far they are. */
    public Set<ThreadMetadata> metadataForLocalThreads() {
        expectStarted();
        return app.running().threadMetadata();
    }

    /** By store and partition: how far the stores of this instance are behind their changelogs, standbys and those being restored too. */
    public Map<String, Map<Integer, LagInfo>> allLocalStorePartitionLags() {
        expectStarted();
        return app.running().lags();
    }

    /** See {@link StreamsApp#addStreamThread}. */
    public Optional<String> addStreamThread() {
        return app.addStreamThread();
    }

    /** See {@link StreamsApp#removeStreamThread}. Not from a stream thread. */
    public Optional<String> removeStreamThread() {
        return removeStreamThread(FOREVER);
    }

    /** As {@link #removeStreamThread()}; waits no longer than that. */
    public Optional<String> removeStreamThread(Duration timeout) {
        try {
            return app.removeStreamThread(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** See {@link StreamsApp#cleanUp}. */
    public void cleanUp() {
        app.cleanUp();
    }

    /** See {@link StreamsApp#close()}. */
    @Override
    public void close() {
        app.close();
    }

    /** See {@link StreamsApp#close(Duration)}. */
    public boolean close(Duration timeout) {
        return app.close(timeout);
    }

    /** As {@link #close(Duration)}; for a restart, the instance's tasks may wait for it. */
    public boolean close(CloseOptions options) {
        return app.close(options);
    }

    /** The application itself, with everything that it can do. */
    public StreamsApp app() {
        return app;
    }
}
