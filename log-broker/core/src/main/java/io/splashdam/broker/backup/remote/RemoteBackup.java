package io.splashdam.broker.backup.remote;

import io.splashdam.broker.backup.BackupException;
import io.splashdam.broker.backup.BackupException.Reason;
import io.splashdam.broker.backup.BackupFile;
import io.splashdam.broker.backup.BackupTarget;
import io.splashdam.broker.backup.DurableFiles;
import io.splashdam.broker.backup.Manifest;
import io.splashdam.broker.backup.Progress;
import io.splashdam.broker.backup.Summary;
import io.splashdam.broker.backup.remote.BackupRequest.Step;
import io.splashdam.broker.backup.remote.Brokers.RetriableException;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.CheckpointFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Backs up a running cluster or single broker through its listeners (ADR 162). */
public final class RemoteBackup {
    /** The delays add up to 27 s, in which a cluster replaces a broker that does not respond. */
    private static final int MAX_ATTEMPTS = 11;

    private static final long DELAY_STEP_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private RemoteBackup() {}

    /**
     * Returns when the backup is complete and on the disk. The next call continues one that has failed.
     *
     * @param target a folder that does not exist yet or is empty
     * @param base an earlier backup whose files are reused, or a folder of which the newest backup is, or null
     * @throws BackupException with one line for the user
     */
    public static Summary take(Brokers brokers, Path target, @Nullable Path base, Progress progress)
            throws IOException {
        try (var copy = new BackupTarget(target)) {
            Path earlier = base == null ? null : newest(base);
            for (int attempt = 1; ; attempt++) {
                try (var cut = new Cut(brokers)) {
                    return copy(cut, copy, earlier, progress);
                } catch (RetriableException e) {
                    if (attempt == MAX_ATTEMPTS) {
                        throw new BackupException(
                                Reason.TIMED_OUT,
                                e.getMessage() + "; check `splashdam cluster`, and run the backup again");
                    }
                    progress.note("trying again: " + e.getMessage());
                    LockSupport.parkNanos(attempt * DELAY_STEP_NS);
                }
            }
        }
    }

    private static @Nullable Path newest(Path base) throws IOException {
        if (!Files.isDirectory(base)) {
            throw new BackupException(Reason.NOT_FOUND, base + " is not a folder: name an earlier backup with --base");
        }
        try (Stream<Path> inside = Files.list(base)) {
            return Stream.concat(Stream.of(base), inside)
                    .filter(each -> Files.isRegularFile(each.resolve(Manifest.NAME))
                            && !each.toString().endsWith(BackupTarget.INCOMPLETE))
                    .max(Comparator.comparingLong(
                            each -> each.resolve(Manifest.NAME).toFile().lastModified()))
                    .orElse(null);
        }
    }

    private static Summary copy(Cut cut, BackupTarget target, @Nullable Path base, Progress progress)
            throws IOException {
        Map<Integer, Manifest> listed = new LinkedHashMap<>();
        for (int broker : cut.take()) {
            listed.put(broker, Manifest.decode(cut.call(broker, Step.LINK), Path.of("broker " + broker)));
            cut.renew();
        }
        long bytes = listed.values().stream().mapToLong(Manifest::bytes).sum();
        progress.note(String.format(
                Locale.ROOT,
                "copying %.1f MiB from the brokers %s%s; writes were paused for %d ms",
                bytes / 1048576.0,
                new TreeSet<>(listed.keySet()),
                base == null ? "" : ", except what " + base + " has",
                cut.pausedMs()));
        var download = new Download(cut, target.folder(), base, done -> progress.copied(done, bytes));
        List<CheckpointEntry> ends = new ArrayList<>();
        for (Map.Entry<Integer, Manifest> broker : listed.entrySet()) {
            for (BackupFile file : broker.getValue().files()) {
                if (file.path().equals(CheckpointFile.PATH)) {
                    download.fetch(broker.getKey(), file, 0);
                    try (var disk = new FileDisk(target.folder())) {
                        ends.addAll(CheckpointFile.read(disk).entries());
                    }
                } else {
                    download.add(broker.getKey(), file);
                }
            }
            cut.release(broker.getKey());
        }
        List<BackupFile> files = new ArrayList<>(download.files());
        files.add(writeCheckpoint(ends, target.folder().resolve(CheckpointFile.PATH)));
        Summary all = target.publish(new Manifest(files));
        return new Summary(all.files(), all.bytes(), download.reusedBytes());
    }

    private static BackupFile writeCheckpoint(List<CheckpointEntry> ends, Path path) throws IOException {
        long sequence = ends.stream().mapToLong(CheckpointEntry::sequence).max().orElse(0);
        DurableFiles.write(
                path, new CheckpointFile(false, 0, sequence, ends).encode().array());
        return new BackupFile(CheckpointFile.PATH, Files.size(path), DurableFiles.crc(path, bytes -> {}));
    }
}
