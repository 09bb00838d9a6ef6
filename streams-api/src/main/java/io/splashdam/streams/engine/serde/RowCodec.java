package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.kstream.Ranked;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts the format of {@link RowSerde} in place, with the codecs of its keys and values. */
record RowCodec<K, V>(Codec<K> keys, Codec<V> values) implements Codec<List<Ranked<K, V>>> {
    private static final int NULL = -1;
    private static final Class<?> LIST_OF_ONE = List.of(0).getClass();

    @Override
    public void serialize(List<Ranked<K, V>> rows, ByteSink into) {
        for (Ranked<K, V> row : rows) {
            write(keys, row.key(), into);
            write(values, row.value(), into);
        }
    }

    private static void write(Codec<?> codec, @Nullable Object field, ByteSink into) {
        int lengthAt = into.size();
        into.writeInt(NULL);
        if (field != null) {
            SerdeMismatch.write(codec, field, into);
            ByteBuffer.wrap(into.array()).putInt(lengthAt, into.size() - lengthAt - Integer.BYTES);
        }
    }

    // A row may have a null key or value, although no operator creates one.
    @SuppressWarnings("NullAway")
    @Override
    public List<Ranked<K, V>> deserialize(byte[] bytes, int at, int length) {
        ByteBuffer rest = ByteBuffer.wrap(bytes, at, length);
        List<Ranked<K, V>> rows = new ArrayList<>();
        while (rest.hasRemaining()) {
            rows.add(new Ranked<>(rows.size() + 1, read(keys, rest), read(values, rest)));
        }
        return rows;
    }

    private static <T> @Nullable T read(Codec<T> codec, ByteBuffer rest) {
        int length = rest.getInt();
        if (length == NULL) {
            return null;
        }
        int at = Objects.checkFromIndexSize(rest.position(), length, rest.limit());
        rest.position(at + length);
        return codec.deserialize(rest.array(), at, length);
    }

    /** Keeps only the single row with which a change enters a ranking. A list that has been read is mutable. */
    @Override
    public boolean canKeep(Object value) {
        return value.getClass() == LIST_OF_ONE
                && ((List<?>) value).size() == 1
                && ((List<?>) value).getFirst() instanceof Ranked<?, ?>(int rank, Object key, Object row)
                && rank == 1
                && key != null
                && row != null
                && keys.canKeep(key)
                && values.canKeep(row);
    }

    @Override
    public Codec<List<Ranked<K, V>>> format() {
        Codec<K> ofKeys = keys.format();
        Codec<V> ofValues = values.format();
        return ofKeys.equals(keys) && ofValues.equals(values) ? this : new RowCodec<>(ofKeys, ofValues);
    }

    @Override
    public String name() {
        return "RowSerde";
    }
}
