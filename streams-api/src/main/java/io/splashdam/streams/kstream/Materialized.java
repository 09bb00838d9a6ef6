package io.splashdam.streams.kstream;

import io.splashdam.state.StoreShape;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.internals.Arguments;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.BuiltInDslStoreSuppliers;
import io.splashdam.streams.state.DslKeyValueParams;
import io.splashdam.streams.state.DslSessionParams;
import io.splashdam.streams.state.DslStoreSuppliers;
import io.splashdam.streams.state.DslWindowParams;
import io.splashdam.streams.state.KeyValueBytesStoreSupplier;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.SessionBytesStoreSupplier;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.StoreSupplier;
import io.splashdam.streams.state.VersionedBytesStoreSupplier;
import io.splashdam.streams.state.WindowBytesStoreSupplier;
import io.splashdam.streams.state.WindowStore;
import io.splashdam.streams.state.internals.VersionedLayout;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Specifies the store of a table: {@code words.groupByKey().count(Materialized.as("counts"))}.
 *
 * <p>Not thread-safe. The methods that begin with {@code with} change this object and return it. A null serde means
 * the serde of the upstream operator, or else the application's default.
 *
 * <p>Each start compares the stores with their earlier definitions, as {@code docs/guides/changes.md#keeping-the-state}
 * describes. An unnamed store gets its earlier data if only one had the same method, inputs, windows and serdes. An
 * application without permission for the topic of the definitions starts with a warning, unless it repartitions with
 * {@code exchange=packed}. The check has these limits:
 *
 * <ul>
 *   <li>It does not see what functions calculate, including partitioners and timestamp extractors.
 *   <li>It misses changes of keys with your own mapper, of enums with {@code @JsonValue}, and of the subclasses of a
 *       key of {@code JsonSerde}. With {@code withTypes}, it misses changed fields in the keys of stores without a
 *       changelog.
 *   <li>It does not check the forms of keys in {@code delay}, {@code retry}, {@code mapAsync}, {@code deduplicate},
 *       global tables, or tables whose input is their changelog.
 *   <li>{@code plan} reads no values, so it misses some that a serde cannot read, such as an aggregate of
 *       {@code withTypes} that changes from {@code Integer} to {@code Long}. The application stops at such a value, and
 *       no handler can skip it. If the value is a bad row from a table's input, recalculate with
 *       {@code deserialization.exception.handler=continue}.
 *   <li>{@code plan} also misses a changed retention of a store without a changelog, which stops the application.
 * </ul>
 *
 * <p>While a new store of a table is filled, the instance is {@code REBALANCING}. Existing stores and outputs get no
 * row twice. All operators behind a new aggregation or foreign-key join get its results. Behind other new stores, the
 * existing rows only go to output topics that have never had a record. Aggregations of streams and of final results are
 * not filled. Neither are other stores of windows, {@code toTable} behind another operator, and {@code transformValues}
 * with stores of its own.
 *
 * <p>A refused change can be confirmed with {@code state.changes.allow}, whose value is {@code NAME}, {@code NAME@HASH} or
 * {@code NAME@input}. A confirmation recalculates nothing, and has these effects:
 *
 * <ul>
 *   <li>A new store for a stream that has been read starts empty, and so does a store whose changelog was deleted.
 *   <li>A removed unnamed store, {@code suppress}, or repartition topic with unread records gives up its data. An aggregate behind the
 *       {@code suppress} needs a new name, or it miscounts.
 *   <li>A store without a changelog gives up its data if it gets a changelog, or moves to another sub-topology.
 *   <li>If {@code topology.optimization} is switched on, the table is rebuilt, without the rows that its input has deleted.
 *   <li>With another class of a serde, a longer grace period, another session gap or another join window, the data stays. Expired
 *       windows that open again start empty.
 *   <li>If a join of tables becomes inner, left or outer, old rows stay until they are updated.
 *   <li>If the fields or the form of a key change, the entries whose keys get other bytes are lost.
 *   <li>A renamed field of a value loses its values. Keep them with {@code @JsonAlias("old")}, or keep the name in a schema.
 * </ul>
 *
 * <p>These changes need a further step before you confirm them:
 *
 * <ul>
 *   <li>End the input if you remove {@code onWindowClose}, add final results to sessions, change from {@code untilTimeLimit} to
 *       {@code untilWindowCloses}, or add {@code untilWindowCloses} before a {@code groupBy}.
 *   <li>Give the aggregate of a table a new name if you change the kind of a join, or add {@code onWindowClose}, before its
 *       {@code groupBy}. Otherwise it miscounts.
 *   <li>If stored values would be unreadable, as after narrowing a field or renaming a class of {@code withTypes}, confirm only if no
 *       such value is left.
 *   <li>Confirm a change of a repartitioning, its partitioner or its key serde only if each key stays in its partition. A new
 *       {@code map} before {@code groupByKey} is such a change, but {@code mapValues} is not.
 *   <li>For another {@code exchange}, drain and stop the application, as docs/operating/scaling.md#changing-the-exchange describes. If
 *       windows behind a repartitioning would lose their order, keep {@code exchange=local}.
 * </ul>
 *
 * <p>{@code state.changes=warn} logs the differences and starts, unless the number of tasks has changed. The definitions of the stores
 * are in the topic {@code APPLICATION_ID-store-definitions}. If they are missing, as after a takeover from Kafka Streams, only the
 * names are checked.
 *
 * <p>The check does not notice if two unnamed counts of one topic change places.
 *
 * <p>The start is refused if a stored key has a {@code BigDecimal} with trailing zeros. If the keys of a table's input have such
 * zeros, leave {@code reuse.ktable.source.topics} out of {@code topology.optimization}.
 *
 * <p>A new store is filled from its table for {@code count}, {@code reduce}, {@code aggregate}, a materialized {@code filter} or
 * {@code mapValues}, and joins of tables.
 *
 * <p>No confirmation is possible for another kind of store, other windows of an aggregation, another schema of keys, or another
 * standard serde, as from {@code Long} to {@code Double}.
 *
 * @param <S> the type of the store; it is only checked by the compiler
 */
public class Materialized<K, V, S extends StateStore> {
    protected @Nullable StoreSupplier<S> storeSupplier;
    protected @Nullable String storeName;
    protected @Nullable Serde<V> valueSerde;
    protected @Nullable Serde<K> keySerde;
    protected boolean loggingEnabled = true;
    protected boolean cachingEnabled = true;
    protected Map<String, String> topicConfig = Map.of();
    protected @Nullable Duration retention;
    protected @Nullable DslStoreSuppliers dslStoreSuppliers;
    private StoreShape shape = StoreShape.KEY_VALUE;

    /** The built-in types of stores. */
    public enum StoreType implements DslStoreSuppliers {
        /** Stores on disk. */
        ROCKS_DB,
        /** Stores on the heap. */
        IN_MEMORY;

        @Override
        public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
            return suppliers().keyValueStore(params);
        }

        @Override
        public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
            return suppliers().windowStore(params);
        }

        @Override
        public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
            return suppliers().sessionStore(params);
        }

        private DslStoreSuppliers suppliers() {
            return this == ROCKS_DB ? BuiltInDslStoreSuppliers.ROCKS_DB : BuiltInDslStoreSuppliers.IN_MEMORY;
        }
    }

    private Materialized() {}

    /** Creates a copy. */
    protected Materialized(Materialized<K, V, S> other) {
        storeSupplier = other.storeSupplier;
        storeName = other.storeName;
        valueSerde = other.valueSerde;
        keySerde = other.keySerde;
        loggingEnabled = other.loggingEnabled;
        cachingEnabled = other.cachingEnabled;
        topicConfig = other.topicConfig;
        retention = other.retention;
        dslStoreSuppliers = other.dslStoreSuppliers;
        shape = other.shape;
    }

    /**
     * Specifies the name under which the store can be queried.
     *
     * @throws TopologyException if the name is not valid for a topic
     */
    public static <K, V, S extends StateStore> Materialized<K, V, S> as(String storeName) {
        Materialized<K, V, S> created = new Materialized<>();
        created.storeName = Named.as(storeName).name();
        return created;
    }

    /**
     * Specifies the name and the serdes, without the type arguments that {@code as(name).withKeySerde(…)} requires.
     * Kafka Streams does not have this method.
     *
     * @throws TopologyException if the name is not valid for a topic
     */
    public static <K, V, S extends StateStore> Materialized<K, V, S> as(
            String storeName, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return Materialized.<K, V, S>as(storeName).withKeySerde(keySerde).withValueSerde(valueSerde);
    }

    /**
     * Specifies a key-value store. With a versioned store, joins see the value that was valid at
     * the timestamp of a record (KIP-914).
     */
    public static <K, V> Materialized<K, V, KeyValueStore<Bytes, byte[]>> as(KeyValueBytesStoreSupplier supplier) {
        Materialized<K, V, KeyValueStore<Bytes, byte[]>> created = of(supplier);
        if (supplier instanceof VersionedLayout versioned) {
            created.shape = versioned.shape();
        } else if (supplier instanceof VersionedBytesStoreSupplier) {
            throw new TopologyException("the versioned store " + supplier.name() + " comes from "
                    + supplier.getClass().getName()
                    + ", which only processors can use; use Stores.persistentVersionedKeyValueStore for a table");
        }
        return created;
    }

    /**
     * Specifies a window store.
     *
     * @throws IllegalArgumentException if it retains duplicates
     */
    public static <K, V> Materialized<K, V, WindowStore<Bytes, byte[]>> as(WindowBytesStoreSupplier supplier) {
        Materialized<K, V, WindowStore<Bytes, byte[]>> created = of(supplier);
        if (supplier.retainDuplicates()) {
            throw new IllegalArgumentException("A table has one value per window, but store " + supplier.name()
                    + " is to retain duplicates; give false for them");
        }
        return created.withRetention(Duration.ofMillis(supplier.retentionPeriod()));
    }

    /** Specifies a session store. */
    public static <K, V> Materialized<K, V, SessionStore<Bytes, byte[]>> as(SessionBytesStoreSupplier supplier) {
        Materialized<K, V, SessionStore<Bytes, byte[]>> created = of(supplier);
        return created.withRetention(Duration.ofMillis(supplier.retentionPeriod()));
    }

    /** Specifies the type of the store. */
    public static <K, V, S extends StateStore> Materialized<K, V, S> as(DslStoreSuppliers storeSuppliers) {
        return new Materialized<K, V, S>().withStoreType(storeSuppliers);
    }

    private static <K, V, S extends StateStore> Materialized<K, V, S> of(StoreSupplier<S> supplier) {
        Materialized<K, V, S> created =
                as(Objects.requireNonNull(supplier, "supplier cannot be null").name());
        created.storeSupplier = supplier;
        return created;
    }

    /** Specifies the serdes. */
    public static <K, V, S extends StateStore> Materialized<K, V, S> with(
            @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Materialized<K, V, S>().withKeySerde(keySerde).withValueSerde(valueSerde);
    }

    /** Sets the serde of the keys. */
    public Materialized<K, V, S> withKeySerde(@Nullable Serde<K> keySerde) {
        this.keySerde = keySerde;
        return this;
    }

    /** Sets the serde of the values. */
    public Materialized<K, V, S> withValueSerde(@Nullable Serde<V> valueSerde) {
        this.valueSerde = valueSerde;
        return this;
    }

    /** Gives the store a changelog with these topic settings. A store has a changelog by default. */
    public Materialized<K, V, S> withLoggingEnabled(Map<String, String> config) {
        loggingEnabled = true;
        topicConfig = Map.copyOf(config);
        return this;
    }

    /** Disables the changelog. The table is empty if its files are lost or older than the committed offsets. */
    public Materialized<K, V, S> withLoggingDisabled() {
        loggingEnabled = false;
        topicConfig = Map.of();
        return this;
    }

    /** Forwards only the last update of each key per commit, unless a later operator can observe each update. This is the default. */
    public Materialized<K, V, S> withCachingEnabled() {
        cachingEnabled = true;
        return this;
    }

    /** Forwards every update. */
    public Materialized<K, V, S> withCachingDisabled() {
        cachingEnabled = false;
        return this;
    }

    /**
     * Sets how long windows or sessions are kept, in stream time. It must be at least their size plus the grace
     * period. A store with a cache keeps them longer, until it has grown by the size of its cache.
     *
     * @throws IllegalArgumentException if the retention is negative
     */
    public Materialized<K, V, S> withRetention(Duration retention) {
        if (Arguments.ms(retention, "retention") < 0) {
            throw new IllegalArgumentException("Expected a retention of at least 0, but found " + retention);
        }
        this.retention = retention;
        return this;
    }

    /**
     * Sets the type of the store, instead of the one that {@code dsl.store.suppliers.class} specifies.
     *
     * @throws IllegalArgumentException if this object has a supplier
     */
    public Materialized<K, V, S> withStoreType(DslStoreSuppliers storeSuppliers) {
        Objects.requireNonNull(storeSuppliers, "storeSuppliers cannot be null");
        if (storeSupplier != null) {
            throw new IllegalArgumentException(
                    "The supplier of store " + storeSupplier.name() + " determines its type; leave withStoreType out");
        }
        dslStoreSuppliers = storeSuppliers;
        return this;
    }

    /**
     * Deletes rows that have not been updated for {@code ttl} of event time, and forwards the deletions. Event time
     * advances with the records that update or join the table, or with the watermarks of its task. Kafka Streams does
     * not have this method.
     *
     * <p>An expired row is deleted before the next record of its key is processed, or else with one of the next commits. With
     * {@code thenByWallClock()}, rows also expire while the input is idle. A second store, {@code <store>-expiry}, indexes the rows.
     *
     * <p>Windows, versioned stores, global tables and aggregations of a grouped table have no time to live. For windows, use
     * {@code withRetention}. A processor can use {@code Stores.timestampedKeyValueStoreBuilder(…).withTtl(duration)}, which forwards
     * no deletions.
     *
     * @throws IllegalArgumentException if the time is less than 1 ms
     * @throws TopologyException if the store is versioned
     */
    public Materialized<K, V, S> withTtl(Duration ttl) {
        if (ttl.toMillis() < 1) {
            throw new IllegalArgumentException("Expected a time to live of at least 1 ms, but found " + ttl);
        }
        if (shape.kind() == StoreShape.Kind.VERSIONED) {
            throw new TopologyException("store " + storeName
                    + " keeps versions, which end by its history retention; leave withTtl out, or take another store");
        }
        shape = StoreShape.expiring(ttl.toMillis());
        return this;
    }

    /** Returns the name of the store, or null if it is generated. */
    public @Nullable Named named() {
        return storeName == null ? null : Named.as(storeName);
    }

    /** Returns the serde of the keys, or null. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** Returns the serde of the values, or null. */
    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    /** Returns true if the store has a changelog. */
    public boolean isLogged() {
        return loggingEnabled;
    }

    /**
     * Returns true if only the last update of each key per commit is forwarded. Versioned stores forward every
     * update.
     */
    public boolean isCached() {
        return cachingEnabled && shape.kind() != StoreShape.Kind.VERSIONED;
    }

    /** Returns the topic settings of the changelog. */
    public Map<String, String> changelogConfig() {
        return topicConfig;
    }

    /** Returns the retention of windows or sessions, or null for the minimum. */
    public @Nullable Duration retention() {
        return retention;
    }

    /** Returns the supplier of the store, or null. */
    public @Nullable StoreSupplier<S> storeSupplier() {
        return storeSupplier;
    }

    /** Returns the type of the store, or null for the application's default. */
    public @Nullable DslStoreSuppliers storeType() {
        return dslStoreSuppliers;
    }

    /** Returns the internal side of this object, for Splashdam's own modules. The result is not part of the public API. */
    public <T> T unwrap(Class<T> type) {
        return type.cast(shape);
    }
}
