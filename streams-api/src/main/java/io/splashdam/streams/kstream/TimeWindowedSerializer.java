package io.splashdam.streams.kstream;

import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Writes windowed keys: the key, followed by the start of the window in eight bytes. Thread-safe after {@link #configure} if the inner serializer is. */
public class TimeWindowedSerializer<T> implements Serializer<Windowed<T>> {
    /** The setting that names the class of the inner serde. */
    public static final String WINDOWED_INNER_SERIALIZER_CLASS = "windowed.inner.serializer.class";

    private @Nullable Serializer<T> inner;

    /** Creates a serializer that must be configured before it is used. */
    public TimeWindowedSerializer() {}

    /** Creates a serializer that writes keys with {@code inner}. */
    public TimeWindowedSerializer(Serializer<T> inner) {
        this.inner = inner;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void configure(Map<String, ?> configs, boolean isKey) {
        inner = InnerSerdes.<Serializer<T>>choose(
                inner, configs, WINDOWED_INNER_SERIALIZER_CLASS, serde -> (Serializer<T>) serde.serializer());
    }

    /** Returns the serializer of the keys. Kafka Streams does not have this method. */
    public final Serializer<T> inner() {
        return InnerSerdes.present(inner);
    }

    @Override
    public byte @Nullable [] serialize(String topic, @Nullable Windowed<T> data) {
        return serialize(topic, new RecordHeaders(), data);
    }

    @Override
    public byte @Nullable [] serialize(String topic, Headers headers, @Nullable Windowed<T> data) {
        if (data == null) {
            return null;
        }
        byte[] key = serializeBaseKey(topic, headers, data);
        return ByteBuffer.allocate(key.length + Long.BYTES)
                .put(key)
                .putLong(data.window().start())
                .array();
    }

    /** Returns the bytes of the key without its window. */
    public byte[] serializeBaseKey(String topic, Windowed<T> data) {
        return serializeBaseKey(topic, new RecordHeaders(), data);
    }

    /** Returns the bytes of the key without its window. The inner serializer may change the headers. */
    public byte[] serializeBaseKey(String topic, Headers headers, Windowed<T> data) {
        return inner().serialize(topic, headers, data.key());
    }

    @Override
    public void close() {
        if (inner != null) {
            inner.close();
        }
    }
}
