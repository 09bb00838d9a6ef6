package io.splashdam.connect.internal.file.sink;

import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.file.sink.FileSinkOptions.Format;
import io.splashdam.connect.internal.format.ColumnReader;
import io.splashdam.connect.internal.format.Columns;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.row.PlainObject;
import io.splashdam.pipeline.internal.row.TextBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Checks records, and turns them into the bytes of an open file of a sink. Owned by the thread of the sink. */
final class RecordEncoder {
    private static final List<String> FOLDER_COLUMNS = List.of("record_month", "record_date", "record_hour");
    private static final JsonLines JSON = new JsonLines(null);

    private final FileSinkOptions sink;
    private final PlainObject plain = new PlainObject();
    private ColumnReader reader = new ColumnReader(Columns.NONE);

    /** The folder of the last record. All times of one second have the same folder. */
    private byte[] folder = {};

    private long folderSecond = Long.MIN_VALUE;

    RecordEncoder(FileSinkOptions sink) {
        this.sink = sink;
    }

    /** Returns true if the open files need a {@link Conversion}. */
    boolean isConverted() {
        return sink.format().hasColumns() || sink.folders() != null;
    }

    /**
     * Appends a record, and returns the columns after it. Makes all checks, because a record that failed in the conversion
     * would stop the sink for ever.
     */
    Columns encode(SinkRecord record, Columns before, TextBuffer content) throws BadFormat {
        byte[] value = record.value();
        if (value == null) {
            throw new BadFormat(
                    "has no value, which a file cannot represent; to skip deletions, set behavior.on.null.values=ignore"
                            + PipelineRemedies.inJava("FileSink.skippingNullValues"));
        }
        if (sink.folders() != null && record.timestampMs() == -1) {
            throw new BadFormat("has no timestamp, which its folder requires");
        }
        Columns after = before;
        if (sink.format().hasColumns()) {
            after = columnsWith(before, record, value);
        } else {
            value = line(value);
        }
        if (isConverted()) {
            Conversion.frame(folderOf(record), value, content);
        } else {
            content.write(value);
            content.write('\n');
        }
        return after;
    }

    private byte[] folderOf(SinkRecord record) {
        long second = Math.floorDiv(record.timestampMs(), 1000);
        if (second != folderSecond) {
            folder = sink.folderOf(record.timestampMs()).getBytes(StandardCharsets.UTF_8);
            folderSecond = second;
        }
        return folder;
    }

    private Columns columnsWith(Columns columns, SinkRecord record, byte[] value) throws BadFormat {
        if (!reader.columns().equals(columns)) {
            reader = new ColumnReader(columns);
        }
        Columns next = reader.accept(value, record.fieldTypes());
        for (String name : FOLDER_COLUMNS) {
            if (sink.folders() != null
                    && next.has(name)
                    && sink.folderOf(record.timestampMs()).contains(name)) {
                throw new BadFormat(
                        "has the field " + name + ", which readers would replace by its folder; rename the field");
            }
        }
        return next;
    }

    private byte[] line(byte[] value) throws BadFormat {
        boolean isJson = sink.format() == Format.JSON;
        if (isJson && plain.read(value)) {
            return value;
        }
        if (isJson && JSON.parse(value, List.of()) == null) {
            throw new BadFormat("is blank, but a JSON object is expected");
        }
        byte[] line = isJson ? value.clone() : value;
        for (int i = 0; i < line.length; i++) {
            if (isJson && (line[i] == '\n' || line[i] == '\r')) {
                // Valid JSON has line ends only as white space.
                line[i] = ' ';
            } else if (line[i] == '\n') {
                throw new BadFormat("has a line feed at byte " + (i + 1) + ", which a file of lines cannot hold");
            }
        }
        return line;
    }
}
