package io.splashdam.state.serde;

import io.splashdam.state.ByteSink;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;

/**
 * Writes objects of one type as bytes and reads them again. Null never reaches it: a null key or value has no bytes.
 *
 * <p>Without state, so that any thread may use it. Two serdes that are equal have the same form of bytes: what one wrote is
 * handed on without being read and written anew.
 *
 * <pre>{@code
 * Serde<Money> money = Serde.of(Money::toBytes, Money::fromBytes);
 * }</pre>
 *
 * A class implements one pair of methods: {@link #serialize} and {@link #deserialize}, which copy least, or, as Kafka's serdes do,
 * {@link #serializer} and {@link #deserializer}. Each pair stands on the other.
 */
public interface Serde<T> {
    default void serialize(T value, ByteSink into) {
        byte[] bytes = serializer().serialize("", value);
        into.write(bytes, 0, bytes.length);
    }

    /** @throws RuntimeException when the bytes are not of this form; the message says what was expected */
    default T deserialize(byte[] bytes, int at, int length) {
        return deserializer().deserialize("", Arrays.copyOfRange(bytes, at, at + length));
    }

    default Serializer<T> serializer() {
        return new HalfSerde<>(this);
    }

    default Deserializer<T> deserializer() {
        return new HalfSerde<>(this);
    }

    /** Told the application's settings where {@code default.key.serde} or {@code default.value.serde} name its class. */
    default void configure(Map<String, ?> configs, boolean isKey) {}

    default void close() {}

    /** The name in messages. */
    default String name() {
        return getClass().getSimpleName();
    }

    /** A serde out of two functions over whole arrays. */
    static <T> Serde<T> of(Function<? super T, byte[]> write, Function<byte[], ? extends T> read) {
        return new ArraySerde<>(write, read);
    }
}
