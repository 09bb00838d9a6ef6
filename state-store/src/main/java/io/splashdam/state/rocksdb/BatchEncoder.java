package io.splashdam.state.rocksdb;

import io.splashdam.state.ByteSink;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes a write batch on the heap in RocksDB's own format. A commit with many entries therefore needs only one native
 * call, instead of one for each entry (RocksCallsBenchmark).
 *
 * <pre>
 *   sequence:8 count:4 (little endian)  then for each change
 *   0x05 family:varint  keyLength:varint key  valueLength:varint value     put
 *   0x04 family:varint  keyLength:varint key                               delete
 *   0x0E family:varint  fromLength:varint from  toLength:varint to         delete a range
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
final class BatchEncoder {
    private static final int HEADER_BYTES = 12;
    private static final byte PUT_IN_FAMILY = 0x05;
    private static final byte DELETE_IN_FAMILY = 0x04;
    private static final byte DELETE_RANGE_IN_FAMILY = 0x0E;

    /** A batch is collected in parts of about this size, so that no large buffer remains for each task. */
    private static final int PART_BYTES = 32 * 1024;

    private final List<byte[]> parts = new ArrayList<>();
    private final ByteSink sink = new ByteSink(2 * PART_BYTES);
    private int partsBytes;
    private int count;

    void clear() {
        parts.clear();
        sink.clear();
        partsBytes = 0;
        count = 0;
    }

    boolean isEmpty() {
        return count == 0;
    }

    int sizeBytes() {
        return HEADER_BYTES + partsBytes + sink.size();
    }

    void put(int family, byte[] key, int keyAt, int keyLength, byte[] value, int valueAt, int valueLength) {
        sink.writeByte(PUT_IN_FAMILY);
        sink.writeUnsignedVarint(family);
        sink.writeUnsignedVarint(keyLength);
        sink.write(key, keyAt, keyLength);
        sink.writeUnsignedVarint(valueLength);
        sink.write(value, valueAt, valueLength);
        endChange();
    }

    void delete(int family, byte[] key, int keyAt, int keyLength) {
        sink.writeByte(DELETE_IN_FAMILY);
        sink.writeUnsignedVarint(family);
        sink.writeUnsignedVarint(keyLength);
        sink.write(key, keyAt, keyLength);
        endChange();
    }

    void deleteRange(int family, byte[] from, byte[] to) {
        sink.writeByte(DELETE_RANGE_IN_FAMILY);
        sink.writeUnsignedVarint(family);
        sink.writeUnsignedVarint(from.length);
        sink.write(from, 0, from.length);
        sink.writeUnsignedVarint(to.length);
        sink.write(to, 0, to.length);
        endChange();
    }

    private void endChange() {
        count++;
        if (sink.size() >= PART_BYTES) {
            parts.add(Arrays.copyOf(sink.array(), sink.size()));
            partsBytes += sink.size();
            sink.clear();
        }
    }

    byte[] encoded() {
        ByteBuffer batch = ByteBuffer.allocate(sizeBytes()).order(ByteOrder.LITTLE_ENDIAN);
        batch.putLong(0L).putInt(count);
        parts.forEach(batch::put);
        return batch.put(sink.array(), 0, sink.size()).array();
    }
}
