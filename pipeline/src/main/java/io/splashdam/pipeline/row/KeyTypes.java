package io.splashdam.pipeline.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.FieldType.Kind;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.row.RowTypes.Typed;
import io.splashdam.streams.engine.dsl.TaggedCodec;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.JsonClass;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/**
 * Converts the keys of a topic to the texts that name rows (ADR 181): the JSON {@code "PAID"} becomes {@code PAID}, and
 * the eight bytes of a {@code Long} become its digits. Only {@link #unquote} is thread-safe.
 */
public final class KeyTypes {
    private static final Map<Codec<?>, Kind> BINARY = Map.of(
            codec(Serdes.Long()), Kind.LONG,
            codec(Serdes.Integer()), Kind.INT,
            codec(Serdes.Short()), Kind.INT,
            codec(Serdes.Double()), Kind.DOUBLE,
            codec(Serdes.Float()), Kind.FLOAT,
            codec(Serdes.Boolean()), Kind.BOOLEAN);
    private static final Map<Codec<?>, Kind> TEXTS =
            Map.of(codec(Serdes.String()), Kind.TEXT, codec(Serdes.UUID()), Kind.UUID);

    /** Matches the JSON of a month, a date, a time, a timestamp and a duration. */
    private static final Pattern TIME =
            Pattern.compile("\"([-+]?\\d{4,}-\\d\\d|\\d\\d:\\d\\d:|PT-?\\d)[-+:.\\dTZHMS]*(\\[[^\\]]+])?\"");

    /** Null unless all writers agree. */
    private final @Nullable Codec<?> writer;

    private final RowTypes fields;
    private final Map<String, FieldType> wholeType;

    /** The JSON of the constants of the enums that the writers have declared with {@code withTypes}. */
    private final Set<String> constants = new HashSet<>();

    /** Creates the conversion for what some codecs write. Keys stay as they are if the codecs differ. */
    public KeyTypes(List<Codec<?>> writers) {
        long forms = writers.stream().map(KeyTypes::form).distinct().count();
        this.writer = forms == 1 ? writers.get(0) : null;
        this.fields = new RowTypes(writers);
        this.wholeType = Optional.ofNullable(writer)
                .flatMap(KeyTypes::typeOf)
                .map(type -> Map.of(SinkRecord.WHOLE_KEY, type))
                .orElse(Map.of());
        for (Codec<?> each : writers) {
            if (each instanceof TaggedCodec tagged) {
                tagged.declaredClasses().stream().filter(Class::isEnum).forEach(this::addConstants);
            }
        }
    }

    private static Codec<?> codec(Serde<?> serde) {
        return Codecs.forStore(serde, "");
    }

    private static Object form(Codec<?> codec) {
        JsonClass json = codec.jsonClass();
        if (json != null) {
            return json;
        }
        return codec instanceof TaggedCodec ? TaggedCodec.class : codec;
    }

    private static Optional<FieldType> typeOf(Codec<?> codec) {
        JsonClass json = codec.jsonClass();
        if (json != null) {
            return RowClass.typeOf(json.mapper().constructType(json.type()), json.mapper())
                    .filter(type -> type.kind() != Kind.BYTES && type.kind() != Kind.JSON);
        }
        Kind kind = codec instanceof TaggedCodec ? Kind.TEXT : BINARY.getOrDefault(codec, TEXTS.get(codec));
        return Optional.ofNullable(kind).map(FieldType::of);
    }

    private void addConstants(Class<?> type) {
        for (Object constant : type.getEnumConstants()) {
            constants.add(RowClass.DEFAULT_MAPPER.valueToTree(constant).toString());
        }
    }

    /** Returns true if the keys are binary numbers, which can begin like a key with a schema. */
    public boolean isBinary() {
        return writer != null && BINARY.containsKey(writer);
    }

    /** Returns true if a key may be a JSON string. */
    public boolean mayHaveQuotes() {
        return writer instanceof TaggedCodec || (writer != null && writer.jsonClass() != null && !wholeType.isEmpty());
    }

    /**
     * Returns the text or the JSON object of a key.
     *
     * @throws BadRowException if the key does not fit its class
     */
    public Typed convert(byte[] key) throws BadRowException {
        if (writer != null && isBinary()) {
            try {
                return new Typed(
                        writer.deserialize(key, 0, key.length).toString().getBytes(UTF_8), wholeType);
            } catch (SerializationException e) {
                throw new BadRowException("the key does not have its class; correct key.class. " + e.getMessage());
            }
        }
        if (key.length == 0 || (key[0] != '{' && key[0] != '"')) {
            return new Typed(key, wholeType);
        }
        if (key[0] == '{') {
            return fields.convertKey(key);
        }
        String json = new String(key, UTF_8);
        // The text of a time does not tell which of the declared types has written it.
        boolean isOfUnknownClass =
                writer instanceof TaggedCodec && TIME.matcher(json).matches();
        String text = unquote(json);
        return new Typed(text.equals(json) ? key : text.getBytes(UTF_8), isOfUnknownClass ? Map.of() : wholeType);
    }

    /** Returns the content of a key that is a JSON string, and any other key unchanged. A {@code String} keeps its own quotes. */
    public String unquote(String key) {
        if (!key.startsWith("\"") || !mayHaveQuotes()) {
            return key;
        }
        boolean isJson = !(writer instanceof TaggedCodec)
                || constants.contains(key)
                || TIME.matcher(key).matches();
        return isJson ? contentOf(key) : key;
    }

    /** Returns the content of a JSON string, and any other text unchanged. */
    static String contentOf(String json) {
        try {
            return json.startsWith("\"") ? RowClass.DEFAULT_MAPPER.readValue(json, String.class) : json;
        } catch (JsonProcessingException e) {
            return json;
        }
    }
}
