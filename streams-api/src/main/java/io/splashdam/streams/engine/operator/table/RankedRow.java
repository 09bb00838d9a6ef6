package io.splashdam.streams.engine.operator.table;

import static java.util.Objects.requireNonNull;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.serde.RowSerde;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.kstream.Windowed;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds a row of a {@link Ranking} both as bytes and as objects. Only the comparator receives these objects, so they
 * may be kept even if they are mutable.
 */
public final class RankedRow {
    private final byte[] bytes;
    private final BytesKey serializedKey;
    private final Object key;
    private final Object value;

    /** @param list what {@link RowSerde} reads from the bytes, which is a list of one row */
    RankedRow(byte[] bytes, @Nullable Object list) {
        Ranked<?, ?> row = (Ranked<?, ?>) ((List<?>) requireNonNull(list)).getFirst();
        this.bytes = bytes;
        this.serializedKey =
                new BytesKey(bytes, Integer.BYTES, ByteBuffer.wrap(bytes).getInt());
        this.key = row.key();
        this.value = row.value();
    }

    public Object key() {
        return key;
    }

    BytesKey serializedKey() {
        return serializedKey;
    }

    int length() {
        return bytes.length;
    }

    boolean hasSameBytes(RankedRow other) {
        return Arrays.equals(bytes, other.bytes);
    }

    int checksum() {
        return Arrays.hashCode(bytes);
    }

    /** Orders by descending value, then by key, then by the bytes of the key. */
    @SuppressWarnings("unchecked")
    int compareTo(RankedRow other, Comparator<Object> values) {
        int order = values.compare(other.value, value);
        if (order == 0
                && plainKey() instanceof Comparable<?> own
                && own.getClass().isInstance(other.plainKey())) {
            order = ((Comparable<Object>) own).compareTo(other.plainKey());
        }
        return order != 0 ? order : serializedKey.compareTo(other.serializedKey);
    }

    private Object plainKey() {
        return key instanceof Windowed<?> windowed ? windowed.key() : key;
    }

    void writeTo(ByteSink into) {
        into.write(bytes, 0, bytes.length);
    }
}
