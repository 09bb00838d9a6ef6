package io.splashdam.connect.internal.format;

import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the rows of one Parquet file. Used by one thread. */
public interface RowInput {
    /**
     * Holds a row as a JSON object in UTF-8.
     *
     * @param isPlain true if the object is known to be valid, and the range is its key. Otherwise it has to be parsed
     * @param keyBytes -1 if there is no key
     */
    // Instances are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Row(byte[] json, boolean isPlain, int keyAt, int keyBytes) {
        public byte @Nullable [] key() {
            return keyBytes < 0 ? null : Arrays.copyOfRange(json, keyAt, keyAt + keyBytes);
        }
    }

    /**
     * Returns the next row, or null at the end of the file.
     *
     * @throws BadFormat if this row has no JSON. The next call returns the following row
     * @throws Damaged if the rest of the file cannot be read
     */
    @Nullable
    Row next() throws IOException, BadFormat;

    /**
     * Returns the paths of the fields whose bytes have no annotation, and are not read as text. They are known after the first row, and have
     * the form of {@code TopicReaders.declareString}.
     */
    Set<List<String>> binaryFields();

    /** Opens files. The module {@code splashdam-parquet} provides this service. */
    interface Factory {
        /**
         * Begins to read a file, which the caller closes.
         *
         * @param skippedRows the number of rows before the first one that is returned
         * @throws Damaged if the file is not a complete Parquet file
         */
        RowInput open(FileChannel file, long skippedRows, ParquetRows format) throws IOException;
    }

    /** Thrown if the content of a file cannot be read. The message is the reason, in one line. */
    final class Damaged extends IOException {
        private static final long serialVersionUID = 1L;

        private final boolean isIncomplete;

        /** Creates the exception. */
        public Damaged(String reason, boolean isIncomplete, @Nullable Throwable cause) {
            super(reason, cause);
            this.isIncomplete = isIncomplete;
        }

        /** Returns true if the file begins like Parquet but has no end, so that it may still be written. */
        public boolean isIncomplete() {
            return isIncomplete;
        }
    }
}
