package io.splashdam.streams.state;

import io.splashdam.streams.errors.StreamsException;
import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;

/** Serializes the keys and values of a store. It is thread-safe if the serdes are. */
public final class StateSerdes<K, V> {
    /** The size of a timestamp in bytes. */
    public static final int TIMESTAMP_SIZE = Long.BYTES;

    /** The size of a boolean in bytes. */
    public static final int BOOLEAN_SIZE = 1;

    private final String topic;
    private final Serde<K> keySerde;
    private final Serde<V> valueSerde;

    /** Creates an instance whose serdes receive this topic. No argument may be null. */
    public StateSerdes(String topic, Serde<K> keySerde, Serde<V> valueSerde) {
        this.topic = Objects.requireNonNull(topic, "topic cannot be null");
        this.keySerde = Objects.requireNonNull(keySerde, "key serde cannot be null");
        this.valueSerde = Objects.requireNonNull(valueSerde, "value serde cannot be null");
    }

    /**
     * Creates an instance with Kafka's serdes for two classes.
     *
     * @throws IllegalArgumentException if Kafka has no serde for one of them
     */
    public static <K, V> StateSerdes<K, V> withBuiltinTypes(String topic, Class<K> keyClass, Class<V> valueClass) {
        return new StateSerdes<>(topic, Serdes.serdeFrom(keyClass), Serdes.serdeFrom(valueClass));
    }

    /** Returns the topic that the serdes receive. */
    public String topic() {
        return topic;
    }

    /** Returns the serde of the keys. */
    public Serde<K> keySerde() {
        return keySerde;
    }

    /** Returns the serializer of the keys. */
    public Serializer<K> keySerializer() {
        return keySerde.serializer();
    }

    /** Returns the deserializer of the keys. */
    public Deserializer<K> keyDeserializer() {
        return keySerde.deserializer();
    }

    /** Deserializes a key with empty headers. */
    public K keyFrom(byte[] rawKey) {
        return keyFrom(rawKey, new RecordHeaders());
    }

    /** Deserializes a key. */
    public K keyFrom(byte[] rawKey, Headers headers) {
        return keyDeserializer().deserialize(topic, headers, rawKey);
    }

    /** Serializes a key with empty headers. */
    public byte[] rawKey(K key) {
        return rawKey(key, new RecordHeaders());
    }

    /**
     * Serializes a key.
     *
     * @throws StreamsException if the serializer is for another class
     */
    public byte[] rawKey(K key, Headers headers) {
        return raw("key", keySerializer(), key, headers);
    }

    /** Returns the serde of the values. */
    public Serde<V> valueSerde() {
        return valueSerde;
    }

    /** Returns the serializer of the values. */
    public Serializer<V> valueSerializer() {
        return valueSerde.serializer();
    }

    /** Returns the deserializer of the values. */
    public Deserializer<V> valueDeserializer() {
        return valueSerde.deserializer();
    }

    /** Deserializes a value with empty headers. */
    public V valueFrom(byte[] rawValue) {
        return valueFrom(rawValue, new RecordHeaders());
    }

    /** Deserializes a value. */
    public V valueFrom(byte[] rawValue, Headers headers) {
        return valueDeserializer().deserialize(topic, headers, rawValue);
    }

    /** Serializes a value with empty headers. */
    public byte[] rawValue(V value) {
        return rawValue(value, new RecordHeaders());
    }

    /**
     * Serializes a value.
     *
     * @throws StreamsException if the serializer is for another class
     */
    public byte[] rawValue(V value, Headers headers) {
        return raw("value", valueSerializer(), value, headers);
    }

    private <T> byte[] raw(String what, Serializer<T> serializer, T object, Headers headers) {
        try {
            return serializer.serialize(topic, headers, object);
        } catch (ClassCastException e) {
            String type = object == null ? "null" : object.getClass().getName();
            throw new StreamsException(
                    serializer.getClass().getName() + " cannot serialize a " + what + " of the type " + type
                            + "; pass a matching serde, or change default." + what + ".serde",
                    e);
        }
    }
}
