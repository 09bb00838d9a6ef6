package io.splashdam.engine.serde;

import io.splashdam.state.ByteSink;
import java.util.Arrays;
import org.apache.kafka.common.serialization.Serde;

/** Calls an application's serde for the entries of a store. The serde receives the topic, but no headers. */
record StoreCodec<T>(Serde<T> serde, String topic) implements Codec<T> {
    @Override
    public void serialize(T value, ByteSink into) {
        TopicCodec.write(serde.serializer().serialize(topic, value), this, into);
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length) {
        return serde.deserializer().deserialize(topic, Arrays.copyOfRange(bytes, at, at + length));
    }

    @Override
    public String name() {
        return Codecs.name(serde);
    }
}
