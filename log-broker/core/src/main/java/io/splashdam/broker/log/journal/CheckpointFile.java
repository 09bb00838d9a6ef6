package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Reads and writes the file {@code checkpoint}, which states how much of each log is on the disk without the journal.
 * It is always replaced as a whole.
 *
 * <pre>
 *  magic (4)  version (2)  clean (1)  generation (8)  covered (8)  count (4)  entries …  crc of everything before (4)
 * </pre>
 *
 * @param isClean whether the file was written by a clean shutdown. File sizes, indexes and producer snapshots are then
 *     complete
 * @param generation the generation of valid journal entries
 * @param covered no log needs the journal entries up to this sequence number
 * @param entries the state of each log
 */
public record CheckpointFile(boolean isClean, long generation, long covered, Collection<CheckpointEntry> entries) {
    public static final String PATH = "checkpoint";

    /** The ASCII characters "SDCP". */
    private static final int MAGIC = 0x53444350;

    private static final short VERSION = 3;
    private static final int HEADER_BYTES = 4 + 2 + 1 + 8 + 8 + 4;

    /** Writes the file. Returns when the file and its name are on the disk. */
    public void write(Disk disk) throws IOException {
        LogFiles.replace(disk, PATH, encode());
        disk.forceDirectory("");
    }

    /** Returns the content of the file, including its checksum. */
    public ByteBuffer encode() {
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + entries.size() * CheckpointEntry.BYTES + 4);
        bytes.putInt(MAGIC)
                .putShort(VERSION)
                .put((byte) (isClean ? 1 : 0))
                .putLong(generation)
                .putLong(covered)
                .putInt(entries.size());
        for (CheckpointEntry entry : entries) {
            entry.encode(bytes);
        }
        return bytes.putInt(crc(bytes.array(), bytes.position())).flip();
    }

    private static int crc(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    /** Reads the file. Returns an empty checkpoint if the data directory is new. */
    public static CheckpointFile read(Disk disk) throws IOException {
        disk.delete(PATH + LogFiles.TEMPORARY);
        ByteBuffer bytes = LogFiles.read(disk, PATH);
        if (!bytes.hasRemaining()) {
            // The journal is created after the first checkpoint.
            if (disk.exists(PATH) || !disk.list(JournalFiles.DIRECTORY).isEmpty()) {
                throw damaged("the file is missing or empty");
            }
            return new CheckpointFile(false, 0, 0, List.of());
        }
        if (bytes.remaining() < HEADER_BYTES + 4 || bytes.getInt() != MAGIC) {
            throw damaged("this is not a checkpoint file");
        }
        int end = bytes.limit() - 4;
        if (bytes.getInt(end) != crc(bytes.array(), end)) {
            throw damaged("the checksum does not match");
        }
        short version = bytes.getShort();
        if (version > VERSION) {
            throw new DirectoryUnusableException(
                    PATH + " has format " + version + ", and this version of Splashdam reads up to " + VERSION
                            + ": use the newer version that wrote it");
        }
        boolean isClean = bytes.get() != 0;
        long generation = bytes.getLong();
        long covered = bytes.getLong();
        int count = bytes.getInt();
        List<CheckpointEntry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            entries.add(CheckpointEntry.decode(bytes, version));
        }
        return new CheckpointFile(isClean, generation, covered, entries);
    }

    private static CorruptLogException damaged(String what) {
        return new CorruptLogException(
                PATH, 0, what + ". Restore the data directory from a backup (later writes are lost)");
    }
}
