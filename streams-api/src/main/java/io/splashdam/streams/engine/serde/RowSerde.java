package io.splashdam.streams.engine.serde;

import static java.util.Objects.requireNonNull;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.kstream.Ranked;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Converts a list of rows, for operators that move rows to another key. Thread-safe if its serdes are.
 *
 * <pre>
 *   ( length:4 key length:4 value )*        the length of null is -1
 * </pre>
 *
 * @param keys null for the default serde, which replaces it before the first use. The same applies to {@code values}
 * @param inWindows adds windows to the default serde of the keys; null if it needs none
 */
public record RowSerde<K, V>(
        @Nullable Serde<K> keys,
        @Nullable Serde<V> values,
        @Nullable UnaryOperator<Serde<?>> inWindows) implements Serde<List<Ranked<K, V>>> {
    /** Gives the keys of the rows another subject in a schema registry than the keys of the records. */
    private static final String KEYS_SUFFIX = "-rows";

    /** Returns the serialized key of the first row. */
    public static byte[] firstKey(byte[] rows) {
        return requireNonNull(read(ByteBuffer.wrap(rows)));
    }

    @Override
    public Serializer<List<Ranked<K, V>>> serializer() {
        return (topic, rows) -> rows == null ? null : serialize(topic, rows);
    }

    @Override
    public Deserializer<List<Ranked<K, V>>> deserializer() {
        return (topic, bytes) -> bytes == null ? null : deserialize(topic, ByteBuffer.wrap(bytes));
    }

    private byte[] serialize(String topic, List<Ranked<K, V>> rows) {
        ByteSink bytes = new ByteSink(256);
        for (Ranked<K, V> row : rows) {
            write(Codecs.forStore(requireNonNull(keys), topic + KEYS_SUFFIX), row.key(), bytes);
            write(Codecs.forStore(requireNonNull(values), topic), row.value(), bytes);
        }
        return Arrays.copyOf(bytes.array(), bytes.size());
    }

    private List<Ranked<K, V>> deserialize(String topic, ByteBuffer bytes) {
        List<Ranked<K, V>> rows = new ArrayList<>();
        while (bytes.hasRemaining()) {
            K key = requireNonNull(keys).deserializer().deserialize(topic + KEYS_SUFFIX, read(bytes));
            V value = requireNonNull(values).deserializer().deserialize(topic, read(bytes));
            rows.add(new Ranked<>(rows.size() + 1, key, value));
        }
        return rows;
    }

    private static <T> void write(Codec<T> codec, @Nullable T field, ByteSink into) {
        byte[] bytes = field == null ? new byte[0] : SerdeMismatch.bytes(codec, field);
        into.writeInt(field == null ? -1 : bytes.length);
        into.write(bytes, 0, bytes.length);
    }

    private static byte @Nullable [] read(ByteBuffer from) {
        int length = from.getInt();
        byte[] bytes = new byte[Math.max(0, length)];
        from.get(bytes);
        return length < 0 ? null : bytes;
    }
}
