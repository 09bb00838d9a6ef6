package io.splashdam.streams.engine.stores;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.stores.typed.StoreEntries;
import io.splashdam.streams.engine.stores.typed.TypedKeyValueStore;
import io.splashdam.streams.engine.stores.typed.TypedSessionStore;
import io.splashdam.streams.engine.stores.typed.TypedVersionedStore;
import io.splashdam.streams.engine.stores.typed.TypedWindowStore;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.processor.ConnectedStoreProvider;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.StoreBuilder;
import io.splashdam.streams.state.StoreSupplier;
import io.splashdam.streams.state.VersionedBytesStore;
import io.splashdam.streams.state.WindowStore;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.utils.Bytes;

/** Implements {@link StoreBuilder}. Owned by the thread that builds the topology. */
public final class BuiltInStoreBuilder<T extends StateStore> implements StoreBuilder<T> {
    private final StoreSupplier<?> supplier;
    private final StoreSerdes serdes;
    private StoreSpec spec;

    /** Creates a builder for a store with a changelog. */
    public BuiltInStoreBuilder(StoreSupplier<?> supplier, ValueLayout layout, StoreShape shape, StoreSerdes serdes) {
        this.supplier = Objects.requireNonNull(supplier, "supplier cannot be null");
        this.spec = new StoreSpec(supplier.name(), layout, true, shape)
                .withType(
                        supplier instanceof BuiltInSuppliers.BuiltIn
                                ? StoreTypes.of(supplier)
                                : new StoreTypes.Built(this));
        this.serdes = serdes;
    }

    /** Returns the stores that a supplier of processors provides. */
    public static Set<StoreBuilder<?>> storesOf(ConnectedStoreProvider provider) {
        return Objects.requireNonNullElse(provider.stores(), Set.of());
    }

    /** Returns the current specification of the store. */
    public StoreSpec spec() {
        return spec;
    }

    /** Returns the serdes of the store. */
    public StoreSerdes serdes() {
        return serdes;
    }

    @Override
    // The method of Stores that has created this builder determines both types.
    @SuppressWarnings("unchecked")
    public T build() {
        if (spec.shape().isExpiring()) {
            throw new UnsupportedOperationException("Store " + name()
                    + " has a time to live, which works in a topology only; test it with TopologyTestDriver");
        }
        if (spec.layout().hasHeaders()) {
            throw new UnsupportedOperationException(
                    "Store " + name()
                            + " has headers, which works only in a topology and with a persistent or in-memory store of the class Stores");
        }
        StoreShape.Kind kind = spec.shape().kind();
        var store = new StoreEntries.StoreDescription(
                name(),
                serdes.key(),
                serdes.value(),
                spec.layout() == ValueLayout.TIMESTAMPED && kind != StoreShape.Kind.VERSIONED,
                spec.isLogged());
        StateStore bytes = supplier.get();
        return (T)
                switch (kind) {
                    case KEY_VALUE -> TypedKeyValueStore.of((KeyValueStore<Bytes, byte[]>) bytes, store);
                    case WINDOW ->
                        TypedWindowStore.of(
                                (WindowStore<Bytes, byte[]>) bytes,
                                store,
                                spec.shape().retainsDuplicates());
                    case SESSION -> new TypedSessionStore<>((SessionStore<Bytes, byte[]>) bytes, store);
                    case VERSIONED -> new TypedVersionedStore<>(versioned(bytes), store);
                };
    }

    private static VersionedBytesStore versioned(StateStore bytes) {
        if (bytes instanceof VersionedBytesStore versioned) {
            return versioned;
        }
        throw new IllegalStateException(
                "The supplier of a versioned store has created another kind of store; return a VersionedBytesStore");
    }

    @Override
    public StoreBuilder<T> withCachingEnabled() {
        if (spec.shape().kind() == StoreShape.Kind.VERSIONED) {
            throw new IllegalStateException(
                    "Store " + spec.name() + " is versioned and cannot have a cache; leave withCachingEnabled out");
        }
        return this;
    }

    @Override
    public StoreBuilder<T> withCachingDisabled() {
        return this;
    }

    @Override
    public StoreBuilder<T> withLoggingEnabled(Map<String, String> config) {
        Objects.requireNonNull(config, "config cannot be null");
        spec = spec.withLogging(true).withChangelogConfig(config);
        return this;
    }

    @Override
    public StoreBuilder<T> withLoggingDisabled() {
        spec = spec.withLogging(false);
        return this;
    }

    @Override
    public StoreBuilder<T> withTtl(Duration ttl) {
        if (ttl.toMillis() < 1) {
            throw new IllegalArgumentException("Expected a time to live of at least 1 ms, but found " + ttl);
        }
        if (spec.shape().kind() != StoreShape.Kind.KEY_VALUE) {
            throw new IllegalArgumentException(
                    "The entries of store " + spec.name() + " end by its retention; leave withTtl out");
        }
        if (!(supplier instanceof BuiltInSuppliers.BuiltIn)) {
            throw new IllegalArgumentException("Store " + spec.name()
                    + " cannot have a time to live; use a persistent or in-memory store of the class Stores");
        }
        if (!spec.layout().hasTimestamp()) {
            throw new IllegalArgumentException("The entries of store " + spec.name()
                    + " have no timestamps to count from; make it with Stores.timestampedKeyValueStoreBuilder");
        }
        spec = new StoreSpec(
                spec.name(),
                spec.layout(),
                spec.isLogged(),
                StoreShape.expiring(ttl.toMillis()),
                spec.changelogConfig(),
                spec.type());
        return this;
    }

    @Override
    public Map<String, String> logConfig() {
        return spec.changelogConfig();
    }

    @Override
    public boolean loggingEnabled() {
        return spec.isLogged();
    }

    @Override
    public String name() {
        return spec.name();
    }
}
