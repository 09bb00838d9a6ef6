package io.splashdam.server.wire;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.kafka.common.protocol.Readable;
import org.jspecify.annotations.Nullable;

/**
 * Reads the protocol's primitive types from a frame. Each length is checked against the rest of the frame before memory
 * is allocated for it. Returned values do not depend on the frame, except those of {@link #records}.
 */
final class ByteBufReadable implements Readable {
    /** Unknown tagged fields need no memory, but the largest frame has room for 50 million. */
    private static final int MAX_SKIPPED_TAGS = 1_000_000;

    private final ByteBuf frame;
    private int tags;

    ByteBufReadable(ByteBuf frame) {
        this.frame = frame;
    }

    @Override
    public byte readByte() {
        return frame.readByte();
    }

    @Override
    public short readShort() {
        return frame.readShort();
    }

    @Override
    public int readInt() {
        return frame.readInt();
    }

    @Override
    public long readLong() {
        return frame.readLong();
    }

    @Override
    public double readDouble() {
        return frame.readDouble();
    }

    @Override
    public byte[] readArray(int length) {
        byte[] bytes = new byte[checkLength(length)];
        frame.readBytes(bytes);
        return bytes;
    }

    @Override
    public ByteBuffer readByteBuffer(int length) {
        return ByteBuffer.wrap(readArray(length));
    }

    @Override
    public String readString(int length) {
        return frame.readCharSequence(checkLength(length), StandardCharsets.UTF_8)
                .toString();
    }

    @Override
    public int readUnsignedVarint() {
        int value = 0;
        for (int shift = 0; shift < 35; shift += 7) {
            byte next = frame.readByte();
            value |= (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new MalformedRequestException("a variable-length integer has more than 5 bytes");
    }

    @Override
    public int readVarint() {
        int raw = readUnsignedVarint();
        return raw >>> 1 ^ -(raw & 1);
    }

    @Override
    public long readVarlong() {
        long raw = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            byte next = frame.readByte();
            raw |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return raw >>> 1 ^ -(raw & 1);
            }
        }
        throw new MalformedRequestException("a variable-length long has more than 10 bytes");
    }

    @Override
    public int remaining() {
        return frame.readableBytes();
    }

    @Override
    public Readable slice() {
        return new ByteBufReadable(frame.slice());
    }

    // ---- For the hand-written codecs, which support flexible and older versions

    UUID uuid() {
        return new UUID(frame.readLong(), frame.readLong());
    }

    @Nullable
    String nullableString(boolean isFlexible) {
        int length = isFlexible ? readUnsignedVarint() - 1 : frame.readShort();
        if (length < -1 || length > Short.MAX_VALUE) {
            throw new MalformedRequestException("a string has the invalid length " + length);
        }
        return length == -1 ? null : readString(length);
    }

    String string(boolean isFlexible) {
        String value = nullableString(isFlexible);
        if (value == null) {
            throw new MalformedRequestException("a string is null, but must not be");
        }
        return value;
    }

    /**
     * Reads the number of elements of an array.
     *
     * @param elementBytes minimum size of an element, which limits the count to what fits in the frame
     */
    int count(boolean isFlexible, int elementBytes) {
        int count = isFlexible ? readUnsignedVarint() - 1 : frame.readInt();
        if (count < 0 || count > remaining() / elementBytes) {
            throw new MalformedRequestException(
                    "an array of " + count + " elements does not fit in the remaining " + remaining() + " bytes");
        }
        return count;
    }

    /**
     * Returns the bytes of a records field, or null. The buffer shares the frame's memory: it is valid, and may be
     * modified, until the frame is released.
     */
    @Nullable
    ByteBuffer records(boolean isFlexible) {
        int length = isFlexible ? readUnsignedVarint() - 1 : frame.readInt();
        if (length == -1) {
            return null;
        }
        ByteBuffer records = frame.nioBuffer(frame.readerIndex(), checkLength(length));
        frame.skipBytes(length);
        return records;
    }

    /** Skips all tagged fields of a structure. */
    void skipTags(boolean isFlexible) {
        if (!isFlexible) {
            return;
        }
        for (int left = readUnsignedVarint(); left != 0; left--) {
            if (++tags > MAX_SKIPPED_TAGS) {
                throw new MalformedRequestException("it has more than " + MAX_SKIPPED_TAGS + " tagged fields");
            }
            readUnsignedVarint();
            frame.skipBytes(checkLength(readUnsignedVarint()));
        }
    }

    /** Reads the size of a tagged field. Returns the value that {@link #remaining} will have at the field's end. */
    int tagEnd() {
        int bytes = readUnsignedVarint();
        return remaining() - checkLength(bytes);
    }

    void skipTo(int end) {
        frame.skipBytes(remaining() - end);
    }

    /**
     * Checks that a tagged field was as long as its size said.
     *
     * @param end the return value of {@link #tagEnd}
     */
    void endTag(int end) {
        if (remaining() != end) {
            throw new MalformedRequestException(
                    "the size of a tagged field is wrong by " + (end - remaining()) + " bytes");
        }
    }

    /** Returns {@code length} after checking that the frame has that many bytes left. */
    private int checkLength(int length) {
        if (length < 0 || length > remaining()) {
            throw new MalformedRequestException(
                    "a field of " + length + " bytes does not fit in the remaining " + remaining() + " bytes");
        }
        return length;
    }
}
