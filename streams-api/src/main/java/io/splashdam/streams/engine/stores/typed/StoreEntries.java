package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.engine.serde.UnreadableState;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.StateStoreContext;
import io.splashdam.streams.state.StateSerdes;
import io.splashdam.streams.state.ValueAndTimestamp;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Serializes the entries of one store and logs its changes. It can be used after {@link #init}. */
// The builder of the store has checked the types of the serdes.
@SuppressWarnings("unchecked")
public final class StoreEntries<K, V> {
    private final StoreDescription store;
    private final boolean storesTimestamps;
    private final boolean showsTimestamps;
    private volatile @Nullable StateSerdes<K, Object> serdes;
    private @Nullable ChangelogContext changelog;

    /**
     * Describes a store.
     *
     * @param keySerde null for the default of the application
     * @param valueSerde null for the default of the application
     * @param isTimestamped true if the values are instances of {@link ValueAndTimestamp}
     */
    public record StoreDescription(
            String name,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            boolean isTimestamped,
            boolean isLogged) {}

    StoreEntries(StoreDescription store, StateStore bytes) {
        this(store, store.isTimestamped() && StoredValues.acceptsTimestamps(bytes), store.isTimestamped());
    }

    private StoreEntries(StoreDescription store, boolean storesTimestamps, boolean showsTimestamps) {
        this.store = store;
        this.storesTimestamps = storesTimestamps;
        this.showsTimestamps = showsTimestamps;
    }

    void init(StateStoreContext context) {
        String topic = context.applicationId() + "-" + store.name() + "-changelog";
        Serde<?> keys = store.keySerde();
        Serde<?> values = store.valueSerde();
        if (context instanceof ChangelogContext ours) {
            keys = ours.keySerde(keys);
            values = ours.valueSerde(values);
            topic = ours.changelogTopic(store.name());
            changelog = store.isLogged() ? ours : null;
            if (storesTimestamps) {
                ours.restoreWithTimestamps();
            }
        } else if (store.isLogged()) {
            throw new IllegalArgumentException("Store " + store.name() + " cannot write its changelog through "
                    + context.getClass().getName()
                    + "; pass on the context of the task, or call withLoggingDisabled()");
        }
        serdes = new StateSerdes<>(topic, (Serde<K>) (keys != null ? keys : context.keySerde()), (Serde<Object>)
                (values != null ? values : context.valueSerde()));
    }

    /** Returns a copy that reads values without their timestamps, and writes them with the timestamp -1. */
    <T> StoreEntries<K, T> withoutTimestamps() {
        return showing(false);
    }

    /** Returns a copy that reads values with their timestamps, if the store has any. */
    <T> StoreEntries<K, T> withTimestamps() {
        return showing(isTimestamped());
    }

    boolean isTimestamped() {
        return store.isTimestamped();
    }

    private <T> StoreEntries<K, T> showing(boolean timestamps) {
        StoreEntries<K, T> copy = new StoreEntries<>(store, storesTimestamps, timestamps);
        copy.serdes = serdes;
        copy.changelog = changelog;
        return copy;
    }

    private StateSerdes<K, Object> serdes() {
        StateSerdes<K, Object> present = serdes;
        if (present == null) {
            throw new IllegalStateException(
                    "Store " + store.name() + " has not been initialized; call its method init first");
        }
        return present;
    }

    Bytes rawKey(K key) {
        return Bytes.wrap(write(serdes()::rawKey, Objects.requireNonNull(key, "key cannot be null")));
    }

    /** Serializes the end of a range, which may be null. */
    @Nullable
    Bytes rawBound(@Nullable K key) {
        return key == null ? null : rawKey(key);
    }

    K key(Bytes raw) {
        return read(serdes()::keyFrom, raw.get());
    }

    private <T> T read(Function<byte[], T> deserializer, byte[] raw) {
        try {
            return deserializer.apply(raw);
        } catch (Exception e) {
            throw new UnreadableState(store.name(), e);
        }
    }

    private <T> byte[] write(Function<T, byte[]> serializer, T object) {
        try {
            return serializer.apply(object);
        } catch (RetriableException e) {
            if (Profile.isKafkaStreams()) {
                throw e;
            }
            // A function that writes to the store could have thrown the same exception.
            throw new SerializationException(
                    "Store " + store.name() + " cannot write an entry now: " + e.getMessage(), e);
        }
    }

    Windowed<K> windowed(Windowed<Bytes> raw) {
        return new Windowed<>(key(raw.key()), raw.window());
    }

    byte @Nullable [] rawValue(@Nullable V value) {
        Object plain = showsTimestamps ? ValueAndTimestamp.getValueOrNull((ValueAndTimestamp<?>) value) : value;
        byte[] raw = plain == null ? null : write(serdes()::rawValue, plain);
        return storesTimestamps ? StoredValues.withTimestamp(timestampMs(value), raw) : raw;
    }

    private long timestampMs(@Nullable V value) {
        return showsTimestamps && value != null
                ? ((ValueAndTimestamp<?>) value).timestamp()
                : ChangelogContext.CURRENT_TIMESTAMP;
    }

    @Nullable
    V value(byte @Nullable [] stored) {
        byte[] raw = storesTimestamps ? StoredValues.withoutTimestamp(stored) : stored;
        if (stored == null || raw == null) {
            return null;
        }
        Object plain = read(serdes()::valueFrom, raw);
        return (V)
                (showsTimestamps
                        ? ValueAndTimestamp.make(plain, storesTimestamps ? StoredValues.timestampMs(stored) : -1)
                        : plain);
    }

    /** Logs a value and its result of {@link #rawValue}. */
    void log(byte[] key, @Nullable V value, byte @Nullable [] stored) {
        logAt(key, storesTimestamps ? StoredValues.withoutTimestamp(stored) : stored, timestampMs(value));
    }

    void logAt(byte[] key, byte @Nullable [] raw, long timestampMs) {
        if (changelog != null) {
            changelog.logChange(store.name(), key, raw, timestampMs);
        }
    }

    int nextSequence() {
        return changelog == null ? 0 : changelog.nextSequence();
    }
}
