package io.splashdam.broker.record;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads a block: the value of a record without a key, with which {@code exchange=packed} sends many rows through a
 * repartition topic (docs/internals/order.md#exchanges). The broker does not look into blocks; applications and tools do.
 *
 * <pre>
 *   block  "splashdam-rows" kind:1 writer? ( rows | length lz4-frame )      a bit of the kind marks a frame of rows
 *   rows   ( timed-position? row )*      the kind says whether there are a writer and timed positions
 *   timed-position  length bytes      the position and the time of the row, which only applications read
 *   row    timestamp-delta  length key  length value  count ( length name  length value )*
 * </pre>
 *
 * <p>Numbers are zig-zag varints, and a length of -1 means null. Not thread-safe. Methods throw a {@link
 * MalformedBatchException} for invalid bytes.
 */
public final class RowBlock {
    /** The most rows of a block. */
    public static final int MAX_ROWS = 1000;

    /** The most bytes that the rows of a compressed block take after decompression. */
    private static final int MAX_COMPRESSED_ROWS_BYTES = 64 << 10;

    /** Smaller blocks are those of a writer without a backlog, for which latency counts. */
    private static final int MIN_COMPRESSED_ROWS_BYTES = 1 << 10;

    private static final int COMPRESSED_BIT = 0x20;

    /** Limits the memory of copied rows. An empty header takes 40 times as much as it takes in a block. */
    private static final int MAX_COPIED_HEADERS = 100 * MAX_ROWS;

    private static final byte[] NAME = "splashdam-rows".getBytes(StandardCharsets.US_ASCII);
    private static final Kind[] KINDS = Kind.values();

    private final VarintReader reader = new VarintReader();
    private final Kind kind;
    private final long writer;
    private byte[] bytes;
    private int end;

    /** True until the first row of a compressed block is read. */
    private boolean isCompressed;

    private int timedPositionAt;
    private int rows;
    private int freeHeaders = Integer.MAX_VALUE;
    private long timestampMs;
    private int keyAt;
    private int keyLength;
    private int valueAt;
    private int valueLength;
    private List<RecordHeader> headers = List.of();

    /** Names the content of a block. A new version of the format is a new kind. */
    public enum Kind {
        ROWS(1),
        /** Rows whose values are null or empty, because no operator reads them. */
        ROWS_WITHOUT_VALUES(2),

        /** Like {@link #ROWS}, of one task and with their positions (docs/internals/order.md#the-order). */
        ORDERED_ROWS(6),
        ORDERED_ROWS_WITHOUT_VALUES(7);

        private final byte id;

        Kind(int id) {
            this.id = (byte) id;
        }

        public boolean hasPositions() {
            return this == ORDERED_ROWS || this == ORDERED_ROWS_WITHOUT_VALUES;
        }

        public boolean lacksValues() {
            return this == ROWS_WITHOUT_VALUES || this == ORDERED_ROWS_WITHOUT_VALUES;
        }

        /** Returns a new array with the first bytes of such a block. */
        public byte[] prefix() {
            return ByteBuffer.allocate(NAME.length + 1).put(NAME).put(id).array();
        }
    }

    private RowBlock(byte[] bytes, int at, int end, Kind kind, boolean isCompressed) {
        this.isCompressed = isCompressed;
        this.bytes = bytes;
        this.end = end;
        this.kind = kind;
        reader.move(ByteBuffer.wrap(bytes), at, end);
        this.writer = kind.hasPositions() ? reader.readLong() : 0;
    }

    /** Returns a reader before the first row, or null if the value is not a block. The bytes are not copied. */
    public static @Nullable RowBlock of(byte[] value, int at, int length) {
        if (length <= NAME.length || !Arrays.equals(value, at, at + NAME.length, NAME, 0, NAME.length)) {
            return null;
        }
        byte id = value[at + NAME.length];
        for (Kind kind : KINDS) {
            if (kind.id == (id & ~COMPRESSED_BIT)) {
                return new RowBlock(value, at + NAME.length + 1, at + length, kind, id != kind.id);
            }
        }
        throw new MalformedBatchException(
                "A block of rows has the unknown kind " + id + "; use the version of Splashdam that has written it");
    }

    /**
     * Returns a block with the same rows in compressed form, or null if that is not worth it.
     *
     * @param block begins with a block that is not compressed
     */
    public static byte @Nullable [] compress(byte[] block, int length) {
        int rowsAt = Objects.requireNonNull(of(block, 0, length)).reader.position();
        int rowsBytes = length - rowsAt;
        if (rowsBytes < MIN_COMPRESSED_ROWS_BYTES || rowsBytes > MAX_COMPRESSED_ROWS_BYTES) {
            return null;
        }
        BoundedBytes into = new BoundedBytes(2 * MAX_COMPRESSED_ROWS_BYTES);
        into.write(block, 0, rowsAt);
        into.array()[NAME.length] |= COMPRESSED_BIT;
        int rest = Varints.zigZag(rowsBytes);
        for (; rest > 0x7F; rest >>>= 7) {
            into.write(rest | 0x80);
        }
        into.write(rest);
        Compression.LZ4.compress(block, rowsAt, rowsBytes, into);
        return into.size() > length - length / 8 ? null : Arrays.copyOf(into.array(), into.size());
    }

    private void decompress() {
        int rowsBytes = reader.readLength();
        if (rowsBytes > MAX_COMPRESSED_ROWS_BYTES) {
            throw new MalformedBatchException("Expected at most " + MAX_COMPRESSED_ROWS_BYTES
                    + " bytes in a compressed block, but found " + rowsBytes);
        }
        BoundedBytes into = new BoundedBytes(rowsBytes);
        Compression.LZ4.decompress(bytes, reader.position(), end - reader.position(), into);
        if (into.size() != rowsBytes) {
            throw new MalformedBatchException(
                    "Expected " + rowsBytes + " bytes in a compressed block, but found " + into.size());
        }
        isCompressed = false;
        bytes = into.array();
        end = rowsBytes;
        reader.move(ByteBuffer.wrap(bytes), 0, end);
    }

    /** Returns the array of the block, to which the positions of keys and values refer. A compressed block has an array of its own. */
    public byte[] bytes() {
        if (isCompressed) {
            decompress();
        }
        return bytes;
    }

    /** A copy of a row. */
    // Instances are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    public record Row(long timestampMs, byte @Nullable [] key, byte @Nullable [] value, List<RecordHeader> headers) {}

    /** Returns the rows of a value, for tools. Null if it is not a valid block, or has too many headers. */
    public static @Nullable List<Row> rowsOf(byte[] value, int at, int length) {
        try {
            RowBlock block = of(value, at, length);
            return block == null ? null : block.copyRows();
        } catch (MalformedBatchException e) {
            return null;
        }
    }

    private List<Row> copyRows() {
        freeHeaders = MAX_COPIED_HEADERS;
        List<Row> copies = new ArrayList<>();
        while (nextRow()) {
            copies.add(new Row(timestampMs, copy(keyAt, keyLength), copy(valueAt, valueLength), headers));
        }
        return copies;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the number of the task that has written all rows, or 0 if they have no positions. */
    public long writer() {
        return writer;
    }

    /** Returns the index of the row's timed position in the array of the block. */
    public int timedPositionAt() {
        return timedPositionAt;
    }

    /** Moves to the next row. Returns false if there is none. */
    public boolean nextRow() {
        if (isCompressed) {
            decompress();
        }
        if (reader.position() == end) {
            return false;
        }
        if (++rows > MAX_ROWS) {
            throw new MalformedBatchException("Expected at most " + MAX_ROWS + " rows in a block, but found more");
        }
        if (kind.hasPositions()) {
            timedPositionAt = reader.skip(reader.readLength());
        }
        timestampMs += reader.readLong();
        keyLength = reader.readNullableLength();
        keyAt = reader.skip(Math.max(0, keyLength));
        valueLength = reader.readNullableLength();
        valueAt = reader.skip(Math.max(0, valueLength));
        int count = reader.readLength();
        headers = count == 0 ? List.of() : readHeaders(count);
        return true;
    }

    private List<RecordHeader> readHeaders(int count) {
        if (count > freeHeaders) {
            throw new MalformedBatchException(
                    "Expected at most " + freeHeaders + " further headers, but found " + count);
        }
        freeHeaders -= count;
        List<RecordHeader> read = new ArrayList<>(1);
        while (read.size() < count) {
            int nameLength = reader.readLength();
            String name = new String(bytes, reader.skip(nameLength), nameLength, StandardCharsets.UTF_8);
            int length = reader.readNullableLength();
            read.add(new RecordHeader(name, copy(reader.skip(Math.max(0, length)), length)));
        }
        return read;
    }

    private byte @Nullable [] copy(int at, int length) {
        return length < 0 ? null : Arrays.copyOfRange(bytes, at, at + length);
    }

    /** Returns the timestamp of the row in milliseconds since 1970. */
    public long timestampMs() {
        return timestampMs;
    }

    /** Returns the position of the key in the array of the block. */
    public int keyAt() {
        return keyAt;
    }

    /** Returns the size of the key in bytes, or -1 for null. */
    public int keyLength() {
        return keyLength;
    }

    /** Returns the position of the value in the array of the block. */
    public int valueAt() {
        return valueAt;
    }

    /** Returns the size of the value in bytes, or -1 for null. */
    public int valueLength() {
        return valueLength;
    }

    public List<RecordHeader> headers() {
        return headers;
    }
}
