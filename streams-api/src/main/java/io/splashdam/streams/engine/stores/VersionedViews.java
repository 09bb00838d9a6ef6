package io.splashdam.streams.engine.stores;

import io.splashdam.state.store.VersionedStore;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.state.VersionedKeyValueStore;
import io.splashdam.streams.state.VersionedRecord;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/** Holds the typed view of one partition of a versioned store. */
final class VersionedViews {
    private VersionedViews() {}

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
            return put(
                    access.keyBytes(key),
                    timestamp,
                    value == null ? null : SerdeMismatch.bytes(access.values(), value));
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
            byte[] deleted = access.keyBytes(key);
            VersionedStore.Version valid =
                    this.<VersionedStore.@Nullable Version>read(store -> store.get(deleted, timestamp));
            return put(deleted, timestamp, null) == PUT_RETURN_CODE_NOT_PUT
                    ? null
                    : forProcessor(typed(valid, access.values()));
        }

        @Override
        public @Nullable VersionedRecord<Object> get(Object key) {
            byte[] wanted = access.keyBytes(key);
            return typed(this.<VersionedStore.@Nullable Version>read(store -> store.get(wanted)), access.values());
        }

        @Override
        public @Nullable VersionedRecord<Object> get(Object key, long asOfTimestamp) {
            return forProcessor(withEnd(key, asOfTimestamp));
        }

        private @Nullable VersionedRecord<Object> withEnd(Object key, long asOfTimestamp) {
            byte[] wanted = access.keyBytes(key);
            return typed(
                    this.<VersionedStore.@Nullable Version>read(store -> store.get(wanted, asOfTimestamp)),
                    access.values());
        }

        @Override
        public List<VersionedRecord<Object>> versions(Object key, long fromTimestamp, long toTimestamp) {
            byte[] wanted = access.keyBytes(key);
            return typedAll(read(store -> store.versions(wanted, fromTimestamp, toTimestamp)), access.values());
        }
    }
}
