package io.splashdam.broker.telemetry;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** Reads the fields of a message of Protocol Buffers without copying them. */
final class Protobuf {
    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int LENGTH_DELIMITED = 2;
    private static final int FIXED_32 = 5;

    private Protobuf() {}

    /**
     * Passes the bytes of each field at the end of a path of field numbers to an action.
     *
     * @throws IllegalArgumentException if a message on the path is malformed
     */
    static void forEach(ByteBuffer message, List<Integer> path, Consumer<ByteBuffer> action) {
        ByteBuffer in = message.slice().order(ByteOrder.LITTLE_ENDIAN);
        if (path.isEmpty()) {
            action.accept(in);
            return;
        }
        while (in.hasRemaining()) {
            long tag = varint(in);
            int length = length((int) tag & 7, in);
            if (tag >>> 3 == path.get(0)) {
                forEach(in.slice(in.position(), length), path.subList(1, path.size()), action);
            }
            in.position(in.position() + length);
        }
    }

    /** Returns the last field at the end of a path, which is empty if it is missing. */
    static ByteBuffer bytes(ByteBuffer message, Integer... path) {
        ByteBuffer[] last = {ByteBuffer.allocate(0)};
        forEach(message, List.of(path), field -> last[0] = field);
        return last[0];
    }

    static String text(ByteBuffer message, Integer... path) {
        return StandardCharsets.UTF_8.decode(bytes(message, path)).toString();
    }

    /** Returns the bits of a field with 64 of them, or 0 if it is missing. */
    static long fixed64(ByteBuffer message, int field) {
        ByteBuffer bytes = bytes(message, field);
        return bytes.remaining() == Long.BYTES ? bytes.getLong() : 0;
    }

    /** Returns the number of bytes that remain of a field. A varint is skipped, because no caller reads one. */
    private static int length(int wireType, ByteBuffer in) {
        long length = switch (wireType) {
            case VARINT -> {
                varint(in);
                yield 0;
            }
            case FIXED_64 -> Long.BYTES;
            case LENGTH_DELIMITED -> varint(in);
            case FIXED_32 -> Integer.BYTES;
            default -> -1;
        };
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("A field of the metrics has an invalid type or length");
        }
        return (int) length;
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("A number of the metrics has no end");
    }
}
