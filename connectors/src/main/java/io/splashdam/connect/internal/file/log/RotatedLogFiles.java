package io.splashdam.connect.internal.file.log;

import io.splashdam.connect.internal.file.read.PathAndGlob;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lists the files of a log once: the active file, and those that rotation has renamed, copied, compressed or moved.
 *
 * <p>Searches the directory of the configured path, the directories to which a symbolic link has pointed, renamed
 * versions of these directories ({@code logs.old}), and the globs of {@code rotated.files}.
 */
final class RotatedLogFiles {
    private static final int MAX_REAL_PATHS = 8;

    private final Path path;
    private final List<String> globs;
    private final Map<Path, List<Path>> directories = new HashMap<>();
    private final Set<Path> rotatedPaths = new TreeSet<>();
    private final Set<Path> otherPaths = new LinkedHashSet<>();
    private final Map<Long, LogFile> found = new HashMap<>();

    private RotatedLogFiles(LogOptions tail) {
        this.path = tail.path().toAbsolutePath();
        this.globs = tail.rotatedFiles();
    }

    /**
     * Returns the present files of a log.
     *
     * @throws RetriableFailure if a file was renamed or deleted during the call
     */
    static LogListing list(LogOptions tail, LogPositions positions) throws IOException {
        try {
            return new RotatedLogFiles(tail).list(positions);
        } catch (NoSuchFileException e) {
            throw new RetriableFailure(e.getFile() + " was renamed or deleted", e);
        }
    }

    private LogListing list(LogPositions positions) throws IOException {
        LogFile active = LogFile.at(path);
        Set<String> realPaths = new LinkedHashSet<>();
        if (active != null) {
            found.put(active.id(), active);
            realPaths.add(path.toRealPath().toString());
        } else if (Files.isSymbolicLink(path)) {
            // The target has been renamed, and the next one does not exist yet.
            realPaths.add(path.resolveSibling(Files.readSymbolicLink(path)).toString());
        }
        // Without a link, an earlier real path is the original of a directory that has been copied.
        if (!realPaths.contains(path.normalize().toString())) {
            realPaths.addAll(positions.realPaths());
        }
        List<String> latest = realPaths.stream().limit(MAX_REAL_PATHS).toList();
        Set<Path> bases = new LinkedHashSet<>(List.of(path));
        latest.forEach(real -> bases.add(path.resolve(real)));
        for (Path base : bases) {
            searchAround(base);
        }
        for (String glob : globs) {
            expand(glob);
        }
        List<LogFile> rotated = rotated();
        return new LogListing(active, rotated, renamed(positions), latest);
    }

    private void searchAround(Path base) throws IOException {
        Path directory = base.getParent();
        if (directory == null) {
            return;
        }
        boolean isLinkTarget = !base.getFileName().equals(path.getFileName());
        RotatedNames names = new RotatedNames(base.getFileName().toString(), isLinkTarget);
        search(directory, names, globs.isEmpty());
        Path above = directory.getParent();
        if (above == null || !Files.isReadable(above)) {
            return;
        }
        String name = directory.getFileName().toString();
        for (Path sibling : entries(above)) {
            String siblingName = sibling.getFileName().toString();
            if (siblingName.startsWith(name) && !siblingName.equals(name) && Files.isReadable(sibling)) {
                search(sibling, names, globs.isEmpty() && RotatedNames.isRotatedDirectory(name, siblingName));
            }
        }
    }

    private void search(Path directory, RotatedNames names, boolean hasRotatedFiles) throws IOException {
        for (Path entry : entries(directory)) {
            boolean isRotated =
                    hasRotatedFiles && names.matches(entry.getFileName().toString());
            (isRotated ? rotatedPaths : otherPaths).add(entry);
        }
    }

    private void expand(String glob) throws IOException {
        FileSystem disk = path.getFileSystem();
        Path root = PathAndGlob.parse(glob, disk).path().getRoot();
        String below = glob.replace(disk.getSeparator(), "/")
                .substring(
                        root == null
                                ? 0
                                : Math.min(glob.length(), root.toString().length()));
        String pattern = RotatedNames.withStagesOfCompression(below).replaceFirst("^/+", "");
        expand(root == null ? path.getParent() : path.resolve(root), List.of(pattern.split("/+", -1)));
    }

    private void expand(@Nullable Path directory, List<String> pattern) throws IOException {
        if (directory == null) {
            return;
        }
        String glob = pattern.get(0);
        boolean isLiteral = pattern.size() > 1 && glob.chars().noneMatch(c -> "*?[{\\".indexOf(c) >= 0);
        for (Path entry : isLiteral ? List.of(directory.resolve(glob)) : entries(directory, glob)) {
            if (pattern.size() > 1) {
                expand(entry, pattern.subList(1, pattern.size()));
            } else if (!RotatedNames.hasUnsupportedCompression(
                    entry.getFileName().toString())) {
                rotatedPaths.add(entry);
            }
        }
    }

    private List<LogFile> rotated() throws IOException {
        List<LogFile> rotated = new ArrayList<>();
        for (Path entry : rotatedPaths) {
            LogFile file = examine(entry);
            if (file == null && Files.notExists(entry) && !Files.isSymbolicLink(entry)) {
                throw new NoSuchFileException(entry.toString());
            }
            if (file != null && isFirstName(file)) {
                rotated.add(file);
            }
        }
        return rotated;
    }

    /** Returns false for another link to a file that was found before. */
    private boolean isFirstName(LogFile file) throws IOException {
        LogFile before = found.putIfAbsent(file.id(), file);
        // Files of different file systems can have the same inode.
        return before == null || !Files.isSameFile(before.path(), file.path());
    }

    /** Examines the other files only if a known file is absent, because a directory can have thousands of them. */
    private List<LogFile> renamed(LogPositions positions) throws IOException {
        Set<Long> absent = new HashSet<>();
        for (TailPosition position : positions.all().values()) {
            if (!position.isMissing() && position.position() > 0) {
                absent.add(position.file().id());
            }
        }
        absent.removeAll(found.keySet());
        List<LogFile> renamed = new ArrayList<>();
        for (Path entry : otherPaths) {
            LogFile file = absent.isEmpty() ? null : examine(entry);
            if (file != null && absent.remove(file.id())) {
                renamed.add(file);
            }
        }
        return renamed;
    }

    /** Returns null for an entry that is not a regular file or cannot be examined, such as a link to itself. */
    private static @Nullable LogFile examine(Path entry) throws IOException {
        try {
            return LogFile.at(entry);
        } catch (FileSystemException e) {
            return null;
        }
    }

    private List<Path> entries(Path directory) throws IOException {
        List<Path> entries = directories.get(directory);
        if (entries == null) {
            entries = entries(directory, "*");
            directories.put(directory, entries);
        }
        return entries;
    }

    private static List<Path> entries(Path directory, String glob) throws IOException {
        List<Path> paths = new ArrayList<>();
        // Opening a named pipe as a directory would block.
        if (!Files.isDirectory(directory)) {
            return paths;
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
            entries.forEach(paths::add);
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (AccessDeniedException e) {
            throw new IOException(
                    directory + " cannot be listed, so rotated files would be missed; grant read permission on it", e);
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return paths;
    }
}
