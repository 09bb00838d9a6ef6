package io.splashdam.schemas.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
import java.util.HexFormat;
import org.apache.kafka.common.errors.SerializationException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ValueNode;

/** Reads and writes JSON within limits, and converts its values without loss. */
final class Json {
    static final int MAX_DEPTH = 200;

    /** The limit for the digits and for the exponent of a number. Arithmetic on 1e999999999 would take hours. */
    static final int MAX_DIGITS = 1000;

    private static final int MAX_CHARS_SHOWN = 200;
    private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builderWithJackson2Defaults()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxNumberLength(MAX_DIGITS)
                            .build())
                    .streamWriteConstraints(StreamWriteConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .build())
                    .build())
            .configureForJackson2()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .nodeFactory(new LimitedExponents())
            .build();
    private static final ObjectReader DOCUMENTS = MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    // Avro's parser accepts both extensions.
    private static final ObjectReader SCHEMAS = MAPPER.reader()
            .withFeatures(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS);

    private Json() {}

    static JsonNode readSchema(String text) {
        return read(SCHEMAS, text);
    }

    static JsonNode readDocument(String text) {
        return read(DOCUMENTS, text);
    }

    private static JsonNode read(ObjectReader reader, String text) {
        try {
            return reader.forType(JsonNode.class).readValue(text);
        } catch (JacksonException e) {
            var at = e.getLocation();
            String place = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            String reason = e.getOriginalMessage()
                    .replaceAll(" \\((start marker|bound as|for \\w+ starting).*|, from `[^`]*`", "");
            throw new SerializationException("The text is not valid JSON" + place + ": " + shorten(reason));
        } catch (NumberFormatException e) {
            throw new SerializationException("The text is not valid JSON: " + firstLine(e));
        }
    }

    /** Returns the text of a tree, with the keys of all objects in alphabetical order. */
    static String sorted(JsonNode tree) {
        return MAPPER.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED).writeValueAsString(tree);
    }

    /** Writes the JSON of a payload. */
    interface Decoding {
        void writeTo(JsonGenerator out) throws IOException;
    }

    /** Returns what a decoder writes. Each character costs a step, because a value may occupy no bytes. */
    static String decode(int payloadBytes, Decoding decoding) {
        Steps steps = new Steps(payloadBytes);
        StringWriter text = new StringWriter() {
            @Override
            public void write(char[] chars, int offset, int length) {
                steps.spend(length);
                super.write(chars, offset, length);
            }
        };
        try {
            JsonGenerator out = MAPPER.createGenerator(text);
            decoding.writeTo(out);
            out.close();
            return text.toString();
        } catch (Steps.Exhausted e) {
            throw new SerializationException("The payload of " + payloadBytes + " bytes expands to too much JSON.");
        } catch (EOFException e) {
            throw new SerializationException("The payload does not match its schema: it ends within a value.", e);
        } catch (IOException | RuntimeException e) {
            throw new SerializationException("The payload does not match its schema: " + firstLine(e), e);
        }
    }

    /** Writes bytes in Base64, or for a row as PostgreSQL and the JDBC connectors do. */
    static void writeBytes(byte[] value, boolean isRow, JsonGenerator out) {
        if (isRow) {
            out.writeString("\\x" + HexFormat.of().formatHex(value));
        } else {
            out.writeBinary(value);
        }
    }

    /** Returns a whole number that fits into the given number of bits, in two's complement. */
    static long integer(JsonNode value, int bits, boolean isSigned, FieldPath path) {
        if (value.isNumber() && value.canConvertToExactIntegral()) {
            var number = value.bigIntegerValue();
            if (isSigned ? number.bitLength() < bits : number.signum() >= 0 && number.bitLength() <= bits) {
                return number.longValue();
            }
        }
        throw path.mismatch((isSigned ? "an" : "an unsigned") + " integer of " + bits + " bits", value);
    }

    /** Returns a float or double that has all digits of the value: 0.1 is a float, but 16777217 is not. */
    static double floating(JsonNode value, boolean isFloat, FieldPath path) {
        if (value.isString() && value.asString().matches("NaN|-?Infinity")) {
            return Double.parseDouble(value.asString(""));
        }
        path.expect(value.isNumber(), "a number", value);
        BigDecimal exact = value.decimalValue().stripTrailingZeros();
        double near = isFloat ? exact.floatValue() : exact.doubleValue();
        String printed = isFloat ? Float.toString((float) near) : Double.toString(near);
        boolean isKept = Double.isFinite(near)
                && (new BigDecimal(printed).compareTo(exact) == 0
                        || new BigDecimal(near)
                                        .round(new MathContext(exact.precision()))
                                        .compareTo(exact)
                                == 0);
        path.expect(isKept, "within the precision of a " + (isFloat ? "float" : "double"), value);
        return near;
    }

    static String utf8(ByteBuffer bytes) {
        try {
            return UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            throw new SerializationException("A text is not valid UTF-8.", e);
        }
    }

    static String string(JsonNode value, FieldPath path) {
        // UTF-8 has no encoding for half of a surrogate pair.
        boolean isText = value.isString()
                && value.asString("").codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE);
        path.expect(isText, "a string", value);
        return value.asString("");
    }

    static byte[] bytes(JsonNode value, FieldPath path) {
        path.expect(value.isString(), "a string in Base64", value);
        try {
            return Base64.getDecoder()
                    .decode(value.asString("").replace('-', '+').replace('_', '/'));
        } catch (IllegalArgumentException e) {
            throw path.mismatch("a string in Base64", value);
        }
    }

    static String firstLine(Exception failure) {
        String message = failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
        return shorten(message.lines().findFirst().orElse(""));
    }

    static String shorten(String text) {
        String start = text.length() <= MAX_CHARS_SHOWN ? text : text.substring(0, MAX_CHARS_SHOWN) + "...";
        return start.replaceAll("\\p{Cntrl}", " ");
    }

    private static final class LimitedExponents extends JsonNodeFactory {
        private static final long serialVersionUID = 1;

        @Override
        public ValueNode numberNode(BigDecimal number) {
            if (Math.abs((long) number.scale()) > MAX_DIGITS) {
                throw new NumberFormatException("The exponent of " + number + " exceeds " + MAX_DIGITS + ".");
            }
            return super.numberNode(number);
        }
    }
}
