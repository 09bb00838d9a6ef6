package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.state.ByteSink;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/**
 * Writes a record of {@linkplain PlainValueWriter scalars, records and lists} without a generator of Jackson
 * (docs/internals/design/serialization.md). It either writes the bytes of the default mapper, or it writes nothing and
 * leaves the record to that mapper. Thread-safe.
 */
final class PlainRecordWriter {
    /** {@link ByteSink} copies from an array of this length without a call. */
    private static final int PADDING_BYTES = 16;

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

    /** @param start the separator, the name and the colon, which are followed by padding */
    // Components are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record Component(byte[] start, BeanPropertyWriter accessor, PlainValueWriter value) {}

    private PlainRecordWriter(List<Component> components) {
        this.components = components.toArray(Component[]::new);
    }

    /** Returns null unless the class is such a record. */
    static @Nullable PlainRecordWriter of(Class<?> type) {
        return WRITERS.get(type).orElse(null);
    }

    /** @param outer the records that contain this one. A recursive record is left to Jackson, which limits its depth */
    static @Nullable PlainRecordWriter create(Class<?> type, Set<Class<?>> outer) {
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
            PlainValueWriter value = PlainValueWriter.of(accessor, accessor.getType(), owners, provider);
            if (value == null
                    || accessor.getTypeSerializer() != null
                    || !PlainValueWriter.isPlain(accessor.getName())) {
                return null;
            }
            String start = (components.isEmpty() ? "{\"" : ",\"") + accessor.getName() + "\":";
            byte[] bytes = start.getBytes(UTF_8);
            components.add(new Component(Arrays.copyOf(bytes, bytes.length + PADDING_BYTES), accessor, value));
        }
        return components.isEmpty() ? null : new PlainRecordWriter(components);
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
        into.write(component.start, 0, component.start.length - PADDING_BYTES);
        try {
            return component.value.write(component.accessor.get(record), decimals, into);
        } catch (Exception e) {
            // Jackson's message names the component.
            return false;
        }
    }
}
