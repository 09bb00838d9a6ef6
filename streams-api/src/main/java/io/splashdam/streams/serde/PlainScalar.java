package io.splashdam.streams.serde;

import com.fasterxml.jackson.core.io.NumberInput;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts the usual forms of a value to the type of a component, as the default mapper does. Thread-safe. */
final class PlainScalar {
    private enum Kind {
        TEXT,
        INT,
        LONG,
        DOUBLE,
        DECIMAL,
        BOOLEAN,
        CONSTANT,
        INSTANT,
        TIME
    }

    private static final Map<Class<?>, Kind> KINDS = Map.of(
            String.class, Kind.TEXT,
            Integer.class, Kind.INT,
            Long.class, Kind.LONG,
            Double.class, Kind.DOUBLE,
            BigDecimal.class, Kind.DECIMAL,
            Boolean.class, Kind.BOOLEAN);

    private final Kind kind;

    /** Reads the text of a constant or a time. Returns null if Jackson has to read it. */
    private final Function<String, ?> parse;

    private PlainScalar(Kind kind, Function<String, ?> parse) {
        this.kind = kind;
        this.parse = parse;
    }

    /** Returns null if only Jackson can read the component. */
    static @Nullable PlainScalar of(SettableBeanProperty component) {
        Class<?> type =
                MethodType.methodType(component.getType().getRawClass()).wrap().returnType();
        JsonDeserializer<?> deserializer = component.getValueDeserializer();
        if (deserializer instanceof IsoTimes.Reader<?> times) {
            return new PlainScalar(times.readsPlainInstants() ? Kind.INSTANT : Kind.TIME, times::readIfValid);
        }
        if (JacksonAnnotations.isPlainEnum(type)) {
            Map<String, Object> constants = new HashMap<>();
            for (Object constant : type.getEnumConstants()) {
                constants.put(((Enum<?>) constant).name(), constant);
            }
            return new PlainScalar(Kind.CONSTANT, constants::get);
        }
        Kind kind = KINDS.get(type);
        return kind == null ? null : new PlainScalar(kind, Function.identity());
    }

    boolean isDouble() {
        return kind == Kind.DOUBLE;
    }

    /** Converts the last value of a cursor, which is not {@code null}. Returns null if Jackson has to read it. */
    @Nullable
    Object read(PlainJsonCursor in) {
        return switch (kind) {
            case TEXT -> in.isText() ? in.text() : null;
            case INT -> readInt(in.integer());
            case LONG -> readLong(in.integer());
            case DOUBLE -> in.isDecimal() ? NumberInput.parseDouble(in.text(), true) : null;
            case DECIMAL -> in.isDecimal() ? new BigDecimal(in.text()) : null;
            case BOOLEAN -> in.is("true") || in.is("false") ? in.is("true") : null;
            case CONSTANT, TIME -> in.isText() ? parse.apply(in.text()) : null;
            case INSTANT -> in.isText() ? readInstant(in) : null;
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
