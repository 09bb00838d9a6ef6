package io.splashdam.streams.serde;

import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.SettableBeanProperty;

/**
 * Reads a record of {@linkplain PlainValue scalars, records and containers} from {@linkplain PlainJsonCursor plain JSON},
 * without a parser of Jackson (docs/internals/design/serialization.md). It either has the result of the default mapper,
 * or it has none and leaves the JSON to that mapper. Thread-safe.
 */
final class PlainRecordReader {
    /** This is below Jackson's limits for the length of a name or a text. */
    private static final int MAX_JSON_BYTES = 32 * 1024;

    /** JSON with a further name is left to Jackson. */
    private static final int MAX_NAMES = 128;

    private static final int MAX_COMPONENTS = Long.SIZE;
    private static final int UNKNOWN = -1;

    private static final ClassValue<Optional<PlainRecordReader>> READERS = new ClassValue<>() {
        @Override
        protected Optional<PlainRecordReader> computeValue(Class<?> type) {
            return Optional.ofNullable(create(type, Set.of()));
        }
    };

    private final RecordCreator creator;
    private final PlainValue[] types;
    private final boolean hasDoubles;
    private final Class<?> type;

    /** Null until it is needed. Several threads may compute it, with equal results. */
    private @Nullable Boolean runsUserCode;

    /** The names that have occurred, in the order of their first occurrence. A new name replaces the array. */
    private volatile Name[] names = {};

    /** @param component the index of the component, or {@link #UNKNOWN} */
    private record Name(String text, PlainJsonCursor.Name json, int component) {}

    private PlainRecordReader(Class<?> type, RecordCreator creator, List<PlainValue> types) {
        this.type = type;
        this.creator = creator;
        this.types = types.toArray(PlainValue[]::new);
        this.hasDoubles = types.stream().anyMatch(PlainValue::hasDoubles);
    }

    /** Returns null unless the class is a record of plain values. */
    static @Nullable PlainRecordReader of(Class<?> type) {
        return READERS.get(type).orElse(null);
    }

    /** @param outer the records that contain this one. A recursive record is left to Jackson, which limits its depth */
    static @Nullable PlainRecordReader create(Class<?> type, Set<Class<?>> outer) {
        if (!type.isRecord() || outer.contains(type)) {
            return null;
        }
        DeserializationContext context = JsonSerde.DEFAULT_MAPPER._deserializationContext();
        try {
            RecordCreator creator = RecordCreator.of(type, context);
            if (creator == null || creator.components().size() > MAX_COMPONENTS) {
                return null;
            }
            Set<Class<?>> owners = new HashSet<>(outer);
            owners.add(type);
            List<PlainValue> types = new ArrayList<>();
            for (SettableBeanProperty component : creator.components()) {
                PlainValue plain = PlainValue.of(component, component.getType(), owners, context);
                if (plain == null) {
                    return null;
                }
                types.add(plain);
            }
            return new PlainRecordReader(type, creator, types);
        } catch (RuntimeException e) {
            // The mapper reports this for each value.
            return null;
        }
    }

    /** Returns false if the constructors of the record and of those in it only assign their fields. */
    boolean runsUserCode() {
        Boolean known = runsUserCode;
        if (known == null) {
            known = !RecordCode.of(type).isInert() || Stream.of(types).anyMatch(PlainValue::runsUserCode);
            runsUserCode = known;
        }
        return known;
    }

    /** Returns true if the record contains neither records, collections nor maps. */
    boolean isFlat() {
        return Stream.of(types).allMatch(PlainValue::isScalar);
    }

    /** Returns true if a number may be rounded, which a key {@linkplain ExactDoubles must not be}. */
    boolean hasDoubles() {
        return hasDoubles;
    }

    /**
     * Returns null if the JSON is left to Jackson.
     *
     * @throws RuntimeException if only Jackson can read the JSON, or explain the failure
     */
    @Nullable
    Object read(byte[] bytes, int at, int length) {
        var in = new PlainJsonCursor(bytes, at, length);
        Object record = length > MAX_JSON_BYTES ? null : read(in);
        return in.isAtEnd() ? record : null;
    }

    /** Reads the next object, like {@link #read(byte[], int, int)}. */
    @Nullable
    Object read(PlainJsonCursor in) {
        if (!in.skip('{')) {
            return null;
        }
        var values = new Object[types.length];
        long present = 0;
        int name = -1;
        Name[] known = names;
        do {
            if (++name >= known.length || !in.skip(known[name].json)) {
                name = readOtherName(in);
                known = names;
            }
            if (name < 0) {
                return null;
            }
            int component = known[name].component;
            if (component == UNKNOWN) {
                if (!in.skipValue()) {
                    return null;
                }
                continue;
            }
            Object value = types[component].read(in);
            if (value == PlainValue.NOT_PLAIN || (present & 1L << component) != 0) {
                return null;
            }
            values[component] = value;
            present |= 1L << component;
        } while (in.skip(','));
        boolean isComplete = Long.bitCount(present) == values.length || addAbsent(values, present);
        return isComplete && in.skip('}') ? creator.create(values) : null;
    }

    /** Returns the index of the component with a name, or -1 unless that is an instant. */
    int indexOfInstant(String name) {
        RecordComponent[] components = type.getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            if (components[i].getName().equals(name) && components[i].getType() == Instant.class) {
                return i;
            }
        }
        return -1;
    }

    /** Reads an object up to the first field of a component. Returns its instant, or null if only the whole object can tell. */
    @Nullable
    Instant readInstant(byte[] bytes, int at, int length, int component) {
        var in = new PlainJsonCursor(bytes, at, length);
        try {
            int name = -1;
            for (char before = '{'; in.skip(before); before = ',') {
                Name[] known = names;
                name = ++name < known.length && in.skip(known[name].json) ? name : readOtherName(in);
                if (name >= 0 && names[name].component == component) {
                    return types[component].read(in) instanceof Instant time ? time : null;
                } else if (name < 0 || !in.skipValue()) {
                    break;
                }
            }
        } catch (RuntimeException e) {
            // Reading the whole value explains the failure.
        }
        return null;
    }

    /** Reads a name that does not follow the last one in {@link #names}. Returns its index there, or -1. */
    private int readOtherName(PlainJsonCursor in) {
        Name[] known = names;
        for (int index = 0; index < known.length; index++) {
            if (in.skip(known[index].json)) {
                return index;
            }
        }
        if (!in.nextName()) {
            return -1;
        }
        // A known name may have white space before its colon.
        String text = in.text();
        for (int index = 0; index < known.length; index++) {
            if (known[index].text.equals(text)) {
                return index;
            }
        }
        return known.length < MAX_NAMES ? addName(text) : -1;
    }

    /** Synchronized, so that no name is lost whose index another thread uses. Two threads may add the same name. */
    private synchronized int addName(String text) {
        Integer component = creator.indexOf(text);
        Name[] more = Arrays.copyOf(names, names.length + 1);
        more[names.length] = new Name(text, new PlainJsonCursor.Name(text), component == null ? UNKNOWN : component);
        names = more;
        return more.length - 1;
    }

    /** Returns false if a missing component is required, or is a primitive, which is 0 only in stored values. */
    private boolean addAbsent(Object[] values, long present) {
        for (int component = 0; component < types.length; component++) {
            if ((present & 1L << component) == 0) {
                values[component] = types[component].ofNull();
                if (values[component] == PlainValue.NOT_PLAIN
                        || creator.components().get(component).isRequired()) {
                    return false;
                }
            }
        }
        return true;
    }
}
