package io.splashdam.schemas.client;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.SerializationException;

/**
 * Reads and writes the beginning of a key or value in Confluent's wire format.
 *
 * <pre>
 *   0:1 | id:4 | payload
 * </pre>
 */
public final class WireFormat {
    private static final int HEADER_BYTES = 5;

    private WireFormat() {}

    /** Returns true if the bytes could have this format. Many numbers could. */
    public static boolean mayHaveId(byte[] bytes) {
        return bytes.length >= HEADER_BYTES
                && bytes[0] == 0
                && ByteBuffer.wrap(bytes).getInt(1) > 0;
    }

    /** Returns the id of the schema, or throws {@link SerializationException} if the bytes have another format. */
    public static int id(byte[] bytes) {
        if (!mayHaveId(bytes)) {
            throw new SerializationException(
                    "These " + bytes.length + " bytes do not begin with 0 and the id of a schema");
        }
        return ByteBuffer.wrap(bytes).getInt(1);
    }

    /** Returns a view of what follows the id. */
    public static ByteBuffer payload(byte[] bytes) {
        return ByteBuffer.wrap(bytes, HEADER_BYTES, bytes.length - HEADER_BYTES);
    }

    /** Returns a whole key or value. */
    public static byte[] of(int id, byte[] payload) {
        return ByteBuffer.allocate(HEADER_BYTES + payload.length)
                .put((byte) 0)
                .putInt(id)
                .put(payload)
                .array();
    }
}
