package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.file.data.FilePosition.Content;
import io.splashdam.connect.internal.file.read.Marks;
import io.splashdam.connect.internal.format.PathFields;
import io.splashdam.connect.internal.format.RowInput.Damaged;
import io.splashdam.pipeline.connector.SourceOutput;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads a data file of Parquet. Its position has the checksum of the whole file, because its rows depend on its end. */
final class ParquetFileReader implements DataFileReader {
    private final DataFileOptions files;
    private final DataFile file;
    private final FilePosition from;
    private final Content content;
    private final ParquetFile rows;
    private boolean isFinished;

    private ParquetFileReader(
            DataFileOptions files, DataFile file, FilePosition from, Content content, ParquetFile rows) {
        this.files = files;
        this.file = file;
        this.from = from;
        this.content = content;
        this.rows = rows;
    }

    static @Nullable ParquetFileReader open(
            DataFileOptions files, PathFields fields, DataFile file, FilePosition from, Marks marks)
            throws IOException {
        var rows = new ParquetFile(file.location(), fields, files, from.line());
        try {
            Content content = rows.content(file.size());
            if (from.length() > 0 && !content.equals(from.content())) {
                rows.close();
                return null;
            }
            rows.markWith(marks);
            return new ParquetFileReader(files, file, from, content, rows);
        } catch (IOException e) {
            rows.close();
            throw e;
        }
    }

    @Override
    public Result read(SourceOutput output, long maxBytes) throws IOException {
        if (file.hasChanged()) {
            return Result.CHANGED;
        }
        if (file.size() == 0) {
            // Some writers leave an empty file for a partition without rows.
            isFinished = true;
            return Result.END;
        }
        try {
            rows.read(output, file.name(), maxBytes);
            isFinished = rows.isAtEnd();
            return isFinished ? Result.END : Result.MORE;
        } catch (Damaged e) {
            return onDamaged(e, output);
        }
    }

    private Result onDamaged(Damaged damage, SourceOutput output) throws IOException {
        if (file.hasChanged()) {
            return Result.CHANGED;
        }
        if (damage.isIncomplete() && !files.isOnce()) {
            return Result.UNFINISHED;
        }
        output.reject(file.name(), rows.place(), new byte[0], String.valueOf(damage.getMessage()));
        isFinished = true;
        return Result.END;
    }

    @Override
    public FilePosition position() {
        return from.advancedTo(content, rows.row(), isFinished);
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
