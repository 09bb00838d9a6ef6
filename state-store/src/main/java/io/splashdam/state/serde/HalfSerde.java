package io.splashdam.state.serde;

import io.splashdam.state.ByteSink;
import java.util.Arrays;

/** One side of a serde, which knows the other. */
record HalfSerde<T>(Serde<T> whole) implements Serializer<T>, Deserializer<T>, SerdeSide<T> {
    @Override
    public byte[] serialize(String topic, T data) {
        ByteSink sink = new ByteSink(64);
        whole.serialize(data, sink);
        return Arrays.copyOf(sink.array(), sink.size());
    }

    @Override
    public T deserialize(String topic, byte[] data) {
        return whole.deserialize(data, 0, data.length);
    }

    @Override
    public void configure(java.util.Map<String, ?> configs, boolean isKey) {}

    @Override
    public void close() {}
}
