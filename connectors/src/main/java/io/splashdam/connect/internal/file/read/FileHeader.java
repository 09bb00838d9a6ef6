package io.splashdam.connect.internal.file.read;

import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.internal.format.TextEncoding;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the titles and the header at the beginning of a file. It keeps no state. */
record FileHeader(TextFile file, RecordSettings settings, TextEncoding text) {
    static final RecordFormat LINES = new TextLines(false);

    /**
     * Describes the beginning of a file.
     *
     * @param format has the separator that the header shows
     * @param columns is empty if the complete file has nothing but titles
     * @param start the first bytes of the file
     * @param end the position of the first record
     * @param lines the number of lines before that position
     */
    // Instances are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Found(RecordFormat format, List<String> columns, boolean hasSemicolons, byte[] start, int end, int lines) {}

    /** Returns null if reading must wait for more bytes. */
    @Nullable
    Found read(boolean isComplete) throws IOException {
        RecordFormat format = settings.format();
        int max = settings.maxRecordBytes();
        byte[] start = new byte[file.isCompressed() ? max : (int) Math.min(max, file.storedBytes())];
        int length = file.read(ByteBuffer.wrap(start), 0);
        boolean hasEnd = isComplete && !file.isIncomplete();
        int from = text.markBytes();
        int lines = 0;
        boolean hasSemicolons = format instanceof CsvLines csv && csv.separator() == ';';
        List<String> columns = givenColumns();
        for (int titles = format.skippedLines(); titles > 0 || columns.isEmpty(); titles--) {
            if (titles == 0 && format instanceof CsvLines csv) {
                HeaderSearch.Found found = find(
                        new HeaderSearch(csv, text, start, from, length, length == max || hasEnd), start, from, lines);
                if (found == null) {
                    return null;
                }
                format = found.format();
                hasSemicolons = found.separator() == ';';
                lines += text.lines(start, from, found.at());
                from = found.at();
            }
            int end = text.end(titles > 0 ? LINES : format, start, from, length);
            if (end < 0 && length == max) {
                throw new BadHeader(file.location() + " line " + (lines + 1)
                        + ": there is no header within max.record.bytes=" + max);
            }
            if (from == length) {
                return isComplete ? new Found(format, List.of(), hasSemicolons, start, from, lines) : null;
            }
            if (end < 0 && !hasEnd) {
                return null;
            }
            int to = end < 0 ? length : end;
            if (titles <= 0) {
                columns = columns(format, Arrays.copyOfRange(start, from, text.contentEnd(start, from, to)), lines + 1);
            }
            lines += text.lines(start, from, to);
            from = to;
        }
        return new Found(format, columns, hasSemicolons, start, from, lines);
    }

    private HeaderSearch.@Nullable Found find(HeaderSearch search, byte[] start, int from, int lines) throws BadHeader {
        try {
            return search.find();
        } catch (BadFormat e) {
            throw badHeader(lines + text.lines(start, from, search.at()) + 1, String.valueOf(e.getMessage()));
        }
    }

    private List<String> givenColumns() throws BadHeader {
        try {
            return settings.format().givenColumns();
        } catch (BadFormat e) {
            throw new BadHeader("csv.names: " + e.getMessage());
        }
    }

    private List<String> columns(RecordFormat dialect, byte[] header, int headerLine) throws IOException {
        if (new UnmarkedUtf8(file).ambiguityOf(text, header) instanceof String reason) {
            throw badHeader(headerLine, reason);
        }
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
}
