package io.splashdam.schemas.serde;

import static java.lang.invoke.MethodType.methodType;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericEnumSymbol;
import org.apache.avro.util.Utf8;
import org.jspecify.annotations.Nullable;

/**
 * Maps a Java type to Avro and to JSON. The functions never get null.
 *
 * @param toAvro returns what Avro's generic writer takes
 * @param toJson returns maps, lists and simple values
 * @param read takes what Avro's generic reader or Jackson returns, of any version of the schema
 * @param preserved see {@link Binding}
 */
record Mapping(
        Schema schema,
        UnaryOperator<Object> toAvro,
        UnaryOperator<Object> toJson,
        UnaryOperator<Object> read,
        @Nullable Predicate<Object> preserved) {
    private static final UnaryOperator<Object> SAME = value -> value;
    private static final Predicate<Object> ALWAYS = value -> true;
    private static final Schema MICROS = LogicalTypes.timestampMicros().addToSchema(Schema.create(Schema.Type.LONG));

    private static final Map<Class<?>, Mapping> SIMPLE = Map.ofEntries(
            Map.entry(Boolean.class, plain(Schema.Type.BOOLEAN, value -> expect(Boolean.class, value), ALWAYS)),
            Map.entry(Integer.class, plain(Schema.Type.INT, value -> Math.toIntExact(whole(value)), ALWAYS)),
            Map.entry(Long.class, plain(Schema.Type.LONG, Mapping::whole, ALWAYS)),
            Map.entry(Float.class, plain(Schema.Type.FLOAT, Mapping::toFloat, Mapping::isPreservedFloat)),
            Map.entry(
                    Double.class,
                    plain(
                            Schema.Type.DOUBLE,
                            value -> expect(Number.class, value).doubleValue(),
                            value -> Double.isFinite((Double) value))),
            Map.entry(
                    String.class,
                    plain(Schema.Type.STRING, Mapping::text, value -> Binding.isPreserved((String) value))),
            Map.entry(UUID.class, asText("uuid", value -> UUID.fromString(text(value)), ALWAYS)),
            // Avro's decimal has a fixed scale, which a BigDecimal does not declare.
            Map.entry(
                    BigDecimal.class,
                    asText(
                            "decimal-string",
                            Mapping::decimal,
                            value -> value.getClass() == BigDecimal.class && ((BigDecimal) value).precision() <= 400)),
            Map.entry(
                    Instant.class,
                    new Mapping(
                            MICROS,
                            value -> new TimeConversions.TimestampMicrosConversion()
                                    .toLong((Instant) value, MICROS, MICROS.getLogicalType()),
                            Object::toString,
                            value -> value instanceof Instant ? value : Instant.parse(text(value)),
                            value -> ((Instant) value).getNano() % 1_000 == 0
                                    && Math.abs(((Instant) value).getEpochSecond()) < 1L << 40)),
            Map.entry(
                    LocalDate.class,
                    new Mapping(
                            LogicalTypes.date().addToSchema(Schema.create(Schema.Type.INT)),
                            value -> Math.toIntExact(((LocalDate) value).toEpochDay()),
                            Object::toString,
                            value -> value instanceof LocalDate ? value : LocalDate.parse(text(value)),
                            value -> Math.abs(((LocalDate) value).toEpochDay()) < Integer.MAX_VALUE)),
            Map.entry(
                    byte[].class,
                    new Mapping(
                            Schema.create(Schema.Type.BYTES),
                            value -> ByteBuffer.wrap((byte[]) value),
                            SAME,
                            Mapping::bytes,
                            null)));

    /**
     * Returns the mapping of a type.
     *
     * @param place names the component in messages
     * @param owners the records that contain it
     */
    static Mapping of(Type declared, String place, Set<Class<?>> owners) {
        if (declared instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            if (generic.getRawType() == List.class) {
                return ofList(of(arguments[0], place, owners));
            } else if (generic.getRawType() == Map.class && arguments[0] == String.class) {
                return ofMap(of(arguments[1], place, owners));
            }
        } else if (declared instanceof Class<?> type) {
            Mapping simple = SIMPLE.get(methodType(type).wrap().returnType());
            if (simple != null) {
                return simple;
            } else if (type.isEnum()) {
                return ofEnum(type);
            } else if (type.isRecord() && !owners.contains(type)) {
                return new RecordMapping(type, owners).mapping();
            }
        }
        throw new IllegalArgumentException(
                place + " has the type " + declared.getTypeName()
                        + ", for which no schema can be derived; use boolean, int, long,"
                        + " float, double, String, byte[], UUID, BigDecimal, Instant, LocalDate, an enum, a List, a Map with String keys, or a record that is not recursive");
    }

    private static Mapping plain(Schema.Type type, UnaryOperator<Object> read, Predicate<Object> preserved) {
        UnaryOperator<Object> toJson = value -> {
            if (value instanceof Number number && !Double.isFinite(number.doubleValue())) {
                throw new IllegalArgumentException("JSON has no number " + value);
            }
            return value;
        };
        return new Mapping(Schema.create(type), SAME, toJson, read, preserved);
    }

    private static Mapping asText(String logicalType, UnaryOperator<Object> read, Predicate<Object> preserved) {
        Schema schema = Schema.create(Schema.Type.STRING);
        schema.addProp("logicalType", logicalType);
        return new Mapping(schema, Object::toString, Object::toString, read, preserved);
    }

    private static Mapping ofEnum(Class<?> type) {
        List<Object> constants = List.of((Object[]) type.getEnumConstants());
        List<String> names =
                constants.stream().map(each -> ((Enum<?>) each).name()).toList();
        Schema schema = Schema.createEnum(type.getSimpleName(), null, type.getPackageName(), names);
        UnaryOperator<Object> read = value -> {
            int index = names.indexOf(text(value));
            if (index < 0) {
                throw new IllegalArgumentException(type.getSimpleName() + " has no constant " + value);
            }
            return constants.get(index);
        };
        return new Mapping(
                schema,
                value -> new GenericData.EnumSymbol(schema, ((Enum<?>) value).name()),
                value -> ((Enum<?>) value).name(),
                read,
                ALWAYS);
    }

    private static Mapping ofList(Mapping element) {
        return new Mapping(
                Schema.createArray(element.schema),
                eachOfList(element.toAvro),
                eachOfList(element.toJson),
                eachOfList(element.read),
                null);
    }

    private static UnaryOperator<Object> eachOfList(UnaryOperator<Object> convert) {
        return list -> ((Collection<?>) expect(Collection.class, list))
                .stream().map(each -> convert.apply(expect(Object.class, each))).toList();
    }

    private static Mapping ofMap(Mapping value) {
        return new Mapping(
                Schema.createMap(value.schema),
                eachOfMap(value.toAvro),
                eachOfMap(value.toJson),
                eachOfMap(value.read),
                null);
    }

    /** Sorts the entries, so that equal maps have equal bytes. */
    private static UnaryOperator<Object> eachOfMap(UnaryOperator<Object> convert) {
        return map -> {
            Map<String, Object> sorted = new TreeMap<>();
            ((Map<?, ?>) expect(Map.class, map))
                    .forEach((key, each) -> sorted.put(text(key), convert.apply(expect(Object.class, each))));
            return Collections.unmodifiableMap(sorted);
        };
    }

    /** Jackson reads the digits of a float as a double first. */
    private static boolean isPreservedFloat(Object value) {
        return Float.isFinite((Float) value) && value.equals((float) Double.parseDouble(value.toString()));
    }

    private static float toFloat(Object value) {
        Number number = expect(Number.class, value);
        if (Float.isInfinite(number.floatValue()) && Double.isFinite(number.doubleValue())) {
            throw new IllegalArgumentException(value + " is too large for a float");
        }
        return number.floatValue();
    }

    /** A double other than zero has been rounded. */
    private static BigDecimal decimal(Object value) {
        boolean isExact = value instanceof Double number ? number == 0 : value instanceof Number;
        return new BigDecimal(isExact ? value.toString() : text(value));
    }

    /** JSON Schema counts 5.0 as an integer. */
    private static long whole(Object value) {
        if (value instanceof BigDecimal number) {
            try {
                return number.longValueExact();
            } catch (ArithmeticException e) {
                throw new IllegalArgumentException("expected Long, but found " + number, e);
            }
        }
        return value instanceof Integer number ? number : expect(Long.class, value);
    }

    private static String text(Object value) {
        return (value instanceof GenericEnumSymbol ? value : expect(CharSequence.class, value)).toString();
    }

    private static byte[] bytes(Object value) {
        return value instanceof ByteBuffer view
                ? Arrays.copyOfRange(
                        view.array(), view.arrayOffset() + view.position(), view.arrayOffset() + view.limit())
                : value instanceof Utf8 string
                        ? Arrays.copyOf(string.getBytes(), string.getByteLength())
                        : Base64.getDecoder().decode(text(value));
    }

    /** A ClassCastException would blame the topology instead of the record. */
    static <T> T expect(Class<T> type, @Nullable Object value) {
        if (value == null || !type.isInstance(value)) {
            throw new IllegalArgumentException("expected " + type.getSimpleName() + ", but found "
                    + (value == null ? null : value.getClass().getSimpleName()));
        }
        return type.cast(value);
    }
}
