package io.splashdam.connect.file;

import java.io.File;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the files that arrive in a directory, and those that were recently moved out of it. A writer that has paused may
 * still append to a moved file. The key of a file is its name, or its path after it was moved.
 */
final class Inbox {
    /** Matches the names of unfinished uploads (rsync, scp, WinSCP, browsers) and of the backup files of editors. */
    private static final Pattern UNFINISHED = Pattern.compile(
            "\\..*|.*~|.*\\.(tmp|temp|part|partial|filepart|crdownload|download|uploading|writing|swp|swx|lock)",
            Pattern.CASE_INSENSITIVE);

    private static final long WATCH_MOVED_MS = 3_600_000;
    private static final int MAX_MOVED = 1000;

    private final DirectoryWatch watch;
    private final Settling settling = new Settling();
    private final Settling movedSettling = new Settling();
    private final LinkedHashMap<String, Long> movedSinceMs = new LinkedHashMap<>();
    private long lookedAtMovedMs = Long.MIN_VALUE / 2;

    Inbox(DirectoryWatch watch) throws IOException {
        this.watch = watch;
        Path done = watch.done();
        if (done != null) {
            Files.createDirectories(done);
        }
        Files.createDirectories(watch.bad());
    }

    /**
     * A file that was found.
     *
     * @param isSettled whether the file has been unchanged for {@code settle.ms}
     */
    record Arrival(String key, LogFile file, boolean isSettled) {}

    /** Returns true for the name of a hidden or unfinished file. */
    static boolean isIgnored(String name) {
        return UNFINISHED.matcher(name).matches();
    }

    boolean isMoved(String key) {
        return key.indexOf(File.separatorChar) >= 0;
    }

    Path path(String key) {
        return isMoved(key) ? Path.of(key) : watch.directory().resolve(key);
    }

    /** Returns the files that are in the directory now. */
    List<Arrival> arrivals() throws IOException {
        TreeMap<String, LogFile> found = new TreeMap<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(watch.directory())) {
            for (Path path : paths) {
                String name = path.getFileName().toString();
                LogFile file = isIgnored(name) ? null : LogFile.at(path);
                if (file != null) {
                    found.put(name, file);
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return arrivals(found, settling);
    }

    private List<Arrival> arrivals(Map<String, LogFile> found, Settling known) {
        long nowMs = watch.clock().millis();
        List<Arrival> arrivals = new ArrayList<>();
        found.forEach(
                (key, file) -> arrivals.add(new Arrival(key, file, known.isSettled(file, nowMs, watch.settleMs()))));
        known.retain(found.values().stream().map(LogFile::path).collect(Collectors.toSet()));
        return arrivals;
    }

    /** Begins to watch a file that was moved. */
    void watchMoved(String key) {
        movedSinceMs.put(key, watch.clock().millis());
    }

    /** Returns the moved files that still exist. Examines them at most once per {@code settle.ms}. */
    List<Arrival> moved() throws IOException {
        long nowMs = watch.clock().millis();
        if (nowMs - lookedAtMovedMs < watch.settleMs()) {
            return List.of();
        }
        lookedAtMovedMs = nowMs;
        TreeMap<String, LogFile> found = new TreeMap<>();
        for (String key : movedSinceMs.keySet()) {
            LogFile file = LogFile.at(path(key));
            if (file != null) {
                found.put(key, file);
            }
        }
        return arrivals(found, movedSettling);
    }

    /** Stops watching the files that were moved long ago, and the oldest ones if there are too many. Returns their keys. */
    List<String> endWatching() {
        long nowMs = watch.clock().millis();
        List<String> ended = new ArrayList<>();
        for (Map.Entry<String, Long> moved : movedSinceMs.entrySet()) {
            boolean isTooMany = movedSinceMs.size() - ended.size() > MAX_MOVED;
            if (isTooMany || nowMs - moved.getValue() >= WATCH_MOVED_MS) {
                ended.add(moved.getKey());
            }
        }
        movedSinceMs.keySet().removeAll(ended);
        return ended;
    }

    /** Moves a file away, or deletes it. Returns where it is now, or null when it was deleted. */
    @Nullable
    Path remove(LogFile file, boolean isBad) throws IOException {
        Path to = isBad ? watch.bad() : watch.done();
        if (to == null) {
            Files.deleteIfExists(file.path());
            return null;
        }
        Path moved = free(to.toAbsolutePath(), file.path().getFileName().toString());
        try {
            Files.move(file.path(), moved, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            // The target is on another file system. A partial copy must not be visible under the final name.
            Path partial = moved.resolveSibling("." + moved.getFileName() + ".part");
            Files.copy(file.path(), partial, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            Files.move(partial, moved, StandardCopyOption.ATOMIC_MOVE);
            Files.delete(file.path());
        }
        return moved;
    }

    /** Returns the path to which a file was moved, or null if it is not found. */
    @Nullable
    Path findMoved(String name, InboxPosition position) throws IOException {
        Path done = watch.done();
        if (done == null || position.state() != InboxPosition.State.DONE) {
            return null;
        }
        Path directory = done.toAbsolutePath();
        LogFile file = LogFile.at(directory.resolve(name));
        for (int i = 1; file != null; i++) {
            if (position.isBeginningOf(file)) {
                return file.path();
            }
            file = LogFile.at(directory.resolve(name + "." + i));
        }
        return null;
    }

    /** Returns an unused path in the directory. Adds a number if an earlier file has the same name. */
    private static Path free(Path directory, String name) {
        Path wanted = directory.resolve(name);
        for (int i = 1; Files.exists(wanted); i++) {
            wanted = directory.resolve(name + "." + i);
        }
        return wanted;
    }
}
