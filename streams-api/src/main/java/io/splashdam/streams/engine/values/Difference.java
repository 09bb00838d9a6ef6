package io.splashdam.streams.engine.values;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Compares an object with the copy that was read from its JSON, field by field. It does not rely on {@code equals},
 * which many classes lack, and which ignores the comparator of a set. Owned by the thread that writes.
 */
public final class Difference {
    private static final String DECLARE_CLASS = "; declare the field with the class of its value";
    private static final String KEEP_FIELD =
            "; let Jackson write and read the field, or make the field transient if it need not be stored";

    private final boolean isKey;

    /** The objects that are being compared. Jackson's annotations allow cycles. */
    private final Set<Object> owners = Collections.newSetFromMap(new IdentityHashMap<>());

    private Difference(boolean isKey) {
        this.isKey = isKey;
    }

    /**
     * Checks that a copy behaves as the original does.
     *
     * @param isKey true if sets and maps may lose their class and their order, and decimals their scale, because equal keys have equal bytes
     * @throws LostValue for the first difference
     */
    public static void expectNone(Object original, @Nullable Object copy, boolean isKey) {
        new Difference(isKey).compare(original, copy);
    }

    private void compare(@Nullable Object original, @Nullable Object copy) {
        // A tree of JSON stands for its text, whichever classes its nodes have.
        if (copy instanceof JsonNode && (original == null || original instanceof JsonNode)) {
            return;
        }
        if (original == null || copy == null) {
            if (original != null || copy != null) {
                throw changed(original, copy);
            }
            return;
        }
        CollectionKind kind = CollectionKind.of(original);
        if (kind != null) {
            expectSameBehavior(original, kind, copy);
            compareElements(original, copy);
        } else if (original.getClass() != copy.getClass()) {
            throw original instanceof Enum ? changed(original, copy) : otherClass(original, copy);
        } else if (isKey && original instanceof BigDecimal number) {
            if (number.compareTo((BigDecimal) copy) != 0) {
                throw changed(original, copy);
            }
        } else if (original instanceof Optional<?> optional) {
            compare(optional.orElse(null), ((Optional<?>) copy).orElse(null));
        } else if (original instanceof Object[] array) {
            compareElements(Arrays.asList(array), Arrays.asList((Object[]) copy));
        } else {
            compareFields(original, copy);
        }
    }

    private void expectSameBehavior(Object original, CollectionKind kind, Object copy) {
        boolean isSameKind = kind == CollectionKind.SPECIAL
                ? original.getClass() == copy.getClass()
                : kind == CollectionKind.of(copy);
        if (!(isKey ? isSameInterface(original, copy) : isSameKind)) {
            throw kind == CollectionKind.ACCESS_ORDERED_MAP
                    ? new LostValue("JSON does not keep the access order of a map; use the order of insertion")
                    : otherClass(original, copy);
        }
        Comparator<?> before = CollectionKind.comparatorOf(original);
        Comparator<?> after = CollectionKind.comparatorOf(copy);
        // A constructor that sorts its argument may create a new comparator each time.
        if (before != null && (after == null || before.getClass() != after.getClass())) {
            throw new LostValue("JSON does not keep the comparator of this " + name(original)
                    + "; use a List, and sort it after each change");
        } else if (before == null && after != null) {
            throw otherClass(original, copy);
        }
    }

    private static boolean isSameInterface(Object original, Object copy) {
        if (original instanceof Map) {
            return copy instanceof Map;
        }
        return copy instanceof Collection && original instanceof Set == copy instanceof Set;
    }

    private void compareElements(Object original, Object copy) {
        if (original instanceof Map<?, ?> map) {
            Map<?, ?> copied = (Map<?, ?>) copy;
            compareElements(map.keySet(), copied.keySet());
            // The copy of a key without equals can only be found by its position.
            Iterator<?> inOrder = copied.values().stream().toList().iterator();
            map.forEach((key, value) -> {
                Object next = inOrder.next();
                compareAt(key, value, copied.containsKey(key) ? copied.get(key) : next);
            });
            return;
        }
        Collection<?> elements = (Collection<?>) original;
        Collection<?> copied = (Collection<?>) copy;
        if (elements.size() != copied.size()) {
            throw new LostValue(elements.size() + " elements would be read as " + copied.size() + KEEP_FIELD);
        }
        Map<Object, Object> equalCopies = new HashMap<>();
        if (copy instanceof Set) {
            copied.forEach(each -> equalCopies.put(each, each));
        }
        Iterator<?> inOrder = copied.iterator();
        int index = 0;
        for (Object element : elements) {
            Object next = inOrder.next();
            Object stored = isKey && element instanceof BigDecimal number ? KeyDecimals.normalize(number) : element;
            compareAt(
                    index++,
                    element,
                    equalCopies.isEmpty()
                            ? next
                            : equalCopies.getOrDefault(element, equalCopies.getOrDefault(stored, next)));
        }
    }

    private void compareFields(Object original, Object copy) {
        List<Field> fields = ClassFields.of(original.getClass());
        if (fields == null) {
            // Classes such as AtomicLong have no equals.
            if (!Objects.deepEquals(original, copy) && !original.toString().equals(copy.toString())) {
                throw changed(original, copy);
            }
        } else if (owners.add(original)) {
            for (Field field : fields) {
                compareAt(field.getName(), ClassFields.read(field, original), ClassFields.read(field, copy));
            }
            owners.remove(original);
        }
    }

    private void compareAt(@Nullable Object step, @Nullable Object original, @Nullable Object copy) {
        try {
            compare(original, copy);
        } catch (LostValue e) {
            throw e.in(String.valueOf(step));
        }
    }

    private static LostValue otherClass(Object original, Object copy) {
        return new LostValue("this " + name(original) + " would be read as " + name(copy) + DECLARE_CLASS);
    }

    private static LostValue changed(@Nullable Object original, @Nullable Object copy) {
        return new LostValue(text(original) + " would be read as " + text(copy) + KEEP_FIELD);
    }

    private static String text(@Nullable Object value) {
        String text = String.valueOf(value);
        return text.length() > 60 ? text.substring(0, 60) + "…" : text;
    }

    private static String name(Object value) {
        return value.getClass().isAnonymousClass()
                ? value.getClass().getName()
                : value.getClass().getSimpleName();
    }
}
