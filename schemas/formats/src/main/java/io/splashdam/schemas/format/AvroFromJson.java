package io.splashdam.schemas.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.common.errors.SerializationException;
import tools.jackson.databind.JsonNode;

/** Encodes JSON in the form of {@link AvroToJson}. A value that fits only one branch of a union need not name it. */
final class AvroFromJson {
    private static final int STEPS_PER_FAILURE = 20;

    private final Steps steps;
    private final Output bytes = new Output();
    private final Encoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);

    private AvroFromJson(Steps steps) {
        this.steps = steps;
    }

    static byte[] convert(Schema schema, String json) {
        JsonNode value = Json.readDocument(json);
        if (schema.getType() == Schema.Type.BYTES) {
            // In Confluent's wire format, a value of the schema "bytes" has no length.
            return bytes(schema, value, FieldPath.ROOT, false);
        }
        try {
            return new AvroFromJson(new Steps(json.length())).encode(schema, value, false);
        } catch (Steps.Exhausted e) {
            throw new SerializationException("The schema has too many alternatives or defaults for this value.");
        }
    }

    static boolean hasValidDefault(Schema.Field field, Steps steps) {
        try {
            new AvroFromJson(steps).encode(field.schema(), AvroDefaults.of(field), true);
            return true;
        } catch (SerializationException e) {
            return false;
        }
    }

    private byte[] encode(Schema type, JsonNode value, boolean isDefault) {
        try {
            write(type, value, new Place(FieldPath.ROOT, 0, isDefault));
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(Schema type, JsonNode value, Place at) throws IOException {
        FieldPath path = at.path();
        steps.spend(1L + (value.isString() ? value.asString().length() : value.size()));
        switch (type.getType()) {
            case NULL -> path.expect(value.isNull(), "null", value);
            case BOOLEAN -> {
                path.expect(value.isBoolean(), "true or false", value);
                out.writeBoolean(value.booleanValue());
            }
            case INT -> out.writeLong(integer(type, value, Integer.SIZE, at));
            case LONG -> out.writeLong(integer(type, value, Long.SIZE, at));
            case FLOAT -> out.writeFloat((float) floating(value, true, at));
            case DOUBLE -> out.writeDouble(floating(value, false, at));
            case STRING -> out.writeString(Json.string(value, path));
            case BYTES -> out.writeBytes(bytes(type, value, path, at.isDefault()));
            case FIXED -> {
                steps.spend(type.getFixedSize());
                byte[] fixed = bytes(type, value, path, at.isDefault());
                path.expect(fixed.length == type.getFixedSize(), type.getFixedSize() + " bytes long", value);
                out.writeFixed(fixed);
            }
            case ENUM -> {
                boolean isSymbol = value.isString() && type.hasEnumSymbol(value.asString());
                path.expect(isSymbol, "a symbol of " + type.getFullName(), value);
                out.writeEnum(type.getEnumOrdinal(value.asString("")));
            }
            case ARRAY, MAP -> writeItems(type, value, at);
            case RECORD -> writeRecord(type, value, at);
            case UNION -> writeUnion(type, value, at);
        }
    }

    private void writeItems(Schema type, JsonNode value, Place at) throws IOException {
        boolean isArray = type.getType() == Schema.Type.ARRAY;
        at.path().expect(isArray ? value.isArray() : value.isObject(), isArray ? "an array" : "an object", value);
        if (!value.isEmpty()) {
            out.writeLong(value.size());
        }
        for (int i = 0; isArray && i < value.size(); i++) {
            write(type.getElementType(), value.get(i), at.child(at.path().item(i), false));
        }
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            steps.spend(entry.getKey().length());
            out.writeString(entry.getKey());
            write(type.getValueType(), entry.getValue(), at.child(at.path().field(entry.getKey()), false));
        }
        out.writeLong(0);
    }

    private void writeRecord(Schema type, JsonNode value, Place at) throws IOException {
        at.path().expect(value.isObject(), "an object", value);
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            if (type.getField(entry.getKey()) == null && !at.isDefault()) {
                throw at.path().field(entry.getKey()).refuse("is not in the record " + type.getFullName());
            }
        }
        for (Schema.Field field : type.getFields()) {
            FieldPath path = at.path().field(field.name());
            JsonNode given = value.get(field.name());
            if (given == null && !field.hasDefaultValue()) {
                throw path.refuse("is missing, and has no default");
            }
            write(field.schema(), given == null ? AvroDefaults.of(field) : given, at.child(path, given == null));
        }
    }

    private void writeUnion(Schema union, JsonNode value, Place at) throws IOException {
        List<Schema> branches = union.getTypes();

        steps.spend(branches.size());
        boolean isAmbiguous = !at.isDefault() && AvroToJson.isAmbiguous(union);
        Integer named = isAmbiguous && value.isObject() && value.size() == 1
                ? union.getIndexNamed(value.propertyNames().iterator().next())
                : null;
        if (named != null) {
            out.writeIndex(named);
            write(branches.get(named), value.iterator().next(), at);
            return;
        }
        List<String> fitting = new ArrayList<>();
        for (int i : order(branches, value, at)) {
            if (branches.get(i).isNullable() != value.isNull()) {
                continue;
            }
            int start = bytes.size();
            try {
                out.writeIndex(i);
                write(branches.get(i), value, at);
                if (!isAmbiguous || value.isNumber()) {
                    return;
                }
                fitting.add(branches.get(i).getFullName());
            } catch (SerializationException e) {
                // The failure of the only candidate says more, for example about a field of an optional record.
                if (branches.size() == (union.isNullable() ? 2 : 1)) {
                    throw e;
                }
                // The cost of an exception grows with its stack trace.
                steps.spend((long) STEPS_PER_FAILURE + at.depth());
                bytes.truncate(start);
            }
        }
        if (fitting.isEmpty()) {
            throw at.path().mismatch(AvroRules.describe(union), value);
        } else if (fitting.size() > 1) {
            throw at.path()
                    .refuse("fits both %s and %s; write it as {\"%1$s\": ...}"
                            .formatted(fitting.get(0), fitting.get(1)));
        }
    }

    /** Returns the indexes of the branches. Those come first that would print the value as it is, and 5 not as 5.0. */
    private static List<Integer> order(List<Schema> branches, JsonNode value, Place at) {
        Comparator<Integer> byKind = Comparator.comparing(i -> {
            Schema.Type type = branches.get(i).getType();
            boolean isFloating = type == Schema.Type.FLOAT || type == Schema.Type.DOUBLE;
            return value.isNumber() && isFloating == value.isIntegralNumber() && !at.isDefault();
        });
        return IntStream.range(0, branches.size()).boxed().sorted(byKind).toList();
    }

    private static long integer(Schema type, JsonNode value, int bits, Place at) {
        AvroTime time = AvroTime.of(type);
        if (time == null || !value.isString() || at.isDefault()) {
            return Json.integer(value, bits, true, at.path());
        }
        Long count = time.parse(value.asString(""));
        if (count == null || (bits == Integer.SIZE && count != count.intValue())) {
            throw at.path().mismatch("a " + AvroRules.describe(type) + " such as " + time.format(1), value);
        }
        return count;
    }

    private static double floating(JsonNode value, boolean isFloat, Place at) {
        return at.isDefault() && value.isNumber()
                ? value.numberValue().doubleValue()
                : Json.floating(value, isFloat, at.path());
    }

    private static byte[] bytes(Schema type, JsonNode value, FieldPath path, boolean isDefault) {
        if (isDefault) {
            return Json.string(value, path).getBytes(ISO_8859_1);
        }
        LogicalTypes.Decimal decimal = AvroToJson.decimal(type);
        if (decimal != null) {
            return unscaled(type, decimal, value, path);
        }
        if (AvroToJson.isUuid(type)) {
            path.expect(
                    value.asString("").matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\p{XDigit}{8}"), "a UUID", value);
            return HexFormat.of().parseHex(value.asString("").replace("-", ""));
        }
        return Json.bytes(value, path);
    }

    private static byte[] unscaled(Schema type, LogicalTypes.Decimal decimal, JsonNode value, FieldPath path) {
        BigDecimal number = value.decimalValue(BigDecimal.ZERO).stripTrailingZeros();
        boolean fits = value.isNumber()
                && number.scale() <= decimal.getScale()
                && number.setScale(decimal.getScale()).precision() <= decimal.getPrecision();
        path.expect(fits, "a " + AvroRules.describe(type), value);
        byte[] digits = number.setScale(decimal.getScale()).unscaledValue().toByteArray();
        byte[] padded = new byte[type.getType() == Schema.Type.FIXED ? type.getFixedSize() : digits.length];
        Arrays.fill(padded, (byte) (number.signum() < 0 ? -1 : 0));
        return ByteBuffer.wrap(padded)
                .put(padded.length - digits.length, digits)
                .array();
    }

    /** Says where a value is. A default has the JSON of Avro's specification, which ignores logical types. */
    private record Place(FieldPath path, int depth, boolean isDefault) {
        Place child(FieldPath childPath, boolean isChildDefault) {
            if (depth >= Json.MAX_DEPTH) {
                throw childPath.refuse("is nested in more than " + Json.MAX_DEPTH + " levels");
            }
            return new Place(childPath, depth + 1, isDefault || isChildDefault);
        }
    }

    private static final class Output extends ByteArrayOutputStream {
        void truncate(int size) {
            count = size;
        }
    }
}
