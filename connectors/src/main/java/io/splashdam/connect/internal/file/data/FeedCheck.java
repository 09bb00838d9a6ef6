package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.failure.Printable;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.remedy.EditText;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares unread lines of a feed with its known events, and passes nothing on. The lines of one file count as known for the next
 * file. Owned by one thread.
 */
final class FeedCheck implements AutoCloseable {
    private static final int MAX_SHOWN_CHARS = 160;

    private final DataFileOptions files;
    private final EventOffsets offsets;
    private final KnownEvents known;
    private final CorrectionListener corrections;
    private final DigestTable ahead = new DigestTable(KnownEvents.COLUMNS);

    /** Stands for the readings that have not begun. It counts down from a number that no reading has. */
    private long futureReading = Integer.MAX_VALUE;

    /**
     * Holds the reason for which a file cannot be read, without a final period. At most one is set.
     *
     * @param edit needs one of the commands that replace or keep records
     * @param doubt needs a declaration of the id
     */
    record Finding(@Nullable String edit, @Nullable String doubt) {
        /** Returns normally if the file can be read. */
        void expectNone(DataFileOptions files) throws IOException {
            if (doubt != null) {
                throw EventIds.question(doubt);
            }
            if (edit != null) {
                throw ForeignOffsets.failure(files, List.of(edit));
            }
        }
    }

    /** Receives the hashes of the two lines of each correction. */
    interface CorrectionListener {
        void onCorrection(long known, long corrected);
    }

    FeedCheck(DataFileOptions files, EventOffsets offsets, KnownEvents known, CorrectionListener corrections) {
        this.files = files;
        this.offsets = offsets;
        this.known = known;
        this.corrections = corrections;
    }

    /**
     * Examines all that the source would read of a file.
     *
     * @throws RetriableFailure if the file is rewritten meanwhile
     */
    Finding check(DataFile file, boolean isOverwritten) throws IOException {
        Reading reading = offsets.readingOf(file.name());
        FilePosition position = offsets.of(file.name());
        boolean continues = reading != null && !isOverwritten;
        try (Lines lines =
                new Lines(file, continues ? Objects.requireNonNull(reading).number() : futureReading--)) {
            DataFileReader.readAll(
                    files, file, position == null || isOverwritten ? FilePosition.unread(file) : position, lines);
            if (!known.hasIds()) {
                return new Finding(null, isOverwritten && lines.newCount > 0 ? lacksIds(file) : lines.repetition());
            }
            if (lines.doubt != null) {
                return new Finding(null, lines.doubt);
            }
            long missing = reading != null && isOverwritten && lines.newCount > 0 ? known.missingOf(reading) : 0;
            if (missing > 0) {
                return new Finding(
                        file.name() + " was overwritten, and the topic no longer has " + missing
                                + " of the records that the file"
                                + " held, or has them without this id. Those that the file still holds would count as new",
                        null);
            }
            return new Finding(lines.describeCorrections(), null);
        }
    }

    private String lacksIds(DataFile file) {
        return file.name() + " was overwritten (if you have only corrected lines, use "
                + PipelineRemedies.reread(files.context().name()) + "), and its lines have no unique ids";
    }

    /** Receives the lines of one file. */
    private final class Lines implements Consumer<SourceRecord>, AutoCloseable {
        private final DataFile file;
        private final long reading;

        /** Null until the first correction. */
        private @Nullable ChangedColumns changes;

        private final DigestTable keys = new DigestTable(0);
        private long newCount;
        private long knownCount;
        private long correctedCount;
        private @Nullable String doubt;
        private @Nullable String repeatedKey;
        private boolean hasUniqueKeys = true;

        Lines(DataFile file, long reading) {
            this.file = file;
            this.reading = reading;
        }

        @Override
        public void accept(SourceRecord record) {
            switch (known.judge(record, reading, ahead)) {
                case NEW -> onNew(record);
                case KNOWN -> knownCount++;
                case CORRECTED -> onCorrected(record);
                case REPEATS_ID -> doubt(record, "has the id of an earlier line of this file");
                case LACKS_ID -> {
                    // With a declared id, the source rejects the line.
                    if (!files.ids().isDeclared()) {
                        doubt(record, "has no id, although earlier lines have one");
                    }
                }
            }
        }

        private void onNew(SourceRecord record) {
            newCount++;
            if (known.hasIds()) {
                known.addTo(ahead, reading << Integer.SIZE);
            } else if (known.hasLine()) {
                doubt(record, "equals a line of an earlier file, and the lines have no unique ids");
            } else if (known.hasId()) {
                doubt(record, "has the id of a line of an earlier file, but some lines lack an id or share one");
            } else if (hasUniqueKeys) {
                hasUniqueKeys = known.addKey(record, keys);
                if (repeatedKey == null && hasUniqueKeys && known.hasUniqueKey(record)) {
                    repeatedKey = placeOf(record)
                            + " has the key of a line of an earlier file, no key has occurred twice so far,"
                            + " and the lines have no ids";
                }
            }
        }

        private void onCorrected(SourceRecord record) {
            corrections.onCorrection(known.knownContent(), known.line().content());
            correctedCount++;
            changes = changes != null ? changes : new ChangedColumns(files);
            if (known.id() instanceof Digest id && ahead.find(id) != DigestTable.MISSING) {
                changes.addUncompared(record);
            } else {
                changes.add(known.knownMark(), record);
            }
        }

        private void doubt(SourceRecord record, String problem) {
            doubt = doubt != null ? doubt : placeOf(record) + " " + problem;
        }

        /** Describes a line without an id that may repeat an earlier event. Returns null if there is none. */
        @Nullable
        String repetition() {
            return doubt != null ? doubt : hasUniqueKeys ? repeatedKey : null;
        }

        private String placeOf(SourceRecord record) {
            return file.name() + " " + lineOf(record);
        }

        /** Returns an edit with its advice, or null if no line is a correction. */
        @Nullable
        String describeCorrections() {
            if (changes == null) {
                return null;
            }
            changes.compare(offsets);
            List<String> ignorable = knownCount == 0 && correctedCount > 1 ? changes.ignorable() : List.of();
            String advice = "";
            if (!ignorable.isEmpty()) {
                advice = EditText.HINT + "If " + Printable.line(String.join(" or ", ignorable))
                        + " differs in each export, and no result needs it, name it in ignore"
                        + PipelineRemedies.inJava("ignoring");
            }
            if (!files.ids().isDeclared()) {
                advice += EditText.HINT
                        + "If the column id does not identify events, as when it begins again in each file, declare id=COLUMNS or"
                        + " id=none instead" + PipelineRemedies.inJava("identifiedBy, withoutIds");
            }
            return file.name() + " corrects " + correctedCount + (correctedCount == 1 ? " event: " : " events: ")
                    + changes.describe() + advice;
        }

        @Override
        public void close() throws IOException {
            try (ChangedColumns _ = changes) {
                keys.close();
            }
        }
    }

    /** Returns a text such as {@code line 17}, followed by the beginning of another one. */
    static String describe(SourceRecord line, String text) {
        String shortened = text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "…" : text;
        return lineOf(line) + " " + Printable.line(shortened);
    }

    private static String lineOf(SourceRecord record) {
        return String.valueOf(LineHeader.describe(LineHeader.find(record.headers())))
                .replaceFirst(".* (line|row) ", "$1 ");
    }

    @Override
    public void close() {
        ahead.close();
    }
}
