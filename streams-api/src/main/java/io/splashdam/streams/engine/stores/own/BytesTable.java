package io.splashdam.streams.engine.stores.own;

import io.splashdam.state.KeyRange;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.stores.StoreTypes;
import io.splashdam.streams.engine.stores.typed.EvictingStore;
import io.splashdam.streams.engine.stores.typed.StoredValues;
import io.splashdam.streams.engine.stores.typed.TypedStore;
import io.splashdam.streams.errors.InvalidStateStoreException;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.TimestampedBytesStore;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Translates between the engine's layout of entries and a store of bytes. It removes the segment from keys, and the
 * timestamp from values if the store does not accept it.
 */
// The keys of entries are never null.
@SuppressWarnings("NullAway")
final class BytesTable {
    private final StoreSpec spec;
    private final OwnStoreContext context;
    private final boolean isDsl;
    private final boolean dropsTimestamps;

    /** Null if only the application knows how to read the store. */
    private final @Nullable BytesAccess access;

    private final Map<Bytes, byte[]> times = new ConcurrentHashMap<>();

    BytesTable(StoreSpec spec, StateStore store, OwnStoreContext context) {
        this.spec = spec;
        this.context = context;
        this.isDsl = spec.type() instanceof StoreTypes.Supplied;
        StateStore bytes = store instanceof TypedStore<?, ?, ?> typed ? typed.wrapped() : store;
        boolean isTimestamped = spec.layout() == ValueLayout.TIMESTAMPED;
        this.dropsTimestamps = isTimestamped && !StoredValues.acceptsTimestamps(bytes);
        if (spec.layout().hasHeaders()) {
            throw new StreamsException(
                    "Store " + spec.name()
                            + " has headers, which a supplier of the application does not support; use a store of the class Stores, or dsl.store.format=default");
        }
        this.access = StoreTypes.isOpaque(spec) ? null : BytesAccess.of(spec.shape(), bytes);
        if (isDsl && isTimestamped && !dropsTimestamps) {
            context.restoreWithTimestamps();
        }
        if (isDsl && store instanceof EvictingStore evicting) {
            evicting.setEvictionListener(key -> context.logChange(spec.name(), key.get(), null, 0));
        }
    }

    /**
     * Returns true if operators may keep times beside the entries; see {@link StoreShape#isTimeKey}. The store does not
     * receive them.
     */
    boolean keepsTimes() {
        return isDsl && spec.shape().kind() != StoreShape.Kind.KEY_VALUE;
    }

    Map<Bytes, byte[]> times() {
        return times;
    }

    private boolean isTime(byte[] key) {
        return keepsTimes() && StoreShape.isTimeKey(key, 0, key.length);
    }

    private BytesAccess access() {
        if (access == null) {
            throw new InvalidStateStoreException(
                    "Store " + spec.name()
                            + " is implemented by the application; query it with KafkaStreams.store and a QueryableStoreType that accepts it");
        }
        return access;
    }

    private byte[] withoutSegment(byte[] stored) {
        return Arrays.copyOfRange(stored, spec.shape().prefixBytes(), stored.length);
    }

    private byte @Nullable [] inLayout(byte @Nullable [] value) {
        return dropsTimestamps ? TimestampedBytesStore.convertToTimestampedFormat(value) : value;
    }

    byte @Nullable [] get(byte[] stored) {
        byte[] key = withoutSegment(stored);
        return isTime(key) ? times.get(Bytes.wrap(key)) : inLayout(access().get(key));
    }

    StateCursor range(KeyRange keys, byte @Nullable [] onlyKey) {
        KeyValueIterator<Bytes, byte[]> entries = access().range(keys, onlyKey);
        return new StateCursor() {
            private byte[] key = {};
            private byte[] value = {};

            @Override
            public boolean next() {
                while (entries.hasNext()) {
                    KeyValue<Bytes, byte[]> entry = entries.next();
                    byte[] found = inLayout(entry.value);
                    // The ranges of a store of bytes include their end.
                    if (found != null && !Arrays.equals(entry.key.get(), keys.to())) {
                        key = entry.key.get();
                        value = found;
                        return true;
                    }
                }
                return false;
            }

            @Override
            public byte[] key() {
                return key;
            }

            @Override
            public byte[] value() {
                return value;
            }

            @Override
            public void close() {
                entries.close();
            }
        };
    }

    long approximateCount() {
        return access().approximateCount();
    }

    void put(byte[] stored, byte @Nullable [] value) {
        byte[] key = withoutSegment(stored);
        boolean isTimestamped = spec.layout() == ValueLayout.TIMESTAMPED;
        byte[] plain = isTimestamped ? StoredValues.withoutTimestamp(value) : value;
        // The change is logged first, so that it precedes the tombstones of evictions.
        context.logChange(
                spec.name(),
                key,
                plain,
                isTimestamped && value != null
                        ? StoredValues.timestampMs(value)
                        : spec.shape().timeMs(key, 0, key.length));
        if (isTime(key)) {
            times.compute(Bytes.wrap(key), (any, old) -> value);
        } else {
            access().put(key, dropsTimestamps ? plain : value);
        }
    }

    void restore(long timestampMs, byte[] key, byte @Nullable [] value) {
        if (isTime(key)) {
            times.compute(
                    Bytes.wrap(key),
                    (any, old) -> spec.layout() == ValueLayout.TIMESTAMPED
                            ? StoredValues.withTimestamp(timestampMs, value)
                            : value);
        } else {
            context.restore(timestampMs, key, value);
        }
    }
}
