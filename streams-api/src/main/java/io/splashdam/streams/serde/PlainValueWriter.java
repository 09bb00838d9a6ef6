package io.splashdam.streams.serde;

import io.splashdam.state.ByteSink;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;

/** Writes the value of a component, as the default mapper does. Thread-safe. */
@FunctionalInterface
interface PlainValueWriter {
    /** Like {@link #write}, for a value that is not null. */
    boolean writePresent(Object value, UnaryOperator<BigDecimal> decimals, ByteSink into);

    /** Returns false if Jackson has to write the value. The caller then takes back what has been written. */
    default boolean write(@Nullable Object value, UnaryOperator<BigDecimal> decimals, ByteSink into) {
        return value == null ? writeUnquoted("null", into) : writePresent(value, decimals, into);
    }

    /**
     * Returns null if only Jackson can write the type.
     *
     * @param declared the type of the component, or of its elements
     * @param owners the records that contain the value
     */
    static @Nullable PlainValueWriter of(
            BeanProperty component, JavaType declared, Set<Class<?>> owners, SerializationContext context) {
        Class<?> type = MethodType.methodType(declared.getRawClass()).wrap().returnType();
        if (type == List.class || type == Optional.class) {
            PlainValueWriter each = of(component, declared.getContentType(), owners, context);
            if (each == null) {
                return null;
            }
            return type == List.class
                    ? (list, decimals, into) -> each.writeAll((List<?>) list, decimals, into)
                    : (optional, decimals, into) -> each.write(((Optional<?>) optional).orElse(null), decimals, into);
        }
        if (type.isRecord()) {
            PlainRecordWriter nested = PlainRecordWriter.create(type, owners);
            return nested == null ? null : nested::write;
        }
        if (context.findPrimaryPropertySerializer(type, component) instanceof IsoTimes.Writer<?> times) {
            return (time, _, into) -> writeQuoted(times.text(time), into);
        }
        return ofScalar(type);
    }

    /** The casts leave an element of another class than the declared one to Jackson. */
    private static @Nullable PlainValueWriter ofScalar(Class<?> type) {
        if (type == String.class) {
            return (text, _, into) -> writeQuoted((String) text, into);
        } else if (type == UUID.class) {
            return (id, _, into) -> writeQuoted(((UUID) id).toString(), into);
        } else if (JacksonAnnotations.isPlainEnum(type)) {
            return (constant, _, into) -> writeQuoted(((Enum<?>) type.cast(constant)).name(), into);
        } else if (type == Long.class) {
            return (number, _, into) -> writeInteger((Long) number, into);
        } else if (type == Integer.class) {
            return (number, _, into) -> writeInteger((Integer) number, into);
        } else if (type == Short.class || type == Boolean.class) {
            return (value, _, into) -> writeUnquoted(type.cast(value).toString(), into);
        } else if (type == Double.class || type == Float.class) {
            return (number, _, into) -> Double.isFinite(((Number) type.cast(number)).doubleValue())
                    && writeUnquoted(number.toString(), into);
        } else if (type == BigDecimal.class) {
            return (number, decimals, into) ->
                    writeUnquoted(decimals.apply((BigDecimal) number).toString(), into);
        }
        return null;
    }

    private boolean writeAll(List<?> list, UnaryOperator<BigDecimal> decimals, ByteSink into) {
        // A list of the application may have annotations.
        if (list.getClass().getClassLoader() != null) {
            return false;
        }
        into.writeByte('[');
        int start = into.size();
        for (Object element : list) {
            if (into.size() > start) {
                into.writeByte(',');
            }
            if (!write(element, decimals, into)) {
                return false;
            }
        }
        into.writeByte(']');
        return true;
    }

    private static boolean writeUnquoted(String text, ByteSink into) {
        into.writeUtf8(text);
        return true;
    }

    private static boolean writeInteger(long number, ByteSink into) {
        if (number < 0) {
            into.writeByte('-');
        }
        int digits = 1;
        for (long rest = number / 10; rest != 0; rest /= 10) {
            digits++;
        }
        byte[] json = into.extend(digits);
        int at = into.size();
        long rest = number;
        do {
            json[--at] = (byte) ('0' + Math.abs(rest % 10));
            rest /= 10;
        } while (rest != 0);
        return true;
    }

    /** Copies and checks ASCII in one pass. */
    private static boolean writeQuoted(String text, ByteSink into) {
        int first = into.size() + 1;
        byte[] json = into.extend(text.length() + 2);
        json[first - 1] = '"';
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next < ' ' || next > '~' || next == '"' || next == '\\') {
                into.truncate(first);
                into.writeUtf8(text);
                into.writeByte('"');
                return isPlain(text);
            }
            json[first + i] = (byte) next;
        }
        json[first + text.length()] = '"';
        return true;
    }

    /** Returns true if Jackson escapes no character of a text. */
    static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next < ' ' || next == '"' || next == '\\' || Character.isSurrogate(next)) {
                return false;
            }
        }
        return true;
    }
}
