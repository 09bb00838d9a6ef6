package io.splashdam.schemas.serde;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** Derives the {@link Mapping} of a Java record. Fields are matched by their names, and unknown ones are ignored. */
final class RecordMapping {
    private static final Set<Class<?>> BOXES =
            Set.of(Boolean.class, Integer.class, Long.class, Float.class, Double.class);

    private final Class<?> type;
    private final List<Component> components;
    private final Constructor<?> constructor;
    private final Schema schema;

    /** @param byDefault what {@link Mapping#read} gets for a missing field */
    private record Component(
            String name,
            String place,
            Method accessor,
            Mapping mapping,
            boolean isNullable,
            @Nullable Object byDefault) {
        @Nullable
        Object convert(@Nullable Object value, UnaryOperator<Object> conversion) {
            if (value == null && !isNullable) {
                throw new IllegalArgumentException(
                        place + " has no value; give it one, or declare it with @Nullable or @Default");
            }
            try {
                return value == null ? null : conversion.apply(value);
            } catch (RuntimeException e) {
                throw new IllegalArgumentException(place + ": " + e.getMessage(), e);
            }
        }

        @Nullable
        Object of(Object record) {
            return call(() -> accessor.invoke(record));
        }

        /** The default of a union belongs to its first branch. */
        Schema.Field field() {
            Schema none = Schema.create(Schema.Type.NULL);
            if (byDefault == null) {
                return isNullable
                        ? new Schema.Field(
                                name, Schema.createUnion(none, mapping.schema()), null, JsonProperties.NULL_VALUE)
                        : new Schema.Field(name, mapping.schema());
            }
            Object datum = convert(
                    byDefault, value -> mapping.toAvro().apply(mapping.read().apply(value)));
            return new Schema.Field(
                    name,
                    isNullable ? Schema.createUnion(mapping.schema(), none) : mapping.schema(),
                    null,
                    json(GenericData.get().toString(datum), place));
        }
    }

    private interface Call<T> {
        T run() throws ReflectiveOperationException;
    }

    RecordMapping(Class<?> type, Set<Class<?>> outer) {
        Set<Class<?>> owners = new HashSet<>(outer);
        owners.add(type);
        this.type = type;
        this.components = Stream.of(type.getRecordComponents())
                .map(each -> component(each, owners))
                .toList();
        this.constructor = call(() -> type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new)));
        constructor.setAccessible(true);
        this.schema = Schema.createRecord(
                type.getSimpleName(),
                null,
                type.getPackageName(),
                false,
                components.stream().map(Component::field).toList());
    }

    private static Component component(RecordComponent component, Set<Class<?>> owners) {
        String place = component.getDeclaringRecord().getSimpleName() + "." + component.getName();
        Mapping mapping = Mapping.of(component.getGenericType(), place, owners);
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        boolean isNullable = BOXES.contains(component.getType())
                || Stream.of(component.getAnnotatedType(), accessor)
                        .flatMap(each -> Stream.of(each.getAnnotations()))
                        .anyMatch(annotation ->
                                annotation.annotationType().getSimpleName().equals("Nullable"));
        Default given = component.getAnnotation(Default.class);
        boolean isText = Set.of(Schema.Type.STRING, Schema.Type.ENUM, Schema.Type.BYTES)
                        .contains(mapping.schema().getType())
                || mapping.schema().getLogicalType() != null;
        Object byDefault = given == null ? null : isText ? given.value() : json(given.value(), place);
        return new Component(component.getName(), place, accessor, mapping, isNullable, byDefault);
    }

    private static Object json(String text, String place) {
        try {
            return JsonFormat.MAPPER.readValue(text, Object.class);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("The default of " + place + " is not JSON: " + text, e);
        }
    }

    Mapping mapping() {
        // The compiler's equals is final, and compares all fields.
        boolean isImmutable = Modifier.isFinal(
                        call(() -> type.getMethod("equals", Object.class)).getModifiers())
                && components.stream().allMatch(each -> each.mapping.preserved() != null);
        return new Mapping(schema, this::toAvro, this::toJson, this::read, isImmutable ? this::isPreserved : null);
    }

    private Object toAvro(Object record) {
        var datum = new GenericData.Record(schema);
        for (int i = 0; i < components.size(); i++) {
            Component each = components.get(i);
            datum.put(i, each.convert(each.of(record), each.mapping.toAvro()));
        }
        return datum;
    }

    private Object toJson(Object record) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        components.forEach(each -> fields.put(each.name, each.convert(each.of(record), each.mapping.toJson())));
        return fields;
    }

    private Object read(Object datum) {
        @Nullable Object[] arguments = new Object[components.size()];
        for (int i = 0; i < arguments.length; i++) {
            Component each = components.get(i);
            arguments[i] = each.convert(field(datum, each), each.mapping.read());
        }
        return call(() -> constructor.newInstance(arguments));
    }

    private static @Nullable Object field(Object datum, Component component) {
        if (datum instanceof GenericRecord record) {
            Schema.Field field = record.getSchema().getField(component.name);
            return field == null ? component.byDefault : record.get(field.pos());
        }
        Map<?, ?> fields = Mapping.expect(Map.class, datum);
        return fields.containsKey(component.name) ? fields.get(component.name) : component.byDefault;
    }

    /** Reflection does not show what the accessors and the constructor do, so a record must equal a copy made by them. */
    private boolean isPreserved(Object record) {
        try {
            @Nullable Object[] arguments = new Object[components.size()];
            for (int i = 0; i < arguments.length; i++) {
                Component each = components.get(i);
                Object value = each.of(record);
                if (value == null
                        ? !each.isNullable
                        : !Objects.requireNonNull(each.mapping.preserved()).test(value)) {
                    return false;
                }
                arguments[i] = value;
            }
            return record.equals(call(() -> constructor.newInstance(arguments)));
        } catch (IllegalArgumentException e) {
            // The conversion reports the failure.
            return false;
        }
    }

    private static <T> T call(Call<T> call) {
        try {
            return call.run();
        } catch (ReflectiveOperationException e) {
            Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
            throw new IllegalArgumentException(String.valueOf(cause), cause);
        }
    }
}
