package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.SessionWindow;
import io.splashdam.streams.kstream.internals.TimeWindow;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/** Takes apart an object whose parts each need their own type tag, and puts it together again. Immutable. */
record Composite(String name, Function<Object, Collection<?>> split, Function<List<?>, Object> join) {
    private static final Composite LIST = ofCollection("list", ArrayList::new);
    private static final Composite SET = ofCollection("set", LinkedHashSet::new);
    private static final Composite MAP = ofMap("map", LinkedHashMap::new);

    /** The classes that are read back as themselves. */
    private static final Map<Class<?>, Composite> BY_CLASS = Map.ofEntries(
            Map.entry(ArrayList.class, LIST),
            Map.entry(HashSet.class, SET),
            Map.entry(LinkedHashSet.class, SET),
            Map.entry(HashMap.class, MAP),
            Map.entry(LinkedHashMap.class, MAP),
            Map.entry(LinkedList.class, ofCollection("linkedlist", LinkedList::new)),
            Map.entry(ArrayDeque.class, ofCollection("deque", ArrayDeque::new)),
            Map.entry(TreeSet.class, ofCollection("treeset", TreeSet::new)),
            Map.entry(TreeMap.class, ofMap("treemap", TreeMap::new)),
            Map.entry(
                    Optional.class,
                    new Composite(
                            "optional",
                            value -> ((Optional<?>) value).stream().toList(),
                            parts -> parts.stream().findAny())),
            ofPair(TimeWindow.class, Window::start, Window::end, TimeWindow::new),
            ofPair(SessionWindow.class, Window::start, Window::end, SessionWindow::new),
            ofPair(Windowed.class, key -> key.key(), key -> key.window(), Windowed<Object>::new),
            ofPair(KeyValue.class, pair -> pair.key, pair -> pair.value, KeyValue::pair));

    static final Map<String, Composite> BY_NAME =
            BY_CLASS.values().stream().distinct().collect(Collectors.toMap(Composite::name, each -> each));

    /** Returns null unless the object is a collection, a map or a known pair. Equal keys get the same result. */
    static @Nullable Composite of(Object value, boolean isKey) {
        Composite exact = BY_CLASS.get(value.getClass());
        boolean isPublic = Modifier.isPublic(value.getClass().getModifiers());
        Composite general = value instanceof Map ? MAP : value instanceof Set ? SET : LIST;
        if (!(value instanceof Map || value instanceof Collection)) {
            return exact;
        } else if (isKey || (exact == null && !isPublic && !(value instanceof EnumSet))) {
            return general;
        } else if (exact == null
                || (value instanceof TreeSet<?> set && set.comparator() != null)
                || (value instanceof TreeMap<?, ?> map && map.comparator() != null)) {
            throw new SerdeMismatch("this " + value.getClass().getName() + " would lose its class or comparator;"
                    + " use an ArrayList, a HashSet or a HashMap, or name a serde with Materialized");
        }
        return exact;
    }

    /** Splits a record into pairs of a name and a value, so that it can gain and lose components. */
    static Composite ofRecord(String name, Class<?> type) {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        components.forEach(each -> each.getAccessor().setAccessible(true));
        Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
        var constructor = call(name, () -> type.getDeclaredConstructor(types));
        constructor.setAccessible(true);
        Function<Object, Collection<?>> split = value -> components.stream()
                .map(each -> call(
                        name,
                        () -> Arrays.asList(each.getName(), each.getAccessor().invoke(value))))
                .toList();
        return new Composite(name, split, parts -> {
            Map<?, ?> unused = (Map<?, ?>) MAP.join.apply(parts);
            Object[] arguments = components.stream()
                    .map(each -> each.getType() == Optional.class && !unused.containsKey(each.getName())
                            ? Optional.empty()
                            : unused.remove(each.getName()))
                    .toArray();
            if (!unused.isEmpty() && parts.size() - unused.size() < types.length) {
                throw new SerializationException(name + " has renamed " + unused.keySet() + "; restore the old names");
            }
            return call(name, () -> constructor.newInstance(arguments));
        });
    }

    private static <T> T call(String record, Callable<T> reflection) {
        try {
            return reflection.call();
        } catch (Exception e) {
            throw new SerializationException("A " + record + " cannot be converted; new components must allow null", e);
        }
    }

    private static Composite ofCollection(String name, Function<List<?>, Object> join) {
        return new Composite(name, value -> (Collection<?>) value, join);
    }

    private static Composite ofMap(String name, Supplier<Map<Object, Object>> empty) {
        Function<Object, Collection<?>> split = value -> {
            List<Object> pairs = new ArrayList<>();
            ((Map<?, ?>) value).forEach((key, each) -> pairs.add(Arrays.asList(key, each)));
            return pairs;
        };
        return new Composite(name, split, pairs -> {
            Map<Object, Object> map = empty.get();
            pairs.forEach(pair -> map.put(((List<?>) pair).get(0), ((List<?>) pair).get(1)));
            return map;
        });
    }

    // The parts are read with the classes that they were written with.
    @SuppressWarnings("unchecked")
    private static <T, A, B> Map.Entry<Class<?>, Composite> ofPair(
            Class<T> type, Function<T, A> first, Function<T, B> second, BiFunction<A, B, T> join) {
        String name = type.getSimpleName().toLowerCase(Locale.ROOT);
        Function<Object, Collection<?>> split = pair -> Arrays.asList(first.apply((T) pair), second.apply((T) pair));
        return Map.entry(type, new Composite(name, split, parts -> join.apply((A) parts.get(0), (B) parts.get(1))));
    }
}
