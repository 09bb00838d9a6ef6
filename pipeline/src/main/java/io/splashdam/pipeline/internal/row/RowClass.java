package io.splashdam.pipeline.internal.row;

import static java.util.Map.entry;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonRawValue;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.FieldType.Kind;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import io.splashdam.streams.serde.JsonSerde;
import java.lang.annotation.Annotation;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.util.ClassUtil;

/**
 * Holds the fields that Jackson writes for a class, with the types of their columns
 * (docs/internals/design/databases.md). Immutable.
 *
 * @param names the names of all fields
 * @param typed the fields whose class decides their JSON. A field of the class {@code Object} is not among them
 */
record RowClass(Class<?> type, List<String> names, Map<String, Field> typed) {
    private static final int NANOSECONDS = 9;

    /** All other classes of {@code java.time} are text, because a column of timestamps would lose an offset or a zone. */
    private static final Map<Class<?>, FieldType> TYPES = Map.ofEntries(
            entry(Boolean.class, FieldType.of(Kind.BOOLEAN)),
            entry(Byte.class, FieldType.of(Kind.INT)),
            entry(Short.class, FieldType.of(Kind.INT)),
            entry(Integer.class, FieldType.of(Kind.INT)),
            entry(Long.class, FieldType.of(Kind.LONG)),
            entry(Float.class, FieldType.of(Kind.FLOAT)),
            entry(Double.class, FieldType.of(Kind.DOUBLE)),
            entry(BigDecimal.class, FieldType.of(Kind.BIGDECIMAL)),
            entry(BigInteger.class, FieldType.of(Kind.BIGINTEGER)),
            entry(String.class, FieldType.of(Kind.TEXT)),
            entry(Character.class, FieldType.of(Kind.TEXT)),
            entry(char[].class, FieldType.of(Kind.TEXT)),
            entry(UUID.class, FieldType.of(Kind.UUID)),
            entry(byte[].class, FieldType.of(Kind.BYTES)),
            entry(LocalDate.class, FieldType.of(Kind.DATE)),
            entry(LocalTime.class, new FieldType(Kind.TIME, 0, NANOSECONDS)),
            entry(LocalDateTime.class, new FieldType(Kind.TIMESTAMP, 0, NANOSECONDS)),
            entry(Instant.class, new FieldType(Kind.TIMESTAMPTZ, 0, NANOSECONDS)));

    /** These annotations can give a field any JSON. */
    private static final List<Class<? extends Annotation>> OWN_FORMATS =
            List.of(JsonSerialize.class, JsonDeserialize.class, JsonRawValue.class);

    /** Describes a field. The reader and the writer convert a single value of its class. */
    record Field(JavaType javaType, FieldType type, ObjectReader reader, ObjectWriter writer, UsualForm usualForm) {}

    /** Returns the class itself, or the permitted classes of a sealed one. Leaves out classes without fields. */
    static List<RowClass> of(Class<?> written, ObjectMapper mapper) {
        List<RowClass> classes = new ArrayList<>();
        if (written.isSealed()) {
            for (Class<?> permitted : written.getPermittedSubclasses()) {
                classes.addAll(of(permitted, mapper));
            }
        }
        List<PropertyWriter> properties = propertiesOf(mapper.constructType(written), mapper);
        if (!properties.isEmpty()) {
            Map<String, Field> typed = new LinkedHashMap<>();
            properties.forEach(
                    property -> field(property, mapper).ifPresent(field -> typed.put(property.getName(), field)));
            classes.add(new RowClass(
                    written, properties.stream().map(PropertyWriter::getName).toList(), typed));
        }
        return classes;
    }

    private static List<PropertyWriter> propertiesOf(JavaType type, ObjectMapper mapper) {
        List<PropertyWriter> properties = new ArrayList<>();
        if (serializer(mapper, type) instanceof ValueSerializer<?> serializer) {
            serializer.properties().forEachRemaining(properties::add);
        }
        return properties;
    }

    private static Optional<Field> field(PropertyWriter property, ObjectMapper mapper) {
        if (OWN_FORMATS.stream().anyMatch(annotation -> property.getAnnotation(annotation) != null)) {
            return Optional.empty();
        }
        JavaType declared = property.getType();
        JavaType content = declared.hasRawClass(Optional.class) ? declared.containedTypeOrUnknown(0) : declared;
        JsonFormat.Value format = property.findPropertyFormat(mapper.serializationConfig(), content.getRawClass());
        boolean hasFormat = !format.equals(JsonFormat.Value.empty());
        if (hasFormat && !isTime(content.getRawClass())) {
            return Optional.empty();
        }
        ObjectReader reader = hasFormat ? timeReader(content, format) : mapper.readerFor(content);
        return typeOf(content, mapper).map(type -> {
            ObjectWriter writer = mapper.writerFor(content);
            UsualForm usual = hasFormat ? UsualForm.NONE : UsualForm.of(boxed(content), reader, writer);
            return new Field(content, type, reader, writer, usual);
        });
    }

    private static Class<?> boxed(JavaType type) {
        return type.isPrimitive() ? ClassUtil.wrapperType(type.getRawClass()) : type.getRawClass();
    }

    /** A database would read {@code 01/02/2026}, or a time without a zone, by its own rules. It therefore gets ISO 8601. */
    private static ObjectReader timeReader(JavaType type, JsonFormat.Value format) {
        return JsonSerde.newMapper()
                .rebuild()
                .withConfigOverride(type.getRawClass(), rules -> rules.setFormat(format))
                .build()
                .readerFor(type);
    }

    private static boolean isTime(Class<?> type) {
        return type.getPackageName().equals("java.time");
    }

    /** Returns the type of the column for a class. It is absent if the class does not decide the JSON. */
    static Optional<FieldType> typeOf(JavaType type, ObjectMapper mapper) {
        ValueSerializer<?> used = serializer(mapper, type);
        ValueSerializer<?> usual = serializer(SerdeFormat.DEFAULT_MAPPER, type);
        // A mapper of the application may write a time as a number, for example.
        if (used == null || usual == null || used.getClass() != usual.getClass()) {
            return Optional.empty();
        }
        Class<?> raw = boxed(type);
        if (TYPES.containsKey(raw)) {
            return Optional.of(TYPES.get(raw));
        }
        if (raw.isEnum() || isTime(raw)) {
            return Optional.of(FieldType.of(Kind.TEXT));
        }
        boolean isNested =
                type.isContainerType() || raw.isSealed() || used.properties().hasNext();
        return isNested ? Optional.of(FieldType.of(Kind.JSON)) : Optional.empty();
    }

    /** Returns null for a class that cannot be written, of which a topic then has no values. */
    private static @Nullable ValueSerializer<?> serializer(ObjectMapper mapper, JavaType type) {
        try {
            return mapper._serializationContext().findValueSerializer(type);
        } catch (RuntimeException e) {
            return null;
        }
    }
}
