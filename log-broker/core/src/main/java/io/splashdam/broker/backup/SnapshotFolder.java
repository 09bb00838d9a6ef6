package io.splashdam.broker.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Manages the folder {@code splashdam-snapshot} of a data directory, through which {@code splashdam backup} and the
 * running broker communicate.
 *
 * <pre>
 *  lock        is held by the backup command as long as it runs
 *  request     asks the broker for a snapshot
 *  snapshot/   the broker's answer: hard links to all files, and their list
 *  failure     or the reason why there is no snapshot
 * </pre>
 *
 * The folder exists only during a backup. If the command is killed, the broker deletes the folder.
 */
public final class SnapshotFolder {
    /** Every start deletes this folder, so it must not have a name that users choose for their own files. */
    static final String NAME = "splashdam-snapshot";

    private final Path folder;

    /** Locates the folder in a data directory without creating it. */
    public SnapshotFolder(Path dataDirectory) {
        folder = dataDirectory.resolve(NAME);
    }

    // ---------------------------------------------------------------- the broker's side

    /** Returns whether the folder exists. */
    public boolean exists() {
        return Files.exists(folder);
    }

    /** Returns true once for each request. */
    public boolean takeRequest() throws IOException {
        return Files.deleteIfExists(request());
    }

    /** Returns an empty folder in which the snapshot is to be made. */
    public Path begin() throws IOException {
        Path unfinished = folder.resolve("snapshot.tmp");
        DurableFiles.deleteTree(unfinished);
        return Files.createDirectories(unfinished);
    }

    /** Makes the snapshot visible to the backup command. */
    public void finish(Manifest files) throws IOException {
        Path unfinished = folder.resolve("snapshot.tmp");
        files.write(unfinished);
        Files.move(unfinished, snapshot(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Reports why the snapshot failed, by writing the reason atomically to a file in the folder. */
    public void fail(String reason) throws IOException {
        Path unfinished = folder.resolve("failure.tmp");
        Files.writeString(unfinished, reason, UTF_8);
        Files.move(unfinished, failure(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Deletes an answer that no backup command waits for any more, because the command was killed. */
    public void deleteIfAbandoned() throws IOException {
        if (Files.exists(snapshot()) || Files.exists(failure())) {
            try (FileChannel lock = tryLock()) {
                if (lock != null) {
                    delete();
                }
            }
        }
    }

    /** Deletes the folder. A backup command that still copies the snapshot notices it and fails. */
    public void delete() throws IOException {
        DurableFiles.deleteTree(folder);
    }

    // ---------------------------------------------------------------- the command's side

    /**
     * Locks the folder until the result is closed; creates it if necessary. Returns null when another process has
     * locked it.
     */
    @Nullable
    FileChannel tryLock() throws IOException {
        Files.createDirectories(folder);
        return tryLock(lock());
    }

    static @Nullable FileChannel tryLock(Path path) throws IOException {
        FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (file.tryLock() != null) {
                return file;
            }
        } catch (OverlappingFileLockException e) {
            // This process holds the lock itself, through another channel.
        }
        file.close();
        return null;
    }

    Path lock() {
        return folder.resolve("lock");
    }

    Path request() {
        return folder.resolve("request");
    }

    Path snapshot() {
        return folder.resolve("snapshot");
    }

    Path failure() {
        return folder.resolve("failure");
    }
}
