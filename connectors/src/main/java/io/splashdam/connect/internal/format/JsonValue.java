package io.splashdam.connect.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.parse.StrictText;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.FieldType.Kind;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.streams.engine.values.InstantText;
import io.splashdam.streams.engine.values.JsonFactories;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;

/**
 * The value of a field of a JSON object.
 *
 * @param text the content of a string, and otherwise the JSON as it was written
 */
record JsonValue(JsonToken token, String text) {
    static final JsonValue NULL = new JsonValue(JsonToken.VALUE_NULL, "null");

    private static final JsonFactory JSON = JsonFactories.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,999})(\\.\\d{1,999})?([eE][-+]?\\d{1,4})?");

    /** Returns the fields of an object in their order. */
    static Map<String, JsonValue> fieldsOf(byte[] object) throws BadFormat {
        String json = StrictText.decodeUtf8(object, BadFormat::new);
        Map<String, JsonValue> fields = new LinkedHashMap<>();
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), json)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new BadFormat("is not a JSON object, whose fields could be columns; use format=text"
                        + PipelineRemedies.inJava("FileSink.as"));
            }
            for (String name = in.nextName(); name != null; name = in.nextName()) {
                JsonToken token = in.nextToken();
                String text = in.getString();
                if (token.isStructStart()) {
                    int start = (int) in.currentTokenLocation().getCharOffset();
                    text = json.substring(
                            start,
                            (int) in.skipChildren().currentTokenLocation().getCharOffset() + 1);
                }
                fields.put(encodable(name, name), new JsonValue(token, encodable(text, name)));
            }
            if (in.nextToken() != null) {
                throw new BadFormat("has text after the end of its JSON object");
            }
            return fields;
        } catch (JacksonException e) {
            throw new BadFormat("is not JSON: " + e.getOriginalMessage().replaceAll("\\s+", " "));
        }
    }

    private static String encodable(String text, String field) throws BadFormat {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i)) && !Character.isSupplementaryCodePoint(text.codePointAt(i++))) {
                throw new BadFormat(
                        "has half of a surrogate pair, which UTF-8 cannot represent, in the field " + field);
            }
        }
        return text;
    }

    /** Returns true if a column of this type has NULL for the value. Only text and JSON have an empty text. */
    boolean isNullIn(FieldType type) {
        return token == JsonToken.VALUE_NULL
                || (text.isEmpty() && type.kind() != Kind.TEXT && type.kind() != Kind.JSON);
    }

    /** Returns true if the value is written like those of a type: {@code 5.0} and {@code "5"} only fit a long. */
    boolean suggests(FieldType type) {
        return switch (type.kind()) {
            case BOOLEAN -> token.isBoolean();
            case INT, LONG -> token == JsonToken.VALUE_NUMBER_INT;
            case FLOAT, DOUBLE -> token.isNumeric() || isNotFinite();
            case DECIMAL -> type.scale() == 0 ? token == JsonToken.VALUE_NUMBER_INT : token.isNumeric();
            case BIGDECIMAL -> token.isNumeric();
            case BIGINTEGER -> token == JsonToken.VALUE_NUMBER_INT;
            // A column would not keep any other offset.
            case TIMESTAMPTZ -> text.endsWith("Z") || text.endsWith("+00:00");
            case BYTES, DATE, TIME, TIMESTAMP, UUID -> !text.isEmpty();
            case TEXT -> token.isScalarValue();
            case JSON -> true;
        };
    }

    /** Returns true if a column of this type can hold the value exactly. */
    boolean fits(FieldType type) {
        return type.kind() == Kind.JSON || isNullIn(type) || as(type) != null;
    }

    /** Returns the value in the form that {@link RowValues} describes, or null if the type cannot hold it exactly. */
    @Nullable
    Object as(FieldType type) {
        try {
            return switch (type.kind()) {
                case BOOLEAN -> text.equals("true") || text.equals("false") ? Boolean.valueOf(text) : null;
                case INT -> number().intValueExact();
                case LONG -> number().longValueExact();
                case FLOAT -> exactly(Float.valueOf(text));
                case DOUBLE -> exactly(Double.valueOf(text));
                case DECIMAL, BIGDECIMAL, BIGINTEGER -> decimal(type);
                case TEXT, UUID -> text;
                case BYTES -> text.startsWith("\\x") ? HexFormat.of().parseHex(text, 2, text.length()) : null;
                case DATE -> Math.toIntExact(LocalDate.parse(text).toEpochDay());
                case TIME -> units(LocalTime.parse(text).atDate(LocalDate.EPOCH).toInstant(ZoneOffset.UTC), type);
                case TIMESTAMP -> units(localTimestamp(text.replace(' ', 'T')), type);
                case TIMESTAMPTZ -> units(timestamp(text.replace(' ', 'T')), type);
                case JSON -> json();
            };
        } catch (ArithmeticException | DateTimeException | IllegalArgumentException e) {
            return null;
        }
    }

    String json() {
        return token == JsonToken.VALUE_STRING
                ? '"' + new String(JsonStringEncoder.getInstance().quoteAsUTF8(text), UTF_8) + '"'
                : text;
    }

    private boolean isNotFinite() {
        return text.equals("NaN") || text.equals("Infinity") || text.equals("-Infinity");
    }

    /** A string is a number only if JSON would write it that way, so {@code "007"} is none. */
    private BigDecimal number() {
        if (!token.isNumeric() && !NUMBER.matcher(text).matches()) {
            throw new NumberFormatException(text);
        }
        return new BigDecimal(text);
    }

    /** Returns the nearest float or double if it has all digits: 0.1 is a float, but 16777217 is not. */
    private @Nullable Number exactly(Number near) {
        if (isNotFinite() || near.toString().equals(text)) {
            return near;
        }
        BigDecimal exact = number().stripTrailingZeros();
        boolean isKept = new BigDecimal(near.toString()).compareTo(exact) == 0
                || new BigDecimal(near.doubleValue(), new MathContext(exact.precision())).compareTo(exact) == 0;
        return isKept ? near : null;
    }

    private @Nullable BigDecimal decimal(FieldType type) {
        BigDecimal exact = number().stripTrailingZeros();
        long wholeDigits = exact.signum() == 0 ? 0 : (long) exact.precision() - exact.scale();
        boolean fits = exact.scale() <= type.scale() && wholeDigits <= type.precision() - type.scale();
        return fits ? exact.setScale(type.scale()) : null;
    }

    private static Instant timestamp(String iso) {
        Instant usual = InstantText.parseUsual(iso);
        return usual != null ? usual : OffsetDateTime.parse(iso).toInstant();
    }

    private static Instant localTimestamp(String iso) {
        Instant usual = InstantText.parseUsual(iso + 'Z');
        return usual != null ? usual : LocalDateTime.parse(iso).toInstant(ZoneOffset.UTC);
    }

    static @Nullable Long units(Instant time, FieldType type) {
        int nanosPerUnit = type.scale() == 9 ? 1 : 1000;
        long whole = Math.multiplyExact(time.getEpochSecond(), 1_000_000_000L / nanosPerUnit);
        return time.getNano() % nanosPerUnit == 0 ? Math.addExact(whole, time.getNano() / nanosPerUnit) : null;
    }
}
