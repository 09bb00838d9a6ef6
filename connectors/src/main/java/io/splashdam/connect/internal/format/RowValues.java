package io.splashdam.connect.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds a value for each column of a file, in the form of its type. It is used again for the next row. Owned by one thread. */
public final class RowValues {
    /** Stands for a value in {@link #numbers}. */
    private static final Object NUMBER = new Object();

    private final @Nullable Object[] objects;
    private final long[] numbers;
    private final int[] starts;
    private final int[] ends;

    RowValues(int columns) {
        objects = new Object[columns];
        numbers = new long[columns];
        starts = new int[columns];
        ends = new int[columns];
    }

    public int size() {
        return objects.length;
    }

    public boolean isNull(int column) {
        return objects[column] == null;
    }

    /**
     * Returns an integer, or 1 for true. A date is the number of days since 1970. A time or timestamp is the number of microseconds
     * or, with the scale 9, of nanoseconds.
     */
    public long integer(int column) {
        return numbers[column];
    }

    /** Returns a double or a float. */
    public double fraction(int column) {
        return Double.longBitsToDouble(numbers[column]);
    }

    /** Returns a decimal with the scale of its column. */
    public BigDecimal decimal(int column) {
        return (BigDecimal) Objects.requireNonNull(objects[column]);
    }

    /** Returns the array that has the bytes of a value from {@link #start} to {@link #end}. Texts are in UTF-8. */
    public byte[] bytes(int column) {
        return (byte[]) Objects.requireNonNull(objects[column]);
    }

    public int start(int column) {
        return starts[column];
    }

    public int end(int column) {
        return ends[column];
    }

    void clear() {
        Arrays.fill(objects, null);
    }

    void setInteger(int column, long number) {
        objects[column] = NUMBER;
        numbers[column] = number;
    }

    void setFraction(int column, double number) {
        setInteger(column, Double.doubleToRawLongBits(number));
    }

    void setBytes(int column, byte[] bytes, int start, int end) {
        objects[column] = bytes;
        starts[column] = start;
        ends[column] = end;
    }

    /** Sets a result of {@link JsonValue#as}. */
    void set(int column, Object value) {
        switch (value) {
            case String text -> set(column, text.getBytes(UTF_8));
            case byte[] bytes -> setBytes(column, bytes, 0, bytes.length);
            case Boolean flag -> setInteger(column, flag ? 1 : 0);
            case Double number -> setFraction(column, number);
            case Float number -> setFraction(column, number);
            case BigDecimal decimal -> objects[column] = decimal;
            default -> setInteger(column, ((Number) value).longValue());
        }
    }
}
