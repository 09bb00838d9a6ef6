package io.splashdam.broker.quorum;

import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.observe.EventLine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the metadata log of a single node. All entries are in one file, which has a copy. An entry is committed when
 * it is forced to both.
 *
 * <pre>
 *   entry = length (4) · CRC-32C of the rest (4) · count (4) · count × ( length (4) · command )
 * </pre>
 *
 * <p>The copy is written after the file has been forced, so a crash can only tear one of them, and the other has all
 * committed entries. The same holds for damage of one file. A start therefore restores either from the other, and fails
 * if neither is whole. After a failed force, no more changes are accepted.
 *
 * <p>Owned by the controller's thread.
 */
public final class LocalQuorum implements MetadataQuorum {
    static final String DIRECTORY = "metadata";

    /** The file and its copy, in the order in which they are written. */
    public static final List<String> FILES = List.of(DIRECTORY + "/metadata.log", DIRECTORY + "/metadata.copy");

    private static final Logger log = LoggerFactory.getLogger(LocalQuorum.class);
    private static final int ENTRY_HEAD_BYTES = 8;
    private static final int MAX_ENTRY_BYTES = 64 << 20;

    private final Disk disk;
    private final List<DiskFile> files = new ArrayList<>();
    private long end;
    private boolean failed;

    /** The bytes of a file, and those at its beginning that are valid entries. */
    private record Content(ByteBuffer all, ByteBuffer valid) {
        static Content of(ByteBuffer all) {
            int position = 0;
            for (int bytes = validEntryBytes(all, 0); bytes > 0; bytes = validEntryBytes(all, position)) {
                position += bytes;
            }
            return new Content(all, all.slice(0, position));
        }

        boolean isWhole() {
            return valid.limit() == all.limit();
        }

        boolean beginsWith(Content other) {
            return valid.limit() >= other.valid.limit()
                    && valid.slice(0, other.valid.limit()).equals(other.valid);
        }

        /**
         * Returns whether this has all committed entries. Files that begin differently are of an interrupted
         * compaction.
         */
        boolean canRestore(Content other) {
            if (!isWhole() || !beginsWith(other)) {
                return isWhole() && !other.beginsWith(this);
            }
            // An entry directly after this file may be uncommitted, but not one after that.
            for (int position = all.limit() + 1; position < other.all.limit(); position++) {
                if (validEntryBytes(other.all, position) > 0) {
                    return false;
                }
            }
            return true;
        }
    }

    private LocalQuorum(Disk disk) {
        this.disk = disk;
    }

    /** Opens the metadata log of a data directory, and creates it if necessary. */
    public static LocalQuorum open(Disk disk) throws IOException {
        disk.createDirectories(DIRECTORY);
        boolean isNew = !disk.exists(FILES.get(0)) || !disk.exists(FILES.get(1));
        var quorum = new LocalQuorum(disk);
        try {
            for (String path : FILES) {
                quorum.files.add(disk.open(path));
            }
            if (isNew) {
                disk.forceDirectory(DIRECTORY);
                disk.forceDirectory("");
            }
            return quorum;
        } catch (IOException e) {
            quorum.close();
            throw e;
        }
    }

    /** Deletes the metadata log of a node that has become part of a cluster. Does nothing if there is none. */
    public static void delete(Disk disk) throws IOException {
        disk.deleteTree(DIRECTORY);
    }

    @Override
    public void replay(Consumer<ByteBuffer> apply) throws IOException {
        List<Content> contents = List.of(read(files.get(0)), read(files.get(1)));
        int source = contents.get(0).canRestore(contents.get(1)) ? 0 : 1;
        Content sound = contents.get(source);
        Content other = contents.get(1 - source);
        end = sound.all().limit();
        // The first entry is committed before the first checkpoint is written.
        if (!sound.canRestore(other) || (end == 0 && disk.exists(CheckpointFile.PATH))) {
            throw new DirectoryUnusableException(FILES.get(0) + " is damaged or missing at position "
                    + contents.get(0).valid().limit() + ", and its copy at position "
                    + contents.get(1).valid().limit()
                    + ": restore a backup (later writes are lost), or start with another data directory and copy the topics with splashdam restore-log"
                    + " (offsets of groups, settings and users are lost)");
        }
        if (end > 0) {
            // A killed process may have left its last entry in the page cache only.
            files.get(source).force();
        }
        if (!other.all().equals(sound.all())) {
            restore(1 - source, sound, sound.beginsWith(other) ? other.valid().limit() : 0);
        } else if (end > 0) {
            files.get(1 - source).force();
        }
        ByteBuffer all = sound.all();
        for (int position = 0; position < end; position += ENTRY_HEAD_BYTES + all.getInt(position)) {
            replayEntry(all.slice(position + ENTRY_HEAD_BYTES, all.getInt(position)), apply);
        }
    }

    private static Content read(DiskFile file) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(file.size()));
        file.readFully(0, all);
        return Content.of(all.flip());
    }

    private void restore(int index, Content sound, int position) throws IOException {
        log.warn(EventLine.of("metadata.repaired")
                .with("file", FILES.get(index))
                .with(
                        "reason",
                        "a crash or damage has changed it from position " + position + " on, and its copy was sound")
                .toString());
        DiskFile file = files.get(index);
        file.truncate(position);
        file.force();
        if (position < sound.all().limit()) {
            file.write(position, sound.all().slice(position, sound.all().limit() - position));
            file.force();
        }
    }

    /** Returns the size of the entry at {@code position}, or 0 if there is no valid entry. */
    private static int validEntryBytes(ByteBuffer all, int position) {
        if (all.limit() - position < ENTRY_HEAD_BYTES + 4) {
            return 0;
        }
        int length = all.getInt(position);
        if (length < 4 || length > MAX_ENTRY_BYTES || length > all.limit() - position - ENTRY_HEAD_BYTES) {
            return 0;
        }
        int crc = crcOf(all.slice(position + ENTRY_HEAD_BYTES, length));
        return crc == all.getInt(position + 4) ? ENTRY_HEAD_BYTES + length : 0;
    }

    private static void replayEntry(ByteBuffer body, Consumer<ByteBuffer> apply) {
        int count = body.getInt();
        for (int i = 0; i < count; i++) {
            int length = body.getInt();
            apply.accept(body.slice(body.position(), length));
            body.position(body.position() + length);
        }
    }

    @Override
    public void append(List<ByteBuffer> commands) throws IOException {
        if (failed) {
            throw new IOException("The metadata log " + FILES.get(0)
                    + " accepts no more changes after an earlier disk error. Free or replace the disk, then restart.");
        }
        ByteBuffer entry = encode(commands);
        for (int i = 0; i < files.size(); i++) {
            try {
                files.get(i).write(end, entry.duplicate());
            } catch (IOException e) {
                truncateAfterFailure(i, e);
                throw e;
            }
            force(files.get(i));
        }
        end += entry.remaining();
    }

    /** Removes an entry after a failed write. It must not return after a crash if the first file has it completely. */
    private void truncateAfterFailure(int failedIndex, IOException cause) {
        try {
            for (int i = failedIndex; i >= 0; i--) {
                files.get(i).truncate(end);
                if (failedIndex > 0) {
                    files.get(i).force();
                }
            }
        } catch (IOException e) {
            failed = true;
            cause.addSuppressed(e);
        }
    }

    private void force(DiskFile file) throws IOException {
        try {
            file.force();
        } catch (IOException e) {
            failed = true;
            throw e;
        }
    }

    private static ByteBuffer encode(List<ByteBuffer> commands) throws IOException {
        int length = 4;
        for (ByteBuffer command : commands) {
            length += 4 + command.remaining();
        }
        if (length > MAX_ENTRY_BYTES) {
            // The next start would take it for an incomplete write, and remove it.
            throw new IOException("An entry of " + length + " bytes is too large for " + FILES.get(0) + ".");
        }
        ByteBuffer entry = ByteBuffer.allocate(ENTRY_HEAD_BYTES + length);
        entry.putInt(length).putInt(0).putInt(commands.size());
        for (ByteBuffer command : commands) {
            entry.putInt(command.remaining()).put(command.duplicate());
        }
        entry.flip();
        entry.putInt(4, crcOf(entry.slice(ENTRY_HEAD_BYTES, length)));
        return entry;
    }

    private static int crcOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    @Override
    public void compact(List<ByteBuffer> snapshot) throws IOException {
        ByteBuffer entry = encode(snapshot);
        List<DiskFile> unused = new ArrayList<>();
        try {
            for (String path : FILES) {
                disk.delete(path + LogFiles.TEMPORARY);
                DiskFile compacted = disk.open(path + LogFiles.TEMPORARY);
                unused.add(compacted);
                compacted.write(0, entry.duplicate());
                compacted.force();
            }
            for (int i = 0; i < FILES.size(); i++) {
                closeAndReplace(i);
                // Until the directory is forced, it is unknown which files a restart would find.
                failed = true;
                unused.set(i, files.set(i, unused.get(i)));
            }
            disk.forceDirectory(DIRECTORY);
            end = entry.remaining();
            failed = false;
        } finally {
            closeAll(unused);
        }
    }

    /** Windows cannot replace an open file. If the replacement fails, the old file is open again. */
    private void closeAndReplace(int index) throws IOException {
        String path = FILES.get(index);
        try {
            files.get(index).close();
            disk.rename(path + LogFiles.TEMPORARY, path);
        } catch (IOException e) {
            boolean hadFailed = failed;
            failed = true;
            files.set(index, disk.open(path));
            failed = hadFailed;
            throw e;
        }
    }

    @Override
    public long sizeBytes() {
        return end;
    }

    @Override
    public void close() throws IOException {
        closeAll(files);
    }

    private static void closeAll(List<DiskFile> open) throws IOException {
        for (DiskFile file : open) {
            file.close();
        }
    }
}
