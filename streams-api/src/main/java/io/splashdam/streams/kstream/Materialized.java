package io.splashdam.streams.kstream;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.state.DslStoreSuppliers;
import io.splashdam.streams.state.KeyValueBytesStoreSupplier;
import io.splashdam.streams.state.SessionBytesStoreSupplier;
import io.splashdam.streams.state.VersionedBytesStoreSupplier;
import io.splashdam.streams.state.WindowBytesStoreSupplier;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a table is kept: the name under which it can be asked, its serdes, its changelog.
 *
 * <pre>{@code
 * words.groupByKey().count(Materialized.as("counts"));
 * }</pre>
 *
 * @param <S> the kind of store; kept for Kafka Streams' shape
 * @param changelogConfig what the changelog is to have, by Kafka's names of topic settings
 * @param shape of a store of keys; stores of windows and sessions have their own
 */
public record Materialized<K, V, S>(
        @Nullable Named named,
        @Nullable Serde<K> keySerde,
        @Nullable Serde<V> valueSerde,
        boolean isLogged,
        boolean isCached,
        @Nullable Duration retention,
        StoreShape shape,
        Map<String, String> changelogConfig) {
    public static <K, V, S> Materialized<K, V, S> as(String storeName) {
        return new Materialized<>(new Named(storeName), null, null, true, true, null, StoreShape.KEY_VALUE, Map.of());
    }

    /** In the store that is named there: {@code Materialized.as(Stores.persistentKeyValueStore("counts"))}. */
    public static <K, V, S> Materialized<K, V, S> as(KeyValueBytesStoreSupplier supplier) {
        return as(supplier.name());
    }

    /** Windows, kept that long: {@code Materialized.as(Stores.persistentWindowStore("counts", retention, size, false))}. */
    public static <K, V, S> Materialized<K, V, S> as(WindowBytesStoreSupplier supplier) {
        if (supplier.retainDuplicates()) {
            throw new IllegalArgumentException("A table has one value per window, but store " + supplier.name()
                    + " is to retain duplicates; give false for them");
        }
        return Materialized.<K, V, S>as(supplier.name()).withRetention(supplier.retention());
    }

    /** Sessions, kept that long: {@code Materialized.as(Stores.persistentSessionStore("visits", retention))}. */
    public static <K, V, S> Materialized<K, V, S> as(SessionBytesStoreSupplier supplier) {
        return Materialized.<K, V, S>as(supplier.name()).withRetention(supplier.retention());
    }

    /**
     * A table of versions (KIP-914): joins see what was valid at a record's time, and what comes late changes no result that is later:
     * {@code builder.table("prices", Materialized.as(Stores.persistentVersionedKeyValueStore("prices", Duration.ofHours(1))))}.
     */
    public static <K, V, S> Materialized<K, V, S> as(VersionedBytesStoreSupplier supplier) {
        return new Materialized<>(
                new Named(supplier.name()), null, null, true, false, null, supplier.shape(), Map.of());
    }

    public static <K, V, S> Materialized<K, V, S> with(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Materialized<>(null, keySerde, valueSerde, true, true, null, StoreShape.KEY_VALUE, Map.of());
    }

    public Materialized<K, V, S> withKeySerde(Serde<K> serde) {
        return new Materialized<>(named, serde, valueSerde, isLogged, isCached, retention, shape, changelogConfig);
    }

    public Materialized<K, V, S> withValueSerde(Serde<V> serde) {
        return new Materialized<>(named, keySerde, serde, isLogged, isCached, retention, shape, changelogConfig);
    }

    /** Without a changelog the table begins empty where its files are gone or older than the committed offsets. */
    public Materialized<K, V, S> withLoggingDisabled() {
        return new Materialized<>(named, keySerde, valueSerde, false, isCached, retention, shape, changelogConfig);
    }

    /** @param config what the changelog is to have, by Kafka's names of topic settings: {@code Map.of("segment.bytes", "16777216")} */
    public Materialized<K, V, S> withLoggingEnabled(Map<String, String> config) {
        return new Materialized<>(named, keySerde, valueSerde, true, isCached, retention, shape, Map.copyOf(config));
    }

    /** Kept for Kafka Streams' shape: all stores rest where the application's settings say. */
    public static <K, V, S> Materialized<K, V, S> as(DslStoreSuppliers storeSuppliers) {
        return with(null, null);
    }

    /** Kept for Kafka Streams' shape: all stores rest where the application's settings say. */
    public Materialized<K, V, S> withStoreType(DslStoreSuppliers storeSuppliers) {
        return this;
    }

    /** The store's spec with what its changelog is to have. */
    public StoreSpec logged(StoreSpec spec) {
        return spec.withLogging(isLogged).withChangelogConfig(isLogged ? changelogConfig : Map.of());
    }

    /** Hands on every update, not only the last per key and commit. */
    public Materialized<K, V, S> withCachingDisabled() {
        return new Materialized<>(named, keySerde, valueSerde, isLogged, false, retention, shape, changelogConfig);
    }

    public Materialized<K, V, S> withCachingEnabled() {
        return new Materialized<>(named, keySerde, valueSerde, isLogged, true, retention, shape, changelogConfig);
    }

    /** How long a window or session is kept behind stream time; at least as long as it may change. */
    public Materialized<K, V, S> withRetention(Duration retention) {
        return new Materialized<>(named, keySerde, valueSerde, isLogged, isCached, retention, shape, changelogConfig);
    }

    /**
     * Ends rows that have not been updated for {@code ttl}, by event time: they are deleted, and whatever is behind the table hears of it as
     * of any deletion: {@code builder.table("sessions", Materialized.with(Serdes.String(), session).withTtl(Duration.ofHours(1)))}. Time goes
     * on with the records that come to the table or are joined with it, or by the watermarks of its task.
     *
     * @throws TopologyException for a store of versions, which has a history retention; windows have {@link #withRetention}
     */
    public Materialized<K, V, S> withTtl(Duration ttl) {
        if (ttl.toMillis() < 1) {
            throw new IllegalArgumentException("Expected a time to live of at least 1 ms, but found " + ttl);
        }
        if (shape.kind() == StoreShape.Kind.VERSIONED) {
            throw new TopologyException("store " + (named == null ? "" : named.name())
                    + " keeps versions, which end by its history retention; leave withTtl out, or take another store");
        }
        return new Materialized<>(
                named,
                keySerde,
                valueSerde,
                isLogged,
                isCached,
                retention,
                StoreShape.expiring(ttl.toMillis()),
                changelogConfig);
    }

    /** @throws TopologyException when rows are to have a time to live, with what to do instead */
    public Materialized<K, V, S> withoutTtl(String table, String remedy) {
        if (shape.isExpiring()) {
            throw new TopologyException(table + " cannot have a time to live; " + remedy);
        }
        return this;
    }

    /** What {@link #withRetention} asked for, or {@code neededMs}. */
    public long retentionMs(long neededMs, String store, String needs) {
        withoutTtl("the table of windows " + store, "use withRetention: windows end by their own time");
        if (retention == null) {
            return neededMs;
        }
        if (retention.toMillis() < neededMs) {
            throw new IllegalArgumentException("The retention period of the window store " + store
                    + " must be no smaller than " + needs + ". Got retention=[" + retention.toMillis()
                    + "], needed=[" + neededMs + "]");
        }
        return retention.toMillis();
    }
}
