package io.splashdam.streams.serde;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.serde.CodecSerde;
import java.io.IOException;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Converts objects to JSON and back: {@code JsonSerde.of(Order.class)}. The application must depend on
 * {@code jackson-databind}. Invalid data causes a {@link SerializationException}. Thread-safe.
 */
public final class JsonSerde<T> implements CodecSerde<T> {
    private final Class<T> type;
    private final ObjectReader reader;
    private final ObjectWriter writer;

    private JsonSerde(Class<T> type, ObjectMapper mapper) {
        this.type = type;
        this.reader = mapper.readerFor(type);
        this.writer = mapper.writerFor(type);
    }

    /** Creates a serde with Jackson's default settings. */
    public static <T> JsonSerde<T> of(Class<T> type) {
        return of(type, new ObjectMapper());
    }

    /** Creates a serde with a mapper that the application has configured. */
    public static <T> JsonSerde<T> of(Class<T> type, ObjectMapper mapper) {
        return new JsonSerde<>(type, mapper);
    }

    @Override
    public void serialize(T value, ByteSink into) {
        try {
            byte[] bytes = writer.writeValueAsBytes(value);
            into.write(bytes, 0, bytes.length);
        } catch (JsonProcessingException e) {
            throw new SerializationException(
                    "A " + type.getName() + " cannot be written as JSON: " + e.getOriginalMessage(), e);
        }
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length) {
        try {
            return reader.readValue(bytes, at, length);
        } catch (JsonProcessingException e) {
            throw unreadable(e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw unreadable(e.getMessage(), e);
        }
    }

    private SerializationException unreadable(@Nullable String reason, IOException cause) {
        return new SerializationException(
                "Expected the JSON of a " + type.getName() + ", but it cannot be read: " + reason, cause);
    }

    @Override
    public String name() {
        return "JSON of " + type.getSimpleName();
    }
}
