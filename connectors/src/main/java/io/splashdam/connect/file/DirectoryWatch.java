package io.splashdam.connect.file;

import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.pipeline.Source;
import io.splashdam.pipeline.SourceConnector;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads each new file of a directory, in the order of their names, and moves or deletes it after the commit:
 * {@code DirectoryWatch.of(Path.of("inbox"))}. Hidden files and those with the usual names of unfinished uploads ({@code *.tmp},
 * {@code *.part}, …) are ignored. A file is read when it has stopped changing; it is safer to write it elsewhere on the same disk and to
 * rename it into the directory.
 *
 * @param format the format that splits a file into records, or null if each file is one record with its name as the key
 * @param charset the charset of files without a byte order mark; if it is null, UTF-8 is assumed and text is not validated
 * @param done the directory for files that were read, or null if they are deleted
 * @param bad the directory for files that are larger than {@code maxFileBytes} or damaged
 * @param settleMs how long the inode, size and modification time of a file must be unchanged before it is read
 * @param maxFileBytes the limit for a file that is one record; the topic's {@code max.message.bytes} must allow it
 * @param maxRecordBytes the limit for a record of a file that is split by {@code format}
 */
public record DirectoryWatch(
        Path directory,
        @Nullable FileFormat format,
        @Nullable Charset charset,
        @Nullable Path done,
        Path bad,
        boolean isOnce,
        long settleMs,
        int maxFileBytes,
        int maxRecordBytes,
        InstantSource clock)
        implements SourceConnector {
    private static final InstantSource CLOCK = new SteadyClock();

    public DirectoryWatch {
        RecordSettings.checkMaxRecordBytes(maxRecordBytes);
        if (settleMs < 0) {
            throw new IllegalArgumentException("settle.ms=" + settleMs + ": expected at least 0");
        }
        if (maxFileBytes < 1) {
            throw new IllegalArgumentException("max.file.bytes=" + maxFileBytes + ": expected at least 1");
        }
    }

    /** Reads whole files of at most 1,000,000 bytes, and moves them to the subdirectory {@code done} or {@code bad}. */
    public static DirectoryWatch of(Path directory) {
        return new DirectoryWatch(
                directory,
                null,
                null,
                directory.resolve("done"),
                directory.resolve("bad"),
                false,
                1000,
                1_000_000,
                RecordSettings.DEFAULT_MAX_RECORD_BYTES,
                CLOCK);
    }

    /** Returns a copy that splits each file into records of this format. */
    public DirectoryWatch as(FileFormat form) {
        return new DirectoryWatch(
                directory, form, charset, done, bad, isOnce, settleMs, maxFileBytes, maxRecordBytes, clock);
    }

    public DirectoryWatch withCharset(@Nullable Charset encoding) {
        return new DirectoryWatch(
                directory, format, encoding, done, bad, isOnce, settleMs, maxFileBytes, maxRecordBytes, clock);
    }

    public DirectoryWatch deleting() {
        return new DirectoryWatch(
                directory, format, charset, null, bad, isOnce, settleMs, maxFileBytes, maxRecordBytes, clock);
    }

    /** Returns a copy that ends when all existing files have been read. */
    @Override
    public DirectoryWatch once() {
        return new DirectoryWatch(
                directory, format, charset, done, bad, true, settleMs, maxFileBytes, maxRecordBytes, clock);
    }

    public DirectoryWatch withSettleMs(long ms) {
        return new DirectoryWatch(
                directory, format, charset, done, bad, isOnce, ms, maxFileBytes, maxRecordBytes, clock);
    }

    public DirectoryWatch withMaxFileBytes(int bytes) {
        return new DirectoryWatch(
                directory, format, charset, done, bad, isOnce, settleMs, bytes, maxRecordBytes, clock);
    }

    /** Returns a copy that rejects records of more than this many bytes, if a format splits the files. */
    public DirectoryWatch withMaxRecordBytes(int bytes) {
        return new DirectoryWatch(directory, format, charset, done, bad, isOnce, settleMs, maxFileBytes, bytes, clock);
    }

    /** Measures {@code settleMs} with another clock. */
    public DirectoryWatch withClock(InstantSource source) {
        return new DirectoryWatch(
                directory, format, charset, done, bad, isOnce, settleMs, maxFileBytes, maxRecordBytes, source);
    }

    RecordSettings records() {
        if (!(format instanceof RecordFormat records)) {
            throw new IllegalStateException("Expected a format of text, but it is " + format);
        }
        return new RecordSettings(records, charset, maxRecordBytes);
    }

    @Override
    public Source open(Map<String, String> committed) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException("there is no directory " + directory + "; create it, or name another one");
        }
        if (format instanceof ParquetRows) {
            // A missing module is reported before the first file arrives.
            ParquetFile.factory();
        }
        return new DirectorySource(this, committed);
    }

    @Override
    public boolean hasTextKeys() {
        return true;
    }

    @Override
    public String fingerprint() {
        return "directory " + directory.normalize() + ", " + RecordSettings.describe(format, charset);
    }

    @Override
    public String system() {
        return "directory " + directory;
    }

    @Override
    public String position(String sourcePartition, String offset) {
        try {
            return sourcePartition
                    + (format instanceof ParquetRows ? ", row " : ", line ")
                    + InboxPosition.parse(offset).line();
        } catch (IOException e) {
            // Another source has written the offset.
            return "";
        }
    }
}
