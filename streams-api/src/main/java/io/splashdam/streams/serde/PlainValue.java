package io.splashdam.streams.serde;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    private enum Kind {
        TEXT,
        INT,
        LONG,
        DOUBLE,
        DECIMAL,
        BOOLEAN,
        CONSTANT,
        INSTANT,
        TIME,
        RECORD,
        LIST
    }

    private static final Map<Class<?>, Kind> KINDS = Map.of(
            String.class, Kind.TEXT,
            Integer.class, Kind.INT,
            Long.class, Kind.LONG,
            Double.class, Kind.DOUBLE,
            BigDecimal.class, Kind.DECIMAL,
            Boolean.class, Kind.BOOLEAN);

    private final Kind kind;
    private final boolean isPrimitive;

    /** Reads the text of a constant or a time. Returns null if Jackson has to read it. */
    private final Function<String, ?> parse;

    private final @Nullable PlainRecordReader record;
    private final @Nullable PlainValue elements;

    private PlainValue(Kind kind, boolean isPrimitive, Function<String, ?> parse) {
        this.kind = kind;
        this.isPrimitive = isPrimitive;
        this.parse = parse;
        this.record = null;
        this.elements = null;
    }

    private PlainValue(@Nullable PlainRecordReader record, @Nullable PlainValue elements) {
        this.kind = record != null ? Kind.RECORD : Kind.LIST;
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
        if (type == List.class) {
            PlainValue each = of(component, declared.getContentType(), owners, context);
            return each == null ? null : new PlainValue(null, each);
        }
        if (type.isRecord()) {
            PlainRecordReader nested =
                    type.getTypeParameters().length > 0 ? null : PlainRecordReader.create(type, owners);
            return nested == null ? null : new PlainValue(nested, null);
        }
        if (JacksonAnnotations.isPlainEnum(type)) {
            Map<String, Object> constants = new HashMap<>();
            for (Object constant : type.getEnumConstants()) {
                constants.put(((Enum<?>) constant).name(), constant);
            }
            return new PlainValue(Kind.CONSTANT, false, constants::get);
        }
        if (context.findContextualValueDeserializer(declared, component) instanceof IsoTimes.Reader<?> times) {
            return new PlainValue(times.readsPlainInstants() ? Kind.INSTANT : Kind.TIME, false, times::readIfValid);
        }
        Kind kind = KINDS.get(type);
        return kind == null ? null : new PlainValue(kind, declared.isPrimitive(), Function.identity());
    }

    boolean isScalar() {
        return record == null && elements == null;
    }

    boolean runsUserCode() {
        return (record != null && record.runsUserCode()) || (elements != null && elements.runsUserCode());
    }

    boolean hasDoubles() {
        return kind == Kind.DOUBLE
                || (record != null && record.hasDoubles())
                || (elements != null && elements.hasDoubles());
    }

    /** Reads the next value. Returns {@link #NOT_PLAIN} if Jackson has to read it. */
    @Nullable
    Object read(PlainJsonCursor in) {
        Object value;
        if (in.isAtStructure()) {
            value = record != null ? record.read(in) : elements != null ? elements.readList(in) : null;
        } else if (!in.next()) {
            return NOT_PLAIN;
        } else if (in.isNull()) {
            return isPrimitive ? NOT_PLAIN : null;
        } else {
            value = convert(in);
        }
        return value == null ? NOT_PLAIN : value;
    }

    private @Nullable List<@Nullable Object> readList(PlainJsonCursor in) {
        if (!in.skip('[')) {
            return null;
        }
        List<@Nullable Object> list = new ArrayList<>();
        if (in.skip(']')) {
            return list;
        }
        do {
            Object element = read(in);
            if (element == NOT_PLAIN) {
                return null;
            }
            list.add(element);
        } while (in.skip(','));
        return in.skip(']') ? list : null;
    }

    /** Converts the last scalar of a cursor, which is not {@code null}. Returns null if Jackson has to read it. */
    private @Nullable Object convert(PlainJsonCursor in) {
        return switch (kind) {
            case TEXT -> in.isText() ? in.text() : null;
            case INT -> readInt(in.integer());
            case LONG -> readLong(in.integer());
            case DOUBLE -> in.isDecimal() ? NumberInput.parseDouble(in.text(), true) : null;
            case DECIMAL -> in.isDecimal() ? new BigDecimal(in.text()) : null;
            case BOOLEAN -> in.is("true") || in.is("false") ? in.is("true") : null;
            case CONSTANT, TIME -> in.isText() ? parse.apply(in.text()) : null;
            case INSTANT -> in.isText() ? readInstant(in) : null;
            case RECORD, LIST -> null;
        };
    }

    private @Nullable Object readInstant(PlainJsonCursor in) {
        Instant usual = in.instant();
        return usual != null ? usual : parse.apply(in.text());
    }

    private static @Nullable Integer readInt(long number) {
        return number == (int) number ? (int) number : null;
    }

    private static @Nullable Long readLong(long number) {
        return number != PlainJsonCursor.NO_INTEGER ? number : null;
    }
}
