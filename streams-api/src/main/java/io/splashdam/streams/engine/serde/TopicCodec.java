package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.SerdeMeter;
import java.util.Arrays;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Calls an application's serde for the records of a source or a sink. The serde receives the topic and the headers.
 *
 * <p>Owned by the task's thread. It is equal only to itself, because the serde must see every record: it may register
 * a schema for the topic, or add a header.
 */
final class TopicCodec<T> implements Codec<T> {
    private final Serde<T> serde;
    private final String topic;
    private @Nullable Headers headers;

    TopicCodec(Serde<T> serde, String topic) {
        this.serde = serde;
        this.topic = topic;
    }

    @Override
    public void serialize(T value, ByteSink into) {
        write(bytesOf(value), this, into);
    }

    @Override
    public boolean serializeNullable(@Nullable T value, ByteSink into) {
        byte[] bytes = bytesOf(value);
        if (bytes != null) {
            into.write(bytes, 0, bytes.length);
        }
        return bytes != null;
    }

    private byte @Nullable [] bytesOf(@Nullable T value) {
        SerdeMeter meter = SerdeMeter.enter();
        try {
            return serde.serializer().serialize(topic, currentHeaders(), value);
        } finally {
            meter.exit();
        }
    }

    @Override
    public @Nullable T deserializeNull() {
        return serde.deserializer().deserialize(topic, currentHeaders(), (byte[]) null);
    }

    static void write(byte @Nullable [] bytes, Codec<?> codec, ByteSink into) {
        if (bytes == null) {
            throw new SerializationException(codec.name()
                    + " returned null for an object that is not null, which is not supported; map the object to null"
                    + " before it is written");
        }
        into.write(bytes, 0, bytes.length);
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length) {
        SerdeMeter meter = SerdeMeter.enter();
        try {
            return serde.deserializer()
                    .deserialize(topic, currentHeaders(), Arrays.copyOfRange(bytes, at, at + length));
        } finally {
            meter.exit();
        }
    }

    private Headers currentHeaders() {
        return headers != null ? headers : new RecordHeaders();
    }

    @Override
    public boolean usesHeaders() {
        return true;
    }

    @Override
    public void setHeaders(@Nullable Headers headers) {
        this.headers = headers;
    }

    @Override
    public String name() {
        return Codecs.name(serde);
    }
}
