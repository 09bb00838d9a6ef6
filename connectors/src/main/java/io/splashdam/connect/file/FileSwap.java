package io.splashdam.connect.file;

import io.splashdam.connect.file.SinkFiles.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Exchanges the files of a sink for staged ones (ADR 187). The name of the staging folder in {@code .replacement-ID} says
 * how far the exchange is, so that {@link #resume} can finish it after a crash. The caller holds the lock of the sink.
 *
 * <pre>
 *   writing ─ commit ─► complete ─ the old files go to "old" ─► moving ─ the new files go to the directory ─► (none)
 *   old ─ the sink continues ─► .replaced-ID
 * </pre>
 */
final class FileSwap {
    private static final Pattern OPEN_FILE = Pattern.compile("\\.?(.+)-\\d+-\\d{20}\\.tmp(\\.staged)?");

    private final Path directory;
    private final String id;
    private final Path work;
    private final Path complete;
    private final Path moving;
    private final Path old;

    FileSwap(Path directory, String id) {
        this.directory = directory;
        this.id = id;
        this.work = directory.resolve(".replacement-" + id);
        this.complete = work.resolve("complete");
        this.moving = work.resolve("moving");
        this.old = work.resolve("old");
    }

    /** Returns the folder to which the new files are written. */
    Path staging() {
        return work.resolve("writing");
    }

    /** Returns the folder with the files that the last replacement has set aside. */
    Path replaced() {
        return directory.resolve(".replaced-" + id);
    }

    /** Publishes the staged files. */
    void commit() throws IOException {
        FileSinkLock.force(directory);
        rename(staging(), complete);
        resume();
    }

    /** Discards staged files that were not committed, and finishes the exchange of those that were. */
    void resume() throws IOException {
        SinkFiles.deleteTree(staging());
        if (Files.exists(complete)) {
            removeOldFiles();
            rename(complete, moving);
        }
        if (Files.exists(moving)) {
            addNewFiles();
            SinkFiles.deleteEmptyFolders(directory);
            SinkFiles.deleteTree(moving);
            FileSinkLock.force(work);
        }
    }

    private void removeOldFiles() throws IOException {
        Set<String> topics = FileSinkLock.read(directory, id).topics();
        List<Finished> files = SinkFiles.in(directory).stream()
                .filter(file -> topics.contains(file.partition().topic()))
                .toList();
        if (Files.exists(old)) {
            // These files are from an earlier attempt of the same replacement, and must not displace the old results.
            for (Finished file : files) {
                Files.delete(file.path());
            }
        } else {
            Path partial = Files.createDirectories(work.resolve("old-partial"));
            SinkFiles.setAside(files, directory, partial);
            rename(partial, old);
        }
        deleteOpenFiles(topics);
        for (String topic : topics) {
            Files.deleteIfExists(FileSinkWriter.topicIdFile(directory, topic));
        }
        new FileRewind(directory, id).forget();
        FileSinkLock.force(directory);
    }

    /** Deletes what a crash has left of an uncommitted write. A new file can have the same first offset. */
    private void deleteOpenFiles(Set<String> oldTopics) throws IOException {
        Set<String> topics = new HashSet<>(oldTopics);
        topics.addAll(FileSinkLock.read(complete, id).topics());
        for (Path entry : SinkFiles.entries(directory)) {
            Matcher name = OPEN_FILE.matcher(SinkFiles.nameOf(entry));
            if (name.matches() && topics.contains(name.group(1))) {
                SinkFiles.deleteTree(entry);
            }
        }
    }

    private void addNewFiles() throws IOException {
        // The hidden files come first, because they prove that the others belong to this sink.
        Files.deleteIfExists(FileSinkLock.lockFile(moving, id));
        for (Path entry : SinkFiles.entries(moving)) {
            String name = SinkFiles.nameOf(entry);
            if (name.startsWith(".")) {
                Files.move(entry, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            }
        }
        FileSinkLock.force(directory);
        SinkFiles.move(
                SinkFiles.in(moving, SinkFiles.NEW),
                moving,
                directory,
                name -> name.substring(0, name.length() - SinkFiles.NEW.length()));
    }

    /** Ends a replacement, which is no longer repeated. The files that it has set aside displace those of the last one. */
    void end() throws IOException {
        if (!Files.exists(work)) {
            return;
        }
        resume();
        if (!SinkFiles.entries(old).isEmpty()) {
            SinkFiles.deleteTree(replaced());
            rename(old, replaced());
        }
        SinkFiles.deleteTree(work);
        FileSinkLock.force(directory);
    }

    private void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        FileSinkLock.force(work);
    }
}
