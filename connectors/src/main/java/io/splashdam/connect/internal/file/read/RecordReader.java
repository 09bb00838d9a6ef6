package io.splashdam.connect.internal.file.read;

import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.format.RecordFormat.Parsed;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.internal.format.PathFields;
import io.splashdam.connect.internal.format.TextEncoding;
import io.splashdam.connect.internal.parse.AmbiguousNumbers;
import io.splashdam.connect.internal.parse.CsvColumns;
import io.splashdam.connect.internal.parse.DamagedElements;
import io.splashdam.connect.internal.parse.JsonElements;
import io.splashdam.connect.internal.parse.PlainJson;
import io.splashdam.connect.internal.parse.PlainLines;
import io.splashdam.connect.internal.parse.PlainRows;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.pipeline.internal.lines.RunOutput;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.zip.ZipException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Reads the records of one open file from a position on. Owned by one thread. */
public final class RecordReader implements AutoCloseable {
    private static final int SHOWN_BYTES = 64 << 10;
    private static final String REPLACE =
            "; replace it with a complete copy, whose earlier lines can arrive a second time";

    private static final RecordFormat LINES = new TextLines(false);
    private static final int RUN_LINES = 256;

    /** A longer line is passed on alone, which limits the memory of a run. */
    private static final int MAX_RUN_LINE_BYTES = 4 << 10;

    public enum Result {
        /** There is more to read now. */
        MORE,
        /** The end of the file was reached. */
        END,
        /** The file was truncated or overwritten. What follows the position does not belong to what was read. */
        CHANGED
    }

    private final TextFile file;
    private final String fileName;
    private final RecordSettings settings;
    private final FileBuffer buffer;

    /** Programs write semicolons where the comma is the decimal separator, but some English files have them too. */
    private boolean hasSemicolons;

    private RecordFormat format;
    private @Nullable TextEncoding encoding;
    private @Nullable Marks marks;
    private LineHeader.@Nullable MarkedLines markedLines;
    private PathFields pathFields = PathFields.NONE;
    private boolean hasColumns;
    private List<String> columns = List.of();
    private boolean mayHaveHole;
    private boolean isDamaged;
    private boolean hasPassedRow;
    private boolean isSettled;

    /** The position at which the next record begins. */
    private long position;

    private long line;
    private Fingerprint fingerprint;
    private long checksum;

    /** Null until the first run. */
    private @Nullable LineRun run;

    /** The lines before this position are passed on alone, because the output has not taken their run. */
    private long singleUntil;

    /** Is set from the beginning of a record that is too long until its end is found. */
    private @Nullable LongRecord tooLong;

    /**
     * Creates a reader that continues at a position.
     *
     * @param known the fingerprint of the content before {@code position}
     */
    public RecordReader(TextFile file, RecordSettings settings, long position, long line, Fingerprint known)
            throws IOException {
        this.file = file;
        this.fileName = file.location().name();
        this.settings = settings;
        this.format = settings.format();
        this.hasSemicolons = format instanceof CsvLines csv && csv.separator() == ';';
        this.buffer = new FileBuffer(file, position, known);
        this.position = position;
        this.line = line;
        this.fingerprint = known;
        this.hasColumns = !format.hasColumns();
        this.mayHaveHole = buffer.isInHole();
    }

    public TextFile file() {
        return file;
    }

    /** Returns the position after the last record that was passed on. */
    public long position() {
        return position;
    }

    /** Returns the next line, counted from 1. */
    public long line() {
        return line;
    }

    /** Returns the fingerprint of the content before {@link #position}. */
    public Fingerprint fingerprint() {
        return fingerprint;
    }

    /** Lets the reader continue the checksum of the content before its position. Must be called before the first read. */
    public void continueChecksum(ContentChecksum before) {
        buffer.continueChecksum(before);
        checksum = before.value();
    }

    /** Lets each record have a {@link LineHeader} with a mark. */
    public void markWith(Marks next) {
        markedLines = new LineHeader.MarkedLines(next.writer(), fileName);
        marks = next;
    }

    /** Lets each record have the fields that the path of the file gives. */
    public void add(PathFields fields) {
        pathFields = fields;
    }

    /**
     * Declares that this reader will get to the end of the last line. It can then reject a record as soon as that is too long,
     * because no later reader rejects it again.
     */
    public void assumeSettled() {
        isSettled = true;
    }

    /** Returns the checksum of the bytes before {@link #position}, as they were when they were read. */
    public long checksum() {
        return checksum;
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
                    result = read(text, output, sourcePartition, maxBytes, isComplete);
                } finally {
                    // An output can end the reading with an exception. The position then precedes its record.
                    keepFingerprint();
                }
            }
            return result == Result.END && isComplete && file.isIncomplete()
                    ? damaged(
                            output,
                            sourcePartition,
                            "ends within its compressed data, after line " + (line - 1) + REPLACE)
                    : result;
        } catch (Compression.UnreadableArchive e) {
            keepFingerprint();
            return damaged(output, sourcePartition, String.valueOf(e.getMessage()));
        } catch (ZipException e) {
            keepFingerprint();
            return damaged(
                    output, sourcePartition, "is damaged after line " + (line - 1) + ": " + e.getMessage() + REPLACE);
        }
    }

    private Result read(
            TextEncoding text, SourceOutput output, String sourcePartition, long maxBytes, boolean isComplete)
            throws IOException {
        long start = position;
        while (position - start < Math.max(1, maxBytes)) {
            if (tooLong != null && passTooLong(tooLong, text, output, sourcePartition, isComplete)) {
                continue;
            }
            if (output instanceof RunOutput runs
                    && handRun(text, runs, sourcePartition, maxBytes - (position - start))) {
                continue;
            }
            int end = tooLong == null ? text.end(format, buffer.bytes(), buffer.at(), buffer.filled()) : -1;
            if (end >= 0 && contentBytes(text, end) <= settings.maxRecordBytes()) {
                hand(text, end, output, sourcePartition);
                continue;
            }
            if (end >= 0
                    || (tooLong == null
                            && buffer.available() >= Math.max(settings.maxRecordBytes(), text.unitBytes()))) {
                cutTooLong(text, output, sourcePartition);
                continue;
            }
            int read = buffer.fill();
            if (read == FileBuffer.CHANGED) {
                return Result.CHANGED;
            }
            skipHole(text);
            if (read == 0) {
                // The last line of a truncated file may lack its end.
                if (isComplete && !file.isIncomplete() && (buffer.available() > 0 || tooLong != null)) {
                    hand(text, buffer.filled(), output, sourcePartition);
                    if (buffer.available() > 0) {
                        continue;
                    }
                }
                return Result.END;
            }
        }
        return Result.MORE;
    }

    private int contentBytes(TextEncoding text, int end) {
        return text.contentEnd(buffer.bytes(), buffer.at(), end) - buffer.at();
    }

    private Result damaged(SourceOutput output, String sourcePartition, String reason) {
        isDamaged = true;
        output.reject(sourcePartition, file.location().toString(), new byte[0], reason);
        return Result.END;
    }

    private void keepFingerprint() {
        if (tooLong == null) {
            fingerprint = buffer.fingerprint();
            checksum = buffer.checksum();
        }
    }

    /**
     * Skips the NUL bytes at the beginning of a file. A program that does not append continues at its old position after the file was
     * truncated, and leaves a hole.
     */
    private void skipHole(TextEncoding text) {
        int at = buffer.at();
        while (mayHaveHole && at < buffer.filled()) {
            mayHaveHole = buffer.bytes()[at] == 0 && text.unitBytes() == 1;
            at += mayHaveHole ? 1 : 0;
        }
        position += at - buffer.at();
        buffer.takeUntil(at);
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
        if (position < detected.markBytes()) {
            skipBeginning(head, detected.markBytes());
        }
        return detected;
    }

    private void skipBeginning(byte[] beginning, int length) {
        buffer.skipBeginning(beginning, length);
        position = length;
        mayHaveHole = false;
        keepFingerprint();
    }

    /** Reads the header from the beginning of the file, also when reading continues in the middle. */
    private boolean hasHeader(TextEncoding text, boolean isComplete) throws IOException {
        if (hasColumns) {
            return true;
        }
        int max = settings.maxRecordBytes();
        byte[] start = new byte[file.isCompressed() ? max : (int) Math.min(max, file.storedBytes())];
        int length = file.read(ByteBuffer.wrap(start), 0);
        int from = text.markBytes();
        int lines = 0;
        HeaderSearch.Found found = null;
        columns = givenColumns();
        for (int titles = format.skippedLines(); titles > 0 || columns.isEmpty(); titles--) {
            if (titles == 0 && format instanceof CsvLines csv) {
                boolean isWhole = length == max || (isComplete && !file.isIncomplete());
                var search = new HeaderSearch(csv, text, start, from, length, isWhole);
                try {
                    found = search.find();
                } catch (BadFormat e) {
                    throw badHeader(lines + text.lines(start, from, search.at()) + 1, String.valueOf(e.getMessage()));
                }
                if (found == null) {
                    return false;
                }
                lines += text.lines(start, from, found.at());
                from = found.at();
            }
            RecordFormat dialect = found == null ? format : found.format();
            int end = text.end(titles > 0 ? LINES : dialect, start, from, length);
            if (end < 0 && length == max) {
                throw new BadHeader(file.location() + " line " + (lines + 1)
                        + ": there is no header within max.record.bytes=" + max);
            }
            boolean isBlank = from == length;
            if (isBlank && isComplete && position < from) {
                skipBeginning(start, from);
            }
            if (isBlank || (end < 0 && (!isComplete || file.isIncomplete()))) {
                return false;
            }
            int to = end < 0 ? length : end;
            if (titles <= 0) {
                columns = columns(
                        dialect, text, Arrays.copyOfRange(start, from, text.contentEnd(start, from, to)), lines + 1);
            }
            lines += text.lines(start, from, to);
            from = to;
        }
        if (found != null) {
            format = found.format();
            hasSemicolons = found.separator() == ';';
        }
        hasColumns = true;
        if (position < from) {
            line = lines + 1L;
            skipBeginning(start, from);
        }
        return true;
    }

    /** Thrown if a file has no readable header, without which none of its records can be read. */
    public static final class BadHeader extends IOException {
        private static final long serialVersionUID = 1L;

        public BadHeader(String message) {
            super(message);
        }
    }

    /** Rejects each line from the position on, because the header cannot be read. */
    public void rejectLines(BadHeader cause) {
        format = new Unreadable("cannot be read because of " + cause.getMessage());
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

    private List<String> givenColumns() throws BadHeader {
        try {
            return format.givenColumns();
        } catch (BadFormat e) {
            throw new BadHeader("csv.names: " + e.getMessage());
        }
    }

    private List<String> columns(RecordFormat dialect, TextEncoding text, byte[] header, int headerLine)
            throws IOException {
        try {
            return dialect.columns(text.toUtf8(header));
        } catch (BadFormat e) {
            throw badHeader(
                    headerLine,
                    e.getMessage() + "; check csv.separator, or set csv.skip for title lines"
                            + PipelineRemedies.inJava("the separator of CsvLines, withSkippedLines"));
        }
    }

    private BadHeader badHeader(int headerLine, String reason) {
        return new BadHeader(file.location() + " line " + headerLine + ", the header: " + reason);
    }

    /** Passes on the plain lines that come next, until about {@code maxBytes} were read. Returns false if it has passed on none. */
    private boolean handRun(TextEncoding text, RunOutput output, String sourcePartition, long maxBytes) {
        boolean isUsual = hasPassedRow
                && tooLong == null
                && position >= singleUntil
                && text.charset() == null
                && !text.endsLinesWithCr();
        if (!isUsual
                || !pathFields.isEmpty()
                || !(plainLines() instanceof PlainLines rows)
                || !(marks != null && markedLines != null && marks.nextId() instanceof LongSupplier ids)
                || !output.takesRuns()) {
            return false;
        }
        LineRun lines = run == null ? new LineRun(RUN_LINES) : run;
        run = lines;
        lines.begin(markedLines, ids.getAsLong(), line);
        int end = convert(rows, maxBytes, lines);
        boolean isAmbiguous = hasSemicolons && AmbiguousNumbers.mayOccurIn(lines.bytes(), 0, lines.size());
        if (lines.count() == 0 || isAmbiguous || !output.offerAll(sourcePartition, lines)) {
            singleUntil = position + end - buffer.at();
            return false;
        }
        take(end, lines.count());
        return true;
    }

    private @Nullable PlainLines plainLines() {
        if (format instanceof CsvLines csv && columns instanceof CsvColumns names) {
            return names.plainRows() instanceof PlainRows rows ? rows.lines(csv.separator()) : null;
        }
        return format instanceof JsonLines json ? new PlainJson(json.key()) : null;
    }

    /** Fills a run from the buffer, and returns the index after its last line. */
    private int convert(PlainLines rows, long maxBytes, LineRun into) {
        int maxLineBytes = Math.min(MAX_RUN_LINE_BYTES, settings.maxRecordBytes());
        int at = buffer.at();
        while (!into.isFull() && at - buffer.at() < maxBytes) {
            int next = rows.addLine(buffer.bytes(), at, at + Math.min(maxLineBytes, buffer.filled() - at), into);
            if (next == PlainLines.NOT_PLAIN) {
                break;
            }
            at = next;
        }
        return at;
    }

    private void hand(TextEncoding text, int end, SourceOutput output, String sourcePartition) {
        byte[] bytes = buffer.bytes();
        int at = buffer.at();
        if (tooLong instanceof LongRecord last) {
            endTooLong(last, end, last.lineEnds() + 1, output, sourcePartition);
            return;
        } else if (line > 1 && contentBytes(text, end) == 0 && text.contentEnd(bytes, 0, at) == at) {
            // This ends a line that was read when the file had no final line end.
            take(end, 0);
            return;
        } else {
            byte[] record = Arrays.copyOfRange(bytes, at, text.contentEnd(bytes, at, end));
            try {
                Parsed parsed = format.parse(text.toUtf8(record), columns);
                if (parsed != null) {
                    output.offer(sourcePartition, recordOf(pathFields.addTo(parsed)), this::place);
                }
            } catch (BadFormat e) {
                if (beginsToSplitLines(text, end) || cutsDamagedElement(text, end, output, sourcePartition)) {
                    return;
                }
                int lineEnd = e.isUnterminated() ? text.end(LINES, bytes, at, end) : -1;
                if (lineEnd >= 0 && lineEnd < end) {
                    hand(text, lineEnd, output, sourcePartition);
                    return;
                }
                boolean endsFile = at + record.length == buffer.filled();
                output.reject(sourcePartition, place(), record, Reasons.of(e, text, record, endsFile));
            }
        }

        take(end, linesUntil(text, end));
    }

    /** Counts the lines of the next record. The last line of the file counts also if it has no line end yet. */
    private int linesUntil(TextEncoding text, int end) {
        byte[] bytes = buffer.bytes();
        int at = buffer.at();
        boolean isElement = format instanceof JsonLines
                ? !JsonElements.isPlainLine(bytes, at, end)
                : format instanceof JoinedObjects;
        if (!format.hasColumns() && !isElement) {
            return 1;
        }
        int contentEnd = text.contentEnd(bytes, at, end);
        return text.lines(bytes, at, contentEnd) + (contentEnd < end || end == buffer.filled() ? 1 : 0);
    }

    /** Plain text has no columns that could fail to fit, so it only pays for the header if it needs a mark. */
    private SourceRecord recordOf(Parsed parsed) {
        if (format instanceof TextLines && marks == null) {
            return SourceRecord.of(parsed.key(), parsed.value());
        }
        boolean isFirstRow = format.hasColumns() && !hasPassedRow;
        hasPassedRow = true;
        Header header = lineHeader(isFirstRow);
        if (hasSemicolons && AmbiguousNumbers.mayOccurIn(parsed.value())) {
            header = LineHeader.withAmbiguousNumber(header);
        }
        return new SourceRecord(-1, -1, parsed.key(), parsed.value(), List.of(header));
    }

    private Header lineHeader(boolean isFirstRow) {
        if (marks != null && marks.nextId() instanceof LongSupplier ids && markedLines != null && !isFirstRow) {
            return markedLines.of(ids.getAsLong(), line);
        }
        String name = marks == null ? fileName : LineHeader.marked(marks.next(), fileName);
        return isFirstRow ? LineHeader.ofFirstRow(name, line) : LineHeader.of(name, line);
    }

    private void take(int end, int lines) {
        buffer.takeUntil(end);
        position = buffer.offset();
        line += lines;
    }

    private String place() {
        return file.location() + " line " + line;
    }

    /** Changes to the slower search for ends, and returns true, if a line of JSON has a second object before an index. */
    private boolean beginsToSplitLines(TextEncoding text, int to) {
        if (!(format instanceof JsonLines json)) {
            return false;
        }
        var joined = new JoinedObjects(json);
        int first = text.end(joined, buffer.bytes(), buffer.at(), to);
        boolean isJoined = first != text.end(json, buffer.bytes(), buffer.at(), to);
        format = isJoined ? joined : json;
        return isJoined;
    }

    /** Passes on only the first object of a line, and returns true, if it is not closed and further ones follow before an index. */
    private boolean cutsDamagedElement(TextEncoding text, int to, SourceOutput output, String sourcePartition) {
        int units = settings.format() instanceof JsonLines
                ? DamagedElements.endOfFirst(text.asAscii(buffer.bytes(), buffer.at(), to))
                : DamagedElements.NONE;
        if (units != DamagedElements.NONE) {
            int end = buffer.at() + units * text.unitBytes();
            output.reject(
                    sourcePartition, place(), Arrays.copyOfRange(buffer.bytes(), buffer.at(), end), Reasons.NOT_CLOSED);
            take(end, 0);
        }
        return units != DamagedElements.NONE;
    }

    /** Begins to skip a record that is too long. If it may have taken other lines, as after an unclosed quote, only the first is rejected. */
    private void cutTooLong(TextEncoding text, SourceOutput output, String sourcePartition) {
        if (beginsToSplitLines(text, buffer.filled())
                || cutsDamagedElement(text, buffer.filled(), output, sourcePartition)) {
            return;
        }
        byte[] bytes = buffer.bytes();
        int at = buffer.at();
        int max = settings.maxRecordBytes();
        var record = new LongRecord(
                Arrays.copyOfRange(bytes, at, at + Math.min(max, SHOWN_BYTES)),
                settings.format() instanceof JsonLines ? text.asAscii(bytes, at, at + max) : null,
                max);
        int lineEnd = text.end(LINES, bytes, at, buffer.filled());
        if (lineEnd < 0 || contentBytes(text, lineEnd) > max || record.mayHaveLines()) {
            keepFingerprint();
            tooLong = record;
            return;
        }
        byte[] content = Arrays.copyOfRange(bytes, at, text.contentEnd(bytes, at, lineEnd));
        output.reject(
                sourcePartition,
                place(),
                content,
                "begins a record of more than max.record.bytes=" + max + "; is a quote not closed?");
        take(lineEnd, 1);
    }

    /** Skips what the buffer has of a record that is too long. Returns true if that record has ended. */
    private boolean passTooLong(
            LongRecord record, TextEncoding text, SourceOutput output, String sourcePartition, boolean isComplete) {
        if (isComplete || isSettled) {
            reject(record, output, sourcePartition);
        }
        // An incomplete character stays in the buffer.
        byte[] units = text.asAscii(buffer.bytes(), buffer.at(), buffer.filled());
        int end = record.endIn(units);
        if (end < 0) {
            buffer.takeUntil(buffer.at() + units.length * text.unitBytes());
        } else {
            endTooLong(record, buffer.at() + end * text.unitBytes(), record.lineEnds(), output, sourcePartition);
        }
        return end >= 0;
    }

    private void endTooLong(LongRecord record, int end, int lines, SourceOutput output, String sourcePartition) {
        reject(record, output, sourcePartition);
        tooLong = null;
        take(end, lines);
    }

    private void reject(LongRecord record, SourceOutput output, String sourcePartition) {
        record.rejectOnce((beginning, reason) -> output.reject(sourcePartition, place(), beginning, reason));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
