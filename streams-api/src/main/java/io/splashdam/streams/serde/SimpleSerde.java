package io.splashdam.streams.serde;

import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;

/**
 * Creates serdes that consist of two functions: {@code SimpleSerde.of(Money::toBytes, Money::fromBytes)}.
 *
 * <p>The functions are never called with null, must not return null, and must be thread-safe. They see neither the
 * topic nor the headers, so that the engine can copy bytes from a source to a store or a sink without calling them.
 */
public final class SimpleSerde {
    private SimpleSerde() {}

    /** Creates a serde. */
    public static <T> Serde<T> of(Function<? super T, byte[]> write, Function<byte[], ? extends T> read) {
        return new FunctionCodec<>(write, read);
    }
}
