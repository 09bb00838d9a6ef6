package io.splashdam.connect.internal.file.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds, moves and deletes the finished files in the directory of a sink, and in its folders for dates. */
final class SinkFiles {
    /** Ends the name of a file that has been set aside. Globs of DuckDB also match in hidden folders. */
    static final String OLD = ".old";

    /** Ends the name of a file that is not published yet. */
    static final String NEW = ".new";

    /** Matches the names of the folders for dates. */
    static final Pattern FOLDER = Pattern.compile("record_[a-z]+=.*");

    /** The files are in at most two folders. */
    private static final int MAX_DEPTH = 3;

    private static final String NAME = "(.+)-(\\d{1,9})-(\\d{20})-(\\d{20})\\.[a-zA-Z0-9]+";

    /** Describes a file by its name. */
    record Finished(Location location, TopicPartition partition, long firstOffset, long lastOffset) {}

    private SinkFiles() {}

    /** Returns the visible files of all sinks. */
    static List<Finished> in(Location directory) throws IOException {
        return in(directory, "");
    }

    /** Returns the files whose names have a suffix after their extension. */
    static List<Finished> in(Location directory, String suffix) throws IOException {
        Pattern names = Pattern.compile(NAME + Pattern.quote(suffix));
        List<Finished> files = new ArrayList<>();
        for (Location entry : entries(directory)) {
            Matcher name = names.matcher(entry.name());
            if (name.matches()) {
                var partition = new TopicPartition(name.group(1), Integer.parseInt(name.group(2)));
                files.add(new Finished(entry, partition, Long.parseLong(name.group(3)), Long.parseLong(name.group(4))));
            }
        }
        return files;
    }

    /** Returns what a directory and its folders for dates contain. A folder precedes its content. */
    static List<Location> entries(Location directory) throws IOException {
        return sorted(directory.list(MAX_DEPTH, SinkFiles::isDateFolder));
    }

    private static boolean isDateFolder(Location entry) {
        return FOLDER.matcher(entry.name()).matches();
    }

    private static List<Location> sorted(List<Location> entries) {
        return entries.stream().sorted(Comparator.comparing(Location::toString)).toList();
    }

    /** Returns the lines of a small file, or none if it does not exist. */
    static List<String> lines(Location file) throws IOException {
        byte[] content = file.read();
        return content == null
                ? List.of()
                : new String(content, StandardCharsets.UTF_8).lines().toList();
    }

    /** Replaces the lines of a file atomically. */
    static void replace(Location file, List<String> lines) throws IOException {
        file.write(lines.stream()
                .map(line -> line + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
    }

    /** Moves files to the same folders of a hidden directory, under names that readers do not take for results. */
    static void setAside(List<Finished> files, Location from, Location to, FileSinkLock lock) throws IOException {
        move(files, from, to, path -> path + OLD, lock);
    }

    /** Moves files to the same folders of another directory, and removes a suffix. */
    static void moveWithout(String suffix, Location from, Location to, FileSinkLock lock) throws IOException {
        move(in(from, suffix), from, to, path -> path.substring(0, path.length() - suffix.length()), lock);
    }

    /** Moves files to the same folders of another directory. The new names are durable when the method returns. */
    static void move(List<Finished> files, Location from, Location to, UnaryOperator<String> rename, FileSinkLock lock)
            throws IOException {
        Set<Location> changed = new LinkedHashSet<>();
        for (Finished file : files) {
            String relative = Objects.requireNonNull(file.location().relativeTo(from));
            move(file.location(), to.resolve(rename.apply(relative)), lock);
            changed.addAll(List.of(from, to, to.parent()));
            for (int slash = relative.indexOf('/'); slash >= 0; slash = relative.indexOf('/', slash + 1)) {
                String folder = relative.substring(0, slash);
                changed.addAll(List.of(from.resolve(folder), to.resolve(folder)));
            }
        }
        for (Location folder : changed) {
            folder.force();
        }
    }

    static void move(Location file, Location target, FileSinkLock lock) throws IOException {
        lock.expectHeld();
        file.moveTo(target);
    }

    static void delete(Location file, FileSinkLock lock) throws IOException {
        lock.expectHeld();
        file.delete();
    }

    /** Deletes the folders for dates that have no files. A bucket has no such folders. */
    static void deleteEmptyFolders(Location directory) throws IOException {
        List<Location> entries = directory instanceof DiskLocation ? entries(directory) : List.of();
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i) instanceof DiskLocation entry
                    && isDateFolder(entry)
                    && Files.isDirectory(entry.path(), LinkOption.NOFOLLOW_LINKS)) {
                try {
                    entry.delete();
                } catch (DirectoryNotEmptyException e) {
                    // The folder is still needed.
                }
            }
        }
    }

    /** Deletes a folder with its content, if it exists. On a disk, it can also be a file. */
    static void deleteTree(Location root, FileSinkLock lock) throws IOException {
        List<Location> entries = sorted(root.list(Location.ANY_DEPTH, any -> true));
        for (int i = entries.size() - 1; i >= 0; i--) {
            delete(entries.get(i), lock);
        }
        if (root instanceof DiskLocation) {
            root.delete();
        }
    }
}
