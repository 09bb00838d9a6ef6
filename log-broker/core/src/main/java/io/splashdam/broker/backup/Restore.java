package io.splashdam.broker.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.backup.BackupException.Reason;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Turns a backup into a data directory again.
 *
 * <p>As long as the copy is incomplete, the directory has the file {@code restore-incomplete}, and a broker refuses to
 * start in it.
 */
public final class Restore {
    /** A data directory with this file is not complete. */
    public static final String INCOMPLETE = "restore-incomplete";

    /** What an empty directory may have: the root of a file system has the second. */
    private static final Set<String> IGNORED = Set.of(Backup.LOCK, "lost+found");

    private final Path backup;
    private final Path data;
    private final Progress progress;

    private Restore(Path backup, Path data, Progress progress) {
        this.backup = backup;
        this.data = data;
        this.progress = progress;
    }

    /**
     * Copies all files, compares them with their checksums, and returns when they are on the disk. A damaged backup
     * leaves nothing in the directory.
     *
     * @param backup a folder that {@link Backup} has made
     * @param data a directory that does not exist yet, or is empty, or has an incomplete restore
     * @throws BackupException with one line for the user
     */
    public static Summary run(Path backup, Path data, Progress progress) throws IOException {
        return new Restore(backup, data, progress).run();
    }

    private Summary run() throws IOException {
        Manifest manifest = Manifest.read(backup);
        requireComplete(manifest);
        Files.createDirectories(data);
        if (backup.toRealPath().startsWith(data.toRealPath())) {
            throw new BackupException(
                    Reason.CONFLICT, backup + " is inside " + data + ": restore into another directory");
        }
        try (FileChannel lock = SnapshotFolder.tryLock(data.resolve(Backup.LOCK))) {
            if (lock == null) {
                throw new BackupException(
                        Reason.CONFLICT, data + " is in use: stop the broker, and choose an empty directory");
            }
            clear();
            copy(manifest);
        }
        return Summary.of(manifest);
    }

    private void requireComplete(Manifest manifest) throws IOException {
        for (BackupFile file : manifest.files()) {
            Path path = backup.resolve(file.path());
            if (!Files.isRegularFile(path) || Files.size(path) != file.bytes()) {
                throw damaged(file);
            }
        }
    }

    private BackupException damaged(BackupFile file) {
        return new BackupException(
                Reason.FAILED,
                backup.resolve(file.path()) + " is damaged or missing: use another backup; nothing was restored");
    }

    /** Deletes what an incomplete restore has left, and refuses a directory with anything else. */
    private void clear() throws IOException {
        boolean isIncomplete = Files.exists(data.resolve(INCOMPLETE));
        try (DirectoryStream<Path> names = Files.newDirectoryStream(data)) {
            for (Path each : names) {
                if (IGNORED.contains(each.getFileName().toString()) || each.endsWith(INCOMPLETE)) {
                    continue;
                }
                if (!isIncomplete) {
                    throw new BackupException(
                            Reason.CONFLICT,
                            data + " is not empty: restore into a new directory, or move the old data away first");
                }
                DurableFiles.deleteTree(each);
            }
        }
    }

    private void copy(Manifest manifest) throws IOException {
        Path incomplete = data.resolve(INCOMPLETE);
        DurableFiles.write(incomplete, "This restore has not finished. Run it again.\n".getBytes(UTF_8));
        DurableFiles.forceDirectory(data);
        Manifest copied = new Backup.Copy(backup, data, manifest.files(), progress).run();
        for (int i = 0; i < copied.files().size(); i++) {
            BackupFile expected = manifest.files().get(i);
            if (!copied.files().get(i).equals(expected)) {
                clear();
                Files.delete(incomplete);
                throw damaged(expected);
            }
        }
        Files.delete(incomplete);
        DurableFiles.forceDirectory(data);
    }
}
