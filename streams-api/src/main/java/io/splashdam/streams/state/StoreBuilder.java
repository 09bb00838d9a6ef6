package io.splashdam.streams.state;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.processor.StateStore;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A store, as a topology is to have it; made by {@link Stores}. Immutable.
 *
 * @param <S> the view that processors get of it
 * @param keySerde null: the application's default
 * @param windowSizeMs of a store of windows
 */
public record StoreBuilder<S extends StateStore>(
        StoreSpec spec,
        @Nullable Serde<?> keySerde,
        @Nullable Serde<?> valueSerde,
        long windowSizeMs) {
    public StoreBuilder(StoreSpec spec, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        this(spec, keySerde, valueSerde, 0);
    }

    public String name() {
        return spec.name();
    }

    /** Without a changelog the store begins empty where its files are gone or older than the committed offsets. */
    public StoreBuilder<S> withLoggingDisabled() {
        return new StoreBuilder<>(spec.withLogging(false), keySerde, valueSerde, windowSizeMs);
    }

    /** @param config of the changelog, by Kafka's names of topic settings */
    public StoreBuilder<S> withLoggingEnabled(Map<String, String> config) {
        return new StoreBuilder<>(
                spec.withLogging(true).withChangelogConfig(config), keySerde, valueSerde, windowSizeMs);
    }

    public boolean loggingEnabled() {
        return spec.isLogged();
    }

    public Map<String, String> logConfig() {
        return spec.changelogConfig();
    }

    /**
     * Ends entries that have not been put for {@code ttl}, by their timestamps and event time: the processor finds them no more, and they
     * leave the store with the next commit: {@code Stores.timestampedKeyValueStoreBuilder(…).withTtl(Duration.ofHours(1))}.
     *
     * @throws IllegalArgumentException for a store whose entries have no timestamps, or end by a retention
     */
    public StoreBuilder<S> withTtl(Duration ttl) {
        if (ttl.toMillis() < 1) {
            throw new IllegalArgumentException("Expected a time to live of at least 1 ms, but found " + ttl);
        }
        if (spec.shape().kind() != StoreShape.Kind.KEY_VALUE) {
            throw new IllegalArgumentException(
                    "The entries of store " + spec.name() + " end by its retention; leave withTtl out");
        }
        if (spec.layout() != ValueLayout.TIMESTAMPED) {
            throw new IllegalArgumentException("The entries of store " + spec.name()
                    + " have no timestamps to count from; make it with Stores.timestampedKeyValueStoreBuilder");
        }
        return new StoreBuilder<>(
                new StoreSpec(
                        spec.name(),
                        spec.layout(),
                        spec.isLogged(),
                        StoreShape.expiring(ttl.toMillis()),
                        spec.changelogConfig()),
                keySerde,
                valueSerde,
                windowSizeMs);
    }

    /** Writes lie on the heap until the commit anyway; refused for versioned stores, as in Kafka Streams. */
    public StoreBuilder<S> withCachingEnabled() {
        if (spec.shape().kind() == StoreShape.Kind.VERSIONED) {
            throw new IllegalStateException(
                    "Versioned stores do not support caching; leave withCachingEnabled out for " + spec.name());
        }
        return this;
    }

    /** Writes lie on the heap until the commit anyway. */
    public StoreBuilder<S> withCachingDisabled() {
        return this;
    }
}
