package io.splashdam.streams.engine.serde;

import io.splashdam.streams.kstream.SessionWindowedDeserializer;
import io.splashdam.streams.kstream.SessionWindowedSerializer;
import io.splashdam.streams.kstream.TimeWindowedDeserializer;
import io.splashdam.streams.kstream.TimeWindowedSerializer;
import io.splashdam.streams.serde.ImmutableSerde;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces each {@link RegistrySerde} with a copy that has the settings of one application. The original does not
 * change, so one constant can serve keys and values, and several applications. For keys, a codec is replaced with
 * {@link Codec#forKeys}. Other serdes stay as they are.
 *
 * <p>Thread-safe. The lock is taken when tasks and queries begin, and not for records.
 */
public final class RegistryBinding {
    private static final String URL = "schema.registry.url";

    private final Map<String, Object> settings;
    private final @Nullable BooleanSupplier isClosing;

    /** Each operator has its own instance of a default serde, and these come and go with the tasks. */
    private final Map<Object, Map<Role, Serde<?>>> copies = new WeakHashMap<>();

    private final Set<Integer> keyIds = Collections.synchronizedSet(new TreeSet<>());
    private final Set<String> storesWithOldValues = Collections.synchronizedSet(new TreeSet<>());
    private volatile Consumer<String> genericSchemas = registration -> {};
    private volatile boolean isClosed;

    /** Says what a serde converts. Only outputs have the subjects of their topics. */
    public enum Role {
        KEY,
        /** An input key that reaches a store in its task. The id of its schema has selected that task, so it must be the store's id. */
        PLACED_KEY,
        VALUE,
        OUTPUT_KEY,
        /** An output key that is also the key of a store. */
        RESULT_KEY,
        OUTPUT_VALUE;

        boolean isOutput() {
            return this == OUTPUT_KEY || this == RESULT_KEY || this == OUTPUT_VALUE;
        }

        boolean isKey() {
            return this != VALUE && this != OUTPUT_VALUE;
        }
    }

    /** @param mayGiveUp false if the serdes must wait for their registry, because a handler could skip the record */
    public RegistryBinding(Map<String, ?> settings, boolean mayGiveUp) {
        this.settings = new HashMap<>(settings);
        this.settings.put("splashdam.schema.key.ids", keyIds);
        this.isClosing = mayGiveUp ? () -> isClosed : null;
    }

    /** Adds the settings for the registry of the embedded broker, unless the application names another registry. */
    public synchronized RegistryBinding withDefaults(Map<String, ?> ofHost) {
        if (!settings.containsKey(URL)) {
            settings.putAll(ofHost);
        }
        return this;
    }

    /** Replaces the registry with one in memory, for tests. */
    public synchronized RegistryBinding inMemory() {
        settings.put(URL, "mock://");
        return this;
    }

    /** Makes the serdes of keys prefer an id that stored keys contain to other ids of the same schema. */
    public void keepKeyId(int id) {
        keyIds.add(id);
    }

    /** Notes that a store may have JSON of an earlier version of its class. Called before the tasks begin. */
    public void onOldValues(String store) {
        storesWithOldValues.add(store);
    }

    /** Returns true after {@link #onOldValues}. */
    public boolean hasOldValues(String store) {
        return storesWithOldValues.contains(store);
    }

    /** Sets the listener for the schemas that generic serdes are about to write to stores and internal topics. */
    public void onGenericSchema(Consumer<String> listener) {
        genericSchemas = listener;
    }

    /** Ends the retries of the serdes, so that the application can stop while its registry is away. */
    public void close() {
        isClosed = true;
    }

    /** Returns the serde that the application uses in place of this one. */
    @SuppressWarnings({"unchecked", "ReferenceEquality"})
    public <T> Serde<T> bind(Serde<T> serde, Role role) {
        if (serde instanceof CodecSerde<T> codec) {
            Codec<T> bound = role == Role.RESULT_KEY ? codec.forResults() : role.isOutput() ? codec : codec.forState();
            return bound instanceof CodecSerde<T> replaced ? replaced : serde;
        }
        Serializer<T> writer = serde.serializer();
        Deserializer<T> reader = serde.deserializer();
        Serializer<T> boundWriter = writer == null ? null : bindSide(writer, role);
        Deserializer<T> boundReader = reader == null ? null : bindSide(reader, role);
        // The check of stored JSON does not know what a deserializer of the application restores.
        if (!(reader instanceof CodecAdapter<T>)
                && boundWriter instanceof CodecAdapter<T> adapter
                && adapter.codec().readsJson()) {
            var unchecked = new CodecAdapter<>(adapter.codec().forOutput());
            boundWriter = unchecked.equals(writer) ? writer : unchecked;
        }
        if (boundWriter == writer && boundReader == reader) {
            return serde;
        }
        if (serde instanceof InheritedSerde<T> inherited) {
            return new InheritedSerde<>(bind(inherited.input(), role));
        }
        if (serde instanceof ImmutableSerde<T> declared) {
            return ImmutableSerde.of(bind(declared.inner(), role));
        }
        return boundWriter != null && boundWriter == (Object) boundReader
                ? (Serde<T>) boundWriter
                : Codecs.sides(boundWriter, boundReader);
    }

    /** Returns the serializer or deserializer that the application uses in place of this one. */
    @SuppressWarnings("unchecked")
    public <S> S bindSide(S side, Role role) {
        RegistrySerde found = RegistrySerde.ofSide(side);
        if (found != null) {
            return (S) copy(found, role);
        }
        if (side instanceof CodecAdapter<?> adapter) {
            Codec<?> codec = role.isKey() ? adapter.codec().forKeys() : adapter.codec();
            Codec<?> bound = role == Role.RESULT_KEY
                    ? codec.forResults()
                    : role.isOutput() ? codec.forOutput() : codec.forState();
            return bound.equals(adapter.codec()) ? side : (S) new CodecAdapter<>(bound);
        }
        if (side.getClass().getSuperclass() != Object.class) {
            // A subclass of a windowed serializer or deserializer may write other bytes, or have no inner one.
            return side;
        }
        if (side instanceof TimeWindowedSerializer<?> windowed && isReplaced(windowed.inner(), role)) {
            return (S) new TimeWindowedSerializer<>(bindSide(windowed.inner(), role));
        }
        if (side instanceof SessionWindowedSerializer<?> windowed && isReplaced(windowed.inner(), role)) {
            return (S) new SessionWindowedSerializer<>(bindSide(windowed.inner(), role));
        }
        if (side instanceof SessionWindowedDeserializer<?> windowed && isReplaced(windowed.inner(), role)) {
            return (S) new SessionWindowedDeserializer<>(bindSide(windowed.inner(), role));
        }
        if (side instanceof TimeWindowedDeserializer<?> windowed && isReplaced(windowed.inner(), role)) {
            return (S) windowed.withInner(bindSide(windowed.inner(), role));
        }
        return side;
    }

    private boolean isReplaced(Object side, Role role) {
        return !bindSide(side, role).equals(side);
    }

    private synchronized Serde<?> copy(RegistrySerde original, Role role) {
        return copies.computeIfAbsent(original.serde(), any -> new EnumMap<>(Role.class))
                .computeIfAbsent(role, any -> {
                    Serde<?> copy = original.forApplication(
                            settings, role.isKey(), !role.isOutput(), role == Role.PLACED_KEY, isClosing);
                    if (!role.isOutput()) {
                        new RegistrySerde(copy).reportRegistrations(each -> genericSchemas.accept(each));
                    }
                    return copy;
                });
    }
}
