package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Presents a codec as a serializer and a deserializer of Kafka. */
record CodecAdapter<T>(Codec<T> codec) implements Serializer<T>, Deserializer<T> {
    @Override
    public byte @Nullable [] serialize(String topic, @Nullable T data) {
        if (data == null) {
            return null;
        }
        ByteSink sink = new ByteSink(64);
        codec.serialize(data, sink);
        return Arrays.copyOf(sink.array(), sink.size());
    }

    @Override
    public @Nullable T deserialize(String topic, byte @Nullable [] data) {
        return data == null ? null : codec.deserialize(data, 0, data.length);
    }

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {}

    @Override
    public void close() {}
}
