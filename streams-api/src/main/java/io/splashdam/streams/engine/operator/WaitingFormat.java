package io.splashdam.streams.engine.operator;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.errors.TopologyException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows that wait at one place of a topology. The DSL often has no serde for them, so a key or value is
 * written only by a codec that is seen to read it back.
 *
 * <pre>
 *   row     time:8 superseded:1 headers key value has-old:1 [ old ] has-origin:1 [ origin ]
 *   field   codec:1 length:4 bytes
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
public final class WaitingFormat {
    // Codecs are stored as their index: these two, and then the standard ones.
    private static final int DECLARED = 0;
    private static final int DEFAULT = 1;
    private static final List<Map.Entry<Class<?>, Codec<?>>> STANDARD = List.of(
            Map.entry(String.class, StandardCodecs.STRING),
            Map.entry(Long.class, StandardCodecs.LONG),
            Map.entry(Integer.class, StandardCodecs.INTEGER),
            Map.entry(Double.class, StandardCodecs.DOUBLE),
            Map.entry(byte[].class, StandardCodecs.BYTE_ARRAY));

    private final Side keys;
    private final Side values;
    private final ByteSink buffer = new ByteSink(0);

    /**
     * Holds the codecs for keys or for values. Each is null if there is none.
     *
     * @param declared the codec that the topology has for this stream
     * @param byDefault the application's default, which may be meant for another type
     */
    public record Side(
            @Nullable Codec<?> declared, @Nullable Codec<?> byDefault) {
        private @Nullable Codec<?> codec(int index) {
            return index == DECLARED
                    ? declared
                    : index == DEFAULT ? byDefault : STANDARD.get(index - 2).getValue();
        }

        private int choose(Object object) {
            for (int i = 0; declared == null && i < STANDARD.size(); i++) {
                if (STANDARD.get(i).getKey().isInstance(object)) {
                    return i + 2;
                }
            }
            return declared == null ? DEFAULT : DECLARED;
        }
    }

    public WaitingFormat(Side keys, Side values) {
        this.keys = keys;
        this.values = values;
    }

    /** Returns the codecs of the classes that need no serde. */
    public static Stream<Codec<?>> standardCodecs() {
        return STANDARD.stream().map(Map.Entry::getValue);
    }

    /** Returns true if {@link #write} has the same result at any later time, because nothing can change the key and the value. */
    boolean canWriteLater(Row row) {
        return isKept(row.key(), keys) && isKept(row.value(), values) && row.oldValue() == null;
    }

    private static boolean isKept(Field field, Side side) {
        Object object = field.get();
        return object == null
                || object instanceof String
                || object instanceof Long
                || object instanceof Integer
                || (side.codec(side.choose(object)) instanceof Codec<?> codec && codec.canKeep(object));
    }

    /** Returns the bytes of a row, or null if no codec fits its key or value. */
    byte @Nullable [] write(Row row) {
        ByteSink into = new ByteSink(256);
        into.writeLong(row.timestampMs());
        into.writeByte(row.isSuperseded() ? 1 : 0);
        StoredRow.writeHeaders(row.headers(), into);
        if (!write(row.key(), keys, into) || !write(row.value(), values, into)) {
            return null;
        }
        Field old = row.oldValue();
        into.writeByte(old == null ? 0 : 1);
        if (old != null && !write(old, values, into)) {
            return null;
        }
        Origin origin = row.origin();
        into.writeByte(origin == null ? 0 : 1);
        if (origin != null) {
            origin.write(into);
        }
        return Arrays.copyOf(into.array(), into.size());
    }

    private boolean write(Field field, Side side, ByteSink into) {
        try {
            Object object = field.get();
            int index = object == null ? DECLARED : side.choose(object);
            Codec<?> codec = side.codec(index);
            byte[] bytes =
                    object == null || codec == null ? null : bytesIfReadBack(object, codec, index == DECLARED, buffer);
            into.writeByte(index);
            StoredRow.writeSized(bytes, into);
            return object == null || bytes != null;
        } catch (Exception e) {
            // The serde does not fit. Nothing is lost, because the commit then waits for the row.
            return false;
        }
    }

    /**
     * Returns the bytes of an object, or null if the codec reads them as another one. Many classes have no {@code equals}. The bytes are
     * compared instead if the topology has declared the codec.
     */
    public static byte @Nullable [] bytesIfReadBack(
            Object object, Codec<?> codec, boolean isDeclared, ByteSink buffer) {
        byte[] bytes = Field.of(object).toArray(codec, buffer);
        if (codec.whyConverted() == null && codec.canKeep(object)) {
            return bytes;
        }
        Object read = codec.deserialize(bytes, 0, bytes.length);
        boolean isSame = Objects.deepEquals(object, read)
                || (isDeclared
                        && object.getClass().isInstance(read)
                        && Arrays.equals(bytes, Field.of(read).toArray(codec, buffer)));
        return isSame ? bytes : null;
    }

    Row read(ByteBuffer from) {
        long timestampMs = from.getLong();
        boolean isSuperseded = from.get() != 0;
        List<Header> headers = StoredRow.readHeaders(from);
        Field key = read(from, keys);
        Field value = read(from, values);
        Field old = from.get() == 0 ? null : read(from, values);
        return new Row(key, value, old, timestampMs, headers, from.get() == 0 ? null : Origin.read(from), isSuperseded);
    }

    private static Field read(ByteBuffer from, Side side) {
        Codec<?> codec = side.codec(from.get());
        byte[] bytes = StoredRow.readSized(from);
        if (bytes == null) {
            return Field.NULL;
        }
        if (codec == null) {
            throw new TopologyException(
                    "a record that waits for mapAsync was stored with a serde that has been removed."
                            + " Run the previous version until it has caught up, or use " + Remedy.START_AGAIN);
        }
        return Field.of(bytes, codec);
    }
}
