package io.splashdam.connect.internal.file.data;

import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Knows the last line of each event in the files that a feed reads again. These lines replace the records with their ids. A line
 * that has lost against another version before does not count, so no earlier answer of the user is undone. Owned by one thread.
 */
final class LatestLines implements AutoCloseable {
    private static final int CONTENT = 0;
    private static final int READING = 1;

    private final DataFileOptions files;
    private final EventOffsets offsets;
    private final Set<Long> accepted;
    private final Set<Long> outdated;
    private final LineDigests line;
    private final DigestTable events = new DigestTable(2);

    /** Says why the lines have no ids. Null if they have. */
    private @Nullable String doubt;

    /** Reads some files. The lines of a later one correct those of an earlier one. */
    LatestLines(DataFileOptions files, EventOffsets offsets, List<DataFile> reread) throws IOException {
        this.files = files;
        this.offsets = offsets;
        this.accepted = offsets.feed().acceptedLines();
        this.outdated = offsets.feed().outdatedLines();
        this.line = files.lineDigests();
        for (int i = 0; i < reread.size() && doubt == null; i++) {
            DataFile file = reread.get(i);
            // Each file that has no reading yet needs a number of its own.
            long reading = Math.min(offsets.feed().rankOf(file), Long.MAX_VALUE - i);
            DataFileReader.readAll(files, file, FilePosition.unread(file), record -> add(record, file, reading));
        }
    }

    private void add(SourceRecord record, DataFile file, long reading) {
        Digest id = doubt == null ? line.read(record) : null;
        if (id != null && hasLost(record, line.content(), offsets.feed().repeatsReadFile(reading))) {
            return;
        }
        long slot = id == null ? DigestTable.MISSING : events.add(id);
        boolean isUnclear = slot == DigestTable.MISSING || events.get(slot, READING) == reading;
        if (isUnclear && doubt == null && !files.ids().isDeclared()) {
            doubt = file.name() + (id == null ? " has a line without an id" : " has two lines with the same id");
        } else if (slot != DigestTable.MISSING) {
            events.set(slot, CONTENT, line.content());
            events.set(slot, READING, reading);
        }
    }

    /** An outdated line in an unread file takes its correction back. */
    private boolean hasLost(SourceRecord record, long content, boolean wasRead) {
        return (wasRead && outdated.contains(content)) || KnownEvents.isAmong(accepted, record, content);
    }

    @Nullable
    String doubt() {
        return doubt;
    }

    /**
     * Returns true if the new reading takes the place of a record of the topic.
     *
     * @param isHeld true if one of the files has delivered the record
     */
    boolean replaces(SourceRecord record, boolean isHeld) {
        Digest id = doubt == null ? line.read(record) : null;
        if (id == null) {
            return isHeld;
        }
        return events.find(id) != DigestTable.MISSING || (isHeld && !hasLost(record, line.content(), true));
    }

    /** Returns false if another version of a line counts. */
    boolean counts(@Nullable Digest id, SourceRecord record, long content, long reading) {
        if (id == null || doubt != null) {
            return true;
        }
        long slot = events.find(id);
        return slot == DigestTable.MISSING
                ? !hasLost(record, content, offsets.feed().repeatsReadFile(reading))
                : events.get(slot, CONTENT) == content;
    }

    @Override
    public void close() {
        events.close();
    }
}
