package io.splashdam.streams.engine.serde;

import static java.util.Objects.requireNonNull;

import io.splashdam.streams.kstream.Ranked;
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

    /** Returns true if the default serdes have been filled in. */
    boolean isComplete() {
        return keys != null && values != null;
    }

    Codec<List<Ranked<K, V>>> codec(String topic) {
        return new RowCodec<>(
                Codecs.forStore(requireNonNull(keys), topic + KEYS_SUFFIX),
                Codecs.forStore(requireNonNull(values), topic));
    }

    @Override
    public Serializer<List<Ranked<K, V>>> serializer() {
        return (topic, rows) -> rows == null ? null : SerdeMismatch.bytes(codec(topic), rows);
    }

    @Override
    public Deserializer<List<Ranked<K, V>>> deserializer() {
        return (topic, bytes) -> bytes == null ? null : codec(topic).deserialize(bytes, 0, bytes.length);
    }
}
