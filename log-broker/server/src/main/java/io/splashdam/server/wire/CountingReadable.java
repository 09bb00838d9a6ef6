package io.splashdam.server.wire;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Readable;

/**
 * Limits the number of fields that the generated classes read from a request. A field of one byte can become an object in
 * the request and another in the response, so the size of a frame does not limit them enough. Used by one thread.
 */
final class CountingReadable implements Readable {
    private final Readable in;
    private final int maxFields;
    private int fields;

    CountingReadable(Readable in, int maxFields) {
        this.in = in;
        this.maxFields = maxFields;
    }

    private Readable next() {
        if (++fields > maxFields) {
            throw RequestDecoder.tooMany(maxFields, "fields");
        }
        return in;
    }

    @Override
    public byte readByte() {
        return next().readByte();
    }

    @Override
    public short readShort() {
        return next().readShort();
    }

    @Override
    public int readInt() {
        return next().readInt();
    }

    @Override
    public long readLong() {
        return next().readLong();
    }

    @Override
    public double readDouble() {
        return next().readDouble();
    }

    @Override
    public byte[] readArray(int length) {
        return next().readArray(length);
    }

    @Override
    public ByteBuffer readByteBuffer(int length) {
        return next().readByteBuffer(length);
    }

    @Override
    public String readString(int length) {
        return next().readString(length);
    }

    @Override
    public int readUnsignedVarint() {
        return next().readUnsignedVarint();
    }

    @Override
    public int readVarint() {
        return next().readVarint();
    }

    @Override
    public long readVarlong() {
        return next().readVarlong();
    }

    @Override
    public int remaining() {
        return in.remaining();
    }

    @Override
    public Readable slice() {
        return new CountingReadable(in.slice(), maxFields - fields);
    }
}
