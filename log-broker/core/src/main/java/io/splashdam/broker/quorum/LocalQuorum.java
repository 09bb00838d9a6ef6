package io.splashdam.broker.quorum;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Manages the metadata log of a single node. All entries are in one file. An entry is committed when it is forced to
 * disk.
 *
 * <pre>
 *   entry = length (4) · CRC-32C of the rest (4) · count (4) · count × ( length (4) · command )
 * </pre>
 *
 * <p>An incomplete entry at the end of the file was never acknowledged and is removed. An invalid entry followed by a
 * valid one means that the file is corrupt. After a failed force, no more changes are accepted.
 *
 * <p>Owned by the controller's thread.
 */
public final class LocalQuorum implements MetadataQuorum {
    static final String DIRECTORY = "metadata";
    static final String FILE = DIRECTORY + "/metadata.log";
    private static final String COMPACTED = DIRECTORY + "/metadata.log.tmp";
    private static final int ENTRY_HEAD_BYTES = 8;
    private static final int MAX_ENTRY_BYTES = 64 << 20;

    private final Disk disk;
    private DiskFile file;
    private long end;
    private boolean failed;

    private LocalQuorum(Disk disk, DiskFile file) {
        this.disk = disk;
        this.file = file;
    }

    /** Opens the metadata log of a data directory, and creates it if necessary. */
    public static LocalQuorum open(Disk disk) throws IOException {
        disk.createDirectories(DIRECTORY);
        boolean isNew = !disk.exists(FILE);
        DiskFile file = disk.open(FILE);
        if (isNew) {
            file.force();
            disk.forceDirectory(DIRECTORY);
            disk.forceDirectory("");
        }
        return new LocalQuorum(disk, file);
    }

    /** Deletes the metadata log of a node that has become part of a cluster. Does nothing if there is none. */
    public static void delete(Disk disk) throws IOException {
        disk.deleteTree(DIRECTORY);
    }

    @Override
    public void replay(Consumer<ByteBuffer> apply) throws IOException {
        ByteBuffer all = readAll();
        int position = 0;
        int entryBytes = validEntryBytes(all, position);
        while (entryBytes > 0) {
            replayEntry(all.slice(position + ENTRY_HEAD_BYTES, entryBytes - ENTRY_HEAD_BYTES), apply);
            position += entryBytes;
            entryBytes = validEntryBytes(all, position);
        }
        requireNoValidEntryAfter(all, position);
        if (position < all.limit()) {
            file.truncate(position);
            file.force();
        }
        end = position;
    }

    /**
     * Throws if a valid entry follows the invalid one at {@code invalidAt}. An incomplete write can only leave an
     * invalid entry at the end of the file.
     */
    private static void requireNoValidEntryAfter(ByteBuffer all, int invalidAt) throws IOException {
        for (int later = invalidAt + 1; later + ENTRY_HEAD_BYTES + 4 < all.limit(); later++) {
            if (validEntryBytes(all, later) > 0) {
                throw new IOException(FILE + " is corrupt at position " + invalidAt + ": a valid entry follows at "
                        + later + ". Restore the file from a backup, or start with another data directory.");
            }
        }
    }

    private ByteBuffer readAll() throws IOException {
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(file.size()));
        while (all.hasRemaining() && file.read(all.position(), all) > 0) {
            // Repeats until the end of the file.
        }
        return all.flip();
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
            throw new IOException("The metadata log " + FILE
                    + " accepts no more changes after an earlier disk error. Free or replace the disk, then restart.");
        }
        ByteBuffer entry = encode(commands);
        int bytes = entry.remaining();
        try {
            file.write(end, new ByteBuffer[] {entry}, 1);
        } catch (IOException e) {
            truncateAfterFailure(e);
            throw e;
        }
        force();
        end += bytes;
    }

    /** Removes an incomplete entry after a failed write. */
    private void truncateAfterFailure(IOException cause) {
        try {
            file.truncate(end);
        } catch (IOException e) {
            failed = true;
            cause.addSuppressed(e);
        }
    }

    private void force() throws IOException {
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
            throw new IOException("An entry of " + length + " bytes is too large for " + FILE + ".");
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
        if (disk.exists(COMPACTED)) {
            disk.delete(COMPACTED);
        }
        ByteBuffer entry = encode(snapshot);
        int bytes = entry.remaining();
        DiskFile compacted = written(entry);
        DiskFile old = file;
        file = compacted;
        end = bytes;
        try {
            disk.forceDirectory(DIRECTORY);
        } catch (IOException e) {
            // It is unknown which of the two files a restart would find.
            failed = true;
            throw e;
        } finally {
            old.close();
        }
    }

    /** Replaces the log file by a new one that contains only this entry. If this fails, the old file stays in use. */
    private DiskFile written(ByteBuffer entry) throws IOException {
        DiskFile compacted = disk.open(COMPACTED);
        try {
            compacted.write(0, new ByteBuffer[] {entry}, 1);
            compacted.force();
            disk.rename(COMPACTED, FILE);
            return compacted;
        } catch (IOException e) {
            compacted.close();
            throw e;
        }
    }

    @Override
    public long sizeBytes() {
        return end;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
