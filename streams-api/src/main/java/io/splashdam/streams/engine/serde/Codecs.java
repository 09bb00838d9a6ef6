package io.splashdam.streams.engine.serde;

import io.splashdam.streams.kstream.SessionWindowedDeserializer;
import io.splashdam.streams.kstream.SessionWindowedSerializer;
import io.splashdam.streams.kstream.TimeWindowedDeserializer;
import io.splashdam.streams.kstream.TimeWindowedSerializer;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.WindowSize;
import io.splashdam.streams.serde.ImmutableSerde;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Chooses the codec for a serde. Kafka's standard serdes are recognized by their classes and replaced. Thread-safe. */
// A serde and its codec have the same type argument.
@SuppressWarnings("unchecked")
public final class Codecs {
    private static final Pattern UNSTABLE_NAME = Pattern.compile("\\$([0-9$]|Proxy|Mockito)");

    private Codecs() {}

    /** Returns a codec for the records of a source or a sink. It must be used by one thread only. */
    public static <T> Codec<T> forTopic(Serde<T> serde, String topic) {
        return (Codec<T>) of(serde, topic, other -> new TopicCodec<>(other, topic));
    }

    /** Returns a codec for the entries of a store. The serde receives {@code topic}. */
    public static <T> Codec<T> forStore(Serde<T> serde, String topic) {
        return (Codec<T>) of(serde, topic, other -> new StoreCodec<>(other, topic, StoreCodec.NO_HEADERS));
    }

    /** Returns a codec for the values of a store, after their timestamps. */
    public static <T> Codec<T> forStoreValues(Serde<T> serde, String topic, boolean hasHeaders) {
        return hasHeaders ? new HeadersCodec<>(forStore(serde, topic)) : forStore(serde, topic);
    }

    /** Returns a codec of a store that throws {@link UnreadableState} with this label if it cannot read an entry.
     *
     * @param hasOldValues true to convert each entry that leaves the store, because it may lack fields of the present class
     */
    public static Codec<?> reporting(Codec<?> codec, String store, boolean hasOldValues) {
        return switch (codec) {
            case HeadersCodec<?> values ->
                new HeadersCodec<>(reporting(values.inner(), store, hasOldValues), values.current());
            case WindowedCodec<?> windowed ->
                new WindowedCodec<>(reporting(windowed.inner(), store, hasOldValues), windowed.size());
            // Any bytes are a string, and the most common keys need no further call.
            default -> StandardCodecs.STRING.equals(codec) ? codec : new StateCodec<>(codec, store, hasOldValues);
        };
    }

    /** Returns a codec of a store whose serde receives the headers of the current record instead of empty ones. */
    public static Codec<?> withCurrentHeaders(Codec<?> codec, Supplier<Headers> current) {
        return switch (codec) {
            case HeadersCodec<?> values -> new HeadersCodec<>(values.inner(), current);
            case WindowedCodec<?> windowed ->
                new WindowedCodec<>(withCurrentHeaders(windowed.inner(), current), windowed.size());
            case StateCodec<?> state ->
                new StateCodec<>(withCurrentHeaders(state.inner(), current), state.store(), state.hasOldValues());
            case StoreCodec<?> calling -> new StoreCodec<>(calling.serde(), calling.topic(), current);
            default -> codec;
        };
    }

    private static Codec<?> of(Serde<?> serde, String topic, Function<Serde<?>, Codec<?>> calling) {
        return serde instanceof RowSerde<?, ?> rows && rows.isComplete() ? rows.codec(topic) : of(serde, calling);
    }

    private static Codec<?> of(Serde<?> serde, Function<Serde<?>, Codec<?>> calling) {
        if (serde instanceof InheritedSerde<?> inherited) {
            return of(inherited.input(), calling);
        }
        if (serde instanceof ImmutableSerde<?> declared) {
            Codec<?> inner = of(declared.inner(), calling);
            // Strings and numbers are cheap to convert, and the engine recognizes their codecs.
            boolean isNeeded = inner.whyConverted() != null && !inner.hasImmutableObjects();
            return isNeeded ? new DeclaredCodec<>(inner, value -> true, null) : inner;
        }
        if (serde instanceof CodecSerde<?> codec) {
            return codec;
        }
        Serializer<?> serializer = serde.serializer();
        Deserializer<?> deserializer = serde.deserializer();
        if (is(serializer, TimeWindowedSerializer.class) && is(deserializer, TimeWindowedDeserializer.class)) {
            var writer = (TimeWindowedSerializer<Object>) serializer;
            var reader = (TimeWindowedDeserializer<Object>) deserializer;
            if (reader == null || !reader.isChangelogTopic()) {
                Serde<?> inner = sides(writer == null ? null : writer.inner(), reader == null ? null : reader.inner());
                WindowSize size = reader == null ? WindowSize.of(Long.MAX_VALUE) : WindowSize.of(reader);
                return new WindowedCodec<>(of(inner, calling), size);
            }
        }
        if (is(serializer, SessionWindowedSerializer.class) && is(deserializer, SessionWindowedDeserializer.class)) {
            var writer = (SessionWindowedSerializer<Object>) serializer;
            var reader = (SessionWindowedDeserializer<Object>) deserializer;
            Serde<?> inner = sides(writer == null ? null : writer.inner(), reader == null ? null : reader.inner());
            return new WindowedCodec<>(of(inner, calling), WindowedCodec.SESSIONS);
        }
        RegistrySerde registered = RegistrySerde.ofSide(serde);
        Predicate<Object> preserved = registered == null ? null : registered.preservedValues();
        if (preserved != null) {
            return new DeclaredCodec<>(calling.apply(serde), preserved, null);
        }
        Codec<?> writing = replacement(serializer != null ? serializer : deserializer);
        Codec<?> reading = replacement(deserializer != null ? deserializer : serializer);
        return writing != null && writing.equals(reading) ? writing : calling.apply(serde);
    }

    /** Returns a codec for keys in time windows. */
    public static <T> Codec<Windowed<T>> timeWindowed(Codec<T> keys, WindowSize size) {
        return new WindowedCodec<>(keys, size);
    }

    /** Returns the codec of the plain keys if a codec writes windowed keys, and otherwise that codec. */
    public static Codec<?> withoutWindow(Codec<?> codec) {
        return codec.format() instanceof WindowedCodec<?> windowed ? windowed.inner() : codec;
    }

    /** Returns a codec for keys in sessions. */
    public static <T> Codec<Windowed<T>> sessionWindowed(Codec<T> keys) {
        return new WindowedCodec<>(keys, WindowedCodec.SESSIONS);
    }

    /** Returns true if a side of a serde is absent or has exactly this class. */
    private static boolean is(@Nullable Object side, Class<?> type) {
        return side == null || side.getClass() == type;
    }

    private static @Nullable Codec<?> replacement(Object side) {
        return side instanceof CodecAdapter<?> adapter ? adapter.codec() : StandardCodecs.of(side);
    }

    /** Combines a serializer and a deserializer. One of them may be null if the serde is used in one direction only. */
    public static <T> Serde<T> sides(@Nullable Serializer<T> serializer, @Nullable Deserializer<T> deserializer) {
        if (serializer == null && deserializer == null) {
            throw new IllegalArgumentException("Expected a serializer or a deserializer, but both are null");
        }
        return new Serdes.WrapperSerde<>(serializer, deserializer);
    }

    /** Returns true if both serdes are known to write the same bytes. Null is the same only as null. */
    public static boolean isSame(@Nullable Serde<?> one, @Nullable Serde<?> other) {
        return one == null || other == null
                ? one == null && other == null
                : forStore(one, "").format().equals(forStore(other, "").format());
    }

    /** Returns the name of the format of a standard serde, such as "long". Null if nothing is known about it. */
    public static @Nullable String format(Serde<?> serde) {
        return StandardCodecs.format(forStore(serde, "").format());
    }

    /** Returns true if a codec replaces a standard serde of Kafka, with or without windows. */
    public static boolean isStandard(Codec<?> codec) {
        return codec.format() instanceof WindowedCodec<?> windowed
                ? isStandard(windowed.inner())
                : StandardCodecs.contains(codec.format());
    }

    /** Returns a text that identifies the class of a serde, and is the same in every run and in both artifacts. */
    public static String identity(Serde<?> serde) {
        return identity(forStore(serde, "").format());
    }

    private static String identity(Codec<?> codec) {
        if (codec instanceof WindowedCodec<?> windowed) {
            String windows =
                    windowed.isOfSessions() ? "sessions" : windowed.size().toString();
            return identity(windowed.inner().format()) + " in windows of " + windows;
        }
        if (!(codec instanceof StoreCodec<?> calling)) {
            return codec.name();
        }
        RegistrySerde registered = RegistrySerde.of(calling);
        if (registered != null) {
            return registered.formatName();
        }
        // The names of lambdas, proxies and anonymous classes depend on the run or on the compiler.
        return Stream.of(calling.serde().deserializer(), calling.serde())
                .filter(Objects::nonNull)
                .map(Object::getClass)
                .filter(type -> type != Serdes.WrapperSerde.class && type != ConfiguredSerde.class)
                .map(Class::getName)
                .filter(name -> !UNSTABLE_NAME.matcher(name).find())
                .findFirst()
                .orElse("an anonymous class");
    }

    /** Returns true if a serde is known to read the class that it writes. Others may write any object and read a map. */
    public static boolean readsOwnType(Serde<?> serde) {
        Deserializer<?> reader = serde.deserializer();
        if (reader == null) {
            return false;
        }
        RegistrySerde registered = RegistrySerde.ofSide(reader);
        if (registered != null) {
            return !registered.storedSchema().isEmpty();
        }
        if (replacement(reader) instanceof CodecSerde<?> own && own.readsOwnType()) {
            return true;
        }
        return Stream.of(reader.getClass().getMethods())
                .anyMatch(method -> method.getName().equals("deserialize") && isConcrete(method.getReturnType()));
    }

    /** Returns true if a deserializer with this result type cannot choose another class. */
    public static boolean isConcrete(Class<?> type) {
        return type.isArray()
                || type == ByteBuffer.class
                || (type != Object.class && !Modifier.isAbstract(type.getModifiers()));
    }

    /** Returns the number of bytes that follow the key if the serde writes windowed keys, and otherwise 0. */
    public static int windowBytes(Serde<?> serde) {
        Serializer<?> serializer = serde.serializer();
        if (serializer instanceof SessionWindowedSerializer) {
            return 2 * Long.BYTES;
        }
        return serializer instanceof TimeWindowedSerializer ? Long.BYTES : 0;
    }

    static String name(Serde<?> serde) {
        Object named = serde;
        if (serde.getClass() == Serdes.WrapperSerde.class) {
            named = serde.serializer() != null ? serde.serializer() : serde.deserializer();
        }
        return named.getClass().getSimpleName();
    }
}
