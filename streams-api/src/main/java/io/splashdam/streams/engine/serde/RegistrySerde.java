package io.splashdam.streams.engine.serde;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Calls the methods of a {@code SchemaSerde} of {@code splashdam-schemas}, which documents them. They are called by name,
 * because neither artifact depends on the other, and the jar that replaces Kafka Streams renames every interface of this
 * one (docs/internals/design/schemas.md). Thread-safe.
 *
 * @param serde is also its own serializer and deserializer
 */
public record RegistrySerde(Object serde) {
    /** The relocation would change a whole name. */
    private static final String CLASS_NAME_END = ".schemas.serde.SchemaSerde";

    /** Returns null unless a serde is one of these, or only adds windows or a declaration to one. */
    public static @Nullable RegistrySerde of(@Nullable Serde<?> serde) {
        return serde == null ? null : of(Codecs.forStore(serde, ""));
    }

    /** Returns null unless the codec of a store calls such a serde. */
    public static @Nullable RegistrySerde of(Codec<?> codec) {
        if (codec.format() instanceof WindowedCodec<?> windowed) {
            return of(windowed.inner());
        }
        return codec.format() instanceof StoreCodec<?> calling
                ? ofSide(calling.serde().deserializer())
                : null;
    }

    /** Returns true if a serde is one of these itself. */
    public static boolean isOne(@Nullable Object serde) {
        return ofSide(serde) != null;
    }

    /** Returns null unless a serializer or a deserializer is such a serde. */
    static @Nullable RegistrySerde ofSide(@Nullable Object side) {
        if (side != null) {
            for (Class<?> type = side.getClass(); type != null; type = type.getSuperclass()) {
                if (type.getName().endsWith(CLASS_NAME_END)) {
                    return new RegistrySerde(side);
                }
            }
        }
        return null;
    }

    public Serde<?> forApplication(
            Map<String, ?> settings,
            boolean isKey,
            boolean isInternal,
            boolean readsOwnIdOnly,
            @Nullable BooleanSupplier isClosing) {
        return (Serde<?>)
                Objects.requireNonNull(call("forApplication", settings, isKey, isInternal, readsOwnIdOnly, isClosing));
    }

    /** Returns the JSON for bytes of a codec in which {@link #of(Codec)} has found this serde. */
    public String toJson(Codec<?> codec, byte[] bytes) {
        if (codec.format() instanceof WindowedCodec<?> windowed) {
            ByteBuffer window = ByteBuffer.wrap(bytes, bytes.length - windowed.windowBytes(), windowed.windowBytes());
            String key = toJson(windowed.inner(), Arrays.copyOf(bytes, window.position()));
            String end = windowed.isOfSessions() ? ",\"end\":" + window.getLong() : "";
            return "{\"key\":" + key + ",\"start\":" + window.getLong() + end + "}";
        }
        return String.valueOf(call("toJson", (Object) bytes));
    }

    /** Returns a function that converts JSON to the bytes of a topic. The serde must be bound. */
    @SuppressWarnings("unchecked")
    public UnaryOperator<byte[]> jsonWriter(String topic) {
        return (UnaryOperator<byte[]>) Objects.requireNonNull(call("jsonWriter", topic));
    }

    String formatName() {
        return String.valueOf(call("formatName"));
    }

    /** Returns one line that describes the schema. It is empty if each value brings its own schema. */
    public String storedSchema() {
        return String.valueOf(call("storedSchema"));
    }

    /** Returns why entries that were written with a {@link #storedSchema} cannot be used. */
    @SuppressWarnings("unchecked")
    public List<String> whyCannotRead(String storedSchema, boolean isKey) {
        return (List<String>) Objects.requireNonNull(call("whyCannotRead", storedSchema, isKey));
    }

    /** Registers the schema of a store, and returns its id, a colon and a hash. The serde must be bound. */
    public String register() {
        return String.valueOf(call("register"));
    }

    void reportRegistrations(Consumer<String> listener) {
        call("reportRegistrations", listener);
    }

    /** Returns true if the registry still has what {@link #register} has returned. The serde must be bound. */
    public boolean hasRegistration(String registration) {
        return Boolean.TRUE.equals(call("hasRegistration", registration));
    }

    /** Returns the test of {@link Codec#canKeep}, or null if the values may be mutable. */
    @SuppressWarnings("unchecked")
    @Nullable
    Predicate<Object> preservedValues() {
        return (Predicate<Object>) call("preservedValues");
    }

    private @Nullable Object call(String name, @Nullable Object... arguments) {
        try {
            for (Class<?> type = serde.getClass(); type != null; type = type.getSuperclass()) {
                for (Method method : type.getDeclaredMethods()) {
                    if (method.getName().equals(name)) {
                        // The methods are not public, because they are not part of the API.
                        method.setAccessible(true);
                        return method.invoke(serde, arguments);
                    }
                }
            }
            throw new NoSuchMethodException(name);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Expected splashdam-schemas in the version of this library, but found " + e, e);
        }
    }
}
