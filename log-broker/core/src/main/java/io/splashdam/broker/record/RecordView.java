package io.splashdam.broker.record;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Provides a view of the record that a {@link RecordCursor} points to. Keys and values are slices of the batch's
 * buffer. For a compressed batch, they are only valid until the cursor opens the next batch.
 *
 * <p>Owned by the thread of the cursor. Only the methods that return a buffer, an array or headers allocate memory.
 */
public final class RecordView {
    /** The size of the smallest record: its length, the attributes, two deltas and three empty length fields. */
    static final int MIN_BYTES = 7;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private static final int NULL = -1;

    private final VarintReader headerReader = new VarintReader();
    private ByteBuffer buffer = NOTHING;
    private int start;
    private int end;
    private long offset;
    private long timestampMs;
    private int sequence;
    private int keyAt;
    private int keyBytes = NULL;
    private int valueAt;
    private int valueBytes = NULL;
    private int headerCount;
    private String lastHeaderKey = "";
    private int headersAt;
    private int tailAt;

    RecordView() {}

    /** Returns the offset of the record. */
    public long offset() {
        return offset;
    }

    /** Returns the timestamp of the record in milliseconds. */
    public long timestampMs() {
        return timestampMs;
    }

    /** Returns the sequence number, or {@link BatchView#NO_SEQUENCE} if no idempotent producer wrote the record. */
    public int sequence() {
        return sequence;
    }

    /** Returns the size of the record in the decompressed batch, in bytes, including its length field. */
    public int sizeBytes() {
        return end - start;
    }

    /**
     * Returns the buffer that contains the key and the value: the buffer of the batch, or the buffer with the
     * decompressed records.
     */
    public ByteBuffer buffer() {
        return buffer;
    }

    /** Returns whether the key is not null. */
    public boolean hasKey() {
        return keyBytes != NULL;
    }

    /** Returns the index in {@link #buffer} at which the key begins. */
    public int keyPosition() {
        return keyAt;
    }

    /** Returns the length of the key in bytes, or -1 if it is null. */
    public int keyBytes() {
        return keyBytes;
    }

    /** Returns the key as a slice of the buffer, or null. */
    public @Nullable ByteBuffer key() {
        return keyBytes == NULL ? null : buffer.slice(keyAt, keyBytes);
    }

    /**
     * Returns whether the value is not null. In a compacted topic, a record without a value is a tombstone, which
     * deletes the key.
     */
    public boolean hasValue() {
        return valueBytes != NULL;
    }

    /** Returns the index in {@link #buffer} at which the value begins. */
    public int valuePosition() {
        return valueAt;
    }

    /** Returns the length of the value in bytes, or -1 if it is null. */
    public int valueBytes() {
        return valueBytes;
    }

    /** Returns the value as a slice of the buffer, or null. */
    public @Nullable ByteBuffer value() {
        return valueBytes == NULL ? null : buffer.slice(valueAt, valueBytes);
    }

    /** Returns a copy of the key, or null. */
    public byte @Nullable [] keyCopy() {
        return copy(keyAt, keyBytes);
    }

    /** Returns a copy of the value, or null. */
    public byte @Nullable [] valueCopy() {
        return copy(valueAt, valueBytes);
    }

    /** Returns the number of headers. */
    public int headerCount() {
        return headerCount;
    }

    /** Returns the headers. Each call parses and copies them again. */
    public List<RecordHeader> headers() {
        return headers(RecordHeader::new);
    }

    /** Returns the headers as objects of another class, which a function creates from each key and a copy of its value. */
    public <H> List<H> headers(BiFunction<String, byte @Nullable [], H> create) {
        if (headerCount == 0) {
            return List.of();
        }
        VarintReader reader = headerReader;
        reader.move(buffer, headersAt, end);
        if (headerCount == 1) {
            // Each row of a file has one header.
            return List.of(readHeader(reader, create));
        }
        List<H> headers = new ArrayList<>(headerCount);
        for (int i = 0; i < headerCount; i++) {
            headers.add(readHeader(reader, create));
        }
        return headers;
    }

    /** Makes {@link #headers} return the valid headers at a position, which begin with their number. */
    RecordView atHeaders(ByteBuffer bytes, int position, int endOfRecord) {
        headerReader.move(bytes, position, endOfRecord);
        buffer = bytes;
        end = endOfRecord;
        headerCount = headerReader.readLength();
        headersAt = headerReader.position();
        return this;
    }

    private <H> H readHeader(VarintReader reader, BiFunction<String, byte @Nullable [], H> create) {
        int bytes = reader.readLength();
        String key = headerKey(reader.skip(bytes), bytes);
        int valueBytes = reader.readNullableLength();
        return create.apply(key, valueBytes == NULL ? null : copyPresent(reader.skip(valueBytes), valueBytes));
    }

    /** Consecutive records usually have the same header, and then share the string of its key. */
    private String headerKey(int at, int bytes) {
        if (!isAscii(lastHeaderKey, at, bytes)) {
            lastHeaderKey = new String(copyPresent(at, bytes), StandardCharsets.UTF_8);
        }
        return lastHeaderKey;
    }

    /** Only a key of ASCII characters can match, because other bytes are negative. */
    private boolean isAscii(String key, int at, int bytes) {
        if (bytes != key.length()) {
            return false;
        }
        for (int i = 0; i < bytes; i++) {
            if (buffer.get(at + i) != key.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Verifies that the headers can be read and end at the end of the record. */
    void checkHeaders() {
        VarintReader reader = headerReader;
        if (headerCount == 0 && headersAt == end) {
            return;
        }
        reader.move(buffer, headersAt, end);
        for (int i = 0; i < headerCount; i++) {
            reader.skip(reader.readLength());
            int valueBytes = reader.readNullableLength();
            if (valueBytes != NULL) {
                reader.skip(valueBytes);
            }
        }
        if (reader.position() != end) {
            throw new MalformedBatchException("Expected the record at offset " + offset
                    + " to end after its headers, but " + (end - reader.position()) + " bytes follow");
        }
    }

    /** Reads the fields of a record whose body begins at the reader's position and ends at {@code end}. */
    void read(VarintReader reader, int start, int end, long baseOffset, long baseTimestamp, int baseSequence) {
        this.buffer = reader.buffer();
        this.start = start;
        this.end = end;
        // Skip the attributes of the record, which Kafka does not use.
        reader.skip(Byte.BYTES);
        timestampMs = baseTimestamp + reader.readLong();
        int offsetDelta = reader.readInt();
        tailAt = reader.position();
        offset = baseOffset + offsetDelta;
        sequence = baseSequence == BatchView.NO_SEQUENCE ? baseSequence : Sequences.plus(baseSequence, offsetDelta);
        keyBytes = reader.readNullableLength();
        keyAt = reader.position();
        reader.skip(Math.max(keyBytes, 0));
        valueBytes = reader.readNullableLength();
        valueAt = reader.position();
        reader.skip(Math.max(valueBytes, 0));
        headerCount = reader.readLength();
        headersAt = reader.position();
    }

    /** Returns the index in {@link #buffer} at which the record begins. */
    int position() {
        return start;
    }

    /**
     * Returns the index in {@link #buffer} at which the part after the deltas begins: the key, the value and the
     * headers. This part can be copied into another batch without changes.
     */
    int tailPosition() {
        return tailAt;
    }

    void stampLogAppendTime(long timestampMs) {
        this.timestampMs = timestampMs;
    }

    private byte @Nullable [] copy(int at, int bytes) {
        return bytes == NULL ? null : copyPresent(at, bytes);
    }

    private byte[] copyPresent(int at, int bytes) {
        byte[] copy = new byte[bytes];
        buffer.get(at, copy);
        return copy;
    }
}
