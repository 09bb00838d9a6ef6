package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.internal.file.read.Marks;
import io.splashdam.connect.internal.format.PathFields;
import io.splashdam.connect.internal.parse.ObjectFields;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.pipeline.internal.lines.RunOutput;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reread.DryReading;
import io.splashdam.streams.serde.FieldNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the last row of a CSV file if it is the only one without a key or an id, as the totals of a spreadsheet are. At the first
 * such gap, it reads the file once more up to the row after its first gap. Owned by one thread.
 */
final class RowOfTotals implements DataFileReader {
    private final DataFileReader reader;
    private final DataFileOptions files;
    private final PathFields pathFields;
    private final DataFile file;
    private final ObjectFields fields = new ObjectFields();

    /** The columns of the key and the id that are not known to be empty in another row than the last. */
    private final Set<String> filled = new HashSet<>();

    private boolean hasSeenColumns;

    /** True if a row with a key has no gap, so that its fields need not be examined. */
    private boolean isKeyEnough;

    private RowOfTotals(DataFileReader reader, DataFileOptions files, PathFields pathFields, DataFile file) {
        this.reader = reader;
        this.files = files;
        this.pathFields = pathFields;
        this.file = file;
    }

    /**
     * Adds the check to a reader that needs it. A feed of events rejects each line without a declared id anyway. While a service follows a
     * growing file, each row is the last one for a moment.
     */
    static @Nullable DataFileReader around(
            @Nullable DataFileReader reader,
            DataFileOptions files,
            PathFields pathFields,
            DataFile file,
            FilePosition from) {
        boolean isFollowed = !files.isOnce() && from.length() > 0 && file.quietMs() < files.settleMs();
        boolean isNeeded = files.format() instanceof CsvLines
                && !isFollowed
                && !files.ids().columns().isEmpty()
                && (!files.ids().isDeclared() || files.isMirror() || files.isTable());
        return reader != null && isNeeded ? new RowOfTotals(reader, files, pathFields, file) : reader;
    }

    @Override
    public Result read(SourceOutput output, long maxBytes) throws IOException {
        try {
            return reader.read(new Output(output), maxBytes);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private final class Output implements RunOutput {
        private final SourceOutput target;

        Output(SourceOutput target) {
            this.target = target;
        }

        @Override
        public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
            byte[] row = Objects.requireNonNull(record.value());
            boolean hasKey = record.key() instanceof byte[] key && key.length > 0;
            boolean mayHaveGap = !hasSeenColumns || !(filled.isEmpty() || (isKeyEnough && hasKey));
            for (String column : mayHaveGap ? gapsIn(row, 0, row.length) : List.<String>of()) {
                if (isOnlyEmptyInLastRow(column)) {
                    reject(sourcePartition, place.get(), row, reason(column));
                    return false;
                }
                filled.remove(column);
            }
            return target.offer(sourcePartition, record, place);
        }

        @Override
        public boolean takesRuns() {
            return target instanceof RunOutput runs && runs.takesRuns();
        }

        /** The last row of a file ends its run. */
        @Override
        public boolean offerAll(String sourcePartition, LineRun run) {
            int last = run.count() - 1;
            return gapsIn(run.bytes(), run.valueAt(last), run.valueAt(last) + run.valueBytes(last))
                            .isEmpty()
                    && target instanceof RunOutput runs
                    && runs.offerAll(sourcePartition, run);
        }

        @Override
        public void reject(String sourcePartition, String place, byte[] bytes, String reason) {
            target.reject(sourcePartition, place, bytes, reason);
        }

        @Override
        public void setOffset(String sourcePartition, @Nullable String offset) {
            target.setOffset(sourcePartition, offset);
        }
    }

    private static String reason(String column) {
        return "is the last row, and the only one without a value of " + column + ", as a row of totals is; remove it."
                + " If it is data, declare the columns that identify a row with id=COLUMNS"
                + PipelineRemedies.inJava("identifiedBy")
                + ", or id=none" + PipelineRemedies.inJava("withoutIds") + " if no file repeats earlier rows";
    }

    /** Returns the names of those {@link #filled} columns that are empty in a row. */
    private List<String> gapsIn(byte[] json, int from, int to) {
        if (!hasSeenColumns) {
            noteColumns(json, from, to);
        }
        List<String> gaps = new ArrayList<>();
        for (boolean isObject = fields.open(json, from, to); isObject && fields.next(); ) {
            if (fields.isEmpty() && filled.contains(fields.name())) {
                gaps.add(fields.name());
            }
        }
        return gaps;
    }

    private void noteColumns(byte[] json, int from, int to) {
        String key = files.format().key() instanceof String name ? FieldNames.simplify(name) : null;
        List<String> wanted = Stream.concat(
                        files.ids().columns().stream().map(FieldNames::simplify),
                        Stream.ofNullable(files.ids().isDeclared() ? null : key))
                .toList();
        for (boolean isObject = fields.open(json, from, to); isObject && fields.next(); ) {
            if (wanted.contains(FieldNames.simplify(fields.name()))) {
                filled.add(fields.name());
            }
        }
        isKeyEnough = filled.stream().map(FieldNames::simplify).allMatch(name -> name.equals(key));
        hasSeenColumns = true;
    }

    private boolean isOnlyEmptyInLastRow(String column) {
        var rows = new Rows(column);
        try (TextFileReader again = TextFileReader.open(
                files, pathFields, file, FilePosition.unread(file), true, Marks.NONE, new GrowingFiles(files))) {
            Result result = Result.MORE;
            while (again != null && result == Result.MORE && rows.fromGap <= 1) {
                result = again.read(new DryReading(rows), BYTES_PER_READ);
            }
            return rows.beforeGap > 0 && rows.fromGap == 1;
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Counts the rows before the first one in which a column is empty, and from that one on. */
    private final class Rows implements Consumer<SourceRecord> {
        private final String column;
        private long beforeGap;
        private long fromGap;

        Rows(String column) {
            this.column = column;
        }

        @Override
        public void accept(SourceRecord record) {
            byte[] row = Objects.requireNonNull(record.value());
            if (fromGap > 0 || gapsIn(row, 0, row.length).contains(column)) {
                fromGap++;
            } else {
                beforeGap++;
            }
        }
    }

    @Override
    public FilePosition position() {
        return reader.position();
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
