package io.splashdam.streams.serde;

import static io.splashdam.streams.serde.PlainTokens.NOT_PLAIN;
import static io.splashdam.streams.serde.PlainTokens.after;

import io.splashdam.streams.serde.PlainTokens.Name;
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
 * Reads a record of {@linkplain PlainValue scalars, records and containers} from {@linkplain PlainTokens plain JSON},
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
    private static final int ALL = -2;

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
    Object read(byte[] json, int at, int length) {
        var values = new Object[types.length];
        int end = at + length;
        int next = length > MAX_JSON_BYTES ? NOT_PLAIN : readFields(json, at, end, values, ALL);
        return PlainTokens.afterSpaces(json, next, end) == end ? creator.create(values) : null;
    }

    /** Reads a record within another value, like {@link PlainValue#read}. */
    int read(byte[] json, int at, int end, @Nullable Object[] into, int index) {
        var values = new Object[types.length];
        int next = readFields(json, at, end, values, ALL);
        into[index] = next == NOT_PLAIN ? null : creator.create(values);
        return next;
    }

    /**
     * Reads the arguments of the constructor from an object, and returns the next position.
     *
     * @param wanted {@link #ALL}, or the only component to read. Reading then ends after its first field
     */
    private int readFields(byte[] json, int from, int end, Object[] values, int wanted) {
        long present = 0;
        int index = 0;
        Name[] known = names;
        int at = after('{', json, from, end);
        while (true) {
            at = PlainTokens.afterSpaces(json, at, end);
            int value = index < known.length ? known[index].after(json, at, end) : NOT_PLAIN;
            if (value == NOT_PLAIN) {
                index = indexOfName(json, at, end);
                if (index < 0) {
                    return NOT_PLAIN;
                }
                known = names;
                value = after(':', json, PlainTokens.afterText(json, at, end), end);
            }
            int component = known[index++].component;
            if (component == UNKNOWN || (wanted != ALL && component != wanted)) {
                at = PlainTokens.afterValue(json, value, end);
            } else if ((present & 1L << component) != 0) {
                return NOT_PLAIN;
            } else {
                at = types[component].read(json, value, end, values, component);
                if (wanted != ALL) {
                    return at;
                }
                present |= 1L << component;
            }
            at = PlainTokens.afterSpaces(json, at, end);
            if (!PlainTokens.isAt(',', json, at, end)) {
                break;
            }
            at++;
        }
        boolean isComplete = Long.bitCount(present) == values.length || addAbsent(values, present);
        return isComplete && PlainTokens.isAt('}', json, at, end) ? at + 1 : NOT_PLAIN;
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
    Instant readInstant(byte[] json, int at, int length, int component) {
        var values = new Object[types.length];
        try {
            readFields(json, at, at + length, values, component);
        } catch (RuntimeException e) {
            // Reading the whole value explains the failure.
        }
        return (Instant) values[component];
    }

    /** Returns the index in {@link #names} of a name that does not follow the last one there, or -1. */
    private int indexOfName(byte[] json, int at, int end) {
        Name[] known = names;
        for (int index = 0; index < known.length; index++) {
            if (known[index].after(json, at, end) != NOT_PLAIN) {
                return index;
            }
        }
        int next = PlainTokens.afterName(json, at, end);
        if (after(':', json, next, end) == NOT_PLAIN) {
            return -1;
        }
        // A known name may have white space before its colon.
        String text = PlainTokens.text(json, at + 1, next - 1);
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
        more[names.length] = new Name(text, component == null ? UNKNOWN : component);
        names = more;
        return more.length - 1;
    }

    /** Returns false if a missing component is required, or is a primitive, which is 0 only in stored values. */
    private boolean addAbsent(Object[] values, long present) {
        for (int component = 0; component < types.length; component++) {
            boolean isAbsent = (present & 1L << component) == 0;
            if (isAbsent
                    && (!types[component].setNull(values, component)
                            || creator.components().get(component).isRequired())) {
                return false;
            }
        }
        return true;
    }
}
