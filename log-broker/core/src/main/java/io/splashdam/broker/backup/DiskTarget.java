package io.splashdam.broker.backup;

import io.splashdam.broker.backup.BackupException.Reason;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The folder of a backup that is being written. Its name ends in {@code .incomplete} until it is published. */
final class DiskTarget implements BackupTarget {
    private static final String NOT_OWNER = "---rwxrwx";

    private final Path target;
    private final Path incomplete;
    private final FileChannel lock;

    /** Creates and locks the folder. It keeps the files of an interrupted backup. */
    DiskTarget(Path path) throws IOException {
        target = withoutLinks(path.toAbsolutePath());
        incomplete = target.resolveSibling(target.getFileName() + INCOMPLETE);
        requireFree(target);
        if (Files.exists(target) && !Files.exists(incomplete)) {
            renameEmptyTarget();
        }
        DurableFiles.revoke(Files.createDirectories(incomplete), NOT_OWNER);
        FileChannel locked = SnapshotFolder.tryLock(incomplete.resolve(Backup.LOCK));
        if (locked == null) {
            throw new BackupException(
                    Reason.CONFLICT, "another backup to " + target + " is running: wait until it ends");
        }
        lock = locked;
    }

    /** Resolves the symbolic links in the part of the path that exists. */
    static Path withoutLinks(Path path) throws IOException {
        Path parent = path.getParent();
        return parent == null || Files.exists(path)
                ? path.toRealPath()
                : withoutLinks(parent).resolve(path.getFileName()).normalize();
    }

    static void requireFree(Path target) throws IOException {
        if (Files.exists(target) && (!Files.isDirectory(target) || !isEmpty(target))) {
            throw new BackupException(
                    Reason.CONFLICT, target + " exists and is not empty: choose a new folder for each backup");
        }
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (var names = Files.newDirectoryStream(directory)) {
            return !names.iterator().hasNext();
        }
    }

    /** Rejects a mount point before anything is copied. */
    private void renameEmptyTarget() throws IOException {
        try {
            Files.move(target, incomplete, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            throw new BackupException(
                    Reason.CONFLICT,
                    target + " is a mount point, or this user cannot rename it: choose a new folder inside it");
        }
    }

    @Override
    public Location folder() {
        return new DiskLocation(incomplete);
    }

    @Override
    public void retain(List<BackupFile> files) throws IOException {
        requireOwnNames(files);
        Set<Path> kept = new HashSet<>(Set.of(incomplete.resolve(Backup.LOCK)));
        files.forEach(file -> kept.add(incomplete.resolve(file.path())));
        List<Path> all = DurableFiles.tree(incomplete);
        for (int i = all.size() - 1; i >= 0; i--) {
            Path each = all.get(i);
            if (Files.isDirectory(each) && !isEmpty(each)) {
                new DiskLocation(each).force();
            } else if (!kept.contains(each)) {
                Files.delete(each);
            }
        }
    }

    /** On a volume that ignores case, the files of the topic {@code Orders} would replace those of {@code orders}. */
    private void requireOwnNames(List<BackupFile> files) throws IOException {
        if (!Files.exists(incomplete.resolve(Backup.LOCK.toUpperCase(Locale.ROOT)))) {
            return;
        }
        Map<String, String> paths = new HashMap<>();
        for (BackupFile file : files) {
            String other = paths.putIfAbsent(file.path().toLowerCase(Locale.ROOT), file.path());
            if (other != null && !other.equals(file.path())) {
                throw new BackupException(
                        Reason.CONFLICT,
                        target + " cannot hold both " + other + " and " + file.path()
                                + ", because its file system ignores case: choose another volume");
            }
        }
    }

    @Override
    public void discard() throws IOException {
        DurableFiles.deleteTree(incomplete);
    }

    @Override
    public Summary publish(Manifest manifest) throws IOException {
        retain(manifest.files());
        manifest.write(incomplete);
        for (Path each : DurableFiles.tree(incomplete)) {
            DurableFiles.revoke(each, NOT_OWNER);
        }
        close();
        Files.delete(incomplete.resolve(Backup.LOCK));
        new DiskLocation(incomplete).force();
        try {
            Files.move(incomplete, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (DirectoryNotEmptyException | FileAlreadyExistsException e) {
            throw new BackupException(
                    Reason.CONFLICT, target + " is no longer empty; the complete backup is in " + incomplete);
        }
        new DiskLocation(target.resolveSibling(".")).force();
        return Summary.of(manifest);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
