package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.state.ByteSink;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/**
 * Writes a record of scalars and other such records without a generator of Jackson
 * (docs/internals/design/serialization.md). It either writes the bytes of the default mapper, or it writes nothing and
 * leaves the record to that mapper. Thread-safe.
 */
final class PlainRecordWriter {
    /** The JSON of these classes is the result of {@code toString}. */
    private static final Set<Class<?>> UNQUOTED =
            Set.of(Integer.class, Long.class, Double.class, BigDecimal.class, Boolean.class);

    private static final ClassValue<Optional<PlainRecordWriter>> WRITERS = new ClassValue<>() {
        @Override
        protected Optional<PlainRecordWriter> computeValue(Class<?> type) {
            try {
                return Optional.ofNullable(create(type, Set.of()));
            } catch (RuntimeException e) {
                // The mapper reports this for each value.
                return Optional.empty();
            }
        }
    };

    private final Component[] components;

    /**
     * @param start the separator, the name and the colon
     * @param toText returns the text that has to be quoted, or is null for a number, a boolean or a record
     */
    // Components are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record Component(
            byte[] start,
            BeanPropertyWriter accessor,
            @Nullable Function<Object, String> toText,
            @Nullable PlainRecordWriter nested) {}

    private PlainRecordWriter(List<Component> components) {
        this.components = components.toArray(Component[]::new);
    }

    /** Returns null unless the class is such a record. */
    static @Nullable PlainRecordWriter of(Class<?> type) {
        return WRITERS.get(type).orElse(null);
    }

    /** @param outer the records that contain this one. A recursive record is left to Jackson, which limits its depth */
    private static @Nullable PlainRecordWriter create(Class<?> type, Set<Class<?>> outer) {
        if (!type.isRecord() || outer.contains(type)) {
            return null;
        }
        Set<Class<?>> owners = new HashSet<>(outer);
        owners.add(type);
        SerializationContext provider = JsonSerde.DEFAULT_MAPPER._serializationContext();
        // A serializer that also names the type has another class.
        ValueSerializer<?> root = provider.findTypedValueSerializer(type, true);
        if (!(root instanceof BeanSerializerBase)
                || JacksonAnnotations.firstWithEffect(type).isPresent()) {
            return null;
        }
        List<Component> components = new ArrayList<>();
        for (Iterator<PropertyWriter> all = root.properties(); all.hasNext(); ) {
            BeanPropertyWriter accessor = (BeanPropertyWriter) all.next();
            Class<?> declared = MethodType.methodType(accessor.getType().getRawClass())
                    .wrap()
                    .returnType();
            Function<Object, String> toText =
                    textOf(declared, provider.findPrimaryPropertySerializer(declared, accessor));
            PlainRecordWriter nested = accessor.getTypeSerializer() == null ? create(declared, owners) : null;
            if ((toText == null && nested == null && !UNQUOTED.contains(declared)) || !isPlain(accessor.getName())) {
                return null;
            }
            String start = (components.isEmpty() ? "{\"" : ",\"") + accessor.getName() + "\":";
            components.add(new Component(start.getBytes(UTF_8), accessor, toText, nested));
        }
        return components.isEmpty() ? null : new PlainRecordWriter(components);
    }

    private static @Nullable Function<Object, String> textOf(Class<?> type, ValueSerializer<?> serializer) {
        if (serializer instanceof IsoTimes.Writer<?> times) {
            return times::text;
        }
        if (JacksonAnnotations.isPlainEnum(type)) {
            return constant -> ((Enum<?>) constant).name();
        }
        return type == String.class ? String.class::cast : null;
    }

    /**
     * Returns false, and writes nothing, if the record is left to Jackson.
     *
     * @param decimals returns the form in which a decimal is written
     */
    boolean write(Object record, UnaryOperator<BigDecimal> decimals, ByteSink into) {
        int start = into.size();
        for (Component component : components) {
            if (!write(component, record, decimals, into)) {
                into.truncate(start);
                return false;
            }
        }
        into.writeByte('}');
        return true;
    }

    private static boolean write(
            Component component, Object record, UnaryOperator<BigDecimal> decimals, ByteSink into) {
        into.write(component.start, 0, component.start.length);
        try {
            Object value = component.accessor.get(record);
            if (value != null && component.nested != null) {
                return component.nested.write(value, decimals, into);
            }
            return value == null || component.toText == null
                    ? writeUnquoted(value instanceof BigDecimal number ? decimals.apply(number) : value, into)
                    : writeQuoted(component.toText.apply(value), into);
        } catch (Exception e) {
            // Jackson's message names the component.
            return false;
        }
    }

    private static boolean writeUnquoted(@Nullable Object value, ByteSink into) {
        into.writeUtf8(String.valueOf(value));
        return !(value instanceof Double number) || Double.isFinite(number);
    }

    private static boolean writeQuoted(String text, ByteSink into) {
        into.writeByte('"');
        into.writeUtf8(text);
        into.writeByte('"');
        return isPlain(text);
    }

    /** Returns true if Jackson escapes no character of a text. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next < ' ' || next == '"' || next == '\\' || Character.isSurrogate(next)) {
                return false;
            }
        }
        return true;
    }
}
