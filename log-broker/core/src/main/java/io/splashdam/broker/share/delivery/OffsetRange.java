package io.splashdam.broker.share.delivery;

/** Holds the offsets from {@code first} to {@code last}, both inclusive. */
public record OffsetRange(long first, long last) {
    /** Returns the number of offsets. */
    public long size() {
        return last - first + 1;
    }

    /** Returns whether the range has no offsets. */
    boolean isEmpty() {
        return last < first;
    }

    /** Returns the offsets that both ranges have. The result may be empty. */
    OffsetRange intersection(OffsetRange other) {
        return new OffsetRange(Math.max(first, other.first), Math.min(last, other.last));
    }

    /** Returns the smallest range that contains both ranges. */
    OffsetRange spanWith(OffsetRange other) {
        return new OffsetRange(Math.min(first, other.first), Math.max(last, other.last));
    }

    @Override
    public String toString() {
        return first == last ? String.valueOf(first) : first + "-" + last;
    }
}
