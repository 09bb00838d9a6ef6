package io.splashdam.connect.internal.file.data;

import io.splashdam.streams.engine.source.LineHeader;
import org.jspecify.annotations.Nullable;

/**
 * Stands for adjacent records of a file. The id of a record has the number of the {@link Reading} that has delivered it in its
 * upper half, and counts the deliveries of that reading in its lower half. Immutable.
 *
 * <pre>
 *   FIRST+COUNT@SINCE    records that the topic has
 *   FIRST+1@SINCE=HASH   a corrected line that the user has accepted, so that the topic keeps another version
 *   0+0@0=HASH           a line that has been rejected
 * </pre>
 *
 * @param first the id of the first record
 * @param sinceMs a time before the records were written to the topic
 * @param hash the hash of a line that the topic does not have
 */
record Span(long first, long count, long sinceMs, @Nullable Long hash) {
    /** Numbers are written with this radix, to keep offsets and headers short. */
    static final int RADIX = LineHeader.MarkedLines.RADIX;

    static Span ofRejected(long hash) {
        return new Span(0, 0, 0, hash);
    }

    static Span ofAccepted(long hash) {
        return new Span(0, 1, 0, hash);
    }

    /** Returns the number of the reading that has delivered the record with an id. */
    static long readingOf(long id) {
        return id >>> Integer.SIZE;
    }

    /** Parses the result of {@link #toString}. */
    static Span parse(String text) {
        String[] numbers = text.split("[+@=]", -1);
        if (numbers.length < 3) {
            throw new IllegalArgumentException("Expected a span, but got " + text);
        }
        return new Span(
                Long.parseLong(numbers[0], RADIX),
                Long.parseLong(numbers[1], RADIX),
                Long.parseLong(numbers[2], RADIX),
                numbers.length > 3 ? Long.valueOf(numbers[3], RADIX) : null);
    }

    @Override
    public String toString() {
        return Long.toString(first, RADIX) + "+" + Long.toString(count, RADIX) + "@" + Long.toString(sinceMs, RADIX)
                + (hash == null ? "" : "=" + Long.toString(hash, RADIX));
    }

    boolean isRejected() {
        return count == 0;
    }

    /** Returns the id after that of the last record. */
    long end() {
        return first + count;
    }

    /** Returns the number of the reading that has delivered the records. */
    long reading() {
        return readingOf(first);
    }

    boolean isContinuedBy(Span next) {
        return hash == null && next.hash == null && next.first == end();
    }

    /** Returns the records from one id up to, but not including, another. */
    Span slice(long from, long to) {
        return new Span(from, to - from, sinceMs, hash);
    }
}
