package io.splashdam.streams.engine.query;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.AppThreads;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.stores.ProvidedKeyValues;
import io.splashdam.streams.engine.stores.ProvidedSessions;
import io.splashdam.streams.engine.stores.ProvidedStores;
import io.splashdam.streams.engine.stores.ProvidedWindows;
import io.splashdam.streams.engine.stores.QuerySettings;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.topology.RecordHolder;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.kstream.internals.WindowSize;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import java.util.function.Function;

/** Finds the stores of an instance by their names, and gives them the codecs of the app.topology(). Thread-safe. */
public final class AppQueries {
    private final Lifecycle app;
    private final AppSettings config;

    public AppQueries(Lifecycle app) {
        this.app = app;
        this.config = app.context().settings();
    }

    /** Implements {@link KafkaStreams#store(String)}. */
    public <K, V> ReadOnlyKeyValueStore<K, V> store(String name) {
        return new ProvidedKeyValues<>(partitions(name, StoreShape.Kind.KEY_VALUE));
    }

    /** Returns a read-only view of a window store, like {@link #store}. */
    public <K, V> ReadOnlyWindowStore<K, V> windowStore(String name) {
        return new ProvidedWindows<>(partitions(name, StoreShape.Kind.WINDOW));
    }

    /** Returns a read-only view of a session store, like {@link #store}. */
    public <K, V> ReadOnlySessionStore<K, V> sessionStore(String name) {
        return new ProvidedSessions<>(partitions(name, StoreShape.Kind.SESSION));
    }

    private ProvidedStores partitions(String name, StoreShape.Kind kind) {
        AskedStore store = asked(name);
        StoreSpec spec = app.topology().storeSpec(name).orElseThrow();
        if (spec.shape().kind() != kind) {
            throw new IllegalArgumentException("Expected store " + name + " to have the kind " + kind + ", but it has "
                    + spec.shape().kind() + "; use store, windowStore or sessionStore according to its kind");
        }
        return store.partitions(new Peers(config), spec);
    }

    /** Returns a store of any kind with its codecs, like {@link #store}. */
    public AskedStore asked(String name) {
        WindowSize windowSize = app.topology().storeSerdes(name).windowSize();
        return new AskedStore(
                name,
                owner(name),
                keyCodec(name),
                valueCodec(name),
                app.topology().storeSerdes(name).value() instanceof RecordHolder holder
                        ? valueCodec(holder.storeOfRecords())
                        : null,
                windowSize,
                QuerySettings.defaultLevel(config.given()));
    }

    /**
     * Returns the object that runs queries on a store.
     *
     * @throws IllegalArgumentException if there is no such store
     */
    private StoreOwner owner(String name) {
        AppThreads threads = app.started();
        TaskPlan ready = threads.planned();
        SharedStore shared = threads.globalStore(name);
        if (shared != null) {
            return new GlobalStoreOwner(shared);
        }
        for (SubTopology subTopology : threads.topology().subTopologies()) {
            if (subTopology.stores().stream().anyMatch(store -> store.name().equals(name))) {
                return new TaskStoreOwner(
                        threads,
                        app.server(),
                        name,
                        subTopology.id(),
                        ready.partitions().getOrDefault(subTopology.id(), 0));
            }
        }
        throw new IllegalArgumentException("There is no store " + name);
    }

    private Codec<?> keyCodec(String store) {
        return Codecs.forStore(
                config.serdes().key(store, app.topology().storeSerdes(store).key()),
                app.topology().storeTopic(config.applicationId(), store));
    }

    private Codec<?> valueCodec(String store) {
        return Codecs.forStoreValues(
                config.serdes().value(store, app.topology().storeSerdes(store).value()),
                app.topology().storeTopic(config.applicationId(), store),
                app.topology().hasHeaders(store));
    }

    /** Returns the queries of Kafka Streams on a store. */
    public StoreQueries of(String store) {
        return new StoreQueries(app.started(), store, keyCodec(store), valueCodec(store), config.given());
    }

    /** Returns the users who may query the stores of an application over HTTP. */
    public static HttpUsers readers(AppSettings config, LogClient log) {
        return config.isOn("state.server.login.required") ? log.readersOf(config.applicationId()) : HttpUsers.EVERYONE;
    }

    /** Runs queries on a global store, which has one partition and can be read by any thread. */
    private record GlobalStoreOwner(SharedStore store) implements StoreOwner {
        @Override
        public int partitions() {
            return 1;
        }

        @Override
        public <R> R ask(int partition, Function<RawStore, R> query) {
            return store.read(query);
        }
    }
}
