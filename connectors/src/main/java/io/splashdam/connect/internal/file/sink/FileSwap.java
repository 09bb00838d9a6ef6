package io.splashdam.connect.internal.file.sink;

import io.splashdam.broker.storage.Location;
import io.splashdam.connect.internal.file.sink.SinkFiles.Finished;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Exchanges the files of a sink for staged ones (docs/internals/design/files.md). In {@code .replacement-ID}, the
 * staged {@code .written-ID} changes its name to say how far the exchange is, so that {@link #resume} can finish it
 * after a crash. No folder is renamed, because a bucket cannot do that.
 *
 * <pre>
 *   in "writing" ─ commit ─► complete ─ the old files go to "old" ─► moving ─ the new files go to the directory ─► (none)
 *   old ─ the sink continues ─► .replaced-ID
 * </pre>
 */
final class FileSwap {
    private static final Pattern OPEN_FILE = Pattern.compile("\\.?(.+)-\\d+-\\d{20}\\.tmp(\\.staged)?");

    private final Location directory;
    private final String id;
    private final FileSinkLock lock;
    private final Location work;
    private final Location complete;
    private final Location moving;
    private final Location old;

    /** Exists when {@link #old} has all old results. */
    private final Location oldIsComplete;

    /** Exists when the results of the replacement before this one have been deleted. */
    private final Location ending;

    FileSwap(Location directory, String id, FileSinkLock lock) {
        this.directory = directory;
        this.id = id;
        this.lock = lock;
        this.work = directory.resolve(".replacement-" + id);
        this.complete = work.resolve("complete");
        this.moving = work.resolve("moving");
        this.old = work.resolve("old");
        this.oldIsComplete = work.resolve("old-is-complete");
        this.ending = work.resolve("ending");
    }

    /** Returns the folder to which the new files are written. */
    Location staging() {
        return work.resolve("writing");
    }

    /** Returns the folder with the files that the last replacement has set aside. */
    static Location replaced(Location directory, String id) {
        return directory.resolve(".replaced-" + id);
    }

    /** Publishes the staged files. */
    void commit() throws IOException {
        directory.force();
        work.force();
        rename(staging().resolve(Written.nameOf(id)), complete);
        resume();
    }

    /** Finishes the exchange of staged files that were committed, and discards those that were not. */
    void resume() throws IOException {
        if (complete.isFile()) {
            removeOldFiles();
            rename(complete, moving);
        }
        if (moving.isFile()) {
            addNewFiles();
            SinkFiles.deleteEmptyFolders(directory);
            SinkFiles.delete(moving, lock);
            work.force();
        }
        SinkFiles.deleteTree(staging(), lock);
    }

    /** Deletes the staged files, unless they were committed. */
    void discard() throws IOException {
        if (!complete.isFile() && !moving.isFile()) {
            SinkFiles.deleteTree(staging(), lock);
        }
    }

    private void removeOldFiles() throws IOException {
        Set<String> topics = lock.stored().topics();
        List<Finished> files = SinkFiles.in(directory).stream()
                .filter(file -> topics.contains(file.partition().topic()))
                .toList();
        if (oldIsComplete.isFile()) {
            // These files are from an earlier attempt of the same replacement, and must not displace the old results.
            for (Finished file : files) {
                SinkFiles.delete(file.location(), lock);
            }
        } else {
            SinkFiles.setAside(files, directory, old, lock);
            mark(oldIsComplete);
        }
        deleteOpenFiles(topics);
        for (String topic : topics) {
            SinkFiles.delete(FileSinkWriter.topicIdFile(directory, topic), lock);
        }
        new FileRewind(directory, id, lock).forget();
        directory.force();
    }

    /** Deletes what a crash has left of an uncommitted write. A new file can have the same first offset. */
    private void deleteOpenFiles(Set<String> oldTopics) throws IOException {
        Set<String> topics = new HashSet<>(oldTopics);
        topics.addAll(Written.read(complete).topics());
        for (Location entry : directory.list()) {
            Matcher name = OPEN_FILE.matcher(entry.name());
            if (name.matches() && topics.contains(name.group(1))) {
                SinkFiles.deleteTree(entry, lock);
            }
        }
    }

    private void addNewFiles() throws IOException {
        // The hidden files come first, because they prove that the others belong to this sink.
        Written written = Written.read(moving);
        lock.store(written.entries(), written.columns());
        List<String> stateNames =
                List.of(Written.nameOf(id), FileSinkLock.file(directory, id).name());
        for (Location entry : staging().list()) {
            if (entry.name().startsWith(".") && !stateNames.contains(entry.name()) && entry.isFile()) {
                SinkFiles.move(entry, directory.resolve(entry.name()), lock);
            }
        }
        directory.force();
        SinkFiles.moveWithout(SinkFiles.NEW, staging(), directory, lock);
    }

    /** Ends a replacement, which is no longer repeated. The files that it has set aside displace those of the last one. */
    void end() throws IOException {
        if (!work.isFolder()) {
            return;
        }
        resume();
        List<Finished> files = SinkFiles.in(old, SinkFiles.OLD);
        if (!files.isEmpty() && !ending.isFile()) {
            SinkFiles.deleteTree(replaced(directory, id), lock);
            directory.force();
            mark(ending);
        }
        SinkFiles.move(files, old, replaced(directory, id), path -> path, lock);
        SinkFiles.deleteTree(work, lock);
        directory.force();
    }

    private void mark(Location file) throws IOException {
        lock.expectHeld();
        file.write(new byte[0]);
    }

    private void rename(Location from, Location to) throws IOException {
        SinkFiles.move(from, to, lock);
        work.force();
    }
}
