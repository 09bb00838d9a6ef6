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
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Backs up a running cluster or single broker through its listeners (docs/internals/design/backups.md). */
public final class RemoteBackup {
    /** The delays add up to 27 s, in which a cluster replaces a broker that does not respond. */
    private static final int MAX_ATTEMPTS = 11;

    private static final long DELAY_STEP_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private RemoteBackup() {}

    /**
     * Returns when the backup is complete and durable. The next call continues one that has failed.
     *
     * @param target a folder that does not exist yet or is empty
     * @param base an earlier backup whose files are reused, or a folder of which the newest backup is, or null
     * @throws BackupException with one line for the user
     */
    public static Summary take(Brokers brokers, Location target, @Nullable Location base, Progress progress)
            throws IOException {
        try (var copy = BackupTarget.open(target)) {
            Location earlier = base == null ? null : newest(base);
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

    private static @Nullable Location newest(Location base) throws IOException {
        // A bucket has no empty folders, so the prefix of all backups does not exist before the first one.
        if (base instanceof DiskLocation && !base.isFolder()) {
            throw new BackupException(Reason.NOT_FOUND, base + " is not a folder: name an earlier backup with --base");
        }
        Location newest = null;
        long newestMs = Long.MIN_VALUE;
        for (Location each :
                Stream.concat(Stream.of(base), base.list().stream()).toList()) {
            Location manifest = each.resolve(Manifest.NAME);
            if (!each.toString().endsWith(BackupTarget.INCOMPLETE)
                    && manifest.isFile()
                    && manifest.writtenMs() > newestMs) {
                newest = each;
                newestMs = manifest.writtenMs();
            }
        }
        return newest;
    }

    private static Summary copy(Cut cut, BackupTarget target, @Nullable Location base, Progress progress)
            throws IOException {
        Map<Integer, Manifest> listed = new LinkedHashMap<>();
        for (int broker : cut.take()) {
            listed.put(broker, Manifest.decode(cut.call(broker, Step.LINK), "broker " + broker));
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
                    ends.addAll(CheckpointFile.read(
                                    BackedUpTopic.load(target.folder(), List.of(file.path()), new MemoryDisk()))
                            .entries());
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

    private static BackupFile writeCheckpoint(List<CheckpointEntry> ends, Location path) throws IOException {
        long sequence = ends.stream().mapToLong(CheckpointEntry::sequence).max().orElse(0);
        byte[] content = new CheckpointFile(false, 0, sequence, ends).encode().array();
        path.write(content);
        return new BackupFile(CheckpointFile.PATH, content.length, DurableFiles.crc(path, bytes -> {}));
    }
}
