package io.splashdam.broker.log;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Manages the leader epochs of one log and the file that contains them.
 *
 * <p>The append thread changes the epochs; any thread may read them. The checkpointer also writes the file.
 */
public final class LeaderEpochsFile {
    private final Disk disk;
    private final String directory;
    private volatile LeaderEpochs known;
    private volatile boolean isNew;

    LeaderEpochsFile(Disk disk, String directory, LeaderEpochs known) {
        this.disk = disk;
        this.directory = directory;
        this.known = known;
    }

    /** Returns the present epochs. */
    public LeaderEpochs known() {
        return known;
    }

    /** Returns the leader epoch of the record at {@code offset}, or -1 if it is not known. */
    public int at(long offset) {
        return known.at(offset);
    }

    /** Returns the leader epoch of the first record, or -1 if the log has never had one. */
    public int earliest() {
        return known.earliest();
    }

    /** Returns the newest leader epoch in the log, or -1 if there is none. */
    public int latest() {
        return known.latest();
    }

    /** Sets the epochs found in batches of the log. The next checkpoint writes them to the file. */
    void take(LeaderEpochs changed) {
        if (changed != known) {
            known = changed;
            isNew = true;
        }
    }

    /** Sets the epochs and writes them. Returns when they are on the disk. */
    void replace(LeaderEpochs changed) throws IOException {
        if (changed != known) {
            known = changed;
            write();
        }
    }

    /** Marks the file as outdated. */
    public void markNew() {
        isNew = true;
    }

    /** Returns whether the given epochs equal the current ones. Null stands for no epochs. */
    public boolean areSame(@Nullable LeaderEpochs others) {
        return (others == null ? LeaderEpochs.NONE : others).encode().equals(known.encode());
    }

    void writeIfNew() throws IOException {
        if (isNew) {
            write();
        }
    }

    private void write() throws IOException {
        boolean isWritten = false;
        // Cleared before the write, so that epochs that are added meanwhile are written next time.
        isNew = false;
        try {
            LogFiles.replace(disk, directory + '/' + LeaderEpochs.FILE, known.encode());
            disk.forceDirectory(directory);
            isWritten = true;
        } finally {
            if (!isWritten) {
                isNew = true;
            }
        }
    }
}
