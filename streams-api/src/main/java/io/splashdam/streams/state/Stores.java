package io.splashdam.streams.state;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.processor.StateStore;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Makes stores for processors.
 *
 * <pre>{@code
 * builder.addStateStore(Stores.keyValueStoreBuilder(
 *         Stores.persistentKeyValueStore("seen"), Serdes.String(), Serdes.Long()));
 * }</pre>
 *
 * Where stores rest, on disk or in memory, is one setting of the application ({@code default.dsl.store}); both words are accepted.
 */
public final class Stores {
    private Stores() {}

    public static KeyValueBytesStoreSupplier persistentKeyValueStore(String name) {
        return new KeyValueBytesStoreSupplier(name, ValueLayout.PLAIN);
    }

    public static KeyValueBytesStoreSupplier inMemoryKeyValueStore(String name) {
        return new KeyValueBytesStoreSupplier(name, ValueLayout.PLAIN);
    }

    public static KeyValueBytesStoreSupplier persistentTimestampedKeyValueStore(String name) {
        return new KeyValueBytesStoreSupplier(name, ValueLayout.TIMESTAMPED);
    }

    public static <K, V> StoreBuilder<KeyValueStore<K, V>> keyValueStoreBuilder(
            KeyValueBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new StoreBuilder<>(new StoreSpec(supplier.name(), ValueLayout.PLAIN, true), keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<TimestampedKeyValueStore<K, V>> timestampedKeyValueStoreBuilder(
            KeyValueBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new StoreBuilder<>(new StoreSpec(supplier.name(), ValueLayout.TIMESTAMPED, true), keySerde, valueSerde);
    }

    /** A store of versions (KIP-889): {@code Stores.persistentVersionedKeyValueStore("prices", Duration.ofHours(1))}. */
    public static VersionedBytesStoreSupplier persistentVersionedKeyValueStore(String name, Duration historyRetention) {
        return new VersionedBytesStoreSupplier(name, historyRetention, null);
    }

    /** The same in segments of that length: shorter ones for keys that change often. */
    public static VersionedBytesStoreSupplier persistentVersionedKeyValueStore(
            String name, Duration historyRetention, Duration segmentInterval) {
        return new VersionedBytesStoreSupplier(name, historyRetention, segmentInterval);
    }

    public static <K, V> StoreBuilder<VersionedKeyValueStore<K, V>> versionedKeyValueStoreBuilder(
            VersionedBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new StoreBuilder<>(
                new StoreSpec(supplier.name(), ValueLayout.TIMESTAMPED, true, supplier.shape()), keySerde, valueSerde);
    }

    public static WindowBytesStoreSupplier persistentWindowStore(
            String name, Duration retention, Duration windowSize, boolean retainDuplicates) {
        return new WindowBytesStoreSupplier(name, retention, windowSize, retainDuplicates);
    }

    public static WindowBytesStoreSupplier persistentTimestampedWindowStore(
            String name, Duration retention, Duration windowSize, boolean retainDuplicates) {
        return new WindowBytesStoreSupplier(name, retention, windowSize, retainDuplicates);
    }

    public static WindowBytesStoreSupplier inMemoryWindowStore(
            String name, Duration retention, Duration windowSize, boolean retainDuplicates) {
        return new WindowBytesStoreSupplier(name, retention, windowSize, retainDuplicates);
    }

    public static SessionBytesStoreSupplier persistentSessionStore(String name, Duration retention) {
        return new SessionBytesStoreSupplier(name, retention);
    }

    public static SessionBytesStoreSupplier inMemorySessionStore(String name, Duration retention) {
        return new SessionBytesStoreSupplier(name, retention);
    }

    public static <K, V> StoreBuilder<WindowStore<K, V>> windowStoreBuilder(
            WindowBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return windows(supplier, ValueLayout.PLAIN, keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<TimestampedWindowStore<K, V>> timestampedWindowStoreBuilder(
            WindowBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return windows(supplier, ValueLayout.TIMESTAMPED, keySerde, valueSerde);
    }

    private static <S extends StateStore> StoreBuilder<S> windows(
            WindowBytesStoreSupplier supplier,
            ValueLayout layout,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde) {
        StoreShape shape = StoreShape.window(supplier.retention().toMillis(), supplier.retainDuplicates());
        return new StoreBuilder<>(
                new StoreSpec(supplier.name(), layout, true, shape),
                keySerde,
                valueSerde,
                supplier.windowSize().toMillis());
    }

    public static <K, V> StoreBuilder<SessionStore<K, V>> sessionStoreBuilder(
            SessionBytesStoreSupplier supplier, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        StoreShape shape = StoreShape.session(supplier.retention().toMillis());
        return new StoreBuilder<>(new StoreSpec(supplier.name(), ValueLayout.PLAIN, true, shape), keySerde, valueSerde);
    }
}
