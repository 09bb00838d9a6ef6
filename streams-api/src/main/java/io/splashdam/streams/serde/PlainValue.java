package io.splashdam.streams.serde;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.NumberInput;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.deser.SettableBeanProperty;

/** Converts the usual forms of a value to the type of a component, as the default mapper does. Thread-safe. */
final class PlainValue {
    /** The result for JSON that Jackson has to read. */
    static final Object NOT_PLAIN = new Object();

    private static final int UUID_CHARACTERS = 36;

    /** From this number on, a float cannot hold every integer. */
    private static final float FLOAT_LIMIT = 1 << 24;

    private enum Kind {
        TEXT,
        SHORT,
        INT,
        LONG,
        FLOAT,
        DOUBLE,
        DECIMAL,
        BOOLEAN,
        INSTANT,
        /** A constant of an enum, a UUID, or a time that is no instant. */
        PARSED,
        RECORD,
        LIST,
        SET,
        MAP,
        OPTIONAL
    }

    private static final Map<Class<?>, Kind> KINDS = Map.of(
            String.class, Kind.TEXT,
            Short.class, Kind.SHORT,
            Integer.class, Kind.INT,
            Long.class, Kind.LONG,
            Float.class, Kind.FLOAT,
            Double.class, Kind.DOUBLE,
            BigDecimal.class, Kind.DECIMAL,
            Boolean.class, Kind.BOOLEAN);

    private static final Map<Class<?>, Kind> CONTAINERS =
            Map.of(List.class, Kind.LIST, Set.class, Kind.SET, Map.class, Kind.MAP, Optional.class, Kind.OPTIONAL);

    private final Kind kind;
    private final boolean isPrimitive;

    /** Reads the text of a constant, a UUID or a time. Returns null if Jackson has to read it. */
    private final Function<String, ?> parse;

    private final @Nullable PlainRecordReader record;

    /** Reads the elements of a collection, the values of a map, or the content of an {@code Optional}. */
    private final @Nullable PlainValue elements;

    private PlainValue(Kind kind, boolean isPrimitive, Function<String, ?> parse) {
        this.kind = kind;
        this.isPrimitive = isPrimitive;
        this.parse = parse;
        this.record = null;
        this.elements = null;
    }

    private PlainValue(Kind kind, @Nullable PlainRecordReader record, @Nullable PlainValue elements) {
        this.kind = kind;
        this.isPrimitive = false;
        this.parse = Function.identity();
        this.record = record;
        this.elements = elements;
    }

    /**
     * Returns null if only Jackson can read the type.
     *
     * @param declared the type of the component, or of its elements
     * @param owners the records that contain the value
     */
    static @Nullable PlainValue of(
            SettableBeanProperty component, JavaType declared, Set<Class<?>> owners, DeserializationContext context) {
        Class<?> type = MethodType.methodType(declared.getRawClass()).wrap().returnType();
        Kind container = CONTAINERS.get(type);
        if (container != null) {
            PlainValue each = of(component, declared.getContentType(), owners, context);
            return each != null && each.fits(container, declared) ? new PlainValue(container, null, each) : null;
        }
        if (type.isRecord()) {
            PlainRecordReader nested =
                    type.getTypeParameters().length > 0 ? null : PlainRecordReader.create(type, owners);
            return nested == null ? null : new PlainValue(Kind.RECORD, nested, null);
        }
        if (JacksonAnnotations.isPlainEnum(type)) {
            Map<String, Object> constants = new HashMap<>();
            for (Object constant : type.getEnumConstants()) {
                constants.put(((Enum<?>) constant).name(), constant);
            }
            return new PlainValue(Kind.PARSED, false, constants::get);
        }
        if (type == UUID.class) {
            return new PlainValue(Kind.PARSED, false, PlainValue::readUuid);
        }
        if (context.findContextualValueDeserializer(declared, component) instanceof IsoTimes.Reader<?> times) {
            return new PlainValue(times.readsPlainInstants() ? Kind.INSTANT : Kind.PARSED, false, times::readIfValid);
        }
        Kind kind = KINDS.get(type);
        return kind == null ? null : new PlainValue(kind, declared.isPrimitive(), Function.identity());
    }

    private boolean fits(Kind container, JavaType declared) {
        return switch (container) {
            // A set would call hashCode and equals, which may be code of the application.
            case SET -> isScalar();
            case MAP -> declared.getKeyType().hasRawClass(String.class);
            // Null is the outer of two optionals, and not the inner one.
            case OPTIONAL -> kind != Kind.OPTIONAL;
            default -> true;
        };
    }

    boolean isScalar() {
        return elements == null ? record == null : kind == Kind.OPTIONAL && elements.isScalar();
    }

    boolean runsUserCode() {
        return (record != null && record.runsUserCode()) || (elements != null && elements.runsUserCode());
    }

    boolean hasDoubles() {
        return kind == Kind.DOUBLE
                || kind == Kind.FLOAT
                || (record != null && record.hasDoubles())
                || (elements != null && elements.hasDoubles());
    }

    /** Reads the next value. Returns {@link #NOT_PLAIN} if Jackson has to read it. */
    @Nullable
    Object read(PlainJsonCursor in) {
        if (kind == Kind.OPTIONAL && elements != null) {
            return elements.readOptional(in);
        }
        Object value;
        if (in.isAtStructure()) {
            value = record != null ? record.read(in) : elements != null ? elements.readAll(kind, in) : null;
        } else if (!in.next()) {
            return NOT_PLAIN;
        } else if (in.isNull()) {
            return ofNull();
        } else {
            value = convert(in);
        }
        return value == null ? NOT_PLAIN : value;
    }

    /** Returns the result for {@code null} and for a missing field. */
    @Nullable
    Object ofNull() {
        if (kind == Kind.OPTIONAL) {
            return Optional.empty();
        }
        return isPrimitive ? NOT_PLAIN : null;
    }

    private Object readOptional(PlainJsonCursor in) {
        Object content = read(in);
        return content == NOT_PLAIN ? NOT_PLAIN : Optional.ofNullable(content);
    }

    private @Nullable Object readAll(Kind container, PlainJsonCursor in) {
        return container == Kind.MAP
                ? readMap(in)
                : readArray(in, container == Kind.SET ? new LinkedHashSet<>() : new ArrayList<>());
    }

    private @Nullable Object readArray(PlainJsonCursor in, Collection<@Nullable Object> all) {
        if (!in.skip('[')) {
            return null;
        }
        if (in.skip(']')) {
            return all;
        }
        do {
            Object element = read(in);
            if (element == NOT_PLAIN) {
                return null;
            }
            all.add(element);
        } while (in.skip(','));
        return in.skip(']') ? all : null;
    }

    private @Nullable Object readMap(PlainJsonCursor in) {
        if (!in.skip('{')) {
            return null;
        }
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        if (in.skip('}')) {
            return all;
        }
        do {
            if (!in.nextName()) {
                return null;
            }
            String key = in.text();
            Object value = read(in);
            if (value == NOT_PLAIN) {
                return null;
            }
            all.put(key, value);
        } while (in.skip(','));
        return in.skip('}') ? all : null;
    }

    /** Converts the last scalar of a cursor, which is not {@code null}. Returns null if Jackson has to read it. */
    private @Nullable Object convert(PlainJsonCursor in) {
        return switch (kind) {
            case TEXT -> in.isText() ? in.text() : null;
            case SHORT -> readShort(in.integer());
            case INT -> readInt(in.integer());
            case LONG -> readLong(in.integer());
            case FLOAT -> in.isDecimal() ? readFloat(in.text()) : null;
            case DOUBLE -> in.isDecimal() ? NumberInput.parseDouble(in.text(), true) : null;
            case DECIMAL -> in.isDecimal() ? new BigDecimal(in.text()) : null;
            case BOOLEAN -> in.is("true") || in.is("false") ? in.is("true") : null;
            case PARSED -> in.isText() ? parse.apply(in.text()) : null;
            case INSTANT -> in.isText() ? readInstant(in) : null;
            case RECORD, LIST, SET, MAP, OPTIONAL -> null;
        };
    }

    private @Nullable Object readInstant(PlainJsonCursor in) {
        Instant usual = in.instant();
        return usual != null ? usual : parse.apply(in.text());
    }

    /** The JDK also accepts texts that Jackson refuses, such as {@code 1-2-3-4-5}. */
    private static @Nullable UUID readUuid(String text) {
        UUID id = text.length() == UUID_CHARACTERS ? UUID.fromString(text) : null;
        return id != null && id.toString().equalsIgnoreCase(text) ? id : null;
    }

    /** Leaves a number to Jackson if {@link ExactScalars} may refuse it. */
    private static @Nullable Float readFloat(String text) {
        float number = NumberInput.parseFloat(text, true);
        return Math.abs(number) < FLOAT_LIMIT && (number != 0 || NumberInput.parseDouble(text, true) == 0)
                ? number
                : null;
    }

    private static @Nullable Short readShort(long number) {
        return number == (short) number ? (short) number : null;
    }

    private static @Nullable Integer readInt(long number) {
        return number == (int) number ? (int) number : null;
    }

    private static @Nullable Long readLong(long number) {
        return number != PlainJsonCursor.NO_INTEGER ? number : null;
    }
}
