package io.splashdam.perf.compare.features;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.perf.topology.TopicAccess.Receiver;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.StoredRow;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;

/** Collects the serialized results of a loop in one array, which later runs use again. Owned by one thread. */
final class LoopOutput {
    private final ByteSink bytes = new ByteSink(1 << 16);

    void clear() {
        bytes.clear();
    }

    void add(byte[] key, byte[] value) {
        StoredRow.writeSized(key, bytes);
        StoredRow.writeSized(value, bytes);
    }

    <T> void add(byte[] key, Serde<T> serde, T value) {
        add(key, serde.serializer().serialize("", value));
    }

    <T> void add(String key, Serde<T> serde, T value) {
        add(key.getBytes(UTF_8), serde, value);
    }

    /** Returns a windowed key. A time window has its start, and a session its end and its start. */
    static byte[] windowed(String key, long... timesMs) {
        byte[] text = key.getBytes(UTF_8);
        ByteBuffer windowed =
                ByteBuffer.allocate(text.length + timesMs.length * Long.BYTES).put(text);
        for (long timeMs : timesMs) {
            windowed.putLong(timeMs);
        }
        return windowed.array();
    }

    void forEach(Receiver receiver) {
        ByteBuffer rest = ByteBuffer.wrap(bytes.array(), 0, bytes.size());
        while (rest.hasRemaining()) {
            receiver.accept(Objects.requireNonNull(StoredRow.readSized(rest)), StoredRow.readSized(rest));
        }
    }
}
