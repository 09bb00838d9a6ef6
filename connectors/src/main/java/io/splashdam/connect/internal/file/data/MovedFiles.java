package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.storage.FileStamp;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.UnavailableException;
import io.splashdam.connect.internal.file.data.FilePosition.State;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Moves the files of a feed to a folder when their records are committed. The latest files keep their positions under their new
 * paths, because an upload that has paused continues in the moved file. Does nothing if the feed has no such folder. Owned by one
 * thread.
 */
final class MovedFiles {
    private static final int MAX_WATCHED_FILES = 200;

    private final DataFileOptions files;
    private final EventOffsets offsets;

    MovedFiles(DataFileOptions files, EventOffsets offsets) {
        this.files = files;
        this.offsets = offsets;
    }

    boolean contains(String name) {
        return files.isInFolder(pathOf(name));
    }

    /** Lists the selected files and the watched ones. Forgets the other files that have been read, and changes no file. */
    FileListing list(FileWatch watch) throws IOException {
        List<Map.Entry<String, FilePosition>> watched = new ArrayList<>();
        if (files.folder() != null) {
            for (String name : offsets.names()) {
                String present = locate(name);
                if (present != null && contains(present)) {
                    watched.add(Map.entry(present, Objects.requireNonNull(offsets.of(present))));
                }
            }
        }
        watched.sort(Comparator.comparingLong(entry -> -entry.getValue().reading()));
        List<Location> paths = new ArrayList<>();
        for (Map.Entry<String, FilePosition> entry : watched) {
            if (paths.size() < MAX_WATCHED_FILES || entry.getValue().state() != State.FINISHED) {
                paths.add(pathOf(entry.getKey()));
            } else {
                offsets.remove(entry.getKey());
            }
        }
        return watch.list(paths);
    }

    /** Returns the name under which a position stays, or null if it is forgotten. */
    private @Nullable String locate(String name) throws IOException {
        FilePosition position = Objects.requireNonNull(offsets.of(name));
        FileStamp read = position.stamp();
        FileStamp now = pathOf(name).stamp();
        if (files.isInBucket()) {
            // The process may have ended between the move and the next commit. A later upload is a new file.
            if (position.state() != State.FINISHED || isSameUpload(now, read)) {
                return name;
            }
        } else if (contains(name)) {
            // Other programs may edit or delete a moved file.
            if (now != null && now.inode() == read.inode() && (isUnwritten(now, read) || now.size() > read.size())) {
                return name;
            }
        } else if (position.state() != State.FINISHED || (now != null && isInPlace(now, read))) {
            return name;
        } else {
            // The process may have been killed between the move and the next commit.
            for (int number = 0; target(name, number).exists(); number++) {
                FileStamp moved = target(name, number).stamp();
                if (moved != null && isSameFile(moved, read)) {
                    return rename(name, target(name, number), position);
                }
            }
            if (now != null) {
                return name;
            }
        }
        offsets.remove(name);
        return null;
    }

    /** Servers may round the time of an object differently in their listings. */
    private static boolean isSameUpload(@Nullable FileStamp now, FileStamp read) {
        return now != null
                && read.isSameVersion(now)
                && now.writtenNs() - read.writtenNs() <= TimeUnit.SECONDS.toNanos(1);
    }

    /** Windows has no inodes, so a changed file there may be the next one with that name. */
    private static boolean isInPlace(FileStamp now, FileStamp read) {
        return now.inode() == read.inode() && (now.inode() >= 0 || isUnwritten(now, read));
    }

    private static boolean isSameFile(FileStamp now, FileStamp read) {
        return now.inode() == read.inode()
                && (isUnwritten(now, read) || (now.inode() >= 0 && now.size() > read.size()));
    }

    private static boolean isUnwritten(FileStamp now, FileStamp read) {
        return now.size() == read.size() && now.writtenNs() == read.writtenNs();
    }

    /** Moves a file whose records are committed, unless it has changed since they were read. */
    void move(String name) throws IOException {
        FilePosition position = offsets.of(name);
        Location path = pathOf(name);
        if (position == null
                || position.state() != State.FINISHED
                || !position.stamp().isSameVersion(path.stamp())) {
            return;
        }
        int number = 0;
        while (target(name, number).exists()) {
            number++;
        }
        Location target = target(name, number);
        try {
            path.moveTo(target);
        } catch (UnavailableException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(
                    name + " cannot be moved to " + target + "; check the permissions of both folders: " + e, e);
        }
        if (files.isInBucket()) {
            offsets.remove(name);
        } else {
            rename(name, target, position);
        }
    }

    private String rename(String name, Location target, FilePosition position) {
        String moved = target.normalized();
        offsets.remove(name);
        offsets.put(moved, position);
        return moved;
    }

    /** Returns a path in the folder. Later files with the same name get a number. */
    private Location target(String name, int number) {
        Location file = pathOf(name);
        String relative = file.relativeTo(files.location());
        String kept = relative == null || relative.isEmpty() ? file.name() : relative;
        return files.folderLocation().resolve(kept + (number == 0 ? "" : "." + number));
    }

    private Location pathOf(String name) {
        return files.location().parse(name);
    }
}
