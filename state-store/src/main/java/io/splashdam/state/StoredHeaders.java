package io.splashdam.state;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the headers of a value in the format of Kafka Streams (KIP-1271). All numbers are zigzag varints.
 *
 * <pre>
 *   size of the rest | count | key length | key | value length, or -1 | value | …      without headers: 0
 * </pre>
 */
public final class StoredHeaders {
    private StoredHeaders() {}

    /** Appends headers, whose keys and values are read with the functions. */
    public static <H> void write(
            List<H> headers, Function<H, String> keys, Function<H, byte @Nullable []> values, ByteSink into) {
        if (headers.isEmpty()) {
            into.writeByte(0);
            return;
        }
        ByteSink rest = new ByteSink(64);
        writeNumber(headers.size(), rest);
        for (H header : headers) {
            writeBytes(keys.apply(header).getBytes(StandardCharsets.UTF_8), rest);
            writeBytes(values.apply(header), rest);
        }
        writeNumber(rest.size(), into);
        into.write(rest.array(), 0, rest.size());
    }

    private static void writeBytes(byte @Nullable [] bytes, ByteSink into) {
        writeNumber(bytes == null ? -1 : bytes.length, into);
        if (bytes != null) {
            into.write(bytes, 0, bytes.length);
        }
    }

    private static void writeNumber(int number, ByteSink into) {
        into.writeUnsignedVarint(number << 1 ^ number >> 31);
    }

    /** Passes each header that begins at a position to a consumer, and returns the position after the headers. */
    public static int read(byte[] bytes, int at, BiConsumer<String, byte @Nullable []> consumer) {
        ByteBuffer from = ByteBuffer.wrap(bytes).position(at);
        for (int left = readNumber(from) == 0 ? 0 : readNumber(from); left > 0; left--) {
            String key = new String(readBytes(from, readNumber(from)), StandardCharsets.UTF_8);
            int valueLength = readNumber(from);
            consumer.accept(key, valueLength < 0 ? null : readBytes(from, valueLength));
        }
        return from.position();
    }

    /** Returns the position after the headers that begin at a position. */
    public static int end(byte[] bytes, int at) {
        ByteBuffer from = ByteBuffer.wrap(bytes).position(at);
        int size = readNumber(from);
        return from.position() + size;
    }

    private static byte[] readBytes(ByteBuffer from, int length) {
        byte[] bytes = new byte[length];
        from.get(bytes);
        return bytes;
    }

    private static int readNumber(ByteBuffer from) {
        int bits = 0;
        byte next;
        int shift = 0;
        do {
            next = from.get();
            bits |= (next & 0x7F) << shift;
            shift += 7;
        } while (next < 0);
        return bits >>> 1 ^ -(bits & 1);
    }
}
