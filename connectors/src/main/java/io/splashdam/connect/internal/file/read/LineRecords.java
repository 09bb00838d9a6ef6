package io.splashdam.connect.internal.file.read;

import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.format.RecordFormat.Parsed;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.internal.format.PathFields;
import io.splashdam.connect.internal.parse.AmbiguousNumbers;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Creates the records for the lines of one file, with the headers that say where they come from. Owned by one thread. */
final class LineRecords {
    private static final int RUN_LINES = 256;

    private final String fileName;

    /** Programs write semicolons where the comma is the decimal separator, but some English files have them too. */
    private boolean hasSemicolons;

    private @Nullable Marks marks;
    private LineHeader.@Nullable MarkedLines markedLines;
    private PathFields pathFields = PathFields.NONE;
    private boolean hasPassedRow;

    /** Null until the first run. */
    private @Nullable LineRun run;

    LineRecords(String fileName) {
        this.fileName = fileName;
    }

    void setSemicolons(boolean areSeparators) {
        hasSemicolons = areSeparators;
    }

    void markWith(Marks next) {
        markedLines = new LineHeader.MarkedLines(next.writer(), fileName);
        marks = next;
    }

    void add(PathFields fields) {
        pathFields = fields;
    }

    /** Plain text has no columns that could fail to fit, so it only pays for the header if it needs a mark. */
    SourceRecord recordOf(Parsed content, RecordFormat format, long line) throws BadFormat {
        Parsed parsed = pathFields.addTo(content);
        if (format instanceof TextLines && marks == null) {
            return SourceRecord.of(parsed.key(), parsed.value());
        }
        boolean isFirstRow = format.hasColumns() && !hasPassedRow;
        hasPassedRow = true;
        Header header = lineHeader(isFirstRow, line);
        if (hasSemicolons && AmbiguousNumbers.mayOccurIn(parsed.value())) {
            header = LineHeader.withAmbiguousNumber(header);
        }
        return new SourceRecord(-1, -1, parsed.key(), parsed.value(), List.of(header));
    }

    private Header lineHeader(boolean isFirstRow, long line) {
        if (marks != null && marks.nextId() instanceof LongSupplier ids && markedLines != null && !isFirstRow) {
            return markedLines.of(ids.getAsLong(), line);
        }
        String name = marks == null ? fileName : LineHeader.marked(marks.next(), fileName);
        return isFirstRow ? LineHeader.ofFirstRow(name, line) : LineHeader.of(name, line);
    }

    /** Returns true if the next records differ from their lines only in a header with consecutive numbers. */
    boolean canFormRuns() {
        return hasPassedRow && pathFields.isEmpty() && marks != null && marks.nextId() != null;
    }

    /** Returns an empty run that begins at a line. It is valid until the next call. Requires {@link #canFormRuns}. */
    LineRun beginRun(long line) {
        LongSupplier ids = Objects.requireNonNull(Objects.requireNonNull(marks).nextId());
        run = run == null ? new LineRun(RUN_LINES) : run;
        run.begin(Objects.requireNonNull(markedLines), ids.getAsLong(), line);
        return run;
    }

    /** Returns true if a line of a run may need the header of an ambiguous number. */
    boolean isAmbiguous(LineRun lines) {
        return hasSemicolons && AmbiguousNumbers.mayOccurIn(lines.bytes(), 0, lines.size());
    }
}
