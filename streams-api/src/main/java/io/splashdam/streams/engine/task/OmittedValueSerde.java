package io.splashdam.streams.engine.task;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.serde.Codec;

/** The serde of values that an exchange did not copy. Such a value is present but cannot be read. */
enum OmittedValueSerde implements Codec<Object> {
    INSTANCE;

    @Override
    public void serialize(Object value, ByteSink into) {}

    @Override
    public Object deserialize(byte[] bytes, int at, int length) {
        throw new IllegalStateException("Expected that no operator reads values of this exchange, but one does");
    }
}
