package io.splashdam.streams.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.SerdeMeter;
import io.splashdam.streams.engine.serde.CodecSerde;
import java.util.Arrays;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;

/**
 * A serde that consists of two functions: {@code SimpleSerde.of(Money::toBytes, Money::fromBytes)}.
 *
 * <p>The functions are never called with null, must not return null, and must be thread-safe. They see neither the
 * topic nor the headers, so that the engine can copy bytes from a source to a store or a sink without calling them.
 */
public final class SimpleSerde<T> implements CodecSerde<T> {
    private final Function<? super T, byte[]> write;
    private final Function<byte[], ? extends T> read;

    private SimpleSerde(Function<? super T, byte[]> write, Function<byte[], ? extends T> read) {
        this.write = write;
        this.read = read;
    }

    /** Creates a serde. */
    public static <T> Serde<T> of(Function<? super T, byte[]> write, Function<byte[], ? extends T> read) {
        return new SimpleSerde<>(write, read);
    }

    @Override
    public void serialize(T value, ByteSink into) {
        SerdeMeter meter = SerdeMeter.enter();
        try {
            byte[] bytes = write.apply(value);
            into.write(bytes, 0, bytes.length);
        } finally {
            meter.exit();
        }
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length) {
        SerdeMeter meter = SerdeMeter.enter();
        try {
            return read.apply(Arrays.copyOfRange(bytes, at, at + length));
        } finally {
            meter.exit();
        }
    }
}
