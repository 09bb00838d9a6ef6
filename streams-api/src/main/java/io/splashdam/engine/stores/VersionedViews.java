package io.splashdam.engine.stores;

import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.serde.SerdeMismatch;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.VersionedStore;
import io.splashdam.streams.state.ReadOnlyVersionedKeyValueStore;
import io.splashdam.streams.state.VersionedKeyValueStore;
import io.splashdam.streams.state.VersionedRecord;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Stores of versions, in their own types: of one task, or of all parts from outside. */
public final class VersionedViews {
    private VersionedViews() {}

    /** Versions of all parts. {@code partOf} says which part has a key's bytes. Any thread, if {@code asked} allows it. */
    public static <K, V> ReadOnlyVersionedKeyValueStore<K, V> versions(
            WindowEntries.Asked asked, ToIntFunction<byte[]> partOf, Codec<K> keySerde, Codec<V> valueSerde) {
        return new Parts<>(asked, partOf, keySerde, valueSerde);
    }

    static <K, V> VersionedKeyValueStore<K, V> ofTask(
            KeyValueStore store, Codec<K> keySerde, Codec<V> valueSerde, Runnable dropped) {
        return new OfTask<>(store, keySerde, valueSerde, dropped);
    }

    private static <T> byte[] bytes(Codec<T> serde, T of) {
        ByteSink sink = new ByteSink(64);
        SerdeMismatch.write(serde, of, sink);
        return Arrays.copyOf(sink.array(), sink.size());
    }

    private static <V> @Nullable VersionedRecord<V> typed(VersionedStore.@Nullable Version found, Codec<V> serde) {
        return found == null ? null : typedFound(found, serde);
    }

    private static <V> VersionedRecord<V> typedFound(VersionedStore.Version found, Codec<V> serde) {
        V value = serde.deserialize(found.value(), 0, found.value().length);
        return found.validToMs() == VersionedStore.VALID_TO_UNDEFINED
                ? new VersionedRecord<>(value, found.validFromMs())
                : new VersionedRecord<>(value, found.validFromMs(), found.validToMs());
    }

    private static <V> List<VersionedRecord<V>> typedAll(List<VersionedStore.Version> found, Codec<V> serde) {
        return found.stream().map(version -> typedFound(version, serde)).toList();
    }

    private record Parts<K, V>(
            WindowEntries.Asked asked, ToIntFunction<byte[]> partOf, Codec<K> keySerde, Codec<V> valueSerde)
            implements ReadOnlyVersionedKeyValueStore<K, V> {
        @Override
        public @Nullable VersionedRecord<V> get(K key) {
            byte[] wanted = bytes(keySerde, key);
            return typed(
                    asked.<VersionedStore.@Nullable Version>ask(
                            partOf.applyAsInt(wanted), store -> new VersionedStore(store).get(wanted)),
                    valueSerde);
        }

        @Override
        public @Nullable VersionedRecord<V> get(K key, long asOfTimestamp) {
            byte[] wanted = bytes(keySerde, key);
            return typed(
                    asked.<VersionedStore.@Nullable Version>ask(
                            partOf.applyAsInt(wanted), store -> new VersionedStore(store).get(wanted, asOfTimestamp)),
                    valueSerde);
        }

        @Override
        public List<VersionedRecord<V>> versions(K key, long fromTimestamp, long toTimestamp) {
            byte[] wanted = bytes(keySerde, key);
            return typedAll(
                    asked.ask(
                            partOf.applyAsInt(wanted),
                            store -> new VersionedStore(store).versions(wanted, fromTimestamp, toTimestamp)),
                    valueSerde);
        }
    }

    private static final class OfTask<K, V> implements VersionedKeyValueStore<K, V>, TaskStore {
        private final VersionedStore store;
        private final Codec<K> keySerde;
        private final Codec<V> valueSerde;
        private final Runnable dropped;

        OfTask(KeyValueStore store, Codec<K> keySerde, Codec<V> valueSerde, Runnable dropped) {
            this.dropped = dropped;
            this.store = new VersionedStore(store);
            this.keySerde = keySerde;
            this.valueSerde = valueSerde;
        }

        @Override
        public KeyValueStore viewed() {
            return store.entries();
        }

        @Override
        public long put(K key, @Nullable V value, long timestamp) {
            return put(bytes(keySerde, key), timestamp, value == null ? null : bytes(valueSerde, value));
        }

        private long put(byte[] key, long timestamp, byte @Nullable [] value) {
            long validTo = store.put(key, timestamp, value);
            if (validTo == PUT_RETURN_CODE_NOT_PUT) {
                dropped.run();
            }
            return validTo;
        }

        @Override
        public @Nullable VersionedRecord<V> delete(K key, long timestamp) {
            byte[] deleted = bytes(keySerde, key);
            VersionedStore.Version valid = store.get(deleted, timestamp);
            return put(deleted, timestamp, null) == PUT_RETURN_CODE_NOT_PUT ? null : typed(valid, valueSerde);
        }

        @Override
        public @Nullable VersionedRecord<V> get(K key) {
            return typed(store.get(bytes(keySerde, key)), valueSerde);
        }

        @Override
        public @Nullable VersionedRecord<V> get(K key, long asOfTimestamp) {
            return typed(store.get(bytes(keySerde, key), asOfTimestamp), valueSerde);
        }

        @Override
        public List<VersionedRecord<V>> versions(K key, long fromTimestamp, long toTimestamp) {
            return typedAll(store.versions(bytes(keySerde, key), fromTimestamp, toTimestamp), valueSerde);
        }
    }
}
