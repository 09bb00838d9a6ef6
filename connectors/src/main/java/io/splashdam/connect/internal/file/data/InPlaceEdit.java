package io.splashdam.connect.internal.file.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.file.data.DataFileReader.Result;
import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.connect.internal.file.read.Marks;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.remedy.EditText;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reread.DryReading;
import io.splashdam.pipeline.internal.task.AdoptedRecords.Line;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Describes an overwritten file without ids in which most lines are unchanged, and none has moved. The source stops at any overwritten
 * file without ids. For this kind, it can offer the two answers to a correction, with the number of a line in the place of its id.
 * Immutable.
 *
 * @param read the position before the edit
 * @param first describes the first changed line
 */
record InPlaceEdit(DataFileOptions files, DataFile file, FilePosition read, long changedCount, String first) {

    /** Compares a file with the records that it has delivered. Returns null if it has been changed in another way. */
    static @Nullable InPlaceEdit find(DataFileOptions files, DataFile file, EventOffsets offsets) throws IOException {
        Reading reading = offsets.readingOf(file.name());
        FilePosition read = Objects.requireNonNull(offsets.of(file.name()));
        RecordIds held = new RecordIds(reading == null ? List.of() : reading.held());
        try (Comparison lines = new Comparison(read.line())) {
            files.context().history().read(0, record -> {
                if (held.indexOf(offsets.markOf(record)) >= 0) {
                    lines.addStored(record);
                }
                return true;
            });
            DataFileReader.readAll(files, file, FilePosition.unread(file), lines::addPresent);
            return lines.hasMovedLine || 2 * lines.unchanged <= lines.stored
                    ? null
                    : new InPlaceEdit(files, file, read, lines.stored - lines.unchanged, lines.first);
        }
    }

    private static final class Comparison implements AutoCloseable {
        /** Has each stored line twice: with its number, and with 0. */
        private final DigestTable lines = new DigestTable(0);

        private final long firstUnread;
        private long stored;
        private long unchanged;
        private boolean hasMovedLine;
        private String first = "";

        Comparison(long firstUnread) {
            this.firstUnread = firstUnread;
        }

        void addStored(SourceRecord record) {
            long hash = ContentChecksum.hash(record.value());
            lines.add(Digest.of(hash, numberOf(record)));
            lines.add(Digest.of(hash, 0));
            stored++;
        }

        void addPresent(SourceRecord record) {
            long hash = ContentChecksum.hash(record.value());
            if (lines.find(Digest.of(hash, numberOf(record))) != DigestTable.MISSING) {
                unchanged++;
            } else if (lines.find(Digest.of(hash, 0)) != DigestTable.MISSING) {
                hasMovedLine = true;
            } else if (first.isEmpty() && numberOf(record) < firstUnread) {
                first = FeedCheck.describe(record, "is " + new String(Objects.requireNonNull(record.value()), UTF_8));
            }
        }

        @Override
        public void close() {
            lines.close();
        }
    }

    private static long numberOf(SourceRecord record) {
        return Line.of(record) instanceof Line line ? line.number() : 0;
    }

    /** Returns the finding of a review, without a final period. */
    String describe() {
        return file.name() + " was edited (" + changedCount + (changedCount == 1 ? " line" : " lines")
                + " changed or gone"
                + (first.isEmpty() ? "" : "; " + first)
                + ")" + EditText.HINT + "If the file is another export, declare id=COLUMNS or id=none instead"
                + PipelineRemedies.inJava("identifiedBy, withoutIds");
    }

    /** Returns the position in the edited file after as many lines as have been read. */
    FilePosition accepted() throws IOException {
        var output = new DryReading(record -> {
            if (numberOf(record) >= read.line()) {
                throw new NewLines.UncheckedLine();
            }
        });
        FilePosition start = FilePosition.unread(file).withRecords().withReading(read.reading());
        try (DataFileReader reader = DataFileReader.open(files, file, start, true, Marks.NONE)) {
            Result result = reader == null ? Result.CHANGED : Result.MORE;
            try {
                while (reader != null && result == Result.MORE) {
                    result = reader.read(output, DataFileReader.BYTES_PER_READ);
                }
            } catch (NewLines.UncheckedLine e) {
                // The position precedes the first new line.
            }
            if (reader == null || result == Result.CHANGED) {
                throw new RetriableFailure(file.name() + " is being rewritten; try again when it is complete", null);
            }
            return reader.position();
        }
    }
}
