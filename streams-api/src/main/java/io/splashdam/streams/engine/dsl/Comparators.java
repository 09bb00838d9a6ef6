package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.engine.values.ClassFields;
import io.splashdam.streams.engine.values.LostValue;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Names the comparators that can be stored: those of the JDK, the constants of declared classes, and their reverses.
 * Thread-safe.
 */
final class Comparators {
    private static final String REVERSED = "-";

    private final DeclaredTypes types;

    /** Null until it is needed, because reading the constants initializes their classes. */
    private volatile @Nullable Map<String, Comparator<?>> byName;

    Comparators(DeclaredTypes types) {
        this.types = types;
    }

    /** Returns a name such as {@code -natural} or {@code Best.ORDER}. The comparator is null for the natural order. */
    String nameOf(@Nullable Comparator<?> comparator) {
        Comparator<?> order = comparator == null ? Comparator.naturalOrder() : comparator;
        Comparator<?> reverse = Collections.reverseOrder(order);
        for (Map.Entry<String, Comparator<?>> known : byName().entrySet()) {
            if (known.getValue().equals(order)) {
                return known.getKey();
            } else if (known.getValue().equals(reverse)) {
                return REVERSED + known.getKey();
            }
        }
        throw new LostValue("the comparator is unknown; keep it in a static final field of a class that"
                + " StreamsBuilder.withTypes declares");
    }

    /** Returns null for the natural order. */
    // The comparator was stored together with the elements that it compares.
    @SuppressWarnings("unchecked")
    @Nullable
    Comparator<Object> named(String name) {
        boolean isReversed = name.startsWith(REVERSED);
        var known = (Comparator<Object>) byName().get(isReversed ? name.substring(REVERSED.length()) : name);
        if (known == null) {
            throw new SerializationException("Found a collection that is sorted by " + name
                    + "; restore this constant in a class that StreamsBuilder.withTypes declares");
        }
        if (isReversed) {
            return Collections.reverseOrder(known);
        }
        return known.equals(Comparator.naturalOrder()) ? null : known;
    }

    private Map<String, Comparator<?>> byName() {
        Map<String, Comparator<?>> known = byName;
        if (known == null) {
            known = find();
            byName = known;
        }
        return known;
    }

    /** The JDK's comparators come first, because their names do not depend on the application. */
    private Map<String, Comparator<?>> find() {
        Map<String, Comparator<?>> constants = new TreeMap<>();
        types.declared().filter(type -> !ClassFields.isOfJdk(type)).forEach(type -> {
            for (Field field : type.getDeclaredFields()) {
                if (isConstant(field) && ClassFields.read(field, null) instanceof Comparator<?> constant) {
                    constants.put(types.nameOf(type) + "." + field.getName(), constant);
                }
            }
        });
        Map<String, Comparator<?>> all = new LinkedHashMap<>();
        all.put("natural", Comparator.naturalOrder());
        all.put("case-insensitive", String.CASE_INSENSITIVE_ORDER);
        all.putAll(constants);
        return all;
    }

    private static boolean isConstant(Field field) {
        return Modifier.isStatic(field.getModifiers())
                && Modifier.isFinal(field.getModifiers())
                && Comparator.class.isAssignableFrom(field.getType())
                && field.trySetAccessible();
    }
}
