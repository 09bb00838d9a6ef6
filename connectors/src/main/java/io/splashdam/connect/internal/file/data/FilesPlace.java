package io.splashdam.connect.internal.file.data;

import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.streams.engine.metrics.ThisProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Notices that a source has moved to a machine with another copy of its files (docs/internals/design/files.md). A file
 * that differs from what was read is an edit only if it is newer. All machines see the same bucket, so nothing is
 * recorded for one. Immutable.
 *
 * <pre>
 *   #place   the time of the listing, the host with the real path of the folder, and the pattern; each in a line
 * </pre>
 */
final class FilesPlace {
    static final String KEY = "#place";

    private final DataFileOptions files;
    private final String here;

    /** The last reading, if it was that of the same pattern in another place. */
    private final @Nullable Visit elsewhere;

    private record Visit(long listedMs, String place) {}

    FilesPlace(DataFileOptions files, Map<String, String> committed) throws IOException {
        this.files = files;
        this.here = files.isInBucket()
                ? ""
                : ThisProcess.HOST + ":" + existingFolderOf(files.path()).toRealPath();
        String[] lines = committed.getOrDefault(KEY, "").split("\n", 3);
        boolean hasMoved = lines.length == 3 && !lines[1].equals(here) && lines[2].equals(files.pattern());
        this.elsewhere = hasMoved ? new Visit(Long.parseLong(lines[0]), lines[1]) : null;
    }

    /** Called with each change of the positions. They must be those of this listing. */
    void store(FileListing listing, SourceOutput output) {
        if (!files.isInBucket()) {
            output.setOffset(KEY, listing.listedMs() + "\n" + here + "\n" + files.pattern());
        }
    }

    boolean hasMoved() {
        return elsewhere != null;
    }

    /**
     * Returns a sentence with a remedy if some of these files belong to another copy, or else an empty list.
     *
     * @param differing the names of the files that are not as they were read, or are missing
     * @param read the positions of that reading
     */
    List<String> otherCopy(Collection<String> differing, Map<String, FilePosition> read, FileListing listing)
            throws IOException {
        if (elsewhere == null) {
            return List.of();
        }
        SortedSet<String> old = new TreeSet<>();
        for (String name : differing) {
            DataFile file = listing.byName().get(name);
            if (file == null) {
                // The deletion of a file changes its folder.
                Path folder = existingFolderOf(Path.of(name));
                if (Files.getLastModifiedTime(folder).toMillis() < elsewhere.listedMs()) {
                    old.add("the folder " + folder);
                }
            } else if (file.stamp().changedMs() < elsewhere.listedMs() || isCopyOfOlderFile(file, read.get(name))) {
                old.add(name);
            }
        }
        String reading = " from what " + elsewhere.place() + " has read at "
                + Instant.ofEpochMilli(elsewhere.listedMs()).truncatedTo(ChronoUnit.SECONDS);
        String remedy =
                ", so this machine has another copy of the files; replace it with the current one, or use touch if it is the right one";
        return FileListing.sentence(
                old,
                "differs" + reading + ", but is not newer" + remedy,
                "differ" + reading + ", but are not newer" + remedy);
    }

    /** An image and {@code cp -p} bring a file to a new machine with its old modification time. */
    private static boolean isCopyOfOlderFile(DataFile file, @Nullable FilePosition read) {
        return read != null && file.stamp().writtenNs() < read.stamp().writtenNs();
    }

    /** Fails with the result of {@link #otherCopy}, unless that is empty. */
    static void expectNone(List<String> otherCopy) throws IOException {
        if (!otherCopy.isEmpty()) {
            throw new IOException(otherCopy.get(0));
        }
    }

    private static Path existingFolderOf(Path path) {
        Path folder = path.toAbsolutePath();
        while (!Files.isDirectory(folder) && folder.getParent() != null) {
            folder = folder.getParent();
        }
        return folder;
    }
}
