package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** Follows the links to folders for the glob {@code **}, without a cycle and without finding a file twice. */
final class LinkedFolders {
    private LinkedFolders() {}

    /** Returns what is behind the links among some entries, and behind further links there. */
    static List<Location> behind(List<Location> entries, Predicate<Location> isEntered) throws IOException {
        List<Location> found = new ArrayList<>();
        List<Location> links = entries.stream()
                .filter(entry -> entry.diskPath() instanceof Path path && Files.isSymbolicLink(path))
                .sorted(Comparator.comparing(Location::normalized))
                .toList();
        for (Location link : links) {
            if (link.isFolder() && isEntered.test(link) && !isCycle(absolute(link))) {
                List<Location> inner = link.list(Location.ANY_DEPTH, isEntered);
                found.addAll(inner);
                found.addAll(behind(inner, isEntered));
            }
        }
        return found;
    }

    private static boolean isCycle(Path link) throws IOException {
        Path target = real(link);
        for (Path folder = link.getParent(); folder != null; folder = folder.getParent()) {
            if (real(folder).startsWith(target)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the first path of each file. */
    static List<Location> distinct(List<Location> paths) throws IOException {
        Set<Path> seen = new HashSet<>();
        List<Location> distinct = new ArrayList<>();
        for (Location each : paths) {
            Path path = absolute(each);
            if (seen.add(real(Objects.requireNonNull(path.getParent())).resolve(path.getFileName()))) {
                distinct.add(each);
            }
        }
        return distinct;
    }

    private static Path absolute(Location onDisk) {
        return Objects.requireNonNull(onDisk.diskPath()).toAbsolutePath();
    }

    private static Path real(Path folder) throws IOException {
        try {
            return folder.toRealPath();
        } catch (NoSuchFileException e) {
            // The folder has been removed since it was listed.
            return folder;
        }
    }
}
