package io.splashdam.engine.stores;

import io.splashdam.engine.serde.Codecs;
import io.splashdam.engine.topology.StoreSerdes;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.processor.ConnectedStoreProvider;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.StoreBuilder;
import io.splashdam.streams.state.StoreSupplier;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Implements {@link StoreBuilder}. Owned by the thread that builds the topology. */
public final class BuiltInStoreBuilder<T extends StateStore> implements StoreBuilder<T> {
    private final StoreSerdes serdes;
    private StoreSpec spec;

    /** Creates a builder for a store with a changelog. */
    public BuiltInStoreBuilder(StoreSupplier<?> supplier, ValueLayout layout, StoreShape shape, StoreSerdes serdes) {
        this.spec = new StoreSpec(BuiltInSuppliers.checked(supplier).name(), layout, true, shape);
        this.serdes = serdes;
    }

    /**
     * Returns the builder as an instance of this class.
     *
     * @throws TopologyException if it has another class
     */
    public static BuiltInStoreBuilder<?> of(StoreBuilder<?> builder) {
        if (Objects.requireNonNull(builder, "storeBuilder cannot be null") instanceof BuiltInStoreBuilder<?> builtIn) {
            return builtIn;
        }
        throw new TopologyException("store " + builder.name() + " comes from "
                + builder.getClass().getName() + ", but only the builders of the class Stores are supported");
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

    /** Returns true if both builders are known to describe the same store. */
    public boolean isSame(BuiltInStoreBuilder<?> other) {
        return spec.equals(other.spec)
                && serdes.windowSizeMs() == other.serdes.windowSizeMs()
                && Codecs.isSame(serdes.key(), other.serdes.key())
                && Codecs.isSame(serdes.value(), other.serdes.value());
    }

    @Override
    public StoreBuilder<T> withCachingEnabled() {
        if (spec.shape().kind() == StoreShape.Kind.VERSIONED) {
            throw new IllegalStateException(
                    "Versioned stores do not support caching; leave withCachingEnabled out for " + spec.name());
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
