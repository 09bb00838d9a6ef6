package io.splashdam.streams.engine.stores;

import io.splashdam.state.ByteSink;
import io.splashdam.state.VersionedStore;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.state.ReadOnlyVersionedKeyValueStore;
import io.splashdam.streams.state.VersionedKeyValueStore;
import io.splashdam.streams.state.VersionedRecord;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/** Stores of versions, in their own types: of one task, or of all parts from outside. */
public final class VersionedViews {
    private VersionedViews() {}

    /** Versions of all parts. {@code partOf} says which part has a key's bytes. Any thread, if {@code asked} allows it. */
    public static <K, V> ReadOnlyVersionedKeyValueStore<K, V> versions(
            WindowEntries.Asked asked, ToIntFunction<byte[]> partOf, Codec<K> keySerde, Codec<V> valueSerde) {
        return new Parts<>(asked, partOf, keySerde, valueSerde);
    }

    static VersionedKeyValueStore<Object, Object> ofPartition(StoreAccess access, Runnable dropped) {
        return new OfPartition(access, dropped);
    }

    /** Returns the version that was valid at a time, including its end, or null. */
    static @Nullable VersionedRecord<Object> asOf(StoreAccess access, Object key, long timestampMs) {
        return new OfPartition(access, () -> {}).withEnd(key, timestampMs);
    }

    /** Kafka Streams reports the end of a version only to queries, and {@code equals} compares it. */
    private static <V> @Nullable VersionedRecord<V> forProcessor(@Nullable VersionedRecord<V> found) {
        return found != null && Profile.isKafkaStreams()
                ? new VersionedRecord<>(found.value(), found.timestamp())
                : found;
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

    private static final class OfPartition implements VersionedKeyValueStore<Object, Object>, TaskStore {
        private final StoreAccess access;
        private final Runnable dropped;
        private final @Nullable VersionedStore own;

        OfPartition(StoreAccess access, Runnable dropped) {
            this.access = access;
            this.dropped = dropped;
            this.own = access.writable() == null ? null : new VersionedStore(access.forWriting());
        }

        private <R extends @Nullable Object> R read(Function<VersionedStore, R> query) {
            return own != null ? query.apply(own) : access.read(store -> query.apply(new VersionedStore(store)));
        }

        @Override
        public StoreAccess access() {
            return access;
        }

        @Override
        public VersionedKeyValueStore<Object, Object> readOnly(IsolationLevel isolationLevel) {
            return StoreViews.readOnly(access, ValueForm.PLAIN, isolationLevel);
        }

        @Override
        public long put(Object key, @Nullable Object value, long timestamp) {
            return put(bytes(access.keys(), key), timestamp, value == null ? null : bytes(access.values(), value));
        }

        private long put(byte[] key, long timestamp, byte @Nullable [] value) {
            VersionedStore store = own != null ? own : new VersionedStore(access.forWriting());
            long validTo = store.put(key, timestamp, value);
            if (validTo == PUT_RETURN_CODE_NOT_PUT) {
                dropped.run();
            }
            return validTo;
        }

        @Override
        public @Nullable VersionedRecord<Object> delete(Object key, long timestamp) {
            byte[] deleted = bytes(access.keys(), key);
            VersionedStore.Version valid =
                    this.<VersionedStore.@Nullable Version>read(store -> store.get(deleted, timestamp));
            return put(deleted, timestamp, null) == PUT_RETURN_CODE_NOT_PUT
                    ? null
                    : forProcessor(typed(valid, access.values()));
        }

        @Override
        public @Nullable VersionedRecord<Object> get(Object key) {
            byte[] wanted = bytes(access.keys(), key);
            return typed(this.<VersionedStore.@Nullable Version>read(store -> store.get(wanted)), access.values());
        }

        @Override
        public @Nullable VersionedRecord<Object> get(Object key, long asOfTimestamp) {
            return forProcessor(withEnd(key, asOfTimestamp));
        }

        private @Nullable VersionedRecord<Object> withEnd(Object key, long asOfTimestamp) {
            byte[] wanted = bytes(access.keys(), key);
            return typed(
                    this.<VersionedStore.@Nullable Version>read(store -> store.get(wanted, asOfTimestamp)),
                    access.values());
        }

        @Override
        public List<VersionedRecord<Object>> versions(Object key, long fromTimestamp, long toTimestamp) {
            byte[] wanted = bytes(access.keys(), key);
            return typedAll(read(store -> store.versions(wanted, fromTimestamp, toTimestamp)), access.values());
        }
    }
}
