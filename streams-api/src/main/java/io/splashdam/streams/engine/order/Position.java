package io.splashdam.streams.engine.order;

import java.util.Arrays;

/**
 * The place of a record in the one order of its pipeline. Positions are compared number by number.
 *
 * <pre>
 *   logical time │ source: table or stream, topic, partition │ offset │ depth │ path: which child, at each step
 * </pre>
 *
 * <p>The depth counts the topics and repartitionings that a record has passed (docs/internals/order.md#the-order). It shares a
 * number with the first step of the path, which is the application: {@code punctuation:30 depth:10 application:24}, in bits.
 *
 * <p>Positions order records, and never identify them. An instance is mutable, so that a record needs no allocation, and
 * is owned by one thread.
 */
public final class Position implements Comparable<Position> {
    /** Precedes all records. Must not be modified. */
    public static final Position FIRST = new Position();

    /** Follows all records, even one with the greatest timestamp. Must not be modified. */
    public static final Position LAST = new Position().append(Long.MAX_VALUE).append(Long.MAX_VALUE);

    /** The numbers that describe the source record. */
    private static final int SOURCE_RECORD_LENGTH = 3;

    private static final long ONE_DEEPER = 1L << 24;
    private static final long ONE_PUNCTUATION = 1L << 34;

    private long[] numbers = new long[SOURCE_RECORD_LENGTH + 3];
    private int length;

    /** Returns the number that orders source partitions at equal times. It is the same in every deployment. */
    public static long source(String topic, int partition, boolean isTable) {
        return (isTable ? 0 : 1L << 62) | (topic.hashCode() & 0x3fff_ffffL) << 32 | Integer.toUnsignedLong(partition);
    }

    /** Does the same for the records of one writer. The offsets of different writers interleave by chance, so each is a source of its own. */
    public static long source(String topic, long writer, int partition, boolean isTable) {
        return source(writer == PositionHeader.NO_WRITER ? topic : topic + " " + writer, partition, isTable);
    }

    public static Position min(Position one, Position other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    public static Position max(Position one, Position other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    /** Removes all numbers, which makes this position equal to {@link #FIRST}. */
    public Position clear() {
        length = 0;
        return this;
    }

    public Position append(long number) {
        if (length == numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * length);
        }
        numbers[length++] = number;
        return this;
    }

    /** Makes this the position of a source record. */
    public Position set(long logicalTimeMs, long source, long offset) {
        numbers[0] = logicalTimeMs;
        numbers[1] = source;
        numbers[2] = offset;
        length = SOURCE_RECORD_LENGTH;
        return this;
    }

    public Position set(Position other) {
        setLength(other.length);
        // A loop is faster than System.arraycopy for so few numbers.
        for (int i = 0; i < length; i++) {
            numbers[i] = other.numbers[i];
        }
        return this;
    }

    /** Removes numbers from the end, or appends zeros. */
    Position setLength(int count) {
        while (length < count) {
            append(0);
        }
        length = count;
        return this;
    }

    /** Replaces the logical time. Requires the position of a record. */
    public void setTime(long logicalTimeMs) {
        numbers[0] = logicalTimeMs;
    }

    void add(int index, long difference) {
        numbers[index] += difference;
    }

    /** Makes this the position of a result of another record, at the same depth. */
    Position setChild(Position parent, long index) {
        return set(parent).addDepth(0).append(index);
    }

    /** Changes the depth. A position that is too short to have one, such as a lower bound, is filled with zeros. */
    public Position addDepth(int steps) {
        if (length <= SOURCE_RECORD_LENGTH) {
            setLength(SOURCE_RECORD_LENGTH + 1);
        }
        numbers[SOURCE_RECORD_LENGTH] += steps * ONE_DEEPER;
        return this;
    }

    /** Moves this position behind its results at all depths, but not past the next source record. */
    void skipResults() {
        addDepth(0).add(SOURCE_RECORD_LENGTH, ONE_PUNCTUATION);
    }

    boolean hasSourceRecordOf(Position other) {
        return number(0) == other.number(0) && number(1) == other.number(1) && number(2) == other.number(2);
    }

    public Position copy() {
        return new Position().set(this);
    }

    /** Returns a copy without the path. It precedes everything that is derived from the same source record. */
    public Position sourceRecord() {
        return copy().setLength(Math.min(length, SOURCE_RECORD_LENGTH));
    }

    /** Returns the position of a source record that directly follows all that is derived from this one. */
    public Position successor() {
        return new Position().set(timeMs(), number(1), number(2) + 1);
    }

    public int length() {
        return length;
    }

    /** Returns a number, or 0 behind the last one. */
    public long number(int index) {
        return index < length ? numbers[index] : 0;
    }

    /** Returns the logical time in milliseconds since 1970, or -1 for {@link #FIRST}. */
    public long timeMs() {
        return length == 0 ? -1 : numbers[0];
    }

    @Override
    public int compareTo(Position other) {
        for (int i = 0, common = Math.min(length, other.length); i < common; i++) {
            if (numbers[i] != other.numbers[i]) {
                return Long.compare(numbers[i], other.numbers[i]);
            }
        }
        return length - other.length;
    }

    @Override
    public String toString() {
        return Arrays.toString(Arrays.copyOf(numbers, length));
    }
}
