package io.splashdam.connect.internal.file.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.file.data.LineDigests.Change;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.reread.RecordFile;
import io.splashdam.streams.serde.FieldNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the columns that the corrections of one file change, so that a new format in all lines does not hide a new amount in one.
 * The corrections wait on disk until the topic is read. Owned by one thread.
 */
final class ChangedColumns implements AutoCloseable {
    /** Limits the memory for objects whose names are data. */
    private static final int MAX_COLUMNS = 100;

    private record Column(String example, long count) {}

    private final DataFileOptions files;
    private final RecordFile corrections;

    /** Maps the mark of each corrected record to the position of its correction. */
    private final DigestTable positions = new DigestTable(1);

    private final Map<String, Column> columns = new LinkedHashMap<>();
    private boolean hasMoreColumns;
    private long comparedCount;

    /** The first correction that has no columns, or that corrects a line of another unread file. */
    private @Nullable SourceRecord uncompared;

    ChangedColumns(DataFileOptions files) {
        this.files = files;
        try {
            this.corrections = new RecordFile();
        } catch (IOException e) {
            throw new UncheckedIOException("a temporary file cannot be created: " + e.getMessage(), e);
        }
    }

    /** Notes the correction of the record with a mark, which the topic has. */
    void add(long mark, SourceRecord correction) {
        positions.set(positions.add(Digest.of(mark, 0)), 0, corrections.write(correction));
    }

    /** Notes a correction whose earlier line is not at hand. */
    void addUncompared(SourceRecord correction) {
        uncompared = uncompared != null ? uncompared : correction;
    }

    /** Reads the topic, because the index has only hashes. */
    void compare(EventOffsets offsets) {
        LineDigests line = files.lineDigests();
        files.context().history().read(0, stored -> {
            long slot = positions.find(Digest.of(offsets.markOf(stored), 0));
            if (slot != DigestTable.MISSING) {
                comparedCount++;
                SourceRecord correction = corrections.read(positions.get(slot, 0), stored);
                List<Change> changes = line.differences(stored, correction);
                changes.forEach(change -> count(change, correction));
                if (changes.isEmpty()) {
                    addUncompared(correction);
                }
            }
            return comparedCount < positions.size();
        });
    }

    private void count(Change change, SourceRecord correction) {
        if (columns.get(change.column()) instanceof Column known) {
            columns.put(change.column(), new Column(known.example(), known.count() + 1));
        } else if (columns.size() < MAX_COLUMNS) {
            String text = "changes " + change.column() + " from " + change.from() + " to " + change.to();
            columns.put(change.column(), new Column(FeedCheck.describe(correction, text), 1));
        } else {
            hasMoreColumns = true;
        }
    }

    /** Gives an example for each column, such as {@code line 2 changes cents from 100 to 150 (3 lines change this column)}. */
    String describe() {
        List<String> texts = new ArrayList<>();
        for (Column column : columns.values()) {
            texts.add(column.example()
                    + (column.count() == 1 ? "" : " (" + column.count() + " lines change this column)"));
        }
        if (hasMoreColumns) {
            texts.add("further columns change");
        }
        if (uncompared != null) {
            texts.add(FeedCheck.describe(
                    uncompared, "is " + new String(Objects.requireNonNull(uncompared.value()), UTF_8)));
        }
        return String.join("; ", texts);
    }

    /** Returns the columns that each correction changes, except those that the pipeline is known to read. */
    List<String> ignorable() {
        Set<String> read = Objects.requireNonNullElse(files.readers().columns(), Set.of());
        List<String> keys = new ArrayList<>(files.ids().columns());
        keys.add(Objects.requireNonNullElse(files.format().key(), ""));
        keys.replaceAll(FieldNames::simplify);
        return columns.entrySet().stream()
                .filter(column -> column.getValue().count() == comparedCount)
                .map(Map.Entry::getKey)
                .filter(name -> !read.contains(FieldNames.simplify(name)) && !keys.contains(FieldNames.simplify(name)))
                .toList();
    }

    @Override
    public void close() throws IOException {
        try (corrections) {
            positions.close();
        }
    }
}
