package io.splashdam.broker.log.disk;

import java.io.IOException;
import java.nio.file.FileStore;

/**
 * Describes the space of a file system in bytes, or -1 if it is not known (KIP-827).
 *
 * @param totalBytes the size of the file system
 * @param usableBytes the space that this process can still use
 */
public record DiskSpace(long totalBytes, long usableBytes) {
    /** The space of a data directory that is not on a file system. */
    public static final DiskSpace UNKNOWN = new DiskSpace(-1, -1);

    static DiskSpace of(FileStore store) throws IOException {
        return new DiskSpace(store.getTotalSpace(), store.getUsableSpace());
    }
}
