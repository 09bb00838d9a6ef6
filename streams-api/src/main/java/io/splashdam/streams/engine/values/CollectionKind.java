package io.splashdam.streams.engine.values;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/** Says how a collection or a map behaves. Two of the same kind, with the same comparator and elements, behave alike. */
public enum CollectionKind {
    /** A list or a queue that keeps its elements where they were added. */
    SEQUENCE,
    /** A set in the order of insertion, or without an order. */
    SET,
    SORTED_SET,
    ENUM_SET,
    PRIORITY_QUEUE,
    /** A map in the order of insertion, or without an order. */
    MAP,
    SORTED_MAP,
    ENUM_MAP,
    /** A {@link LinkedHashMap} in the order of access. */
    ACCESS_ORDERED_MAP,
    /** A class with rules of its own, such as an {@code IdentityHashMap}, or a subclass that limits its size. */
    SPECIAL;

    private static final Set<Class<?>> ORDINARY = Set.of(
            ArrayList.class,
            LinkedList.class,
            ArrayDeque.class,
            Vector.class,
            Stack.class,
            PriorityQueue.class,
            HashSet.class,
            LinkedHashSet.class,
            TreeSet.class,
            HashMap.class,
            LinkedHashMap.class,
            TreeMap.class,
            EnumMap.class,
            Hashtable.class,
            ConcurrentHashMap.class,
            ConcurrentHashMap.KeySetView.class,
            ConcurrentLinkedDeque.class,
            ConcurrentLinkedQueue.class,
            ConcurrentSkipListMap.class,
            ConcurrentSkipListSet.class,
            CopyOnWriteArrayList.class,
            CopyOnWriteArraySet.class);

    private static final ClassValue<CollectionKind> BY_CLASS = new ClassValue<>() {
        @Override
        protected CollectionKind computeValue(Class<?> type) {
            return isSpecial(type) ? SPECIAL : ofType(type);
        }
    };

    /** Returns null unless the object is a collection or a map. */
    public static @Nullable CollectionKind of(Object value) {
        if (!(value instanceof Collection || value instanceof Map)) {
            return null;
        }
        CollectionKind kind = BY_CLASS.get(value.getClass());
        return kind == MAP && value instanceof LinkedHashMap<?, ?> map && isAccessOrdered(map)
                ? ACCESS_ORDERED_MAP
                : kind;
    }

    /** Returns the kind of the collection or map that Jackson creates for a declared type. */
    static CollectionKind ofDeclared(Class<?> type) {
        boolean isOrdinary = ORDINARY.contains(type)
                || type == EnumSet.class
                || (type.isInterface() && type.getPackageName().equals("java.util"));
        return isOrdinary ? ofType(type) : SPECIAL;
    }

    private static CollectionKind ofType(Class<?> type) {
        if (Map.class.isAssignableFrom(type)) {
            if (SortedMap.class.isAssignableFrom(type)) {
                return SORTED_MAP;
            }
            return EnumMap.class.isAssignableFrom(type) ? ENUM_MAP : MAP;
        }
        if (Set.class.isAssignableFrom(type)) {
            if (SortedSet.class.isAssignableFrom(type)) {
                return SORTED_SET;
            }
            return EnumSet.class.isAssignableFrom(type) ? ENUM_SET : SET;
        }
        return PriorityQueue.class.isAssignableFrom(type) ? PRIORITY_QUEUE : SEQUENCE;
    }

    /** The JDK's private classes are views and immutable collections. Other libraries are trusted to follow the interface. */
    private static boolean isSpecial(Class<?> type) {
        if (ClassFields.isOfJdk(type)) {
            return Modifier.isPublic(type.getModifiers()) && !ORDINARY.contains(type);
        }
        Class<?> parent = type.getSuperclass();
        if (ORDINARY.contains(parent)) {
            // An initializer, as in new HashMap<>() {{ put(…); }}, changes no behavior.
            return !type.isAnonymousClass() || type.getDeclaredMethods().length > 0;
        }
        return !ClassFields.isOfJdk(parent) && isSpecial(parent);
    }

    /** The map has no getter for its order, so the method tries it on a clone. */
    @SuppressWarnings("unchecked")
    private static boolean isAccessOrdered(LinkedHashMap<?, ?> map) {
        var probe = (Map<Object, Object>) map.clone();
        probe.clear();
        probe.put(0, 0);
        probe.put(1, 1);
        probe.put(0, 0);
        return probe.keySet().iterator().next().equals(1);
    }

    boolean isSorted() {
        return this == SORTED_SET || this == SORTED_MAP || this == PRIORITY_QUEUE;
    }

    /** Returns the comparator of a sorted set or map, or of a priority queue. Null for the natural order, or no order. */
    public static @Nullable Comparator<?> comparatorOf(Object value) {
        Comparator<?> comparator = null;
        if (value instanceof SortedSet<?> set) {
            comparator = set.comparator();
        } else if (value instanceof SortedMap<?, ?> map) {
            comparator = map.comparator();
        } else if (value instanceof PriorityQueue<?> queue) {
            comparator = queue.comparator();
        }
        Comparator<?> order = comparator == null ? null : Kotlin.withJdkOrder(comparator);
        return Comparator.naturalOrder().equals(order) ? null : order;
    }
}
