package io.splashdam.connect.internal.file.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.internal.file.data.DataFileReader.Result;
import io.splashdam.connect.internal.file.read.Marks;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.reread.DryReading;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Compares the unread rest of an overwritten file of a feed with its earlier readings. Passes nothing on. Owned by one thread. */
final class Export {
    private static final int BYTES_PER_READ = 1 << 20;
    private static final int MAX_SHOWN_LINES = 3;
    private static final int MAX_SHOWN_CHARS = 120;

    private final DataFileOptions files;
    private final DataFile file;
    private final FilePosition from;
    private final Reading reading;
    private final KnownRecords known;
    private final ExportDifference difference;
    private final FilePosition end;

    /** The value of the last record of the file. */
    private byte @Nullable [] sample;

    /** @throws RetriableFailure if the file is rewritten meanwhile */
    Export(DataFileOptions files, DataFile file, FilePosition from, Reading reading, KnownRecords known)
            throws IOException {
        this.files = files;
        this.file = file;
        this.from = from;
        this.reading = reading;
        this.known = known;
        this.difference = new ExportDifference(known, reading);
        this.end = read(files, file, from, record -> {
            difference.add(record);
            sample = record.value();
        });
        difference.decide(hasOtherColumns(), receiver -> read(files, file, FilePosition.unread(file), receiver));
    }

    private boolean hasOtherColumns() {
        boolean hasColumns = files.format() instanceof CsvLines || files.format() instanceof ParquetRows;
        byte[] before = known.sample();
        return hasColumns
                && before != null
                && sample != null
                && !columnsOf(before).equals(columnsOf(sample));
    }

    private static List<String> columnsOf(byte[] row) {
        List<String> names = new ArrayList<>();
        try {
            JsonRow.forEachField(row, (name, value) -> names.add(name));
            return names;
        } catch (BadRowException e) {
            // The record was read with a format that has no columns.
            return List.of();
        }
    }

    /** Passes the records from a position on to a receiver, ignores bad lines, and returns the position at the end. */
    static FilePosition read(DataFileOptions files, DataFile file, FilePosition from, Consumer<SourceRecord> receiver)
            throws IOException {
        try (DataFileReader reader = DataFileReader.open(files, file, from, files.readsLastLine(file), Marks.NONE)) {
            Result result = Result.MORE;
            while (reader != null && result == Result.MORE) {
                result = reader.read(new DryReading(receiver), BYTES_PER_READ);
            }
            if (reader == null || result == Result.CHANGED) {
                throw new RetriableFailure(file.name() + " is being rewritten; try again when it is complete", null);
            }
            return reader.position().withRecords();
        }
    }

    ExportDifference difference() {
        return difference;
    }

    /** Returns the position after the last record that has been compared. */
    FilePosition end() {
        return end;
    }

    /**
     * Returns true if the file is an export that was read before those with which it has been compared. It then has no new
     * records. A file that only takes corrections back is an edit instead.
     */
    boolean isEarlier(EventOffsets offsets) {
        return difference.hasNewRecords()
                && !difference.hasOnlyCorrections()
                && offsets.hasExport(file.name(), end.content());
    }

    /** Returns true if the file still begins with all that has been compared. */
    boolean isStillThere() throws IOException {
        try (DataFileReader reader = DataFileReader.open(files, file, end, false, Marks.NONE)) {
            return reader != null;
        }
    }

    /** Describes an edit with some of its lines. Reads the file and the topic again, because only hashes have been kept. */
    String describeEdit(WriterId writer) throws IOException {
        long missing = difference.missingCount();
        if (missing > 0) {
            return file.name() + " was overwritten, and cannot be compared, because the topic no longer has " + missing
                    + " of the records that the file held";
        }
        return file.name() + (hasOtherColumns() ? " has other columns" : " was edited") + " (gone: " + goneLines(writer)
                + "; new: " + newLines() + ")";
    }

    private String goneLines(WriterId writer) {
        RecordIds ids = new RecordIds(difference.shownGone(MAX_SHOWN_LINES));
        SortedMap<Long, String> lines = new TreeMap<>();
        for (long fromMs : List.of(ids.sinceMs(), 0L)) {
            if (lines.size() < ids.size()) {
                files.context().history().read(fromMs, record -> {
                    long id = KnownRecords.idOf(record, writer);
                    if (ids.indexOf(id) >= 0) {
                        lines.put(id, describe(record));
                    }
                    return lines.size() < ids.size();
                });
            }
        }
        return String.join(", ", lines.values());
    }

    private String newLines() throws IOException {
        List<Integer> places = difference.shownNew(MAX_SHOWN_LINES);
        List<String> lines = new ArrayList<>();
        ExportDifference again = new ExportDifference(known, reading);
        read(files, file, from, record -> {
            if (places.contains(again.add(record))) {
                lines.add(describe(record));
            }
        });
        return String.join(", ", lines);
    }

    private static String describe(SourceRecord record) {
        String text = new String(Objects.requireNonNull(record.value()), UTF_8).replaceAll("\\p{Cntrl}", " ");
        String place = String.valueOf(LineHeader.describe(LineHeader.find(record.headers())));
        // The file is named once, before all lines.
        return place.replaceFirst(".* (line|row) ", "$1 ") + " "
                + (text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "…" : text);
    }
}
