package io.splashdam.streams.state;

import io.splashdam.state.StoreShape;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.stores.BuiltInStoreBuilder;
import io.splashdam.streams.engine.stores.BuiltInSuppliers;
import io.splashdam.streams.engine.stores.HeadersSuppliers;
import io.splashdam.streams.engine.stores.LruBytesStore;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.kstream.internals.Arguments;
import java.time.Duration;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Creates state stores: {@code Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("seen"), Serdes.String(),
 * Serdes.Long())}.
 *
 * <p>A persistent store is on disk. An in-memory store is on the heap, and is restored from its changelog at each
 * start. The builders also accept suppliers of the application. A null serde means the
 * application's default. A negative duration causes an {@link IllegalArgumentException}.
 */
public final class Stores {
    /** Creates an instance, which has no use. It exists because Kafka Streams has this constructor. */
    public Stores() {}

    /** Describes a key-value store on disk. */
    public static KeyValueBytesStoreSupplier persistentKeyValueStore(String name) {
        return new BuiltInSuppliers.KeyValues(name, BuiltInSuppliers.Storage.PERSISTENT);
    }

    /** Describes a key-value store on disk, whose values have timestamps. */
    public static KeyValueBytesStoreSupplier persistentTimestampedKeyValueStore(String name) {
        return new BuiltInSuppliers.KeyValues(name, BuiltInSuppliers.Storage.TIMESTAMPED);
    }

    /** Describes a key-value store on the heap. */
    public static KeyValueBytesStoreSupplier inMemoryKeyValueStore(String name) {
        return new BuiltInSuppliers.KeyValues(name, BuiltInSuppliers.Storage.IN_MEMORY);
    }

    /**
     * Describes a key-value store on the heap that evicts the least recently used entry when it has more than {@code
     * maxCacheSize}. An eviction writes a tombstone to the changelog.
     *
     * @throws IllegalArgumentException if the size is negative
     */
    public static KeyValueBytesStoreSupplier lruMap(String name, int maxCacheSize) {
        return new LruBytesStore.Description(name, maxCacheSize);
    }

    /**
     * Describes a versioned store (KIP-889), whose old versions are kept for {@code historyRetention} of stream time.
     */
    public static VersionedBytesStoreSupplier persistentVersionedKeyValueStore(String name, Duration historyRetention) {
        return new BuiltInSuppliers.Versioned(name, Arguments.ms(historyRetention, "historyRetention"), null);
    }

    /** Describes a versioned store with segments of this length. Shorter segments suit keys that change often. */
    public static VersionedBytesStoreSupplier persistentVersionedKeyValueStore(
            String name, Duration historyRetention, Duration segmentInterval) {
        Arguments.ms(segmentInterval, "segmentInterval");
        return new BuiltInSuppliers.Versioned(
                name, Arguments.ms(historyRetention, "historyRetention"), segmentInterval);
    }

    /** Describes a window store on disk. The retention must be at least the window size. */
    public static WindowBytesStoreSupplier persistentWindowStore(
            String name, Duration retention, Duration windowSize, boolean retainDuplicates) {
        return new BuiltInSuppliers.Windows(
                name,
                BuiltInSuppliers.Storage.PERSISTENT,
                Arguments.ms(retention, "retention"),
                Arguments.ms(windowSize, "windowSize"),
                retainDuplicates);
    }

    /**
     * Describes a window store on disk, whose values have timestamps. The retention must be at least the window size.
     */
    public static WindowBytesStoreSupplier persistentTimestampedWindowStore(
            String name, Duration retention, Duration windowSize, boolean retainDuplicates) {
        return new BuiltInSuppliers.Windows(
                name,
                BuiltInSuppliers.Storage.TIMESTAMPED,
                Arguments.ms(retention, "retention"),
                Arguments.ms(windowSize, "windowSize"),
                retainDuplicates);
    }

    /** Describes a window store on the heap. The retention must be at least the window size. */
    public static WindowBytesStoreSupplier inMemoryWindowStore(
            String name, Duration retention, Duration windowSize, boolean retainDuplicates) {
        return new BuiltInSuppliers.Windows(
                name,
                BuiltInSuppliers.Storage.IN_MEMORY,
                Arguments.ms(retention, "retention"),
                Arguments.ms(windowSize, "windowSize"),
                retainDuplicates);
    }

    /** Describes a session store on disk. */
    public static SessionBytesStoreSupplier persistentSessionStore(String name, Duration retention) {
        return new BuiltInSuppliers.Sessions(
                name, BuiltInSuppliers.Storage.PERSISTENT, Arguments.ms(retention, "retention"));
    }

    /** Describes a session store on the heap. */
    public static SessionBytesStoreSupplier inMemorySessionStore(String name, Duration retention) {
        return new BuiltInSuppliers.Sessions(
                name, BuiltInSuppliers.Storage.IN_MEMORY, Arguments.ms(retention, "retention"));
    }

    /** Returns the builder of a key-value store. */
    public static <K, V> StoreBuilder<KeyValueStore<K, V>> keyValueStoreBuilder(
            KeyValueBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new BuiltInStoreBuilder<>(
                supplier, ValueLayout.PLAIN, StoreShape.KEY_VALUE, new StoreSerdes(keySerde, valueSerde));
    }

    /** Returns the builder of a key-value store whose values have timestamps. */
    public static <K, V> StoreBuilder<TimestampedKeyValueStore<K, V>> timestampedKeyValueStoreBuilder(
            KeyValueBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new BuiltInStoreBuilder<>(
                supplier, ValueLayout.TIMESTAMPED, StoreShape.KEY_VALUE, new StoreSerdes(keySerde, valueSerde));
    }

    /** Returns the builder of a versioned store. */
    public static <K, V> StoreBuilder<VersionedKeyValueStore<K, V>> versionedKeyValueStoreBuilder(
            VersionedBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new BuiltInStoreBuilder<>(
                supplier,
                ValueLayout.TIMESTAMPED,
                supplier instanceof BuiltInSuppliers.Versioned builtIn
                        ? builtIn.shape()
                        : StoreShape.versioned(Objects.requireNonNull(supplier, "supplier cannot be null")
                                .historyRetentionMs()),
                new StoreSerdes(keySerde, valueSerde));
    }

    /** Returns the builder of a window store. */
    public static <K, V> StoreBuilder<WindowStore<K, V>> windowStoreBuilder(
            WindowBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier cannot be null");
        return new BuiltInStoreBuilder<>(
                supplier,
                ValueLayout.PLAIN,
                StoreShape.window(supplier.retentionPeriod(), supplier.retainDuplicates()),
                new StoreSerdes(keySerde, valueSerde, supplier.windowSize()));
    }

    /** Returns the builder of a window store whose values have timestamps. */
    public static <K, V> StoreBuilder<TimestampedWindowStore<K, V>> timestampedWindowStoreBuilder(
            WindowBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier cannot be null");
        return new BuiltInStoreBuilder<>(
                supplier,
                ValueLayout.TIMESTAMPED,
                StoreShape.window(supplier.retentionPeriod(), supplier.retainDuplicates()),
                new StoreSerdes(keySerde, valueSerde, supplier.windowSize()));
    }

    /** Returns the builder of a session store. */
    public static <K, V> StoreBuilder<SessionStore<K, V>> sessionStoreBuilder(
            SessionBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier cannot be null");
        return new BuiltInStoreBuilder<>(
                supplier,
                ValueLayout.PLAIN,
                StoreShape.session(supplier.retentionPeriod()),
                new StoreSerdes(keySerde, valueSerde));
    }

    /** Describes a key-value store on disk whose values have timestamps and headers (KIP-1271). */
    public static KeyValueBytesStoreSupplier persistentTimestampedKeyValueStoreWithHeaders(String name) {
        return HeadersSuppliers.of((BuiltInSuppliers.KeyValues) persistentTimestampedKeyValueStore(name));
    }

    /** Describes a window store on disk whose values have timestamps and headers (KIP-1271). */
    public static WindowBytesStoreSupplier persistentTimestampedWindowStoreWithHeaders(
            String name, Duration retention, Duration windowSize, boolean retainDuplicates) {
        return HeadersSuppliers.of((BuiltInSuppliers.Windows)
                persistentTimestampedWindowStore(name, retention, windowSize, retainDuplicates));
    }

    /** Describes a session store on disk whose values have headers (KIP-1271). */
    public static SessionBytesStoreSupplier persistentSessionStoreWithHeaders(String name, Duration retention) {
        return HeadersSuppliers.of((BuiltInSuppliers.Sessions) persistentSessionStore(name, retention));
    }

    /** Returns the builder of a key-value store whose values have timestamps and headers (KIP-1271). */
    public static <K, V>
            StoreBuilder<TimestampedKeyValueStoreWithHeaders<K, V>> timestampedKeyValueStoreWithHeadersBuilder(
                    KeyValueBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new BuiltInStoreBuilder<>(
                supplier, ValueLayout.TIMESTAMPED_HEADERS, StoreShape.KEY_VALUE, new StoreSerdes(keySerde, valueSerde));
    }

    /** Returns the builder of a window store whose values have timestamps and headers (KIP-1271). */
    public static <K, V> StoreBuilder<TimestampedWindowStoreWithHeaders<K, V>> timestampedWindowStoreWithHeadersBuilder(
            WindowBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier cannot be null");
        return new BuiltInStoreBuilder<>(
                supplier,
                ValueLayout.TIMESTAMPED_HEADERS,
                StoreShape.window(supplier.retentionPeriod(), supplier.retainDuplicates()),
                new StoreSerdes(keySerde, valueSerde, supplier.windowSize()));
    }

    /** Returns the builder of a session store whose values have headers (KIP-1271). */
    public static <K, V> StoreBuilder<SessionStoreWithHeaders<K, V>> sessionStoreWithHeadersBuilder(
            SessionBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier cannot be null");
        return new BuiltInStoreBuilder<>(
                supplier,
                ValueLayout.HEADERS,
                StoreShape.session(supplier.retentionPeriod()),
                new StoreSerdes(keySerde, valueSerde));
    }
}
