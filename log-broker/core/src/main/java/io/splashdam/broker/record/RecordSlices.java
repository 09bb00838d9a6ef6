package io.splashdam.broker.record;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Says where the keys, values and headers of all records of an ordinary batch are. One pass finds them, which is several times as fast as a
 * {@link RecordCursor}. The offsets of the records have no gaps. Not thread-safe.
 */
public final class RecordSlices {
    private static final int TIMESTAMP = 0;
    private static final int KEY_AT = 1;
    private static final int KEY_BYTES = 2;
    private static final int VALUE_AT = 3;
    private static final int VALUE_BYTES = 4;
    private static final int END = 5;
    private static final int NUMBERS = 6;

    private final RecordScan scan = new RecordScan();
    private final RecordView view = new RecordView();
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private int[] numbers = {};
    private long baseTimestamp;

    /** Returns false unless the bytes are those of ordinary records. */
    boolean read(ByteBuffer bytes, int from, int end, int count, long ofBaseTimestamp) {
        if (count < 0 || count > (end - from) / RecordView.MIN_BYTES) {
            return false;
        }
        buffer = bytes;
        baseTimestamp = ofBaseTimestamp;
        numbers = numbers.length < NUMBERS * count ? new int[NUMBERS * (count + count / 4)] : numbers;
        return scan.accepts(bytes, from, end, count, this);
    }

    void set(int index, int timestampDelta, int keyAt, int keyBytes, int valueAt, int valueBytes, int end) {
        int at = NUMBERS * index;
        numbers[at + TIMESTAMP] = timestampDelta;
        numbers[at + KEY_AT] = keyAt;
        numbers[at + KEY_BYTES] = Math.max(-1, keyBytes);
        numbers[at + VALUE_AT] = valueAt;
        numbers[at + VALUE_BYTES] = Math.max(-1, valueBytes);
        numbers[at + END] = end;
    }

    /** Returns the buffer to which all positions refer: that of the batch, or the one with the decompressed records. */
    public ByteBuffer buffer() {
        return buffer;
    }

    public long timestampMs(int index) {
        return baseTimestamp + numbers[NUMBERS * index + TIMESTAMP];
    }

    public int keyPosition(int index) {
        return numbers[NUMBERS * index + KEY_AT];
    }

    /** Returns -1 for null. */
    public int keyBytes(int index) {
        return numbers[NUMBERS * index + KEY_BYTES];
    }

    public int valuePosition(int index) {
        return numbers[NUMBERS * index + VALUE_AT];
    }

    /** Returns -1 for null. */
    public int valueBytes(int index) {
        return numbers[NUMBERS * index + VALUE_BYTES];
    }

    /** Returns the position after the last byte of a record. */
    public int endPosition(int index) {
        return numbers[NUMBERS * index + END];
    }

    private int headersPosition(int index) {
        return valuePosition(index) + Math.max(0, valueBytes(index));
    }

    /** See {@link RecordView#headers(BiFunction)}. */
    public <H> List<H> headers(int index, BiFunction<String, byte @Nullable [], H> create) {
        return view.atHeaders(buffer, headersPosition(index), endPosition(index))
                .headers(create);
    }

    /**
     * Returns the position at which the value of a record's only header begins. The value extends to {@link #endPosition}, and is empty if it
     * is null. Returns -1 if the record has other headers.
     *
     * @param key has fewer than 64 bytes
     */
    public int positionOfOnlyHeader(int index, byte[] key) {
        int at = headersPosition(index);
        int end = endPosition(index);
        // The varint of a small number is twice that number.
        if (end - at <= 2 + key.length || buffer.get(at) != 2 || buffer.get(at + 1) != 2 * key.length) {
            return -1;
        }
        for (int i = 0; i < key.length; i++) {
            if (buffer.get(at + 2 + i) != key[i]) {
                return -1;
            }
        }
        return RecordScan.afterLength(buffer, at + 2 + key.length, end);
    }
}
