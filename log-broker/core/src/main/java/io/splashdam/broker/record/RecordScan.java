package io.splashdam.broker.record;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the records of an ordinary, valid batch in one pass that keeps its state in local variables. It never
 * rejects a batch: {@link BatchCheck} reads everything else with a {@link RecordCursor}, which also finds the reason.
 * RecordScanBenchmark compares the two.
 *
 * <p>Not thread-safe.
 */
final class RecordScan {
    private static final int MAX_SHIFT = 21;

    /** The result of {@link #number} if it cannot read one. The position is beyond every end. */
    private static final long UNREADABLE = Integer.MAX_VALUE;

    private int minTimestampDelta;
    private int maxTimestampDelta;
    private boolean lacksKey;

    /**
     * Returns whether the bytes from {@code from} to {@code end} are exactly {@code count} well-formed records with the
     * offset deltas 0, 1, 2 and so on, and none of their numbers takes more than four bytes.
     */
    boolean accepts(ByteBuffer bytes, int from, int end, int count) {
        return accepts(bytes, from, end, count, null);
    }

    /** Does the same, and notes where the parts of each record are. */
    boolean accepts(ByteBuffer bytes, int from, int end, int count, @Nullable RecordSlices slices) {
        int min = Integer.MAX_VALUE;
        int max = Integer.MIN_VALUE;
        int keySigns = 0;
        int at = from;
        for (int index = 0; index < count; index++) {
            long length = number(bytes, at, end);
            int recordEnd = after(length, end);
            if (value(length) <= 0 || recordEnd > end) {
                return false;
            }
            // The first byte holds the attributes, which Kafka does not use.
            long timestamp = number(bytes, next(length) + 1, recordEnd);
            long offset = number(bytes, next(timestamp), recordEnd);
            long key = number(bytes, next(offset), recordEnd);
            long value = number(bytes, after(key, recordEnd), recordEnd);
            if (value(offset) != index || afterHeaders(bytes, after(value, recordEnd), recordEnd) != recordEnd) {
                return false;
            }
            if (slices != null) {
                slices.set(index, value(timestamp), next(key), value(key), next(value), value(value), recordEnd);
            }
            min = Math.min(min, value(timestamp));
            max = Math.max(max, value(timestamp));
            keySigns |= value(key);
            at = recordEnd;
        }
        minTimestampDelta = min;
        maxTimestampDelta = max;
        lacksKey = keySigns < 0;
        return at == end;
    }

    /** Returns the smallest timestamp delta of the accepted records, in milliseconds. */
    int minTimestampDelta() {
        return minTimestampDelta;
    }

    /** Returns the largest timestamp delta of the accepted records, in milliseconds. */
    int maxTimestampDelta() {
        return maxTimestampDelta;
    }

    /** Returns whether the key of one of the accepted records is null. */
    boolean lacksKey() {
        return lacksKey;
    }

    /** Returns the position of the bytes that follow a length in an accepted record. */
    static int afterLength(ByteBuffer bytes, int at, int end) {
        return next(number(bytes, at, end));
    }

    /** Returns the position after the headers, or one beyond {@code end} if they are malformed. */
    private static int afterHeaders(ByteBuffer bytes, int from, int end) {
        long count = number(bytes, from, end);
        int at = value(count) < 0 ? Integer.MAX_VALUE : next(count);
        for (int left = value(count); left > 0 && at <= end; left--) {
            long key = number(bytes, at, end);
            at = value(key) < 0 ? Integer.MAX_VALUE : after(number(bytes, after(key, end), end), end);
        }
        return at;
    }

    /** Reads a varint. The upper half of the result is its value, and the lower half is the position after it. */
    private static long number(ByteBuffer bytes, int from, int end) {
        if (from >= end) {
            return UNREADABLE;
        }
        int first = bytes.get(from);
        if (first >= 0) {
            return pack(first, from + 1);
        }
        if (from + 1 >= end) {
            return UNREADABLE;
        }
        int second = bytes.get(from + 1);
        int zigzag = (first & 0x7F) | (second & 0x7F) << 7;
        return second >= 0 ? pack(zigzag, from + 2) : rest(bytes, from + 2, end, zigzag);
    }

    private static long rest(ByteBuffer bytes, int from, int end, int firstBits) {
        int zigzag = firstBits;
        for (int shift = 14, at = from; shift <= MAX_SHIFT && at < end; shift += 7, at++) {
            int b = bytes.get(at);
            zigzag |= (b & 0x7F) << shift;
            if (b >= 0) {
                return pack(zigzag, at + 1);
            }
        }
        return UNREADABLE;
    }

    private static long pack(int zigzag, int next) {
        return (long) ((zigzag >>> 1) ^ -(zigzag & 1)) << Integer.SIZE | next;
    }

    private static int value(long number) {
        return (int) (number >> Integer.SIZE);
    }

    private static int next(long number) {
        return (int) number;
    }

    /** Returns the position after a length and its bytes, or one beyond {@code end}. A negative length means null. */
    private static int after(long length, int end) {
        int bytes = Math.max(0, value(length));
        return bytes > end - next(length) ? Integer.MAX_VALUE : next(length) + bytes;
    }
}
