package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.WholeFiles;
import io.splashdam.connect.internal.file.read.Marks;
import io.splashdam.connect.internal.format.PathFields;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.reread.DryReading;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the records of one data file from a position on. Owned by one thread. */
interface DataFileReader extends AutoCloseable {
    int BYTES_PER_READ = 64 << 10;

    enum Result {
        /** There is more to read now. */
        MORE,
        /** All records have been read. */
        END,
        /** The file ends within a line or within its compressed data. Its writer may continue. */
        UNFINISHED,
        /** The file has been rewritten. */
        CHANGED
    }

    /**
     * Opens a file. Returns null if it is gone, or if it cannot be continued at the position.
     *
     * @param readsLastLine whether a last line without a line end is a record
     * @param marks for the headers of the records
     */
    static @Nullable DataFileReader open(
            DataFileOptions files, DataFile file, FilePosition from, boolean readsLastLine, Marks marks)
            throws IOException {
        return open(files, file, from, readsLastLine, marks, new GrowingFiles(files));
    }

    /** Opens a file whose checksum may be remembered. */
    static @Nullable DataFileReader open(
            DataFileOptions files,
            DataFile file,
            FilePosition from,
            boolean readsLastLine,
            Marks marks,
            GrowingFiles growing)
            throws IOException {
        if (files.format() instanceof WholeFiles) {
            return new WholeFileReader(files, file, from, readsLastLine, marks);
        }
        var fields = new PathFields(files.fieldsOf(file.name()), files.format());
        try {
            return files.format() instanceof RecordFormat
                    ? RowOfTotals.around(
                            TextFileReader.open(files, fields, file, from, readsLastLine, marks, growing),
                            files,
                            fields,
                            file,
                            from)
                    : ParquetFileReader.open(files, fields, file, from, marks);
        } catch (RetriableFailure e) {
            return null;
        }
    }

    /**
     * Passes the records from a position on to a receiver, ignores bad lines, and returns the position at the end.
     *
     * @throws RetriableFailure if the file is rewritten meanwhile
     */
    static FilePosition readAll(
            DataFileOptions files, DataFile file, FilePosition from, Consumer<SourceRecord> receiver)
            throws IOException {
        return readWhile(files, file, from, new DryReading(receiver), () -> true);
    }

    /** Returns false if a file has neither records nor bad lines, as after a failed export. */
    static boolean hasLines(DataFileOptions files, DataFile file) throws IOException {
        var output = new CountingOutput(new DryReading(any -> {}));
        readWhile(files, file, FilePosition.unread(file), output, () -> output.bytes() == 0);
        return output.bytes() > 0;
    }

    private static FilePosition readWhile(
            DataFileOptions files, DataFile file, FilePosition from, SourceOutput output, BooleanSupplier continues)
            throws IOException {
        try (DataFileReader reader = open(files, file, from, files.readsLastLine(file), Marks.NONE)) {
            Result result = Result.MORE;
            while (reader != null && result == Result.MORE && continues.getAsBoolean()) {
                result = reader.read(output, BYTES_PER_READ);
            }
            if (reader == null || result == Result.CHANGED) {
                throw new RetriableFailure(file.name() + " is being rewritten; try again when it is complete", null);
            }
            return reader.position().withRecords();
        }
    }

    /** Passes records to {@code output} until about {@code maxBytes} were read or the file ends. */
    Result read(SourceOutput output, long maxBytes) throws IOException;

    /** Returns the position after the last record. The caller has to note whether there have been records. */
    FilePosition position();

    @Override
    void close() throws IOException;
}
