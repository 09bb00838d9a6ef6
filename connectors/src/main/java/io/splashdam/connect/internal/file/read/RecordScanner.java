package io.splashdam.connect.internal.file.read;

import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.format.RecordFormat.Parsed;
import io.splashdam.connect.internal.file.read.RecordReader.Result;
import io.splashdam.connect.internal.format.TextEncoding;
import io.splashdam.connect.internal.parse.CsvColumns;
import io.splashdam.connect.internal.parse.DamagedElements;
import io.splashdam.connect.internal.parse.JsonElements;
import io.splashdam.connect.internal.parse.PlainJson;
import io.splashdam.connect.internal.parse.PlainLines;
import io.splashdam.connect.internal.parse.PlainRows;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.pipeline.internal.lines.RunOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the records in the buffer of a {@link RecordReader}, and passes them on or rejects them. Owned by one thread. */
final class RecordScanner {
    private static final int SHOWN_BYTES = 64 << 10;

    /** A longer line is passed on alone, which limits the memory of a run. */
    private static final int MAX_RUN_LINE_BYTES = 4 << 10;

    private final TextFile file;
    private final RecordSettings settings;
    private final FileBuffer buffer;
    private final LineRecords records;
    private final UnmarkedUtf8 utf8;

    private RecordFormat format;
    private List<String> columns = List.of();
    private boolean mayHaveHole;
    private boolean isSettled;

    /** The position at which the next record begins. */
    private long position;

    private long line;
    private Fingerprint fingerprint;
    private long checksum;

    /** The lines before this position are passed on alone, because the output has not taken their run. */
    private long singleUntil;

    /** Is set from the beginning of a record that is too long until its end is found. */
    private @Nullable LongRecord tooLong;

    RecordScanner(
            TextFile file,
            RecordSettings settings,
            FileBuffer buffer,
            LineRecords records,
            long position,
            long line,
            Fingerprint known) {
        this.file = file;
        this.settings = settings;
        this.buffer = buffer;
        this.records = records;
        this.utf8 = new UnmarkedUtf8(file);
        this.format = settings.format();
        this.position = position;
        this.line = line;
        this.fingerprint = known;
        this.mayHaveHole = buffer.isInHole();
    }

    long position() {
        return position;
    }

    long line() {
        return line;
    }

    /** Returns the fingerprint of the last {@link #keepFingerprint}. */
    Fingerprint fingerprint() {
        return fingerprint;
    }

    long checksum() {
        return checksum;
    }

    void continueChecksum(ContentChecksum before) {
        buffer.continueChecksum(before);
        checksum = before.value();
    }

    void assumeSettled() {
        isSettled = true;
    }

    void setFormat(RecordFormat next, List<String> names) {
        format = next;
        columns = names;
    }

    /** Continues behind the first bytes of the file, unless the position has passed them. */
    void skipBeginning(byte[] beginning, int length, long nextLine) {
        if (position < length) {
            buffer.skipBeginning(beginning, length);
            position = length;
            line = nextLine;
            mayHaveHole = false;
            keepFingerprint();
        }
    }

    /** See {@link RecordReader#read}. */
    Result read(TextEncoding text, SourceOutput output, String sourcePartition, long maxBytes, boolean isComplete)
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

    /** Notes the fingerprint and the checksum at the position. Within a record that is too long, the buffer is ahead of that. */
    void keepFingerprint() {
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

    /** Passes on the plain lines that come next, until about {@code maxBytes} were read. Returns false if it has passed on none. */
    private boolean handRun(TextEncoding text, RunOutput output, String sourcePartition, long maxBytes) {
        boolean isUsual =
                tooLong == null && position >= singleUntil && text.charset() == null && !text.endsLinesWithCr();
        if (!isUsual || !records.canFormRuns() || !(plainLines() instanceof PlainLines rows) || !output.takesRuns()) {
            return false;
        }
        LineRun run = records.beginRun(line);
        int end = convert(rows, maxBytes, run);
        if (run.count() == 0 || records.isAmbiguous(run) || !output.offerAll(sourcePartition, run)) {
            singleUntil = position + end - buffer.at();
            return false;
        }
        take(end, run.count());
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

    private void hand(TextEncoding text, int end, SourceOutput output, String sourcePartition) throws IOException {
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
            if (utf8.ambiguityOf(text, record) instanceof String reason) {
                output.reject(sourcePartition, place(), record, reason);
                take(end, linesUntil(text, end));
                return;
            }
            try {
                Parsed parsed = format.parse(text.toUtf8(record), columns);
                if (parsed != null) {
                    output.offer(sourcePartition, records.recordOf(parsed, format, line), this::place);
                }
            } catch (BadFormat e) {
                if (beginsToSplitLines(text, end) || cutsDamagedElement(text, end, output, sourcePartition)) {
                    return;
                }
                int lineEnd = e.isUnterminated() ? text.end(FileHeader.LINES, bytes, at, end) : -1;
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
        int lineEnd = text.end(FileHeader.LINES, bytes, at, buffer.filled());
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
}
