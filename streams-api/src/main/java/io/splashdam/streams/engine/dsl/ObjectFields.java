package io.splashdam.streams.engine.dsl;

import static java.lang.invoke.MethodType.methodType;

import io.splashdam.streams.engine.values.ClassFields;
import io.splashdam.streams.engine.values.StoredField;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;

/**
 * Splits a record, a data class of Kotlin or a plain class into its fields. The fields are stored with their names, so
 * that the class can gain, lose and widen fields. Immutable.
 *
 * @param constructor takes the first fields, which are all fields of a record
 */
record ObjectFields(Class<?> type, List<StoredField> fields, Constructor<?> constructor, ObjectMapper mapper) {
    /** Returns null if the fields are hidden, or if no constructor can create the object from them. */
    static @Nullable Composite of(Class<?> type, ObjectMapper mapper) {
        List<Field> fields = ClassFields.of(type);
        if (fields == null || Modifier.isAbstract(type.getModifiers()) || !hasPlainFields(type, fields)) {
            return null;
        }
        List<StoredField> stored = Objects.requireNonNull(StoredField.of(mapper.constructType(type), mapper));
        // The constructor without arguments gives a new field its initial value.
        Comparator<Constructor<?>> bySize = Comparator.comparingInt(Constructor::getParameterCount);
        return Stream.of(type.getDeclaredConstructors())
                .filter(each -> takesFirst(each, fields) && each.trySetAccessible())
                .min(type.isRecord() ? bySize.reversed() : bySize)
                .map(constructor -> new ObjectFields(type, stored, constructor, mapper))
                .map(components -> new Composite(type.getName(), type, components::split, components::join))
                .orElse(null);
    }

    /** A class with {@code readObject} may keep state in transient fields. A subclass may hide the name of a field. */
    private static boolean hasPlainFields(Class<?> type, List<Field> fields) {
        return Stream.of(type.getDeclaredMethods())
                        .noneMatch(method -> method.getName().equals("readObject"))
                && fields.stream().map(Field::getName).distinct().count() == fields.size();
    }

    private static boolean takesFirst(Constructor<?> constructor, List<Field> fields) {
        List<Class<?>> first = fields.stream()
                .limit(constructor.getParameterCount())
                .<Class<?>>map(Field::getType)
                .toList();
        return first.equals(List.of(constructor.getParameterTypes()));
    }

    private Collection<?> split(Object value) {
        return fields.stream()
                .map(StoredField::field)
                .map(field -> new Composite.Entry(field.getName(), ClassFields.read(field, value), field.getType()))
                .toList();
    }

    private Object join(List<?> components) {
        Map<Object, Object> stored = Containers.fill(new HashMap<>(), components);
        try {
            Map<Field, @Nullable Object> values = new HashMap<>();
            for (StoredField each : fields) {
                Stream.concat(Stream.of(each.field().getName()), each.names().stream())
                        .filter(stored::containsKey)
                        .findFirst()
                        .ifPresent(name -> values.put(each.field(), widen(stored.get(name), each.type())));
            }
            Object created = constructor.newInstance(fields.stream()
                    .limit(constructor.getParameterCount())
                    .map(each -> values.getOrDefault(
                            each.field(), StoredField.initialValue(each.field().getType())))
                    .toArray());
            if (!type.isRecord()) {
                for (Map.Entry<Field, @Nullable Object> value : values.entrySet()) {
                    value.getKey().set(created, value.getValue());
                }
            }
            return created;
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new SerializationException(
                    "A " + type.getName() + " cannot be created from its stored fields " + stored.keySet(), e);
        }
    }

    /** Converts a value that was stored with an earlier type of its field. A collection is changed, so that it keeps its class. */
    private @Nullable Object widen(@Nullable Object value, JavaType declared) {
        if (value == null || declared.isJavaLangObject()) {
            return value;
        } else if (declared.hasRawClass(Optional.class)) {
            Optional<?> optional = value instanceof Optional<?> stored ? stored : Optional.of(value);
            return optional.map(content -> widen(content, declared.containedTypeOrUnknown(0)));
        } else if (!methodType(declared.getRawClass()).wrap().returnType().isInstance(value)) {
            return mapper.convertValue(value, declared);
        } else if (declared.isCollectionLikeType() && value instanceof Collection<?> elements) {
            List<?> widened = elements.stream()
                    .map(each -> widen(each, declared.getContentType()))
                    .toList();
            if (!widened.equals(new ArrayList<>(elements))) {
                elements.clear();
                Containers.fill(elements, widened);
            }
        } else if (declared.isMapLikeType() && value instanceof Map<?, ?> map) {
            List<?> widened = map.entrySet().stream()
                    .map(each -> Arrays.asList(
                            widen(each.getKey(), declared.getKeyType()),
                            widen(each.getValue(), declared.getContentType())))
                    .toList();
            if (!widened.equals(map.entrySet().stream()
                    .map(each -> Arrays.asList(each.getKey(), each.getValue()))
                    .toList())) {
                map.clear();
                Containers.fill(map, widened);
            }
        }
        return value;
    }
}
