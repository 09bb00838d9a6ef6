package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a record of {@linkplain PlainScalar scalars} from {@linkplain PlainJsonCursor plain JSON}, without a parser of Jackson
 * (ADR 204). It either has the result of the default mapper, or it has none and leaves the JSON to that mapper. Thread-safe.
 */
final class FlatRecordReader {
    /** This is below Jackson's limits for the length of a name or a text. */
    private static final int MAX_JSON_BYTES = 32 * 1024;

    /** JSON with a further name is left to Jackson. */
    private static final int MAX_NAMES = 128;

    private static final int MAX_COMPONENTS = Long.SIZE;
    private static final int UNKNOWN = -1;

    private static final ClassValue<Optional<FlatRecordReader>> READERS = new ClassValue<>() {
        @Override
        protected Optional<FlatRecordReader> computeValue(Class<?> type) {
            return Optional.ofNullable(type.isRecord() ? create(type, JsonSerde.DEFAULT_MAPPER) : null);
        }
    };

    private final RecordReader rules;
    private final PlainScalar[] scalars;
    private final boolean hasDoubles;

    /** The names that have occurred, in the order of their first occurrence. A new name replaces the array. */
    private volatile Name[] names = {};

    /** @param component the index of the component, or {@link #UNKNOWN} */
    // Names are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record Name(byte[] quoted, int component) {}

    private FlatRecordReader(RecordReader rules, List<PlainScalar> scalars) {
        this.rules = rules;
        this.scalars = scalars.toArray(PlainScalar[]::new);
        this.hasDoubles = scalars.stream().anyMatch(PlainScalar::isDouble);
    }

    /** Returns null unless the class is a record of scalars. */
    static @Nullable FlatRecordReader of(Class<?> type) {
        return READERS.get(type).orElse(null);
    }

    private static @Nullable FlatRecordReader create(Class<?> type, ObjectMapper mapper) {
        RecordReader rules = rulesOf(type, mapper);
        if (rules == null || rules.components().size() > MAX_COMPONENTS) {
            return null;
        }
        List<PlainScalar> scalars = new ArrayList<>();
        for (SettableBeanProperty component : rules.components()) {
            PlainScalar scalar = PlainScalar.of(component);
            if (scalar == null) {
                return null;
            }
            scalars.add(scalar);
        }
        return new FlatRecordReader(rules, scalars);
    }

    private static @Nullable RecordReader rulesOf(Class<?> type, ObjectMapper mapper) {
        DeserializationConfig config = mapper.getDeserializationConfig();
        try {
            JsonDeserializer<?> root = ((DefaultDeserializationContext) mapper.getDeserializationContext())
                    .createDummyInstance(config)
                    .findRootValueDeserializer(mapper.constructType(type));
            return root instanceof CheckedFields checked ? checked.shortcut(config) : null;
        } catch (IOException | RuntimeException e) {
            // The mapper reports this for each value.
            return null;
        }
    }

    /** Returns true if a number may be rounded, which a key {@linkplain ExactDoubles must not be}. */
    boolean hasDoubles() {
        return hasDoubles;
    }

    /**
     * Returns null if the JSON is left to Jackson.
     *
     * @throws IOException if only Jackson's general code can read the JSON, or explain the failure
     */
    @Nullable
    Object read(byte[] bytes, int at, int length) throws IOException {
        var in = new PlainJsonCursor(bytes, at, length);
        if (length > MAX_JSON_BYTES || !in.skip('{')) {
            return null;
        }
        var values = new Object[scalars.length];
        long present = 0;

        int name = -1;
        do {
            name = readName(in, name + 1);
            if (name < 0 || !in.skip(':') || !in.next()) {
                return null;
            }
            int component = names[name].component;
            if (component != UNKNOWN) {
                if ((present & 1L << component) != 0 || !readValue(in, component, values)) {
                    return null;
                }
                present |= 1L << component;
            }
        } while (in.skip(','));
        boolean isComplete = Long.bitCount(present) == values.length || mayLackRest(present);
        return isComplete && in.skip('}') && in.isAtEnd() ? rules.create(values) : null;
    }

    /** Returns the index in {@link #names}, or -1. The search begins with the name that usually comes next. */
    private int readName(PlainJsonCursor in, int expected) throws IOException {
        Name[] known = names;
        for (int i = expected; i < expected + known.length; i++) {
            int index = i < known.length ? i : i - known.length;
            if (in.skip(known[index].quoted)) {
                return index;
            }
        }
        return known.length < MAX_NAMES && in.next() && in.isText() ? addName(in.text()) : -1;
    }

    /** Synchronized, so that no name is lost whose index another thread uses. Two threads may add the same name. */
    private synchronized int addName(String text) throws IOException {
        Integer component = rules.indexOf(text);
        Name[] more = Arrays.copyOf(names, names.length + 1);
        more[names.length] = new Name(('"' + text + '"').getBytes(UTF_8), component == null ? UNKNOWN : component);
        names = more;
        return more.length - 1;
    }

    private boolean readValue(PlainJsonCursor in, int component, @Nullable Object[] values) {
        if (in.isNull()) {
            return !rules.components().get(component).getType().isPrimitive();
        }
        values[component] = scalars[component].read(in);
        return values[component] != null;
    }

    /** A missing primitive is left to Jackson, because it is 0 only in stored values. */
    private boolean mayLackRest(long present) {
        for (int component = 0; component < scalars.length; component++) {
            if ((present & 1L << component) == 0 && !rules.mayLack(component, true)) {
                return false;
            }
        }
        return true;
    }
}
