package io.splashdam.server.wire;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Readable;

/**
 * Limits the memory and the time that the generated classes, and the APIs after them, need for a request. Used by one
 * thread.
 */
final class CountingReadable implements Readable {
    /** The objects for a field in the request and in the response. */
    private static final int FIELD_BYTES = 128;

    /** The first strings are the ids of the group or the transaction. */
    private static final int LEADING_NAMES = 2;

    /** Requests with fewer names and ids are not checked for equal hash codes. */
    private static final int FEW_KEYS = 1_000;

    private static final int HASH_BITS = 18;
    private static final int MAX_EQUAL_HASHES = 100;

    private final Readable in;
    private final HeapEstimate heap;
    private int lastNumber;
    private int names;
    private int leadingNameBytes;
    private int lastNameBytes;
    private int keyCount;
    private final Set<Object> keys = new HashSet<>();
    private byte[] hashCounts = {};

    CountingReadable(Readable in, HeapEstimate heap) {
        this.in = in;
        this.heap = heap;
    }

    /** Counts a field. The name of its topic or group may be copied for it, into a record, an error or a log line. */
    private Readable next() {
        heap.add(Math.max(FIELD_BYTES, FIELD_BYTES / 2 + Math.max(leadingNameBytes, lastNameBytes)), "fields");
        return in;
    }

    /** Refuses keys that were chosen for their equal hash codes. A hash table of them would take quadratic time. */
    private <K> K checked(K key) {
        if (++keyCount == FEW_KEYS) {
            hashCounts = new byte[1 << HASH_BITS];
        }
        if (keyCount >= FEW_KEYS
                && keys.add(key)
                && ++hashCounts[key.hashCode() * 0x9E3779B9 >>> (Integer.SIZE - HASH_BITS)] > MAX_EQUAL_HASHES) {
            throw new MalformedRequestException("more than " + MAX_EQUAL_HASHES + " of its names have one hash code");
        }
        return key;
    }

    @Override
    public Uuid readUuid() {
        return checked(new Uuid(readLong(), readLong()));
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
        lastNumber = next().readInt();
        return lastNumber;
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
        heap.add(Math.max(0, Math.min(length, in.remaining())), "fields");
        return next().readArray(length);
    }

    @Override
    public ByteBuffer readByteBuffer(int length) {
        return ByteBuffer.wrap(readArray(length));
    }

    @Override
    public String readString(int length) {
        lastNameBytes = length;
        if (names++ < LEADING_NAMES) {
            leadingNameBytes = Math.max(leadingNameBytes, length);
        }
        return checked(next().readString(length));
    }

    @Override
    public int readUnsignedVarint() {
        lastNumber = next().readUnsignedVarint();
        return lastNumber;
    }

    @Override
    public int readVarint() {
        return next().readVarint();
    }

    @Override
    public long readVarlong() {
        return next().readVarlong();
    }

    /** Called after the length of an array has been read, before the list for it is allocated. */
    @Override
    public int remaining() {
        if (lastNumber <= in.remaining() + 1) {
            heap.requireRoom((long) lastNumber * FIELD_BYTES, "fields");
        }
        return in.remaining();
    }

    @Override
    public Readable slice() {
        return new CountingReadable(in.slice(), heap);
    }
}
