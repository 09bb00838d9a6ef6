package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of the header of the newest durable journal entry (docs/internals/design/damage.md). It proves that the
 * entry was not torn, and replaces the header if the disk has lost it. The copy is never forced, so after a power
 * failure it may be of an earlier entry, or invalid. Owned by the flush thread.
 */
public final class LastHeader implements AutoCloseable {
    /** The path of the copy, relative to the data directory. */
    public static final String PATH = JournalFiles.DIRECTORY + "/last-header";

    private static final Logger log = LoggerFactory.getLogger(LastHeader.class);

    private final DiskFile file;

    LastHeader(Disk disk) throws IOException {
        file = disk.open(PATH);
    }

    /** Overwrites the copy. All forces of the entry must have succeeded. */
    void write(ByteBuffer header) {
        try {
            file.write(0, header);
        } catch (IOException e) {
            // The entry is durable all the same. Appends and checkpoints report a full or failed disk.
            log.debug("Could not write {}", PATH, e);
        }
    }

    /** Returns the entry of the copy, with whatever the journal has in the place of its batches, or null. */
    static @Nullable JournalEntry read(Disk disk, JournalEntry.Origin origin) throws IOException {
        ByteBuffer header = LogFiles.read(disk, PATH);
        JournalEntry copy = JournalEntry.decodeHeader(header, origin);
        if (copy == null) {
            return null;
        }
        ByteBuffer content = ByteBuffer.allocate(copy.bytes());
        String path = JournalFiles.path(copy.place().file());
        if (disk.exists(path)) {
            try (DiskFile journal = disk.openBriefly(path)) {
                journal.readFully(copy.place().position(), content);
            }
        }
        return copy.withContent(content.clear());
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
