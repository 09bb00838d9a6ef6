package io.splashdam.broker.log;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.util.Base64;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the file {@code partition.metadata} in Kafka's format, which contains the topic id of a log
 * directory.
 */
public final class PartitionMetadata {
    public static final String FILE = "partition.metadata";
    /** The end of the directory name of a deleted log, until its files are removed. */
    public static final String DELETED = "-delete";

    private static final int MAX_FILE_NAME_BYTES = 255;
    private static final String VERSION_LINE = "version: 0";
    private static final String ID_KEY = "topic_id: ";

    private PartitionMetadata() {}

    /** Writes the file. The caller must force the directory. */
    static void write(Disk disk, String directory, UUID topicId) throws IOException {
        String text = VERSION_LINE + '\n' + ID_KEY + encode(topicId);
        LogFiles.replace(disk, directory + '/' + FILE, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the topic id of a directory, or null if the file does not exist or is damaged. */
    static @Nullable public UUID read(Disk disk, String directory) throws IOException {
        String text = StandardCharsets.UTF_8
                .decode(LogFiles.read(disk, directory + '/' + FILE))
                .toString();
        int at = text.indexOf(ID_KEY);
        return at < 0 ? null : decode(text.substring(at + ID_KEY.length()).strip());
    }

    /** Encodes a topic id like Kafka: as 22 characters of URL-safe Base64. */
    public static String encode(UUID id) {
        byte[] bytes = ByteBuffer.allocate(16)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static @Nullable UUID decode(String text) {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(text);
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            return bytes.length == 16 ? new UUID(buffer.getLong(), buffer.getLong()) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /**
     * Creates the directory and the file if they do not exist. Fails if the directory belongs to another topic.
     * The caller must force the parent directory.
     */
    public static void requireOwned(Disk disk, String directory, TopicIdPartition id) throws IOException {
        UUID owner = read(disk, directory);
        if (id.topicId().equals(owner)) {
            return;
        }
        if (owner != null) {
            throw new CorruptLogException(
                    directory + '/' + FILE,
                    0,
                    "expected topic id " + encode(id.topicId()) + " of " + id.topic()
                            + ", but the directory belongs to " + encode(owner)
                            + ": move it out of the data directory, and put back the right one if it exists");
        }
        disk.createDirectories(directory);
        write(disk, directory, id.topicId());
        disk.forceDirectory(directory);
    }

    /**
     * Renames the directory of a deleted log, so that its name can be used again. Returns the new path; the caller must
     * delete it.
     */
    public static String renameDeleted(Disk disk, String directory, UUID owner) throws IOException {
        String away = deletedPath(directory, owner);
        disk.deleteTree(away);
        try {
            disk.rename(directory, away);
        } catch (AccessDeniedException e) {
            moveFiles(disk, directory, away);
        }
        disk.forceDirectory(LogFiles.LOGS);
        return away;
    }

    /**
     * Windows cannot rename a directory while a reader or the cleaner has one of its files open, but it can move that file. The topic
     * id stays until the end, so that a crash leaves no segments without an owner.
     */
    private static void moveFiles(Disk disk, String directory, String away) throws IOException {
        disk.createDirectories(away);
        for (String name : disk.list(directory)) {
            if (!name.equals(FILE)) {
                disk.rename(directory + '/' + name, away + '/' + name);
            }
        }
        disk.forceDirectory(directory);
        disk.deleteTree(directory);
    }

    /**
     * Returns the new name of a deleted directory. If it would exceed the maximum length, the end of the topic name is
     * removed, but never the partition number.
     */
    private static String deletedPath(String directory, UUID owner) {
        String added = '.' + owner.toString().replace("-", "") + DELETED;
        int nameAt = directory.lastIndexOf('/') + 1;
        int tooMany = Math.max(0, directory.length() - nameAt + added.length() - MAX_FILE_NAME_BYTES);
        int numberAt = tooMany > 0 && directory.lastIndexOf('-') >= nameAt + tooMany
                ? directory.lastIndexOf('-')
                : directory.length();
        return directory.substring(0, numberAt - tooMany) + directory.substring(numberAt) + added;
    }
}
