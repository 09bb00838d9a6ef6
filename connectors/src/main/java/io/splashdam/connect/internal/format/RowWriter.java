package io.splashdam.connect.internal.format;

import io.splashdam.pipeline.connector.FieldType;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the rows of one file. {@link #close} completes the file, and leaves its stream open. Used by one thread. */
public interface RowWriter extends Closeable {
    /**
     * Writes a value or null for each column: a {@code Boolean}, {@code Integer}, {@code Long}, {@code Float},
     * {@code Double}, {@code BigDecimal} with the column's scale, {@code String} or {@code byte[]}. A date is the number of
     * days since 1970. A time or timestamp is the number of microseconds or, with the scale 9, of nanoseconds.
     */
    void write(List<@Nullable Object> row) throws IOException;

    /** Begins files. The module {@code splashdam-parquet} provides this service. */
    interface Factory {
        RowWriter open(OutputStream file, Map<String, FieldType> columns) throws IOException;
    }
}
