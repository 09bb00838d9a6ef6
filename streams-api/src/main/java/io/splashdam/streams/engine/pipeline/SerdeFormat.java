package io.splashdam.streams.engine.pipeline;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.dsl.TaggedCodec;
import io.splashdam.streams.engine.metrics.ExpectedField;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.JsonClass;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.values.InstantText;
import io.splashdam.streams.engine.values.JsonFactories;
import io.splashdam.streams.engine.values.SealedJson;
import io.splashdam.streams.engine.values.SealedTypes;
import io.splashdam.streams.serde.JsonSerde;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.ObjectMapper;

/**
 * Describes what a serde writes to a topic, so that a pipeline can derive columns and compare rows. Two formats are equal if
 * they are known to write the same bytes. It is as thread-safe as its serde.
 */
public final class SerdeFormat {
    /** The format of strings. */
    public static final SerdeFormat STRING = new SerdeFormat(StandardCodecs.STRING);

    /** The field of JSON that names the member of a sealed type. */
    public static final String CLASS_FIELD = SealedTypes.PROPERTY;

    /** Creates parsers with the limits that all keys and values have. */
    public static final JsonFactory JSON = JsonFactories.builder().build();

    /** Writes the JSON of all classes for which the application has no mapper of its own. */
    public static final ObjectMapper DEFAULT_MAPPER = JsonSerde.newMapper()
            .rebuild()
            .addModule(SealedJson.module(generator -> false))
            .build();

    private final Codec<?> codec;
    private final @Nullable JsonClass json;

    private SerdeFormat(Codec<?> codec) {
        this.codec = codec;
        this.json = codec.jsonClass();
    }

    /** Returns the format of a serde. A missing serde counts as one for bytes, because the start of the application reports it. */
    public static SerdeFormat of(@Nullable Serde<?> serde) {
        return new SerdeFormat(
                serde == null
                        ? StandardCodecs.BYTE_ARRAY
                        : Codecs.forStore(serde, "").format());
    }

    /** Returns the other members of the sealed types to which a class belongs. */
    public static List<Class<?>> siblingsOf(Class<?> member) {
        return SealedTypes.siblings(member);
    }

    /** Returns true if a range of bytes is the text that the default mapper writes for an {@code Instant}. */
    public static boolean isWrittenInstant(byte[] text, int from, int to) {
        return InstantText.isFormatted(text, from, to - from);
    }

    /** Does the same for a {@code LocalDateTime}. */
    public static boolean isWrittenLocalDateTime(byte[] text, int from, int to) {
        return InstantText.isFormattedWithoutZone(text, from, to - from);
    }

    /** Does the same for a {@code LocalDate}. */
    public static boolean isWrittenDate(byte[] text, int from, int to) {
        return InstantText.isFormattedDate(text, from, to - from);
    }

    /** Returns the one class that is written as JSON, or null if the serde writes anything else. */
    public @Nullable Class<?> jsonClass() {
        return json == null ? null : json.type();
    }

    /** Returns true if the serde writes any of the types that an application has declared with {@code withTypes}. */
    public boolean hasDeclaredTypes() {
        return codec instanceof TaggedCodec;
    }

    /** Returns the {@link #jsonClass} or the declared classes. The list is empty if the classes are unknown. */
    public List<Class<?>> classes() {
        if (codec instanceof TaggedCodec tagged) {
            return List.copyOf(tagged.declaredClasses());
        }
        return json == null ? List.of() : List.of(json.type());
    }

    /** Returns the mapper that writes the {@link #classes}. */
    public ObjectMapper mapper() {
        return json == null ? DEFAULT_MAPPER : json.mapper();
    }

    /** Returns the object for some bytes. Throws an unchecked exception if they have another format. */
    public Object read(byte[] bytes) {
        return codec.deserialize(bytes, 0, bytes.length);
    }

    /** Names a field, as in {@code Order.city}, that a reader with this format needs, and for which a row with fixed columns has none. */
    public Optional<String> missingColumn(byte[] row) {
        return Optional.ofNullable(codec.missingColumn(row, 0, row.length)).map(ExpectedField::label);
    }

    /** Appends the part of a value that a reader with this format sees: the fields of its class, or else all bytes. */
    public void writeVisiblePart(byte[] value, ByteSink into) {
        try {
            if (json != null) {
                writeAgain(codec, value, into);
                return;
            }
        } catch (RuntimeException unreadable) {
            // The application reports such a value when it reads it.
        }
        into.write(value, 0, value.length);
    }

    private static <T> void writeAgain(Codec<T> codec, byte[] value, ByteSink into) {
        codec.serialize(codec.deserialize(value, 0, value.length), into);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SerdeFormat format && identity().equals(format.identity());
    }

    @Override
    public int hashCode() {
        return identity().hashCode();
    }

    /** An output topic has no tags, so a class has the same bytes among any declared types. */
    private Object identity() {
        if (json != null) {
            return json;
        }
        return hasDeclaredTypes() ? TaggedCodec.class : codec;
    }
}
