package io.splashdam.perf.nexmark;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Reads or writes the fields of one value. A number has eight bytes. A text is UTF-8 after a length of two bytes. The
 * format is cheap, so that a run measures the library and not a parser.
 */
final class Fields {
    private static final int INITIAL_BYTES = 128;

    private ByteBuffer buffer;

    private Fields(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    /** Creates a thread-safe serde from functions that write and read the fields in the same order. */
    static <T> Serde<T> serde(BiConsumer<T, Fields> writer, Function<Fields, T> reader) {
        return Serdes.serdeFrom(
                (topic, value) -> value == null ? null : write(value, writer),
                (topic, bytes) -> bytes == null ? null : reader.apply(new Fields(ByteBuffer.wrap(bytes))));
    }

    private static <T> byte[] write(T value, BiConsumer<T, Fields> writer) {
        Fields fields = new Fields(ByteBuffer.allocate(INITIAL_BYTES));
        writer.accept(value, fields);
        return Arrays.copyOf(fields.buffer.array(), fields.buffer.position());
    }

    Fields put(long number) {
        reserve(Long.BYTES).putLong(number);
        return this;
    }

    Fields put(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        reserve(Short.BYTES + bytes.length).putShort((short) bytes.length).put(bytes);
        return this;
    }

    long number() {
        return buffer.getLong();
    }

    String text() {
        int length = buffer.getShort();
        int from = buffer.position();
        buffer.position(from + length);
        return new String(buffer.array(), from, length, StandardCharsets.UTF_8);
    }

    private ByteBuffer reserve(int bytes) {
        if (buffer.remaining() < bytes) {
            buffer = ByteBuffer.allocate(2 * buffer.capacity() + bytes).put(buffer.flip());
        }
        return buffer;
    }
}
