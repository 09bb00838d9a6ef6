package io.splashdam.streams.engine.simulation;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.serde.CodecSerde;
import java.nio.charset.StandardCharsets;

/** Writes the bytes of Kafka's serde for strings, and lets exchanges and caches keep three of four texts as objects. */
final class KeptText implements CodecSerde<String> {
    @Override
    public void serialize(String text, ByteSink into) {
        into.writeUtf8(text);
    }

    @Override
    public String deserialize(byte[] bytes, int at, int length) {
        return new String(bytes, at, length, StandardCharsets.UTF_8);
    }

    @Override
    public String whyConverted() {
        return null;
    }

    @Override
    public boolean canKeep(Object text) {
        return Values.hash((String) text, 0, 4) > 0;
    }
}
