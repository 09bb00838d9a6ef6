package io.splashdam.streams.serde;

import static io.splashdam.streams.serde.PlainTokens.NOT_PLAIN;
import static io.splashdam.streams.serde.PlainTokens.after;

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
import java.util.Objects;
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

    /** Null unless the value is a text. */
    private final @Nullable KnownTexts texts;

    private PlainValue(Kind kind, boolean isPrimitive, Function<String, ?> parse) {
        this.kind = kind;
        this.isPrimitive = isPrimitive;
        this.parse = parse;
        this.record = null;
        this.elements = null;
        this.texts = kind == Kind.TEXT ? new KnownTexts() : null;
    }

    private PlainValue(Kind kind, @Nullable PlainRecordReader record, @Nullable PlainValue elements) {
        this.kind = kind;
        this.isPrimitive = false;
        this.parse = Function.identity();
        this.record = record;
        this.elements = elements;
        this.texts = null;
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

    /** Reads white space and a value into an element of an array. Returns the next position, as {@link PlainTokens} does. */
    int read(byte[] json, int from, int end, @Nullable Object[] into, int index) {
        int at = PlainTokens.afterSpaces(json, from, end);
        if (at >= end) {
            return NOT_PLAIN;
        }
        int first = json[at];
        if (elements != null || record != null || first == 'n') {
            return readOther(json, at, end, into, index);
        }
        int quotes = first == '"' ? 1 : 0;
        int next = quotes > 0 ? PlainTokens.afterText(json, at, end) : PlainTokens.afterWord(json, at, end);
        Object value = next == NOT_PLAIN ? null : convert(json, at + quotes, next - quotes, quotes > 0);
        into[index] = value;
        return value == null ? NOT_PLAIN : next;
    }

    private int readOther(byte[] json, int at, int end, @Nullable Object[] into, int index) {
        if (json[at] == 'n') {
            int next = PlainTokens.afterWord(json, at, end);
            return PlainScalars.is("null", json, at, next) && setNull(into, index) ? next : NOT_PLAIN;
        }
        if (record != null) {
            return record.read(json, at, end, into, index);
        }
        PlainValue each = Objects.requireNonNull(elements);
        if (kind != Kind.OPTIONAL) {
            return each.readAll(kind, json, at, end, into, index);
        }
        int next = each.read(json, at, end, into, index);
        into[index] = Optional.ofNullable(into[index]);
        return next;
    }

    /** Sets the result for {@code null} and for a missing field. Returns false if there is none. */
    boolean setNull(@Nullable Object[] into, int index) {
        into[index] = kind == Kind.OPTIONAL ? Optional.empty() : null;
        return !isPrimitive;
    }

    /** Reads a collection or a map of this value. Each element passes the place of the result. */
    private int readAll(Kind container, byte[] json, int from, int end, @Nullable Object[] into, int index) {
        Map<String, @Nullable Object> map = container == Kind.MAP ? new LinkedHashMap<>() : null;
        Collection<@Nullable Object> all = container == Kind.SET ? new LinkedHashSet<>() : new ArrayList<>();
        char closing = map != null ? '}' : ']';
        int at = after(map != null ? '{' : '[', json, from, end);
        int next = after(closing, json, at, end) == NOT_PLAIN ? at : NOT_PLAIN;
        for (; next != NOT_PLAIN; next = after(',', json, at, end)) {
            if (map == null) {
                at = read(json, next, end, into, index);
                all.add(into[index]);
                continue;
            }
            int key = PlainTokens.afterSpaces(json, next, end);
            int afterKey = PlainTokens.afterName(json, key, end);
            at = read(json, after(':', json, afterKey, end), end, into, index);
            if (at != NOT_PLAIN) {
                map.put(PlainTokens.text(json, key + 1, afterKey - 1), into[index]);
            }
        }
        into[index] = map != null ? map : all;
        return after(closing, json, at, end);
    }

    /** Converts a scalar without its quotes. Returns null if Jackson has to read it. */
    private @Nullable Object convert(byte[] json, int from, int to, boolean isText) {
        if (texts != null) {
            return isText ? texts.of(json, from, to) : null;
        } else if (kind == Kind.LONG || kind == Kind.INT || kind == Kind.SHORT) {
            return ofInteger(PlainScalars.integer(json, from, to));
        } else if (kind == Kind.INSTANT
                && isText
                && IsoTimes.usualInstant(json, from, to - from) instanceof Instant usual) {
            return usual;
        }
        return convertText(json, from, to, isText);
    }

    private @Nullable Object ofInteger(long number) {
        if (kind == Kind.LONG) {
            return number != PlainScalars.NO_INTEGER ? number : null;
        } else if (kind == Kind.INT) {
            return number == (int) number ? (int) number : null;
        }
        return number == (short) number ? (short) number : null;
    }

    private @Nullable Object convertText(byte[] json, int from, int to, boolean isText) {
        if (kind == Kind.BOOLEAN) {
            boolean isTrue = PlainScalars.is("true", json, from, to);
            return isTrue || PlainScalars.is("false", json, from, to) ? isTrue : null;
        } else if (kind == Kind.PARSED || kind == Kind.INSTANT) {
            return isText ? parse.apply(PlainTokens.text(json, from, to)) : null;
        } else if (!PlainScalars.isDecimal(json, from, to)) {
            return null;
        }
        String number = PlainTokens.text(json, from, to);
        return switch (kind) {
            case FLOAT -> readFloat(number);
            case DOUBLE -> NumberInput.parseDouble(number, true);
            default -> new BigDecimal(number);
        };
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
}
