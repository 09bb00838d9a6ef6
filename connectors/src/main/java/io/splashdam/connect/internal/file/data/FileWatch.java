package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.storage.FileStamp;
import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lists the selected files again and again, and tracks for how long each of them has been unchanged. Only the first listing
 * compares the time of a file with the clock, because file servers have their own clocks. Owned by one thread.
 */
public final class FileWatch {
    /** With these pauses, a service spends only a small part of its time on checking many or large files. */
    private static final int FILES_PER_PAUSE_MS = 10;

    private static final int BYTES_PER_PAUSE_MS = 100_000;

    /** Each listing of a bucket is a request that costs money. */
    private static final int MIN_BUCKET_PAUSE_MS = 1000;

    private record Look(FileStamp stamp, long unchangedSinceMs, long foundMs) {}

    private final DataFileOptions files;
    private final FileSelection selection;
    private Map<String, Look> looks = Map.of();
    private boolean hasListed;
    private long sameNamesSinceMs;
    private long listedMs;
    private long pauseMs;

    public FileWatch(DataFileOptions files) {
        this.files = files;
        this.selection = new FileSelection(files);
    }

    /** Returns true if it is time for the next listing. */
    boolean isDue() {
        // The difference is negative if the clock was set back.
        return files.isOnce() || Math.abs(files.clock().millis() - listedMs) >= pauseMs;
    }

    public FileListing list() throws IOException {
        return list(List.of());
    }

    /** Lists the selected files and some others. */
    public FileListing list(List<Location> others) throws IOException {
        long startMs = files.clock().millis();
        Map<String, Look> found = new HashMap<>();
        SortedMap<String, DataFile> byName = new TreeMap<>(PathOrder::compare);
        // All names are listed first, so that a file which is renamed meanwhile is not found under both names.
        FileSelection.Found selected = selection.find();
        List<Location> paths = new ArrayList<>(selected.paths());
        paths.addAll(others);
        for (Location path : paths) {
            FileStamp stamp = path.stamp();
            if (stamp != null) {
                String name = path.normalized();
                Look look = look(name, stamp);
                found.put(name, look);
                long quietMs = Math.max(0, startMs - look.unchangedSinceMs());
                byName.put(name, new DataFile(name, path, stamp, quietMs, Math.max(0, startMs - look.foundMs())));
            }
        }
        listedMs = files.clock().millis();
        if (!hasListed || !found.keySet().equals(looks.keySet()) || listedMs < sameNamesSinceMs) {
            sameNamesSinceMs = listedMs;
        }
        looks = found;
        hasListed = true;
        pauseMs = Math.max(files.isInBucket() ? MIN_BUCKET_PAUSE_MS : 0, found.size() / FILES_PER_PAUSE_MS);
        List<String> jobs = selected.jobFolders().stream()
                .filter(folder -> files.isMirror())
                .limit(1)
                .map(folder -> "a job is still writing " + files.pattern() + ", because there is a folder "
                        + folder.normalized())
                .toList();
        return new FileListing(byName, files.isInOrderOfArrival(), startMs, listedMs - sameNamesSinceMs, jobs);
    }

    private Look look(String name, FileStamp stamp) {
        long nowMs = files.clock().millis();
        if (!hasListed) {
            return new Look(stamp, Math.min(nowMs, stamp.changedMs()), nowMs);
        }
        Look before = looks.get(name);
        if (before == null || nowMs < before.unchangedSinceMs()) {
            return new Look(stamp, nowMs, nowMs);
        }
        return before.stamp().equals(stamp) ? before : new Look(stamp, nowMs, before.foundMs());
    }

    /** Postpones the next listing, because this many bytes had to be checked after the last one. */
    void onChecked(long bytes) {
        pauseMs += bytes / BYTES_PER_PAUSE_MS;
    }

    /** Returns how long a service waits for a writer that seems to have paused. */
    long patienceMs() {
        return files.patienceMs();
    }
}
