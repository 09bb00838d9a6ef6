package io.splashdam.streams.engine.values;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the fields that contain the state of a record or of another class of the application. Thread-safe. */
public final class ClassFields {
    private static final ClassValue<Optional<List<Field>>> FIELDS = new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
            try {
                return find(type);
            } catch (LinkageError e) {
                // The class of a field belongs to an optional dependency of a library.
                return Optional.empty();
            }
        }
    };

    private ClassFields() {}

    /**
     * Returns the accessible fields of a class, followed by those of its superclasses, without transient fields. Returns
     * null for a class whose state is hidden, such as an enum, an array, or a class that extends a class of the JDK.
     */
    public static @Nullable List<Field> of(Class<?> type) {
        return FIELDS.get(type).orElse(null);
    }

    private static Optional<List<Field>> find(Class<?> type) {
        if (type.isArray() || type.isInterface() || isOfJdk(type)) {
            return Optional.empty();
        }
        List<Field> fields = new ArrayList<>();
        Class<?> owner = type;
        for (; !isOfJdk(owner); owner = owner.getSuperclass()) {
            Stream.of(owner.getDeclaredFields()).filter(ClassFields::isState).forEach(fields::add);
        }
        if (type.isRecord()) {
            // The JVM only guarantees the order of the components.
            List<String> names = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getName)
                    .toList();
            fields.sort(Comparator.comparingInt(field -> names.indexOf(field.getName())));
        }
        boolean isComplete = owner == Object.class || owner == Record.class;
        // A reference to a caller-sensitive method would make the JVM generate several classes at each start.
        return isComplete && fields.stream().allMatch(field -> field.trySetAccessible())
                ? Optional.of(List.copyOf(fields))
                : Optional.empty();
    }

    /** Kotlin computes a property with {@code by lazy} again. */
    private static boolean isState(Field field) {
        return !Modifier.isStatic(field.getModifiers())
                && !Modifier.isTransient(field.getModifiers())
                && !field.isSynthetic()
                && !field.getType().getName().equals("kotlin.Lazy");
    }

    /** Returns the value of a field that {@link #of} has returned, or of a static field that is accessible. */
    public static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Expected an accessible field, but found " + field, e);
        }
    }

    /** Returns true for the classes of the JDK, including the primitive types. */
    public static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }
}
