package io.splashdam.broker.backup;

import java.util.Locale;

/**
 * Describes one file of a backup.
 *
 * @param path relative to the data directory, with {@code /} between names
 * @param bytes how many bytes from the beginning of the file belong to the backup; the file itself may be longer
 * @param crc CRC-32C of these bytes; 0 until they have been copied
 */
public record BackupFile(String path, long bytes, int crc) {
    /** Describes a file whose checksum has not been computed. */
    public BackupFile(String path, long bytes) {
        this(path, bytes, 0);
    }

    /** Returns the path of the file that continues a segment at a position. The paths sort by position. */
    public static String piece(String segment, long position) {
        return position == 0 ? segment : String.format(Locale.ROOT, "%s+%010d", segment, position);
    }

    /** Returns the file of the data directory that has these bytes. */
    String restoredPath() {
        return path.replaceFirst("(?<=\\.log)\\+\\d{10}$", "");
    }

    boolean isContinuation() {
        return !restoredPath().equals(path);
    }
}
