package io.splashdam.connect.format;

import io.splashdam.connect.internal.parse.LineEnds;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits the text of a file into records and parses each of them. Immutable and thread-safe. */
public non-sealed interface RecordFormat extends FileFormat {
    /**
     * Returns the index after the record that begins at {@code from}, including its line end, or -1 if the record does
     * not end before {@code to}. Every line end consists of ASCII characters.
     */
    int end(byte[] bytes, int from, int to);

    /** Returns true if records have columns. Without {@link #givenColumns}, the first record that is not blank names them. */
    default boolean hasColumns() {
        return false;
    }

    /** Returns the number of lines that are ignored at the beginning of each file. Only called if {@link #hasColumns}. */
    default int skippedLines() {
        return 0;
    }

    /** Returns the column names of files without a header, or else an empty list. Only called if {@link #hasColumns}. */
    default List<String> givenColumns() throws BadFormat {
        return List.of();
    }

    /**
     * Returns the column names of a header record. Only called if {@link #hasColumns}.
     *
     * @param header UTF-8, without its line end
     * @return an empty list if the record is blank, so that the next record is the header
     */
    default List<String> columns(byte[] header) throws BadFormat {
        return List.of();
    }

    /**
     * Parses one record.
     *
     * @param record UTF-8 unless the format allows other bytes, without its line end
     * @param columns the column names if {@link #hasColumns}, otherwise empty
     * @return null for a blank line, which is not a record
     * @throws BadFormat with the reason
     */
    @Nullable
    Parsed parse(byte[] record, List<String> columns) throws BadFormat;

    /** Holds the key and the value of a record for the topic. */
    // Instances are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Parsed(byte @Nullable [] key, byte[] value) {}

    /** Thrown for a record that cannot be parsed. The message is the reason, in one line. */
    final class BadFormat extends Exception {
        private static final long serialVersionUID = 1L;

        private final boolean isUnterminated;
        private final boolean lacksEnd;

        /** Creates the exception. */
        public BadFormat(String reason) {
            this(reason, false);
        }

        BadFormat(String reason, boolean isUnterminated) {
            this(reason, isUnterminated, isUnterminated);
        }

        BadFormat(String reason, boolean isUnterminated, boolean lacksEnd) {
            super(reason);
            this.isUnterminated = isUnterminated;
            this.lacksEnd = lacksEnd;
        }

        /** Returns true if more text could complete the record, as in a file that is cut off. */
        public boolean lacksEnd() {
            return lacksEnd;
        }

        /** Returns true if a quote is not closed, so that the lines after the first one belong to other records. */
        public boolean isUnterminated() {
            return isUnterminated;
        }
    }

    /** Returns the index after the next line feed, or -1 when there is none before {@code to}. */
    static int lineEnd(byte[] bytes, int from, int to) {
        return LineEnds.next(bytes, from, to);
    }
}
