package io.splashdam.connect.file;

import io.splashdam.connect.file.FilePosition.State;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Moves the files of a feed to a folder when their records are committed. The latest files keep their positions under their new
 * paths, because an upload that has paused continues in the moved file. Does nothing if the feed has no such folder. Owned by one
 * thread.
 */
final class MovedFiles {
    private static final int MAX_WATCHED_FILES = 200;

    private final DataFiles files;
    private final EventOffsets offsets;

    MovedFiles(DataFiles files, EventOffsets offsets) {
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
        List<Path> paths = new ArrayList<>();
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
        FileStamp now = FileStamp.at(pathOf(name));
        if (contains(name)) {
            // Other programs may edit or delete a moved file.
            if (now != null && isSameFile(now, read)) {
                return name;
            }
        } else if (position.state() != State.FINISHED || (now != null && now.inode() == read.inode())) {
            return name;
        } else {
            // The process may have been killed between the move and the next commit.
            for (int number = 0; Files.exists(target(name, number)); number++) {
                FileStamp moved = FileStamp.at(target(name, number));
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

    private static boolean isSameFile(FileStamp now, FileStamp read) {
        boolean isUnwritten = now.size() == read.size() && now.writtenNs() == read.writtenNs();
        return now.inode() == read.inode() && (isUnwritten || (now.inode() >= 0 && now.size() > read.size()));
    }

    /** Moves a file whose records are committed, unless it has changed since they were read. */
    void move(String name) throws IOException {
        FilePosition position = offsets.of(name);
        Path path = pathOf(name);
        if (position == null
                || position.state() != State.FINISHED
                || !position.stamp().equals(FileStamp.at(path))) {
            return;
        }
        int number = 0;
        while (Files.exists(target(name, number))) {
            number++;
        }
        Path target = target(name, number);
        try {
            Files.createDirectories(target.toAbsolutePath().getParent());
            move(path, target);
        } catch (IOException e) {
            throw new IOException(
                    name + " cannot be moved to " + target + "; check the permissions of both folders: " + e, e);
        }
        rename(name, target, position);
    }

    private static void move(Path path, Path target) throws IOException {
        try {
            Files.move(path, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            // The target is on another file system. A partial copy must not be visible under the final name.
            Path partial = target.resolveSibling("." + target.getFileName() + ".part");
            Files.copy(path, partial, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
            Files.delete(path);
        }
    }

    private String rename(String name, Path target, FilePosition position) {
        String moved = target.normalize().toString();
        offsets.remove(name);
        offsets.put(moved, position);
        return moved;
    }

    /** Returns a path in the folder. Later files with the same name get a number. */
    private Path target(String name, int number) {
        Path file = pathOf(name).toAbsolutePath().normalize();
        Path start = files.path().toAbsolutePath().normalize();
        Path relative = file.startsWith(start) && !file.equals(start) ? start.relativize(file) : file.getFileName();
        return Objects.requireNonNull(files.folder()).resolve(relative + (number == 0 ? "" : "." + number));
    }

    private Path pathOf(String name) {
        return files.path().getFileSystem().getPath(name);
    }
}
