package io.splashdam.broker.log.disk;

import java.io.IOException;
import java.nio.file.FileSystemException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the file names in the directory of a log, which must be forced after a file has been created. Thread-safe. A
 * failed force is final.
 */
public final class DirectoryEntries {
    private final Disk disk;
    private final String directory;
    private volatile boolean isDirty;

    // Held during a force, so that a concurrent force that finds nothing to do has waited for this one.
    private final Object forcing = new Object();
    private @Nullable IOException failure;

    /** Starts to track the file names of a directory. */
    public DirectoryEntries(Disk disk, String directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Marks the directory as having unforced names. Must be called after the file has been created. */
    public void markDirty() {
        isDirty = true;
    }

    /** Forces the directory if it has unforced names. */
    public void force() throws IOException {
        synchronized (forcing) {
            if (failure != null) {
                throw new IOException(
                        "An earlier force of the directory " + directory
                                + " failed, so its log cannot be written until a restart",
                        failure);
            }
            if (!isDirty) {
                return;
            }
            isDirty = false;
            try {
                disk.forceDirectory(directory);
            } catch (FileSystemException e) {
                // The directory could not be opened because there was no descriptor left. The force can be repeated.
                isDirty = true;
                throw e;
            } catch (IOException e) {
                isDirty = true;
                failure = e;
                throw e;
            }
        }
    }
}
