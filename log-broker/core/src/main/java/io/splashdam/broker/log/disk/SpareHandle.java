package io.splashdam.broker.log.disk;

import io.splashdam.broker.storage.DiskLocation;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A file descriptor that is reserved for files that are open only briefly. If segments with unforced bytes use all
 * other descriptors, the checkpoint can still be written. After that, segments can be closed. Thread-safe.
 */
final class SpareHandle {
    private final Path directory;

    /** The reserved descriptor. Null while it is in use and before the directory exists. Guarded by this. */
    private @Nullable FileChannel spare;

    /** Opens a file. */
    interface Opening<T> {
        T open() throws IOException;
    }

    /** @param directory a directory that can be opened to reserve a descriptor */
    SpareHandle(Path directory) {
        this.directory = directory;
    }

    /**
     * Opens a file, with the reserved descriptor if there is no other. Call {@link #keep} when the file has been
     * closed.
     */
    <T> T open(Opening<T> opening) throws IOException {
        keep();
        try {
            return opening.open();
        } catch (FileSystemException e) {
            // Subclasses have other causes than missing descriptors.
            if (e.getClass() != FileSystemException.class || !lend()) {
                throw e;
            }
            return opening.open();
        }
    }

    private synchronized boolean lend() throws IOException {
        FileChannel lent = spare;
        spare = null;
        if (lent != null) {
            lent.close();
        }
        return lent != null;
    }

    /** Reserves a descriptor again, if one is available. */
    synchronized void keep() {
        if (spare == null && new DiskLocation(directory).canOpenDirectories()) {
            try {
                spare = FileChannel.open(directory, StandardOpenOption.READ);
            } catch (IOException none) {
                // There is no descriptor left. The next call tries again.
                spare = null;
            }
        }
    }

    synchronized void close() throws IOException {
        lend();
    }
}
