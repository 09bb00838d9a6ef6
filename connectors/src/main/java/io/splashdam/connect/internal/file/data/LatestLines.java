package io.splashdam.connect.internal.file.data;

import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Knows the last line of each event in the files that a feed reads again. These lines replace the records with their ids. Owned by
 * one thread.
 */
final class LatestLines implements AutoCloseable {
    private static final int CONTENT = 0;
    private static final int FILE = 1;

    private final DataFileOptions files;
    private final LineDigests line;
    private final DigestTable events = new DigestTable(2);

    /** Says why the lines have no ids. Null if they have. */
    private @Nullable String doubt;

    /** Reads the files, which have the order of their paths. */
    LatestLines(DataFileOptions files, List<DataFile> reread) throws IOException {
        this.files = files;
        this.line = files.lineDigests();
        for (int i = 0; i < reread.size() && doubt == null; i++) {
            DataFile file = reread.get(i);
            int number = i + 1;
            DataFileReader.readAll(files, file, FilePosition.unread(file), record -> add(record, file, number));
        }
    }

    private void add(SourceRecord record, DataFile file, int number) {
        Digest id = doubt == null ? line.read(record) : null;
        long slot = id == null ? DigestTable.MISSING : events.add(id);
        boolean isUnclear = slot == DigestTable.MISSING || events.get(slot, FILE) == number;
        if (isUnclear && doubt == null && !files.ids().isDeclared()) {
            doubt = file.name() + (id == null ? " has a line without an id" : " has two lines with the same id");
        } else if (slot != DigestTable.MISSING) {
            events.set(slot, CONTENT, line.content());
            events.set(slot, FILE, number);
        }
    }

    @Nullable
    String doubt() {
        return doubt;
    }

    /** Returns true if the files have a line with the id of a record. */
    boolean hasEvent(SourceRecord record) {
        Digest id = doubt == null ? line.read(record) : null;
        return id != null && events.find(id) != DigestTable.MISSING;
    }

    /** Returns true if a later line corrects the one with this id and content. */
    boolean isOutdated(@Nullable Digest id, long content) {
        long slot = id == null || doubt != null ? DigestTable.MISSING : events.find(id);
        return slot != DigestTable.MISSING && events.get(slot, CONTENT) != content;
    }

    @Override
    public void close() {
        events.close();
    }
}
