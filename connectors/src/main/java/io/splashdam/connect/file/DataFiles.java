package io.splashdam.connect.file;

import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.format.WholeFiles;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceHistory;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads data files exactly once, in the order of their paths. Appended lines and new files arrive in both of its forms.
 *
 * <pre>{@code
 * DataFiles.mirror("shops.csv").as(CsvLines.of("id"))
 * DataFiles.feed("orders/*.parquet").as(ParquetRows.of("id"))
 * }</pre>
 *
 * <p>The files of a {@linkplain #mirror(String) mirror} are the whole truth, so the results follow each edit and each deletion.
 * The files of a {@linkplain #feed(String) feed} deliver records and may forget them, so the results keep all that was delivered.
 * Use {@link LogFiles} for a log that rotates.
 *
 * @param path a file, or a directory
 * @param glob selects files below the directory; null selects the file, or the files directly in the directory. Hidden
 *     files and those with the usual names of unfinished uploads ({@code *.tmp}, {@code *.part}, …) are ignored
 * @param isMirror true for a mirror, and false for a feed
 * @param folder the folder to which a feed moves the files that it has read, or null if they stay
 * @param charset the charset of files without a byte order mark; if it is null, UTF-8 is assumed and text is not validated
 * @param maxRecordBytes the size above which a record is rejected
 * @param settleMs how long a new or rewritten file must be unchanged before a service reads it
 * @param isOnce whether the source ends when it has read the present files. It then does not wait for them to settle
 * @param isTable whether the files are the rows of a table. The pipeline sets this
 * @param history the topic, with which a feed compares an overwritten file. The pipeline sets this
 */
public record DataFiles(
        Path path,
        @Nullable String glob,
        boolean isMirror,
        @Nullable Path folder,
        FileFormat format,
        @Nullable Charset charset,
        int maxRecordBytes,
        long settleMs,
        boolean isOnce,
        boolean isTable,
        InstantSource clock,
        SourceHistory history)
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
        if (folder != null && isMirror) {
            throw new IllegalArgumentException("move.to=" + folder + ": a mirror needs its files; read them as a feed");
        }
        if (folder != null && isBelow(path, folder)) {
            throw new IllegalArgumentException(
                    "move.to=" + folder + ": expected a folder that does not contain " + path);
        }
    }

    /** Mirrors the lines of a file, or of the files directly in a directory. See {@link #mirror(String)}. */
    public static DataFiles mirror(Path path) {
        return of(path, null, true);
    }

    /**
     * Reads files that are the whole truth. After a file of events has been edited or deleted, a run to the end calculates the
     * results from the present files, and a service pauses the source. If the pipeline reads the topic only as a table, the source
     * passes on the new, changed and deleted rows.
     *
     * @param pathOrGlob a file, a directory, or a glob such as {@code orders/*.csv}. A {@code *} matches within a name, and
     *     {@code **} matches any number of directories
     */
    public static DataFiles mirror(String pathOrGlob) {
        return of(pathOrGlob, true);
    }

    /** Reads the lines of a file, or of the files directly in a directory, as a feed. See {@link #feed(String)}. */
    public static DataFiles feed(Path path) {
        return of(path, null, false);
    }

    /**
     * Reads files that deliver records and may forget them. The records of a deleted file stay. An overwritten file delivers the
     * records that it did not have before, as a rolling export needs it. A corrected line stops the source. If the pipeline reads
     * the topic only as a table, new and changed rows apply from now on, and vanished rows stay.
     *
     * @param pathOrGlob as for {@link #mirror(String)}
     */
    public static DataFiles feed(String pathOrGlob) {
        return of(pathOrGlob, false);
    }

    private static DataFiles of(String pathOrGlob, boolean isMirror) {
        int start = FileSelection.globStart(pathOrGlob);
        return start < 0
                ? of(Path.of(pathOrGlob), null, isMirror)
                : of(Path.of(pathOrGlob.substring(0, start)), pathOrGlob.substring(start), isMirror);
    }

    private static DataFiles of(Path path, @Nullable String glob, boolean isMirror) {
        return new DataFiles(
                path,
                glob,
                isMirror,
                null,
                new TextLines(false),
                null,
                RecordSettings.DEFAULT_MAX_RECORD_BYTES,
                1000,
                false,
                false,
                InstantSource.system(),
                SourceHistory.NONE);
    }

    /** Returns a copy that splits each file into records of this format. */
    public DataFiles as(FileFormat form) {
        return new DataFiles(
                path, glob, isMirror, folder, form, charset, maxRecordBytes, settleMs, isOnce, isTable, clock, history);
    }

    /**
     * Returns a feed that moves each file to a folder when its records are committed. A later file with the same name is a new
     * file. A service reads a file when it has been unchanged for {@link #settleMs}.
     *
     * @throws IllegalArgumentException if this is a mirror
     */
    public DataFiles movingTo(Path done) {
        return new DataFiles(
                path, glob, isMirror, done, format, charset, maxRecordBytes, settleMs, isOnce, false, clock, history);
    }

    /** Returns a feed that moves each file to a folder. See {@link #movingTo(Path)}. */
    public DataFiles movingTo(String done) {
        return movingTo(Path.of(done));
    }

    /** Returns a copy with another {@link #charset}. */
    public DataFiles withCharset(@Nullable Charset encoding) {
        return new DataFiles(
                path,
                glob,
                isMirror,
                folder,
                format,
                encoding,
                maxRecordBytes,
                settleMs,
                isOnce,
                isTable,
                clock,
                history);
    }

    /** Returns a copy that rejects records of more than this many bytes. */
    public DataFiles withMaxRecordBytes(int bytes) {
        return new DataFiles(
                path, glob, isMirror, folder, format, charset, bytes, settleMs, isOnce, isTable, clock, history);
    }

    /** Returns a copy with another {@link #settleMs}. */
    public DataFiles withSettleMs(long ms) {
        return new DataFiles(
                path, glob, isMirror, folder, format, charset, maxRecordBytes, ms, isOnce, isTable, clock, history);
    }

    /** Returns a copy that measures waiting times and the age of files with another clock. */
    public DataFiles withClock(InstantSource source) {
        return new DataFiles(
                path,
                glob,
                isMirror,
                folder,
                format,
                charset,
                maxRecordBytes,
                settleMs,
                isOnce,
                isTable,
                source,
                history);
    }

    @Override
    public DataFiles once() {
        return new DataFiles(
                path, glob, isMirror, folder, format, charset, maxRecordBytes, settleMs, true, isTable, clock, history);
    }

    /** A feed that moves its files passes on all their rows, because it has no earlier files to compare them with. */
    @Override
    public DataFiles asTable() {
        return new DataFiles(
                path,
                glob,
                isMirror,
                folder,
                format,
                charset,
                maxRecordBytes,
                settleMs,
                isOnce,
                folder == null,
                clock,
                history);
    }

    @Override
    public DataFiles withHistory(SourceHistory topic) {
        return new DataFiles(
                path, glob, isMirror, folder, format, charset, maxRecordBytes, settleMs, isOnce, isTable, clock, topic);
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
        return Optional.of(
                isTable
                        ? new TableOffsets(this, committed).review(new FileWatch(this).list())
                        : new EventReview(this, committed).review());
    }

    @Override
    public Map<String, String> accept(Map<String, String> committed) throws IOException {
        return isTable
                ? new TableOffsets(this, committed).accept(new FileWatch(this).list())
                : new EventReview(this, committed).accept();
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

    boolean isInFolder(Path file) {
        return folder != null && isBelow(file, folder);
    }

    private static boolean isBelow(Path file, Path directory) {
        return file.toAbsolutePath()
                .normalize()
                .startsWith(directory.toAbsolutePath().normalize());
    }

    /** Returns true if a service reads a file only when it has settled, and then takes it as complete. */
    boolean readsSettledFiles() {
        return folder != null || format instanceof WholeFiles;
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
