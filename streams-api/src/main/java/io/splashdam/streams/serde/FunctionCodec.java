package io.splashdam.streams.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.SerdeMeter;
import io.splashdam.streams.engine.serde.CodecSerde;
import java.util.Arrays;
import java.util.function.Function;

/** Implements the serdes of {@link SimpleSerde}. */
final class FunctionCodec<T> implements CodecSerde<T> {
    private final Function<? super T, byte[]> write;
    private final Function<byte[], ? extends T> read;

    FunctionCodec(Function<? super T, byte[]> write, Function<byte[], ? extends T> read) {
        this.write = write;
        this.read = read;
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

    /** This name is stored with the state of applications. */
    @Override
    public String name() {
        return "SimpleSerde";
    }
}
