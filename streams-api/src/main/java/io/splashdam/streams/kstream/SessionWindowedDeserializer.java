package io.splashdam.streams.kstream;

import io.splashdam.streams.kstream.internals.SessionWindow;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** Reads windowed keys: the key, followed by the end and the start of the session in eight bytes each. Thread-safe after {@link #configure} if the inner deserializer is. */
public class SessionWindowedDeserializer<T> implements Deserializer<Windowed<T>> {
    /** The setting that names the class of the inner serde. */
    public static final String WINDOWED_INNER_DESERIALIZER_CLASS = "windowed.inner.deserializer.class";

    private @Nullable Deserializer<T> inner;

    /** Creates a deserializer that must be configured before it is used. */
    public SessionWindowedDeserializer() {}

    /** Creates a deserializer that reads keys with {@code inner}. */
    public SessionWindowedDeserializer(Deserializer<T> inner) {
        this.inner = inner;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void configure(Map<String, ?> configs, boolean isKey) {
        inner = InnerSerdes.<Deserializer<T>>choose(
                inner, configs, WINDOWED_INNER_DESERIALIZER_CLASS, serde -> (Deserializer<T>) serde.deserializer());
    }

    /** Returns the deserializer of the keys. Kafka Streams does not have this method. */
    public final Deserializer<T> inner() {
        return InnerSerdes.present(inner);
    }

    @Override
    public @Nullable Windowed<T> deserialize(String topic, byte @Nullable [] data) {
        return deserialize(topic, new RecordHeaders(), data);
    }

    @Override
    public @Nullable Windowed<T> deserialize(String topic, Headers headers, byte @Nullable [] data) {
        if (data == null || data.length == 0) {
            return null;
        }
        int keyLength = data.length - 2 * Long.BYTES;
        ByteBuffer view = ByteBuffer.wrap(data);
        Window window = new SessionWindow(view.getLong(keyLength + Long.BYTES), view.getLong(keyLength));
        return new Windowed<>(inner().deserialize(topic, headers, Arrays.copyOf(data, keyLength)), window);
    }

    @Override
    public void close() {
        if (inner != null) {
            inner.close();
        }
    }
}
