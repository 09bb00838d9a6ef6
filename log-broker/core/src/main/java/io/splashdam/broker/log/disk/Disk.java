package io.splashdam.broker.log.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Provides the file system of a data directory. Implementations are {@link FileDisk}, {@link MemoryDisk} and, in tests,
 * disks that lose data. Paths are relative to the data directory and use {@code /} as separator. Thread-safe.
 *
 * <p>As on a real disk, a new file name, a renaming or a deletion is guaranteed to survive a crash only after {@link
 * #forceDirectory}.
 */
public interface Disk extends AutoCloseable {
    /** The alignment that a file requires if it {@linkplain DiskFile#isDirect bypasses the page cache}. */
    int BLOCK_BYTES = 4096;

    /** Opens a file for reading and writing. Creates it if it does not exist. */
    DiskFile open(String path) throws IOException;

    /**
     * Opens a file that will be closed again immediately. If the process has no file descriptor left, this may use one
     * that is reserved for such files.
     */
    default DiskFile openBriefly(String path) throws IOException {
        return open(path);
    }

    /** Opens an existing file so that it {@linkplain DiskFile#isDirect bypasses the page cache}. Returns null if that is not possible. */
    default @Nullable DiskFile openDirect(String path) {
        return null;
    }

    /** Returns whether a file or directory exists. */
    boolean exists(String path);

    /** Returns the size of a file, or 0 if it does not exist. */
    long size(String path) throws IOException;

    /**
     * Returns the sorted names of the files and directories in a directory. Returns an empty list if the directory does
     * not exist.
     */
    List<String> list(String directory) throws IOException;

    /** Creates a directory and its parents. */
    void createDirectories(String path) throws IOException;

    /** Deletes a file if it exists. Threads that have opened it can continue to read it. */
    void delete(String path) throws IOException;

    /** Deletes a directory and its content if it exists. */
    void deleteTree(String directory) throws IOException;

    /** Renames a file or directory atomically. An existing file with the new name is replaced. */
    void rename(String from, String to) throws IOException;

    /** Forces the names in a directory to the disk. The path {@code ""} is the data directory itself. */
    void forceDirectory(String path) throws IOException;

    /**
     * Locks a lock file until the returned object is closed.
     *
     * @throws DirectoryInUseException if the file is already locked
     */
    AutoCloseable lock(String path) throws IOException;

    /** Returns the path of the data directory, or null if it is not on a file system. */
    @Nullable
    Path root();

    /** Returns the size and free space of the file system. Both are unknown if there is none. */
    default DiskSpace space() throws IOException {
        Path root = root();
        return root == null ? DiskSpace.UNKNOWN : DiskSpace.of(Files.getFileStore(root));
    }

    /** Returns the free space, or {@link Long#MAX_VALUE} if it is not known. Unlike {@link #space}, this opens no file. */
    default long usableBytes() {
        Path root = root();
        return root == null || root.toFile().getTotalSpace() == 0
                ? Long.MAX_VALUE
                : root.toFile().getUsableSpace();
    }

    /** Returns the size of the file system, or 0 if it is not known. Like {@link #usableBytes}, this opens no file. */
    default long totalBytes() {
        Path root = root();
        return root == null ? 0 : root.toFile().getTotalSpace();
    }

    /** Returns whether forced bytes survive the end of the process. If not, no journal is written. */
    default boolean isDurable() {
        return true;
    }

    /** Releases reserved file descriptors. The disk can still be used afterwards. */
    @Override
    default void close() throws IOException {}
}
