package io.splashdam.broker.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.backup.BackupException.Reason;
import io.splashdam.broker.record.CheckedText;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.FileStamp;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.PrivateDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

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

    private final Location backup;
    private final Path data;
    private final Progress progress;

    private Restore(Location backup, Path data, Progress progress) {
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
    public static Summary run(Location backup, Path data, Progress progress) throws IOException {
        return new Restore(backup, data, progress).run();
    }

    private Summary run() throws IOException {
        Manifest manifest = Manifest.read(backup);
        long bytes = manifest.bytes();
        verify(backup, path -> true, (done, total) -> progress.copied(done / 2, bytes));
        PrivateDirectory.create(data);
        if (backup instanceof DiskLocation disk && disk.path().toRealPath().startsWith(data.toRealPath())) {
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

    /**
     * Compares the selected files of a backup with their checksums, and changes nothing.
     *
     * @throws BackupException if the backup is incomplete or damaged
     */
    public static Summary verify(Location backup, Predicate<String> isSelected, Progress progress) throws IOException {
        var selected = new Manifest(Manifest.read(backup).files().stream()
                .filter(file -> isSelected.test(file.path()))
                .toList());
        long total = selected.bytes();
        long[] done = new long[1];
        for (BackupFile file : selected.files()) {
            Location path = backup.resolve(file.path());
            FileStamp stamp = path.stamp();
            if (stamp == null
                    || stamp.size() != file.bytes()
                    || DurableFiles.crc(path, bytes -> progress.copied(done[0] += bytes, total)) != file.crc()) {
                throw damaged(backup, file);
            }
        }
        return Summary.of(selected);
    }

    private static BackupException damaged(Location backup, BackupFile file) {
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
        new DiskLocation(data).force();
        Manifest copied = new Backup.Copy(
                        backup,
                        new DiskLocation(data),
                        manifest.files(),
                        (done, total) -> progress.copied((total + done) / 2, total))
                .run();
        for (int i = 0; i < copied.files().size(); i++) {
            BackupFile expected = manifest.files().get(i);
            if (!copied.files().get(i).equals(expected)) {
                clear();
                Files.delete(incomplete);
                throw damaged(backup, expected);
            }
        }
        renewClusterId();
        Files.delete(incomplete);
        new DiskLocation(data).force();
    }

    /**
     * Offsets after the backup are assigned again. The new id makes applications discard their stores
     * (docs/internals/design/backups.md).
     */
    private void renewClusterId() throws IOException {
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        // Kafka's tools would take an id that begins with a hyphen for an option.
        random[0] &= 0x7f;
        String id = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        copyIdentity(data, data, text -> text.replaceFirst("(?m)^cluster\\.id=.*", "cluster.id=" + id));
    }

    /** Copies {@code splashdam.properties} from one directory to another, with changed lines. */
    public static void copyIdentity(Path from, Path to, UnaryOperator<String> change) throws IOException {
        String text = CheckedText.decode(ByteBuffer.wrap(Files.readAllBytes(from.resolve(Backup.IDENTITY))));
        if (text == null) {
            throw new IOException(from.resolve(Backup.IDENTITY) + " is damaged");
        }
        DurableFiles.write(
                to.resolve(Backup.IDENTITY),
                CheckedText.encode(change.apply(text)).array());
    }
}
