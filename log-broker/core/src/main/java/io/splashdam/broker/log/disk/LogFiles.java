package io.splashdam.broker.log.disk;

import io.splashdam.broker.record.CheckedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides file names in the directory of a partition, which are the same as in Kafka, and methods to read and replace
 * small files.
 */
public final class LogFiles {
    private static final Logger log = LoggerFactory.getLogger(LogFiles.class);

    public static final String LOGS = "logs";
    public static final String LOG = ".log";
    public static final String INDEX = ".index";
    public static final String TIME_INDEX = ".timeindex";
    public static final String TXN_INDEX = ".txnindex";
    public static final String DIGESTS = ".digests";
    public static final String SNAPSHOT = ".snapshot";
    public static final String DELETED = ".deleted";
    public static final String CLEANED = ".cleaned";
    public static final String TEMPORARY = ".tmp";

    private static final int NAME_DIGITS = 20;

    private LogFiles() {}

    /** Returns the base offset with 20 digits. */
    public static String name(long baseOffset) {
        String digits = Long.toString(baseOffset);
        return "0".repeat(NAME_DIGITS - digits.length()) + digits;
    }

    /** Returns the base offset in a file name with this extension, or -1 if the name is different. */
    public static long offsetOf(String name, String ending) {
        if (name.length() != NAME_DIGITS + ending.length() || !name.endsWith(ending)) {
            return -1;
        }
        try {
            return Long.parseLong(name.substring(0, NAME_DIGITS));
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /** Reads a whole file. Returns an empty buffer if it does not exist. */
    public static ByteBuffer read(Disk disk, String path) throws IOException {
        if (!disk.exists(path)) {
            return ByteBuffer.allocate(0);
        }
        try (DiskFile file = disk.openBriefly(path)) {
            long size = file.size();
            if (size > Integer.MAX_VALUE - 8) {
                throw new CorruptLogException(
                        path,
                        0,
                        "expected a small file, but it has " + size
                                + " bytes: restore a backup (later writes are lost)");
            }
            ByteBuffer bytes = ByteBuffer.allocate((int) size);
            file.readFully(0, bytes);
            return bytes.flip();
        }
    }

    /** Writes {@code bytes} at {@code position} and truncates the file after them. */
    public static void writeAt(Disk disk, String path, long position, ByteBuffer bytes, boolean isForced)
            throws IOException {
        try (DiskFile file = disk.openBriefly(path)) {
            long end = position + bytes.remaining();
            file.write(position, bytes);
            if (file.size() > end) {
                file.truncate(end);
            }
            if (isForced) {
                file.force();
            }
        }
    }

    /**
     * Replaces a file atomically: after a crash either the old or the new one exists. The caller must force the
     * directory to make the replacement durable.
     */
    public static void replace(Disk disk, String path, ByteBuffer bytes) throws IOException {
        writeAt(disk, path + TEMPORARY, 0, bytes, true);
        disk.rename(path + TEMPORARY, path);
    }

    /** Reads a {@link CheckedText} that the caller can rebuild. Returns no lines if it is missing or damaged. */
    public static String readDerived(Disk disk, String path) throws IOException {
        ByteBuffer content = read(disk, path);
        String lines = content.hasRemaining() ? CheckedText.decode(content) : "";
        if (lines == null) {
            log.warn("Rebuilding the file {}: its checksum does not match", path);
            return "";
        }
        return lines;
    }
}
