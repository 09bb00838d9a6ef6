package io.splashdam.connect.file;

import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.TextLines;
import io.splashdam.pipeline.InputReview;
import io.splashdam.pipeline.Source;
import io.splashdam.pipeline.SourceConnector;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads data files exactly once, in the order of their paths, and leaves them where they are.
 *
 * <pre>{@code
 * DataFiles.feed("shops.csv").as(CsvLines.of("id"))
 * DataFiles.feed("orders/*.parquet").as(ParquetRows.of("id"))
 * }</pre>
 *
 * <p>The source continues with appended lines and new files, and notices each edit of what it has read. An edited file of
 * events stops the source until the pipeline is recalculated. If the pipeline reads the topic only as a table, the source
 * passes on the new, changed and deleted rows instead. Use {@link FileTail} for a log that rotates.
 *
 * @param path a file, or a directory
 * @param glob selects files below the directory; null selects the file, or the files directly in the directory. Hidden
 *     files and those with the usual names of unfinished uploads ({@code *.tmp}, {@code *.part}, …) are ignored
 * @param charset the charset of files without a byte order mark; if it is null, UTF-8 is assumed and text is not validated
 * @param maxRecordBytes the size above which a record is rejected
 * @param settleMs how long a new or rewritten file must be unchanged before a service reads it
 * @param isOnce whether the source ends when it has read the present files. It then does not wait for them to settle
 * @param isTable whether the files are the rows of a table. The pipeline sets this
 */
public record DataFiles(
        Path path,
        @Nullable String glob,
        FileFormat format,
        @Nullable Charset charset,
        int maxRecordBytes,
        long settleMs,
        boolean isOnce,
        boolean isTable,
        InstantSource clock)
        implements SourceConnector {
    /** Validates the settings. */
    public DataFiles {
        RecordSettings.checkMaxRecordBytes(maxRecordBytes);
        if (settleMs < 0) {
            throw new IllegalArgumentException("settle.ms=" + settleMs + ": expected at least 0");
        }
        if (glob != null) {
            FileSelection.checkGlob(glob);
        }
    }

    /** Reads the lines of a file, or of the files directly in a directory. */
    public static DataFiles feed(Path path) {
        return of(path, null);
    }

    /**
     * Reads the lines of a file, of the files directly in a directory, or of the files that match a glob such as {@code
     * orders/*.csv}. A {@code *} matches within a name, and {@code **} matches any number of directories.
     */
    public static DataFiles feed(String pathOrGlob) {
        int start = FileSelection.globStart(pathOrGlob);
        return start < 0
                ? feed(Path.of(pathOrGlob))
                : of(Path.of(pathOrGlob.substring(0, start)), pathOrGlob.substring(start));
    }

    /** TEMPORARY */
    public static DataFiles mirror(Path path) {
        return feed(path);
    }

    /** TEMPORARY */
    public static DataFiles mirror(String pathOrGlob) {
        return feed(pathOrGlob);
    }

    private static DataFiles of(Path path, @Nullable String glob) {
        return new DataFiles(
                path,
                glob,
                new TextLines(false),
                null,
                RecordSettings.DEFAULT_MAX_RECORD_BYTES,
                1000,
                false,
                false,
                InstantSource.system());
    }

    /** Returns a copy that splits each file into records of this format. */
    public DataFiles as(FileFormat form) {
        return new DataFiles(path, glob, form, charset, maxRecordBytes, settleMs, isOnce, isTable, clock);
    }

    /** Returns a copy with another {@link #charset}. */
    public DataFiles withCharset(@Nullable Charset encoding) {
        return new DataFiles(path, glob, format, encoding, maxRecordBytes, settleMs, isOnce, isTable, clock);
    }

    /** Returns a copy that rejects records of more than this many bytes. */
    public DataFiles withMaxRecordBytes(int bytes) {
        return new DataFiles(path, glob, format, charset, bytes, settleMs, isOnce, isTable, clock);
    }

    /** Returns a copy with another {@link #settleMs}. */
    public DataFiles withSettleMs(long ms) {
        return new DataFiles(path, glob, format, charset, maxRecordBytes, ms, isOnce, isTable, clock);
    }

    /** Returns a copy that measures waiting times and the age of files with another clock. */
    public DataFiles withClock(InstantSource source) {
        return new DataFiles(path, glob, format, charset, maxRecordBytes, settleMs, isOnce, isTable, source);
    }

    @Override
    public DataFiles once() {
        return new DataFiles(path, glob, format, charset, maxRecordBytes, settleMs, true, isTable, clock);
    }

    @Override
    public DataFiles asTable() {
        return new DataFiles(path, glob, format, charset, maxRecordBytes, settleMs, isOnce, true, clock);
    }

    @Override
    public Source open(Map<String, String> committed) throws IOException {
        if (format instanceof ParquetRows) {
            // A missing module is reported before the first file arrives.
            ParquetFile.factory();
        }
        if (committed.isEmpty()) {
            new FileSelection(this).checkFirstStart();
        }
        return isTable ? new TableFileSource(this, committed) : new EventFileSource(this, committed);
    }

    @Override
    public Optional<InputReview> review(Map<String, String> committed) throws IOException {
        FileListing listing = new FileWatch(this).list();
        return Optional.of(
                isTable
                        ? new TableOffsets(this, committed).review(listing)
                        : new EventOffsets(this, committed).review(listing));
    }

    @Override
    public boolean reportsRevisions() {
        return isTable;
    }

    @Override
    public Map<String, String> accept(Map<String, String> committed) throws IOException {
        FileListing listing = new FileWatch(this).list();
        return isTable
                ? new TableOffsets(this, committed).accept(listing, committed)
                : new EventOffsets(this, committed).accept(listing);
    }

    @Override
    public String fingerprint() {
        return "files " + pattern() + ", " + RecordSettings.describe(format, charset);
    }

    @Override
    public boolean hasTextKeys() {
        return true;
    }

    @Override
    public String system() {
        return glob == null ? "file " + path.toAbsolutePath().normalize().getFileName() : "files " + pattern();
    }

    @Override
    public String position(String sourcePartition, String offset) {
        return EventOffsets.describe(sourcePartition, offset, format instanceof ParquetRows ? "row" : "line");
    }

    /** Returns the path with its glob. */
    String pattern() {
        String start = path.normalize().toString();
        if (glob == null) {
            return start.isEmpty() ? "." : start;
        }
        return start.isEmpty() ? glob : start + "/" + glob;
    }
}
