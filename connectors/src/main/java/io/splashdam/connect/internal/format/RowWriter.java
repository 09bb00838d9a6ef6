package io.splashdam.connect.internal.format;

import io.splashdam.pipeline.connector.FieldType;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/** Writes the rows of one file. {@link #close} completes the file, and leaves its stream open. Used by one thread. */
public interface RowWriter extends Closeable {
    /** Writes a row, whose values are only valid during the call. A CSV file gets only texts. */
    void write(RowValues row) throws IOException;

    /** Begins files. The module {@code splashdam-parquet} provides this service. */
    interface Factory {
        RowWriter open(OutputStream file, Map<String, FieldType> columns) throws IOException;
    }
}
