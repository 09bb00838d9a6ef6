package io.splashdam.connect.internal.file.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.file.data.DataFileReader.Result;
import io.splashdam.connect.internal.file.read.Marks;
import io.splashdam.connect.internal.table.TableComparison;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a topic equal to the rows of the listed files, in the course of several polls. A feed keeps the rows that are gone.
 * Owned by one thread.
 *
 * <pre>
 *   ANNOUNCING ─ the files are as they were ─► DELETING ─► WRITING ─► COMPLETE or UNFINISHED
 *        └──────────── a file has been rewritten ─────────────┴─────► ABANDONED
 * </pre>
 *
 * The first scan finds the last row of each key, and the second one writes those that have changed. No row is written or
 * deleted before the first scan has ended, so a bad line or a half-written file leaves the table as it is.
 */
final class TableReading implements AutoCloseable {
    enum Kind {
        /** No file is being written. */
        SETTLED,
        /** The files may still grow, but they begin with all content of the previous reading. */
        APPENDED
    }

    enum Phase {
        ANNOUNCING,
        DELETING,
        WRITING,
        COMPLETE,
        /** The end of a file could not be read, because it is incomplete. */
        UNFINISHED,
        ABANDONED
    }

    private final DataFileOptions files;
    private final FileListing listing;
    private final SortedMap<String, FilePosition> present;
    private final Kind kind;
    private final TableOffsets offsets;
    private final TableComparison comparison;
    private final List<DataFile> applied;
    private final Deque<DataFile> pending;
    private @Nullable DataFileReader reader;
    private Phase phase = Phase.ANNOUNCING;
    private boolean hasUnfinishedFile;

    TableReading(
            DataFileOptions files,
            FileListing listing,
            SortedMap<String, FilePosition> present,
            Kind kind,
            TableOffsets offsets,
            TableComparison comparison)
            throws IOException {
        this.files = files;
        this.listing = listing;
        this.present = present;
        this.kind = kind;
        this.offsets = offsets;
        this.comparison = comparison;
        this.applied = offsets.filesToRead(listing, present);
        this.pending = new ArrayDeque<>(applied);
        comparison.beginAnnouncing();
    }

    /** Returns true if the listed files begin with all content of the previous reading, so that no row can be gone. */
    static boolean isOnlyAppended(TableOffsets offsets, FileListing listing) throws IOException {
        for (var entry : offsets.positions().entrySet()) {
            FilePosition before = entry.getValue();
            DataFile file = listing.byName().get(entry.getKey());
            if (file == null) {
                return false;
            }
            boolean isUnchanged = before.isUnchanged(file) && !file.hasChanged();
            if (!isUnchanged
                    && !FilePosition.Content.stored(file, before.length()).equals(before.content())) {
                return false;
            }
        }
        return true;
    }

    Phase phase() {
        return phase;
    }

    boolean hasEnded() {
        return phase == Phase.COMPLETE || phase == Phase.UNFINISHED || phase == Phase.ABANDONED;
    }

    /** Does not return before it has output or has ended, because a poll without output counts as the end of the input. */
    void advance(SourceOutput target, long maxBytes) throws IOException {
        CountingOutput output = new CountingOutput(target);
        offsets.onReading(target);
        while (!hasEnded() && output.bytes() < maxBytes) {
            long leftBytes = maxBytes - output.bytes();
            if (phase == Phase.ANNOUNCING) {
                announce(output, leftBytes);
            } else if (phase == Phase.DELETING) {
                delete(output, leftBytes);
            } else {
                write(output, leftBytes);
            }
        }
    }

    private void announce(SourceOutput output, long maxBytes) throws IOException {
        if (!pending.isEmpty()) {
            readNext(output, maxBytes);
        } else if (hasChanged()) {
            phase = Phase.ABANDONED;
        } else if (hasUnfinishedFile && kind != Kind.APPENDED) {
            phase = Phase.UNFINISHED;
        } else {
            offsets.onChanging(listing, applied, present, output);
            phase = Phase.DELETING;
        }
    }

    private boolean hasChanged() throws IOException {
        if (kind == Kind.APPENDED) {
            return !isOnlyAppended(offsets, listing);
        }
        for (DataFile file : listing.files()) {
            if (file.hasChanged()) {
                return true;
            }
        }
        return false;
    }

    private void delete(SourceOutput output, long maxBytes) {
        // A feed forgets nothing while it has nothing new, so the export after an empty one is not written again.
        boolean keepsRows = !comparison.hasAnnouncedRows()
                || applied.size() < listing.files().size();
        boolean isDone = files.isMirror()
                ? comparison.deleteMissing(offsets.writer().marking(output), maxBytes)
                : keepsRows || comparison.forgetMissing(output, maxBytes);
        if (isDone) {
            pending.addAll(applied);
            phase = Phase.WRITING;
        }
    }

    private void write(SourceOutput output, long maxBytes) throws IOException {
        if (comparison.hasAnnouncedRows() && pending.isEmpty()) {
            phase = Phase.ABANDONED;
        } else if (comparison.hasAnnouncedRows()) {
            readNext(output, maxBytes);
        } else if (hasUnfinishedFile) {
            phase = Phase.UNFINISHED;
        } else {
            offsets.onComplete(output);
            phase = Phase.COMPLETE;
        }
    }

    private void readNext(SourceOutput output, long maxBytes) throws IOException {
        DataFile file = pending.element();
        if (reader == null) {
            reader = DataFileReader.open(
                    files,
                    file,
                    FilePosition.unread(file),
                    kind != Kind.APPENDED,
                    new Marks(offsets.writer().id(), null));
        }
        DataFileReader open = reader;
        Result result = open == null
                ? Result.CHANGED
                : open.read(new Rows(file, output), Math.min(maxBytes, DataFileReader.BYTES_PER_READ));
        if (open == null || result == Result.CHANGED) {
            phase = Phase.ABANDONED;
        } else if (result != Result.MORE) {
            if (phase == Phase.ANNOUNCING) {
                onAnnounced(file, open.position(), result);
            }
            close();
            pending.remove();
        }
    }

    private void onAnnounced(DataFile file, FilePosition end, Result result) throws IOException {
        hasUnfinishedFile |= result == Result.UNFINISHED;
        FilePosition before = offsets.positions().get(file.name());
        boolean mayLackRows = result == Result.UNFINISHED || file.hasChanged();
        if (kind == Kind.APPENDED && mayLackRows && before != null && end.length() < before.length()) {
            // The previous reading has included a last line without a line end, or the file has been truncated
            // meanwhile.
            phase = Phase.ABANDONED;
        }
    }

    /** Passes the records of one file to the comparison. */
    private final class Rows implements SourceOutput {
        private final DataFile file;
        private final SourceOutput output;

        Rows(DataFile file, SourceOutput output) {
            this.file = file;
            this.output = output;
        }

        @Override
        public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
            byte[] key = record.key();
            byte[] value = Objects.requireNonNull(record.value());
            if (key == null) {
                reject(
                        sourcePartition,
                        place.get(),
                        value,
                        "has no key, which a table requires; set the key of the format");
            } else if (phase == Phase.ANNOUNCING) {
                comparison.announce(new String(key, UTF_8), value);
            } else if (phase == Phase.WRITING) {
                comparison.writeIfAnnounced(new String(key, UTF_8), value, record, place, output);
            }
            return true;
        }

        @Override
        public void reject(String sourcePartition, String place, byte[] bytes, String reason) {
            if (phase != Phase.ANNOUNCING) {
                return;
            }
            if (kind != Kind.APPENDED && isBeingWritten()) {
                phase = Phase.ABANDONED;
            } else {
                comparison.onBadRow(bytes, place, reason, output);
            }
        }

        private boolean isBeingWritten() {
            try {
                return file.hasChanged();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void setOffset(String sourcePartition, @Nullable String offset) {
            if (!sourcePartition.equals(BinaryColumns.KEY)) {
                throw new IllegalStateException("Expected only records from " + file.name() + ", but got an offset");
            }
            output.setOffset(sourcePartition, offset);
        }
    }

    @Override
    public void close() throws IOException {
        DataFileReader open = reader;
        reader = null;
        if (open != null) {
            open.close();
        }
    }
}
