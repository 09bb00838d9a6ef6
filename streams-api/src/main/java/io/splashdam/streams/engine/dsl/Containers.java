package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.values.CollectionKind;
import io.splashdam.streams.engine.values.LostValue;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.SessionWindow;
import io.splashdam.streams.kstream.internals.TimeWindow;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the {@link Composite} of a collection, a map, an {@code Optional} or a known pair. Thread-safe. */
// The components are read with the classes that they were written with.
@SuppressWarnings({"unchecked", "rawtypes"})
final class Containers {
    private final DeclaredTypes types;
    private final Comparators comparators;
    private final Map<String, Composite> byName = new HashMap<>();

    /** The classes that need no more than their components. */
    private final Map<Class<?>, Composite> byClass = new HashMap<>();

    /** Has an entry for each kind except {@code SPECIAL}. */
    private final Map<CollectionKind, Composite> byKind = new EnumMap<>(CollectionKind.class);

    Containers(DeclaredTypes types) {
        this.types = types;
        this.comparators = new Comparators(types);
        addOrdinary();
        addWithFirstComponent();
        addPair(TimeWindow.class, Window::start, Window::end, TimeWindow::new);
        addPair(SessionWindow.class, Window::start, Window::end, SessionWindow::new);
        addPair(Windowed.class, key -> key.key(), key -> key.window(), Windowed<Object>::new);
        addPair(KeyValue.class, pair -> pair.key, pair -> pair.value, KeyValue::pair);
        byClass.put(
                Optional.class,
                new Composite(
                        "optional",
                        Optional.class,
                        value -> ((Optional<?>) value).stream().toList(),
                        components -> components.stream().findAny()));
        Stream.concat(byClass.values().stream(), byKind.values().stream())
                .forEach(each -> byName.put(each.name(), each));
    }

    private void addOrdinary() {
        byKind.put(CollectionKind.SEQUENCE, add("list", ArrayList::new));
        byKind.put(CollectionKind.SET, add("set", LinkedHashSet::new));
        byKind.put(CollectionKind.MAP, add("map", LinkedHashMap::new));
        byKind.put(CollectionKind.ACCESS_ORDERED_MAP, of("accessmap", () -> new LinkedHashMap<>(16, 0.75f, true)));
        add("linkedlist", LinkedList::new);
        add("deque", ArrayDeque::new);
        add("stack", Stack::new);
        add("treeset", TreeSet::new);
        add("treemap", TreeMap::new);
        add("concurrentmap", ConcurrentHashMap::new);
    }

    /** These containers begin with a component from which an empty one is created: a comparator, or a constant of the enum. */
    private void addWithFirstComponent() {
        addSorted(CollectionKind.SORTED_SET, "sortedset", TreeSet::new);
        addSorted(CollectionKind.SORTED_MAP, "sortedmap", TreeMap::new);
        addSorted(CollectionKind.PRIORITY_QUEUE, "priorityqueue", PriorityQueue::new);
        byKind.put(
                CollectionKind.ENUM_SET,
                of("enumset", EnumSet.class, Containers::constantOfSet, any -> EnumSet.noneOf(enumOf(any))));
        byKind.put(
                CollectionKind.ENUM_MAP,
                of("enummap", EnumMap.class, this::constantOfMap, any -> new EnumMap(enumOf(any))));
    }

    /** Returns null unless a container has this name. */
    @Nullable
    Composite named(String name) {
        return byName.get(name);
    }

    /**
     * Returns null unless the object is a container. Equal keys get the same result.
     *
     * @throws LostValue if the container would behave differently after it has been read
     */
    @Nullable
    Composite of(Object value, boolean isKey) {
        CollectionKind kind = CollectionKind.of(value);
        Composite exact = byClass.get(value.getClass());
        if (kind == null) {
            return exact;
        }
        boolean hasComparator = CollectionKind.comparatorOf(value) != null;
        if (isKey) {
            if (hasComparator) {
                throw new LostValue("a key cannot keep a comparator; use a List, or the natural order");
            }
            return byName.get(value instanceof Map ? "map" : value instanceof Set ? "set" : "list");
        }
        if (exact != null && !hasComparator && kind != CollectionKind.ACCESS_ORDERED_MAP) {
            return exact;
        }
        Composite general = byKind.get(kind);
        if (general == null || !mayBeReadAs(value.getClass(), general.readAs())) {
            throw new LostValue("this " + value.getClass().getName() + " would lose its class; use an ArrayList, a"
                    + " HashSet or a HashMap, or name a serde with Materialized");
        }
        return general;
    }

    /** Returns true if no code can depend on the class, or if the class that replaces it is the same or a subclass. */
    private static boolean mayBeReadAs(Class<?> type, Class<?> readAs) {
        // Kotlin's internal classes, such as that of emptyList(), are public in their class files.
        boolean isInternal = type.getName().startsWith("kotlin.collections.Empty")
                || type.getName().startsWith("kotlin.collections.builders.");
        return isInternal || !Modifier.isPublic(type.getModifiers()) || type.isAssignableFrom(readAs);
    }

    private Composite add(String name, Supplier<Object> empty) {
        Composite composite = of(name, empty);
        byClass.put(composite.readAs(), composite);
        return composite;
    }

    private void addSorted(CollectionKind kind, String name, Function<@Nullable Comparator<Object>, Object> empty) {
        Function<Object, Object> order = value -> comparators.nameOf(CollectionKind.comparatorOf(value));
        Class<?> readAs = empty.apply(null).getClass();
        byKind.put(kind, of(name, readAs, order, first -> empty.apply(comparators.named((String) first))));
    }

    private static Composite of(String name, Supplier<Object> empty) {
        return new Composite(
                name, empty.get().getClass(), Containers::components, components -> fill(empty.get(), components));
    }

    private static Composite of(
            String name, Class<?> readAs, Function<Object, Object> firstComponent, Function<Object, Object> empty) {
        Function<Object, Collection<?>> split = value -> {
            List<Object> components = new ArrayList<>(List.of(new Composite.Header(firstComponent.apply(value))));
            components.addAll(components(value));
            return components;
        };
        return new Composite(
                name,
                readAs,
                split,
                components -> fill(empty.apply(components.get(0)), components.subList(1, components.size())));
    }

    private static Collection<?> components(Object container) {
        if (container instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> new Composite.Entry(entry.getKey(), entry.getValue(), Object.class))
                    .toList();
        }
        return (Collection<?>) container;
    }

    /** Adds the components that have been read to an empty collection or map, and returns it. */
    static <T> T fill(T container, List<?> components) {
        if (container instanceof Map map) {
            components.forEach(pair -> map.put(((List<?>) pair).get(0), ((List<?>) pair).get(1)));
        } else {
            ((Collection) container).addAll(components);
        }
        return container;
    }

    private static Class enumOf(Object constant) {
        return ((Enum<?>) constant).getDeclaringClass();
    }

    private static Object constantOfSet(Object value) {
        EnumSet set = (EnumSet) value;
        return (set.isEmpty() ? EnumSet.complementOf(set) : set).iterator().next();
    }

    /** An empty map does not tell the class of its keys, but it accepts no constant of another enum. */
    private Object constantOfMap(Object value) {
        EnumMap map = (EnumMap) value;
        if (!map.isEmpty()) {
            return map.keySet().iterator().next();
        }
        return types.enums()
                .<Object>flatMap(type -> Stream.of(type.getEnumConstants()).limit(1))
                .filter(constant -> accepts(map.clone(), (Enum) constant))
                .findFirst()
                .orElseThrow(
                        () -> new LostValue("the enum of an EnumMap is unknown; add it to StreamsBuilder.withTypes"));
    }

    private static boolean accepts(EnumMap map, Enum constant) {
        try {
            map.put(constant, constant);
            return true;
        } catch (ClassCastException e) {
            return false;
        }
    }

    private <T, A, B> void addPair(
            Class<T> type, Function<T, A> first, Function<T, B> second, BiFunction<A, B, T> join) {
        String name = type.getSimpleName().toLowerCase(Locale.ROOT);
        Function<Object, Collection<?>> split = pair -> Arrays.asList(first.apply((T) pair), second.apply((T) pair));
        byClass.put(
                type,
                new Composite(
                        name, type, split, components -> join.apply((A) components.get(0), (B) components.get(1))));
    }
}
