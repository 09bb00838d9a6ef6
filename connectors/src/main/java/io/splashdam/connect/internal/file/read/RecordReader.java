package io.splashdam.connect.internal.file.read;

import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.format.RecordFormat.Parsed;
import io.splashdam.connect.internal.format.PathFields;
import io.splashdam.connect.internal.format.TextEncoding;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of one open file from a position on. It finds the encoding and the {@link FileHeader}, and reports damage. Its
 * {@link RecordScanner} finds the records. Owned by one thread.
 */
public final class RecordReader implements AutoCloseable {

    private static final String REPLACE =
            "; replace it with a complete copy, whose earlier lines can arrive a second time";

    public enum Result {
        /** There is more to read now. */
        MORE,
        /** The end of the file was reached. */
        END,
        /** The file was truncated or overwritten. What follows the position does not belong to what was read. */
        CHANGED
    }

    private final TextFile file;
    private final RecordSettings settings;
    private final FileBuffer buffer;
    private final LineRecords records;
    private final RecordScanner scanner;

    private @Nullable TextEncoding encoding;
    private boolean hasColumns;

    private boolean isDamaged;

    /**
     * Creates a reader that continues at a position.
     *
     * @param known the fingerprint of the content before {@code position}
     */
    public RecordReader(TextFile file, RecordSettings settings, long position, long line, Fingerprint known)
            throws IOException {
        this.file = file;
        this.records = new LineRecords(file.location().name());
        this.settings = settings;

        this.buffer = new FileBuffer(file, position, known);
        this.scanner = new RecordScanner(file, settings, buffer, records, position, line, known);
        this.hasColumns = !settings.format().hasColumns();
    }

    public TextFile file() {
        return file;
    }

    /** Returns the position after the last record that was passed on. */
    public long position() {
        return scanner.position();
    }

    /** Returns the next line, counted from 1. */
    public long line() {
        return scanner.line();
    }

    /** Returns the fingerprint of the content before {@link #position}. */
    public Fingerprint fingerprint() {
        return scanner.fingerprint();
    }

    /** Lets the reader continue the checksum of the content before its position. Must be called before the first read. */
    public void continueChecksum(ContentChecksum before) {
        scanner.continueChecksum(before);
    }

    /** Lets each record have a {@link LineHeader} with a mark. */
    public void markWith(Marks next) {
        records.markWith(next);
    }

    /** Lets each record have the fields that the path of the file gives. */
    public void add(PathFields fields) {
        records.add(fields);
    }

    /**
     * Declares that this reader will get to the end of the last line. It can then reject a record as soon as that is too long,
     * because no later reader rejects it again.
     */
    public void assumeSettled() {
        scanner.assumeSettled();
    }

    /** Returns the checksum of the bytes before {@link #position}, as they were when they were read. */
    public long checksum() {
        return scanner.checksum();
    }

    /** Returns the checksum that {@link #continueChecksum} has begun. Within a record that is too long, it is ahead of the position. */
    public ContentChecksum runningChecksum() {
        return buffer.runningChecksum();
    }

    /** Returns true if a part of the file could not be read. It has been rejected. */
    public boolean isDamaged() {
        return isDamaged;
    }

    /**
     * Passes records to {@code output} until about {@code maxBytes} were read or the file ends.
     *
     * @param isComplete whether the file has stopped growing, so that a last line without a line end is a record
     */
    public Result read(SourceOutput output, String sourcePartition, long maxBytes, boolean isComplete)
            throws IOException {
        if (isDamaged) {
            return Result.END;
        }
        try {
            if (buffer.isChanged()) {
                return Result.CHANGED;
            }
            TextEncoding text = encoding(isComplete);
            Result result;
            if (text == null || !hasHeader(text, isComplete)) {
                result = buffer.isChanged() ? Result.CHANGED : Result.END;
            } else {
                try {
                    result = scanner.read(text, output, sourcePartition, maxBytes, isComplete);
                } finally {
                    // An output can end the reading with an exception. The position then precedes its record.
                    scanner.keepFingerprint();
                }
            }
            return result == Result.END && isComplete && file.isIncomplete()
                    ? damaged(
                            output,
                            sourcePartition,
                            "ends within its compressed data, after line " + (line() - 1) + REPLACE)
                    : result;
        } catch (Compression.UnreadableArchive e) {
            scanner.keepFingerprint();
            return damaged(output, sourcePartition, String.valueOf(e.getMessage()));
        } catch (ZipException e) {
            scanner.keepFingerprint();
            return damaged(
                    output, sourcePartition, "is damaged after line " + (line() - 1) + ": " + e.getMessage() + REPLACE);
        }
    }

    private Result damaged(SourceOutput output, String sourcePartition, String reason) {
        isDamaged = true;
        output.reject(sourcePartition, file.location().toString(), new byte[0], reason);
        return Result.END;
    }

    /**
     * Detects the encoding from the beginning of the file, and repeats this until the file is long enough. Returns null if
     * reading must wait for more bytes.
     */
    private @Nullable TextEncoding encoding(boolean isComplete) throws IOException {
        TextEncoding known = encoding;
        if (known != null) {
            return known;
        }
        if (!isComplete && file.storedBytes() == 0) {
            return null;
        }
        byte[] head = new byte[TextEncoding.HEAD_BYTES];
        int length = file.read(ByteBuffer.wrap(head), 0);
        if (!isComplete && TextEncoding.isPartOfMark(head, length)) {
            return null;
        }
        TextEncoding detected = TextEncoding.detect(head, length, isComplete, settings.charset());
        if (isComplete || length == head.length || RecordFormat.lineEnd(head, 0, length) >= 0) {
            encoding = detected;
        }
        scanner.skipBeginning(head, detected.markBytes(), line());
        return detected;
    }

    /** Reads the header from the beginning of the file, also when reading continues in the middle. */
    private boolean hasHeader(TextEncoding text, boolean isComplete) throws IOException {
        if (hasColumns) {
            return true;
        }
        FileHeader.Found header = new FileHeader(file, settings, text).read(isComplete);
        if (header == null) {
            return false;
        }
        hasColumns = !header.columns().isEmpty();
        if (hasColumns) {
            scanner.setFormat(header.format(), header.columns());
            records.setSemicolons(header.hasSemicolons());
        }
        scanner.skipBeginning(header.start(), header.end(), hasColumns ? header.lines() + 1L : line());
        return hasColumns;
    }

    /** Rejects each line from the position on, because the header cannot be read. */
    public void rejectLines(BadHeader cause) {
        scanner.setFormat(new Unreadable("cannot be read because of " + cause.getMessage()), List.of());
        hasColumns = true;
    }

    private record Unreadable(String reason) implements RecordFormat {
        @Override
        public int end(byte[] bytes, int from, int to) {
            return RecordFormat.lineEnd(bytes, from, to);
        }

        @Override
        public @Nullable Parsed parse(byte[] record, List<String> columns) throws BadFormat {
            if (record.length > 0) {
                throw new BadFormat(reason);
            }
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
