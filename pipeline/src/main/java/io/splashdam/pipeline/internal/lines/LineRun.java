package io.splashdam.pipeline.internal.lines;

import io.splashdam.streams.engine.source.LineHeader;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds the keys and values of consecutive lines of a file in one array, which is used again for the next run. */
public final class LineRun {
    private static final int NUMBERS_PER_RECORD = 4;

    /** The position and the length of each key and value. */
    private final int[] slices;

    private byte[] bytes = {};
    private int size;
    private int count;
    private long recordBytes;
    private int largestBytes;
    private boolean lacksKey;
    private LineHeader.@Nullable MarkedLines lines;
    private long firstMark;
    private long firstLine;

    public LineRun(int maxRecords) {
        slices = new int[NUMBERS_PER_RECORD * maxRecords];
    }

    /** Removes all records, and sets the numbers in the header of the first one. Both grow by 1 with each further record. */
    public void begin(LineHeader.MarkedLines ofFile, long mark, long line) {
        lines = ofFile;
        firstMark = mark;
        firstLine = line;
        clear();
    }

    public void clear() {
        size = 0;
        count = 0;
        recordBytes = 0;
        largestBytes = 0;
        lacksKey = false;
    }

    /** Returns the array, with room for so many bytes behind {@link #size}. */
    public byte[] reserve(int moreBytes) {
        if (bytes.length - size < moreBytes) {
            bytes = Arrays.copyOf(bytes, Math.max(size + moreBytes, 2 * bytes.length));
        }
        return bytes;
    }

    /** Returns the position at which the next value begins. */
    public int size() {
        return size;
    }

    /** Adds a record whose value has been written at {@link #size}. Its key is a part of the value, or null if its length is negative. */
    public void add(int keyAt, int keyBytes, int valueBytes) {
        int at = NUMBERS_PER_RECORD * count++;
        slices[at] = keyAt;
        slices[at + 1] = keyBytes;
        slices[at + 2] = size;
        slices[at + 3] = valueBytes;
        size += valueBytes;
        int both = Math.max(0, keyBytes) + valueBytes;
        recordBytes += both;
        largestBytes = Math.max(largestBytes, both);
        lacksKey |= keyBytes < 0;
    }

    /** Adds a copy of a value. Its key is at an index of the same array. */
    public void addCopy(byte[] text, int from, int to, int keyAt, int keyBytes) {
        System.arraycopy(text, from, reserve(to - from), size, to - from);
        add(keyBytes < 0 ? 0 : size + keyAt - from, keyBytes, to - from);
    }

    public int count() {
        return count;
    }

    public boolean isFull() {
        return NUMBERS_PER_RECORD * count == slices.length;
    }

    public byte[] bytes() {
        return bytes;
    }

    public int keyAt(int index) {
        return slices[NUMBERS_PER_RECORD * index];
    }

    /** Returns -1 for a record without a key. */
    public int keyBytes(int index) {
        return slices[NUMBERS_PER_RECORD * index + 1];
    }

    public int valueAt(int index) {
        return slices[NUMBERS_PER_RECORD * index + 2];
    }

    public int valueBytes(int index) {
        return slices[NUMBERS_PER_RECORD * index + 3];
    }

    public byte @Nullable [] copyOfKey(int index) {
        return keyBytes(index) < 0 ? null : Arrays.copyOfRange(bytes, keyAt(index), keyAt(index) + keyBytes(index));
    }

    public byte[] copyOfValue(int index) {
        return Arrays.copyOfRange(bytes, valueAt(index), valueAt(index) + valueBytes(index));
    }

    /** Returns the header of a record. It is valid until the next call. */
    public LineHeader.MarkedLines line(int index) {
        return Objects.requireNonNull(lines).moveTo(firstMark + index, firstLine + index);
    }

    /** Returns the size of all keys and values. */
    public long recordBytes() {
        return recordBytes;
    }

    /** Returns the size of the key and the value of the largest record. */
    public int largestBytes() {
        return largestBytes;
    }

    public boolean lacksKey() {
        return lacksKey;
    }
}
