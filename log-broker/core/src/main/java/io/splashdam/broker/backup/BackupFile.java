package io.splashdam.broker.backup;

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
}
