package io.splashdam.pipeline.internal.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.FieldType.Kind;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.row.RowTypes.Typed;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Converts the keys of a topic to the texts that name rows (docs/internals/design/serialization.md): the JSON
 * {@code "PAID"} becomes {@code PAID}, and the eight bytes of a {@code Long} become its digits. Only {@link #unquote}
 * is thread-safe.
 */
public final class KeyTypes {
    private static final Map<SerdeFormat, Kind> BINARY = Map.of(
            SerdeFormat.of(Serdes.Long()), Kind.LONG,
            SerdeFormat.of(Serdes.Integer()), Kind.INT,
            SerdeFormat.of(Serdes.Short()), Kind.INT,
            SerdeFormat.of(Serdes.Double()), Kind.DOUBLE,
            SerdeFormat.of(Serdes.Float()), Kind.FLOAT,
            SerdeFormat.of(Serdes.Boolean()), Kind.BOOLEAN);
    private static final Map<SerdeFormat, Kind> TEXTS =
            Map.of(SerdeFormat.of(Serdes.String()), Kind.TEXT, SerdeFormat.of(Serdes.UUID()), Kind.UUID);

    /** Matches the JSON of a month, a date, a time, a timestamp and a duration. */
    private static final Pattern TIME =
            Pattern.compile("\"([-+]?\\d{4,}-\\d\\d|\\d\\d:\\d\\d:|PT-?\\d)[-+:.\\dTZHMS]*(\\[[^\\]]+])?\"");

    /** Null unless all writers agree. */
    private final @Nullable SerdeFormat writer;

    private final RowTypes fields;
    private final Map<String, FieldType> wholeType;

    /** The JSON of the constants of the enums that the writers have declared with {@code withTypes}. */
    private final Set<String> constants = new HashSet<>();

    /** Creates the conversion for what some serdes write. Keys stay as they are if their formats differ. */
    public KeyTypes(List<SerdeFormat> writers) {
        long forms = writers.stream().distinct().count();
        this.writer = forms == 1 ? writers.get(0) : null;
        this.fields = new RowTypes(writers);
        this.wholeType = Optional.ofNullable(writer)
                .flatMap(KeyTypes::typeOf)
                .map(type -> Map.of(SinkRecord.WHOLE_KEY, type))
                .orElse(Map.of());
        for (SerdeFormat each : writers) {
            if (each.hasDeclaredTypes()) {
                each.classes().stream().filter(Class::isEnum).forEach(this::addConstants);
            }
        }
    }

    private static Optional<FieldType> typeOf(SerdeFormat format) {
        Class<?> json = format.jsonClass();
        if (json != null) {
            return RowClass.typeOf(format.mapper().constructType(json), format.mapper())
                    .filter(type -> type.kind() != Kind.BYTES && type.kind() != Kind.JSON);
        }
        Kind kind = format.hasDeclaredTypes() ? Kind.TEXT : BINARY.getOrDefault(format, TEXTS.get(format));
        return Optional.ofNullable(kind).map(FieldType::of);
    }

    private void addConstants(Class<?> type) {
        for (Object constant : type.getEnumConstants()) {
            constants.add(SerdeFormat.DEFAULT_MAPPER.valueToTree(constant).toString());
        }
    }

    /** Returns true if the keys are binary numbers, which can begin like a key with a schema. */
    public boolean isBinary() {
        return writer != null && BINARY.containsKey(writer);
    }

    private boolean hasDeclaredTypes() {
        return writer != null && writer.hasDeclaredTypes();
    }

    /** Returns true if a key may be a JSON string. */
    public boolean mayHaveQuotes() {
        return hasDeclaredTypes() || (writer != null && writer.jsonClass() != null && !wholeType.isEmpty());
    }

    /**
     * Returns the text or the JSON object of a key.
     *
     * @throws BadRowException if the key does not fit its class
     */
    public Typed convert(byte[] key) throws BadRowException {
        if (writer != null && isBinary()) {
            try {
                return new Typed(writer.read(key).toString().getBytes(UTF_8), wholeType);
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
        boolean isOfUnknownClass = hasDeclaredTypes() && TIME.matcher(json).matches();
        String text = unquote(json);
        return new Typed(text.equals(json) ? key : text.getBytes(UTF_8), isOfUnknownClass ? Map.of() : wholeType);
    }

    /** Returns the content of a key that is a JSON string, and any other key unchanged. A {@code String} keeps its own quotes. */
    public String unquote(String key) {
        if (!key.startsWith("\"") || !mayHaveQuotes()) {
            return key;
        }
        boolean isJson = !hasDeclaredTypes()
                || constants.contains(key)
                || TIME.matcher(key).matches();
        return isJson ? contentOf(key) : key;
    }

    /** Returns the content of a JSON string, and any other text unchanged. */
    static String contentOf(String json) {
        try {
            return json.startsWith("\"") ? SerdeFormat.DEFAULT_MAPPER.readValue(json, String.class) : json;
        } catch (JacksonException e) {
            return json;
        }
    }
}
