package io.splashdam.streams.engine.operator;

import io.splashdam.state.ByteSink;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Defines the format in which operators store the records that they hold back.
 *
 * <pre>
 *   headers   count:4 ( name value )*      name, value, others   length:4 bytes, or -1:4 for null
 * </pre>
 */
public final class StoredRow {
    private static final int NULL = -1;

    private StoredRow() {}

    /** Writes the headers of a record. */
    public static void writeHeaders(List<Header> headers, ByteSink into) {
        into.writeInt(headers.size());
        for (Header header : headers) {
            writeSized(header.key().getBytes(StandardCharsets.UTF_8), into);
            writeSized(header.value(), into);
        }
    }

    /** Reads the headers of a record. */
    public static List<Header> readHeaders(ByteBuffer from) {
        List<Header> headers = new ArrayList<>();
        for (int count = from.getInt(); count > 0; count--) {
            byte[] name = readSized(from);
            headers.add(new RecordHeader(
                    new String(name == null ? new byte[0] : name, StandardCharsets.UTF_8), readSized(from)));
        }
        return headers;
    }

    /** Writes bytes after their length. {@code bytes} may be null. */
    public static void writeSized(byte @Nullable [] bytes, ByteSink into) {
        into.writeInt(bytes == null ? NULL : bytes.length);
        if (bytes != null) {
            into.write(bytes, 0, bytes.length);
        }
    }

    static void writeSized(Field serialized, ByteSink into) {
        into.writeInt(serialized.length());
        if (serialized.length() > 0) {
            into.write(serialized.bytes(), serialized.at(), serialized.length());
        }
    }

    /** Reads like {@link #readSized}, without a copy. */
    static void wrapSized(ByteBuffer from, Field reusable) {
        int length = from.getInt();
        reusable.wrapBytes(from.array(), from.position(), length);
        from.position(from.position() + Math.max(0, length));
    }

    /** Writes a text, which may be null, like {@link #writeSized}. */
    public static void writeText(@Nullable String text, ByteSink into) {
        writeSized(text == null ? null : text.getBytes(StandardCharsets.UTF_8), into);
    }

    /** Reads what {@link #writeText} has written. */
    public static @Nullable String readText(ByteBuffer from) {
        byte[] bytes = readSized(from);
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    /** Reads bytes that {@link #writeSized} has written. Returns null if they were null. */
    public static byte @Nullable [] readSized(ByteBuffer from) {
        int length = from.getInt();
        if (length == NULL) {
            return null;
        }
        if (length < 0 || length > from.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        from.get(bytes);
        return bytes;
    }
}
