package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.SerdeMeter;
import java.util.Arrays;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Calls an application's serde for the entries of a store.
 *
 * @param current returns the headers for entries that have none of their own
 */
record StoreCodec<T>(Serde<T> serde, String topic, Supplier<Headers> current) implements Codec<T> {
    /** A constant, so that the codecs of one serde are equal. */
    static final Supplier<Headers> NO_HEADERS = RecordHeaders::new;

    @Override
    public void serialize(T value, ByteSink into) {
        serialize(value, null, into);
    }

    @Override
    public void serialize(T value, @Nullable Headers headers, ByteSink into) {
        Serializer<T> serializer = serde.serializer();
        SerdeMeter meter = SerdeMeter.enter();
        try {
            byte[] bytes = hasNone(headers)
                    ? serializer.serialize(topic, value)
                    : serializer.serialize(topic, orCurrent(headers), value);
            TopicCodec.write(bytes, this, into);
        } catch (RetriableException e) {
            // A function that writes to the store could have thrown the same exception.
            throw new SerializationException(name() + " cannot write an entry now: " + e.getMessage(), e);
        } finally {
            meter.exit();
        }
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length) {
        return deserialize(bytes, at, length, null);
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length, @Nullable Headers headers) {
        byte[] copy = Arrays.copyOfRange(bytes, at, at + length);
        SerdeMeter meter = SerdeMeter.enter();
        try {
            return hasNone(headers)
                    ? serde.deserializer().deserialize(topic, copy)
                    : serde.deserializer().deserialize(topic, orCurrent(headers), copy);
        } finally {
            meter.exit();
        }
    }

    /**
     * Returns true if the methods without headers have to be called. Given empty headers, the serde of a schema registry
     * may put the id of the schema there, where it would be lost.
     */
    private boolean hasNone(@Nullable Headers headers) {
        return headers == null && current == NO_HEADERS;
    }

    private Headers orCurrent(@Nullable Headers headers) {
        return headers != null ? headers : current.get();
    }

    @Override
    public String name() {
        return Codecs.name(serde);
    }
}
