package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.engine.values.ClassFields;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Splits a record, a data class of Kotlin or a plain class into its fields. The fields are stored with their names, so
 * that the class can gain and lose fields. Immutable.
 *
 * @param constructor takes the first fields, which are all fields of a record
 */
record ObjectParts(Class<?> type, List<Field> fields, Constructor<?> constructor) {
    /** Returns null if the fields are hidden, or if no constructor can create the object from them. */
    static @Nullable Composite of(Class<?> type) {
        List<Field> fields = ClassFields.of(type);
        if (fields == null || Modifier.isAbstract(type.getModifiers()) || !hasPlainFields(type, fields)) {
            return null;
        }
        // The constructor without arguments gives a new field its initial value.
        Comparator<Constructor<?>> bySize = Comparator.comparingInt(Constructor::getParameterCount);
        return Stream.of(type.getDeclaredConstructors())
                .filter(each -> takesFirst(each, fields) && each.trySetAccessible())
                .min(type.isRecord() ? bySize.reversed() : bySize)
                .map(constructor -> new ObjectParts(type, fields, constructor))
                .map(parts -> new Composite(type.getName(), type, parts::split, parts::join))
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
                .map(field -> new Composite.Entry(field.getName(), ClassFields.read(field, value), field.getType()))
                .toList();
    }

    private Object join(List<?> parts) {
        Map<Object, Object> stored = Containers.fill(new HashMap<>(), parts);
        List<Field> present = fields.stream()
                .filter(field -> stored.containsKey(field.getName()))
                .toList();
        if (present.size() < fields.size() && present.size() < stored.size()) {
            present.forEach(field -> stored.remove(field.getName()));
            throw new SerializationException(
                    type.getName() + " has renamed " + stored.keySet() + "; restore the old names");
        }
        try {
            Object created = constructor.newInstance(fields.stream()
                    .limit(constructor.getParameterCount())
                    .map(field -> stored.getOrDefault(field.getName(), absent(field)))
                    .toArray());
            if (!type.isRecord()) {
                for (Field field : present) {
                    field.set(created, stored.get(field.getName()));
                }
            }
            return created;
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new SerializationException(
                    "A " + type.getName() + " cannot be converted; new components must allow null", e);
        }
    }

    private static @Nullable Object absent(Field field) {
        return field.getType() == Optional.class ? Optional.empty() : null;
    }
}
