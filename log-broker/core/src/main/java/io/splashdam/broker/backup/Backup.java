package io.splashdam.broker.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.backup.BackupException.Reason;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.Upload;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies a data directory to another place, while its broker runs or while it is stopped.
 *
 * <p>A running broker makes a snapshot first: hard links to all files as they are at one moment. The files of a stopped
 * broker are copied directly, and no broker can start meanwhile. The copy gets its name when it is complete, so a
 * backup that was killed leaves only a folder that ends in {@code .incomplete}, which the next backup to the same place
 * replaces.
 *
 * <p>To be used in another process than the broker's: on POSIX systems, looking at a file lock of one's own process
 * releases it.
 */
public final class Backup {
    public static final String IDENTITY = "splashdam.properties";
    static final String LOCK = "lock";

    /** The marker of a secured directory. The private keys in {@code security} are not part of a backup. */
    private static final String SECURED = "secured";

    /** Keeps a restored broker from setting the passwords of an old {@code security/new-users} again. */
    private static final String IMPORTED_USERS = "imported-users";

    /** What a data directory consists of. Anything else there belongs to somebody else. */
    private static final List<String> CONTENT =
            List.of(SECURED, IMPORTED_USERS, IDENTITY, "checkpoint", "journal", "logs", "metadata");

    /** Only the nodes of a cluster have this file. */
    private static final String CLUSTER_IDENTITY = "quorum/node.properties";

    private static final long POLL_NS = Duration.ofMillis(20).toNanos();
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(3);

    private final Path data;
    private final Location target;
    private final Duration timeout;
    private final Progress progress;

    private Backup(Path data, Location target, Duration timeout, Progress progress) {
        this.data = data;
        this.target = target;
        this.timeout = timeout;
        this.progress = progress;
    }

    /**
     * Returns when the backup is complete and durable.
     *
     * @param data the broker's data directory
     * @param target a folder that does not exist yet or is empty
     * @param timeout how long a running broker may take for the snapshot
     * @throws BackupException with one line for the user
     */
    public static Summary take(Path data, Location target, Duration timeout, Progress progress) throws IOException {
        return new Backup(data, target, timeout, progress).take();
    }

    /**
     * Holds the hard links that a running broker has made, or the files of a stopped one. They must not be written. Closing deletes
     * the links, or lets the broker start again.
     *
     * @param files gives the length of each file at the moment of the snapshot
     */
    public record Snapshot(Path folder, List<BackupFile> files, Closeable release) implements Closeable {
        @Override
        public void close() throws IOException {
            release.close();
        }
    }

    /**
     * Asks a running broker for a snapshot, and copies nothing. No backup is possible until the result is closed.
     *
     * @throws BackupException with one line for the user
     */
    public static Snapshot snapshot(Path data, Duration timeout) throws IOException {
        requireReadableHere(data);
        SnapshotFolder snapshots = new SnapshotFolder(data);
        FileChannel lock = lock(data, snapshots);
        Closeable release = () -> {
            try (lock) {
                snapshots.delete();
            }
        };
        try {
            requireOwner(data, snapshots);
            return new Snapshot(snapshots.snapshot(), request(data, snapshots, timeout), release);
        } catch (IOException | RuntimeException e) {
            try (release) {
                throw e;
            }
        }
    }

    /**
     * Locks the directory of a stopped broker, and lists its files. Returns null if the broker is running.
     *
     * @throws BackupException with one line for the user
     */
    public static @Nullable Snapshot snapshotIfStopped(Path data) throws IOException {
        requireReadableHere(data);
        FileChannel lock = SnapshotFolder.tryLock(data.resolve(LOCK));
        try {
            return lock == null ? null : new Snapshot(data, ofStoppedBroker(data), lock);
        } catch (IOException | RuntimeException e) {
            try (lock) {
                throw e;
            }
        }
    }

    private static void requireReadableHere(Path data) throws BackupException {
        requireWritable(data);
        requireComplete(data);
        if (Files.exists(data.resolve(CLUSTER_IDENTITY))) {
            throw new BackupException(Reason.CONFLICT, "it belongs to a cluster: use --bootstrap");
        }
    }

    private static void requireComplete(Path data) throws BackupException {
        if (Files.exists(data.resolve(Restore.INCOMPLETE))) {
            throw new BackupException(
                    Reason.CONFLICT, data + " is incomplete, because a restore did not finish: run the restore again");
        }
    }

    private static void requireWritable(Path data) throws BackupException {
        if (Files.isDirectory(data) && !Files.isWritable(data)) {
            throw new BackupException(
                    Reason.FAILED, "this user cannot write to " + data + ": run this command as the broker's user");
        }
    }

    private Summary take() throws IOException {
        requireWritable(data);
        requireComplete(data);
        requireSingleNode();
        if (!Files.exists(data.resolve(IDENTITY))) {
            throw new BackupException(Reason.NOT_FOUND, data + " has no data of a broker: name the broker's directory");
        }
        if (target instanceof DiskLocation disk) {
            requireUsable(DiskTarget.withoutLinks(disk.path().toAbsolutePath()));
        }
        SnapshotFolder snapshots = new SnapshotFolder(data);
        try (FileChannel lock = lock(data, snapshots)) {
            requireOwner(data, snapshots);
            try (FileChannel stopped = SnapshotFolder.tryLock(data.resolve(LOCK))) {
                return stopped == null ? ofRunningBroker(snapshots) : copy(data, ofStoppedBroker(data), () -> true);
            } finally {
                snapshots.delete();
            }
        }
    }

    private void requireUsable(Path folder) throws IOException {
        if (folder.startsWith(data.toRealPath())) {
            throw new BackupException(
                    Reason.CONFLICT, folder + " is inside the data directory: choose a folder on another disk");
        }
        DiskTarget.requireFree(folder);
    }

    /** A restored node of a cluster would have forgotten the votes and records that it has acknowledged since. */
    private void requireSingleNode() throws BackupException {
        if (Files.exists(data.resolve(CLUSTER_IDENTITY))) {
            throw new BackupException(
                    Reason.CONFLICT,
                    data
                            + " belongs to a cluster, whose nodes are backed up together: use --bootstrap instead of --data");
        }
    }

    /** The broker cannot write its answer into the folder of another user. */
    private static void requireOwner(Path data, SnapshotFolder snapshots) throws IOException {
        UserPrincipal owner = Files.getOwner(data.resolve(IDENTITY));
        if (!owner.equals(Files.getOwner(snapshots.lock()))) {
            snapshots.delete();
            throw new BackupException(
                    Reason.FAILED,
                    "the data in " + data + " belongs to the user " + owner.getName()
                            + ": run this command as that user");
        }
    }

    /** Waits a moment, because the broker locks the folder while it deletes what an earlier backup has left. */
    private static FileChannel lock(Path data, SnapshotFolder snapshots) throws IOException {
        FileChannel[] lock = new FileChannel[1];
        if (!await(LOCK_TIMEOUT, () -> (lock[0] = tryLock(snapshots)) != null)) {
            throw new BackupException(
                    Reason.CONFLICT, "another backup of " + data + " or a plan is running: wait until it ends");
        }
        return lock[0];
    }

    private static @Nullable FileChannel tryLock(SnapshotFolder snapshots) throws IOException {
        try {
            return snapshots.tryLock();
        } catch (NoSuchFileException | FileAlreadyExistsException e) {
            // The broker has just deleted the folder.
            return null;
        }
    }

    private interface Condition {
        boolean isMet() throws IOException;
    }

    private static boolean await(Duration timeout, Condition condition) throws IOException {
        long startNs = System.nanoTime();
        while (!condition.isMet()) {
            if (System.nanoTime() - startNs > timeout.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return true;
    }

    private Summary ofRunningBroker(SnapshotFolder snapshots) throws IOException {
        return copy(snapshots.snapshot(), request(data, snapshots, timeout), () -> Files.exists(snapshots.snapshot()));
    }

    private static List<BackupFile> request(Path data, SnapshotFolder snapshots, Duration timeout) throws IOException {
        DurableFiles.deleteTree(snapshots.snapshot());
        Files.deleteIfExists(snapshots.failure());
        Files.createFile(snapshots.request());
        if (!await(timeout, () -> Files.exists(snapshots.snapshot()) || Files.exists(snapshots.failure()))) {
            throw new BackupException(
                    Reason.TIMED_OUT,
                    "the broker of " + data + " made no snapshot within " + timeout.toSeconds()
                            + " s: look at its log, or allow more time with --timeout-ms");
        }
        if (Files.exists(snapshots.failure())) {
            throw new BackupException(
                    Reason.FAILED,
                    "the broker of " + data + " could not make a snapshot: "
                            + Files.readString(snapshots.failure(), UTF_8));
        }
        return Manifest.read(new DiskLocation(snapshots.snapshot())).files();
    }

    private static List<BackupFile> ofStoppedBroker(Path data) throws IOException {
        List<BackupFile> files = new ArrayList<>();
        for (String name : CONTENT) {
            Path root = data.resolve(name);
            for (Path path :
                    Files.exists(root) ? DurableFiles.tree(root, FileVisitOption.FOLLOW_LINKS) : List.<Path>of()) {
                if (Files.isRegularFile(path)) {
                    String relative = data.relativize(path).toString().replace('\\', '/');
                    files.add(new BackupFile(relative, Files.size(path)));
                }
            }
        }
        return files;
    }

    /** @param isValid false if the broker was restarted, which may have changed the ends of linked files */
    private Summary copy(Path source, List<BackupFile> files, BooleanSupplier isValid) throws IOException {
        try (var copy = BackupTarget.open(target)) {
            copy.retain(List.of());
            Manifest manifest;
            try {
                manifest = new Copy(new DiskLocation(source), copy.folder(), files, progress).run();
                if (!isValid.getAsBoolean()) {
                    throw new NoSuchFileException(source.toString());
                }
            } catch (IOException e) {
                // A partial copy is useless, and it may have filled the disk.
                copy.discard();
                if (!isValid.getAsBoolean()) {
                    throw new BackupException(
                            Reason.FAILED, "the broker was restarted during the backup: run it again");
                }
                throw e;
            }
            return copy.publish(manifest);
        }
    }

    /** Copies files with the directories that they need, and returns when they are on the disk. */
    record Copy(Location source, Location target, List<BackupFile> files, Progress progress) {
        Manifest run() throws IOException {
            if (target instanceof DiskLocation disk
                    && files.stream().anyMatch(file -> file.path().equals(SECURED))) {
                // The copy contains the records and credentials that `splashdam secure` has hidden from others.
                DurableFiles.revoke(disk.path(), "------rwx");
            }
            long total = new Manifest(files).bytes();
            long[] done = new long[1];
            Set<Location> directories = new HashSet<>(Set.of(target));
            List<BackupFile> copied = new ArrayList<>(files.size());
            while (copied.size() < files.size()) {
                String path = files.get(copied.size()).restoredPath();
                for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
                    directories.add(target.resolve(path.substring(0, slash)));
                }
                copyNext(target.resolve(path), copied, bytes -> progress.copied(done[0] += bytes, total));
            }
            for (Location each : directories) {
                each.force();
            }
            return new Manifest(copied);
        }

        /** Copies the first file that has not been copied, together with the pieces that continue it. */
        private void copyNext(Location to, List<BackupFile> copied, LongConsumer onCopied) throws IOException {
            try (Upload upload = to.create()) {
                do {
                    BackupFile file = files.get(copied.size());
                    int crc = DurableFiles.copy(source.resolve(file.path()), upload, file.bytes(), onCopied);
                    copied.add(new BackupFile(file.path(), file.bytes(), crc));
                } while (copied.size() < files.size()
                        && files.get(copied.size()).isContinuation());
                upload.publish();
            }
        }
    }
}
