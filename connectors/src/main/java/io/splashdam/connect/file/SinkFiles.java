package io.splashdam.connect.file;

import io.splashdam.broker.cluster.TopicPartition;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds, moves and deletes the finished files in the directory of a sink, and in its folders for dates. */
final class SinkFiles {
    /** Ends the name of a file that has been set aside. Globs of DuckDB also match in hidden folders. */
    static final String OLD = ".old";

    /** Ends the name of a file that is not published yet. */
    static final String NEW = ".new";

    /** Matches the names of the folders for dates. */
    static final Pattern FOLDER = Pattern.compile("record_[a-z]+=.*");

    private static final String NAME = "(.+)-(\\d{1,9})-(\\d{20})-(\\d{20})\\.[a-zA-Z0-9]+";

    /** Describes a file by its name. */
    record Finished(Path path, TopicPartition partition, long firstOffset, long lastOffset) {}

    private SinkFiles() {}

    /** Returns the visible files of all sinks. */
    static List<Finished> in(Path directory) throws IOException {
        return in(directory, "");
    }

    /** Returns the files whose names have a suffix after their extension. */
    static List<Finished> in(Path directory, String suffix) throws IOException {
        Pattern names = Pattern.compile(NAME + Pattern.quote(suffix));
        List<Finished> files = new ArrayList<>();
        for (Path entry : entries(directory)) {
            Matcher name = names.matcher(nameOf(entry));
            if (FOLDER.matcher(nameOf(entry)).matches() && Files.isDirectory(entry)) {
                files.addAll(in(entry, suffix));
            } else if (name.matches()) {
                var partition = new TopicPartition(name.group(1), Integer.parseInt(name.group(2)));
                files.add(new Finished(entry, partition, Long.parseLong(name.group(3)), Long.parseLong(name.group(4))));
            }
        }
        return files;
    }

    /** Returns what a directory contains, or nothing if it does not exist. */
    static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }

    /** Moves files to the same folders of a hidden directory, under names that readers do not take for results. */
    static void setAside(List<Finished> files, Path from, Path to) throws IOException {
        move(files, from, to, name -> name + OLD);
    }

    /** Moves files to the same folders of another directory. The new names are on the disk when the method returns. */
    static void move(List<Finished> files, Path from, Path to, UnaryOperator<String> rename) throws IOException {
        Set<Path> changed = new TreeSet<>();
        for (Finished file : files) {
            Path relative = from.relativize(file.path());
            Path target = to.resolve(relative).resolveSibling(rename.apply(nameOf(relative)));
            Files.createDirectories(target.resolveSibling(""));
            Files.move(file.path(), target, StandardCopyOption.ATOMIC_MOVE);
            changed.addAll(List.of(from, to, to.resolve("..")));
            for (Path folder = relative.getParent(); folder != null; folder = folder.getParent()) {
                changed.addAll(List.of(from.resolve(folder), to.resolve(folder)));
            }
        }
        for (Path folder : changed) {
            FileSinkLock.force(folder);
        }
    }

    /** Deletes the folders for dates that have no files. */
    static void deleteEmptyFolders(Path directory) throws IOException {
        for (Path entry : entries(directory)) {
            if (FOLDER.matcher(nameOf(entry)).matches() && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                deleteEmptyFolders(entry);
                try {
                    Files.deleteIfExists(entry);
                } catch (DirectoryNotEmptyException e) {
                    // The folder is still needed.
                }
            }
        }
    }

    /** Deletes a file, or a directory with its content, if it exists. */
    static void deleteTree(Path root) throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
