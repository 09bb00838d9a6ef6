package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.file.data.DataFileReader.Result;
import io.splashdam.connect.internal.file.data.FilePosition.State;
import io.splashdam.connect.internal.file.read.Marks;
import io.splashdam.connect.internal.file.read.WriteEvents;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.internal.remedy.QuestionException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reads data files with events. Owned by the thread of the connector's task.
 *
 * <pre>
 *   list ─► compare ─► read the rest of each file ─► list …
 *              │              └ {@link NewLines}: a feed skips the known events, and fails at a correction or a doubt
 *              │                  a mirror fails at an event that two files have
 *              ├ a mirror has edits ─► fail; a service first waits until the files have stopped changing
 *              └ a file of a feed was overwritten ─► read it from its beginning
 * </pre>
 *
 * A bounded run reads the files of one listing. It then compares them again, to notice an edit during the run.
 */
public final class EventFileSource implements Source {
    private static final Logger log = EscapingLogger.of(EventFileSource.class);

    /** If a file has grown by this much since it was last read, its new lines are a snapshot. */
    private static final long MIN_SNAPSHOT_BYTES = 64 << 10;

    private final DataFileOptions files;
    private final FileWatch watch;
    private final EventOffsets offsets;
    private final MovedFiles moved;
    private final GrowingFiles growing;
    private final WriteEvents writes;
    private final FilesPlace place;
    private final CutFiles cut;
    private final NewLines lines;
    private final Deque<DataFile> pending = new ArrayDeque<>();

    /** The files whose rest could not be read, as they were listed then. */
    private final Map<String, DataFile> unfinished = new HashMap<>();

    private final Map<String, Long> editedSinceMs = new HashMap<>();
    private final Set<String> warnings = new HashSet<>();

    /** The pending files that have been overwritten. Each keeps its old position until it has been admitted. */
    private final Set<String> overwritten = new HashSet<>();

    /** The files that are moved after the next commit. */
    private final Set<String> finished = new HashSet<>();

    /** The files that belong to the present snapshot, and have not settled yet. */
    private final Set<String> awaited = new HashSet<>();

    /** Reads the first of the pending files. */
    private @Nullable DataFileReader reader;

    private @Nullable FileListing listed;

    /** The last listing of a mirror that has had no edits. */
    private @Nullable FileListing mirrored;

    /** Is thrown when all that precedes its line has been committed. A review then finds the file unfinished, and examines it. */
    private @Nullable QuestionException question;

    private boolean hasUncommittedOutput;

    /** True until the files that existed at the start have been read. */
    private boolean isStarting = true;

    private boolean isOpen;
    private boolean isInSnapshot;
    private boolean hasEnded;

    public EventFileSource(DataFileOptions files, Map<String, String> committed, Runnable wakeUp) throws IOException {
        this.files = files;
        this.watch = new FileWatch(files);
        this.offsets = new EventOffsets(files, committed);
        this.moved = new MovedFiles(files, offsets);
        this.growing = new GrowingFiles(files);
        this.writes = new WriteEvents(files.path());
        this.place = new FilesPlace(files, committed);
        this.cut = new CutFiles(files, "event-", committed);
        this.lines = new NewLines(files, offsets);
        if (!offsets.conflicts().isEmpty()) {
            throw ForeignOffsets.failure(files, offsets.conflicts());
        }
        scan();
        isOpen = true;
        if (!files.isOnce()) {
            writes.setWakeUp(wakeUp);
        }
    }

    @Override
    public boolean poll(SourceOutput output, long maxBytes) throws IOException {
        if (pending.isEmpty() && !hasEnded && watch.isDue()) {
            scan();
        }
        if (hasBacklog()) {
            output.beginSnapshot();
        }
        CountingOutput counted = new CountingOutput(output);
        long limit = Math.max(1, maxBytes);
        while (!pending.isEmpty() && counted.bytes() < limit) {
            boolean needsHistory = needsHistory();
            if ((needsHistory || question != null) && (hasUncommittedOutput || counted.bytes() > 0)) {
                // The topic cannot be read during the source's own transaction. A poll without output makes the task
                // commit.
                hasUncommittedOutput = counted.bytes() > 0;
                return hasBacklog();
            }
            if (question != null) {
                throw question;
            }
            readNext(counted, limit - counted.bytes(), needsHistory);
            if (pending.isEmpty() && files.isOnce() && !isStarting) {
                scan();
            }
            store(counted);
        }
        store(counted);
        hasUncommittedOutput |= counted.bytes() > 0;
        return hasBacklog();
    }

    private void store(SourceOutput output) {
        if (!isStarting && offsets.feed().isRereading()) {
            // The index lacks the records that have not been replaced.
            lines.close();
            offsets.feed().endRereading();
        }
        if (mirrored != null && offsets.hasChanges()) {
            place.store(mirrored, output);
        }
        offsets.store(output);
    }

    @Override
    public void onCommitted() throws IOException {
        hasUncommittedOutput = false;
        for (String name : finished) {
            moved.move(name);
        }
        finished.clear();
    }

    private void scan() throws IOException {
        FileListing listing = moved.list(watch);
        listed = listing;
        writes.watch(listing.files().stream()
                .map(file -> file.location().diskPath())
                .filter(Objects::nonNull)
                .toList());
        growing.retain(listing);
        try {
            FileComparison comparison = offsets.compare(listing, growing);
            watch.onChecked(comparison.checkedBytes());
            Set<String> absent = comparison.absent();
            editedSinceMs.keySet().removeIf(name -> !comparison.edited().contains(name) && !absent.contains(name));
            if (!files.isMirror() || comparison.edits().isEmpty()) {
                mirrored = files.isMirror() ? listing : null;
                offsets.update(comparison);
                select(listing, comparison.edited());
                offsets.deleteUnusedReadings();
            } else if (!listing.unfinishedJobs().isEmpty()) {
                if (files.isOnce()) {
                    listing.expectNoUnfinishedJob();
                }
                warnOnce(listing.unfinishedJobs().get(0) + ". The source reads no file until the job has ended");
            } else if (files.isOnce() || !mayBeRewritten(listing, comparison)) {
                FilesPlace.expectNone(place.otherCopy(comparison.differing(), comparison.positions(), listing));
                throw ForeignOffsets.failure(files, comparison.edits());
            }
        } catch (RetriableFailure e) {
            log.debug("{}; the next poll lists the files again", e.getMessage());
        }
    }

    /** Returns true if a program may still be writing the lines that were read, as a repeated export does. */
    private boolean mayBeRewritten(FileListing listing, FileComparison comparison) throws IOException {
        if (comparison.edited().isEmpty()) {
            // A program may delete a file before it writes the file again.
            return isOpen && comparison.absent().stream().anyMatch(name -> editedMs(name) <= watch.patienceMs());
        }
        for (String name : comparison.edited()) {
            DataFile file = listing.get(name);
            FilePosition read = offsets.of(name);
            if (read != null && file.size() < read.length()) {
                editedSinceMs.remove(name);
            }
            // A file that is long enough and still differs has been edited, even if it keeps growing.
            if (Math.max(file.quietMs(), editedMs(name)) < watch.patienceMs()) {
                continue;
            }
            if (file.size() > 0) {
                return false;
            }
            warnOnce(name + " has become empty. The source reads no file until that one has been written again");
        }
        return true;
    }

    /** Returns for how long the source has been finding a file edited or absent. */
    private long editedMs(String name) {
        long nowMs = files.clock().millis();
        return Math.abs(nowMs - editedSinceMs.computeIfAbsent(name, key -> nowMs));
    }

    private void select(FileListing listing, Set<String> edited) {
        if (files.isOnce() && !isStarting) {
            hasEnded = true;
            return;
        }
        unfinished.keySet().retainAll(listing.byName().keySet());
        overwritten.clear();
        isInSnapshot = isStarting;
        boolean admitsNewFiles = true;
        Set<String> unsettled = new HashSet<>();
        for (DataFile file : listing.files()) {
            FilePosition position = offsets.of(file.name());
            if (files.readsSettledFiles() && !files.isOnce() && file.quietMs() < files.settleMs()) {
                if (position == null && file.ageMs() < watch.patienceMs()) {
                    unsettled.add(file.name());
                }
            } else if (edited.contains(file.name())) {
                selectOverwritten(file);
            } else if (position != null) {
                selectRest(file, position);
                if (awaited.contains(file.name()) && isWaiting(file) && !files.readsLastLine(file)) {
                    unsettled.add(file.name());
                }
            } else if (admitsNewFiles && isReady(file)) {
                offsets.put(file.name(), FilePosition.unread(file));
                pending.add(file);
                isInSnapshot = true;
            } else {
                // The new files after this one wait too, so that they are read in the order of their paths.
                admitsNewFiles = false;
            }
        }
        if (awaited.isEmpty() && isInSnapshot) {
            awaited.addAll(unsettled);
        }
        awaited.retainAll(unsettled);
        if (pending.isEmpty()) {
            isStarting = false;
            hasEnded = files.isOnce();
        }
    }

    /** A new file has to settle, so that it is one snapshot, or is recognized as a moved file. One that keeps growing is followed. */
    private boolean isReady(DataFile file) {
        return isStarting || file.quietMs() >= files.settleMs() || file.ageMs() >= watch.patienceMs();
    }

    private void selectOverwritten(DataFile file) {
        boolean isSettled =
                isStarting || file.quietMs() >= files.settleMs() || editedMs(file.name()) >= watch.patienceMs();
        if (isSettled && !isWaiting(file)) {
            overwritten.add(file.name());
            pending.add(file);
            isInSnapshot = true;
        }
    }

    private void selectRest(DataFile file, FilePosition position) {
        if (position.state() == State.FINISHED && isToBeMoved(file)) {
            finished.add(file.name());
            offsets.repeat(file.name());
        }
        if (position.state() == State.FINISHED) {
            return;
        }
        if (!isWaiting(file)) {
            if (moved.contains(file.name())) {
                log.warn(
                        "{} has grown after it was moved, so its rest is read now. Raise settle.ms, or write the file elsewhere and rename it",
                        file.name());
            }
            pending.add(file);
            isInSnapshot |= awaited.contains(file.name())
                    || !position.hasRecords()
                    || position.length() == 0
                    || file.size() - position.length() >= MIN_SNAPSHOT_BYTES;
        } else if (file.quietMs() >= watch.patienceMs() && files.readsLastLine(file)) {
            warnOnce(file.name() + " is incomplete. A service reads its rest when it is complete");
        }
    }

    /** Returns true if another attempt to read the rest of a file would end as the last one did. */
    private boolean isWaiting(DataFile file) {
        DataFile tried = unfinished.get(file.name());
        return tried != null
                && tried.stamp().equals(file.stamp())
                && files.readsLastLine(tried) == files.readsLastLine(file);
    }

    private boolean isToBeMoved(DataFile file) {
        return files.folder() != null && !moved.contains(file.name());
    }

    private void warnOnce(String warning) {
        if (warnings.add(warning)) {
            log.warn("{}", warning);
        }
    }

    /** Returns true if the next file has to be compared with records that are only in the topic. */
    private boolean needsHistory() {
        DataFile file = pending.element();
        return reader == null
                && lines.needsHistory(file, overwritten.contains(file.name()), Objects.requireNonNull(listed));
    }

    private void readNext(CountingOutput output, long maxBytes, boolean mayReadTopic) throws IOException {
        DataFile file = pending.element();
        Result result = reader == null ? admit(file, mayReadTopic) : Result.MORE;
        if (result == Result.MORE && question == null) {
            result = read(file, output, maxBytes);
        }
        if (result == Result.CHANGED) {
            // The next comparison finds out what has happened.
            closeReader();
            pending.clear();
        } else if (result != Result.MORE) {
            closeReader();
            pending.remove();
            isStarting &= !pending.isEmpty();
        }
        if (result == Result.END) {
            cut.onRead(file, output);
        }
        if (result == Result.END && isToBeMoved(file)) {
            finished.add(file.name());
        }
        if (result == Result.UNFINISHED) {
            unfinished.put(file.name(), file);
            if (isInSnapshot && !files.readsLastLine(file) && file.ageMs() < watch.patienceMs()) {
                // The last line belongs to the snapshot. It would be late if windows closed before it.
                awaited.add(file.name());
            }
        }
    }

    /** Returns {@code MORE} if a file is to be read now, or the source has a question. */
    private Result admit(DataFile file, boolean mayReadTopic) throws IOException {
        boolean isOverwritten = overwritten.contains(file.name());
        try {
            if (isOverwritten && !DataFileReader.hasLines(files, file)) {
                // The export may have failed, so the next one is compared with what the file held before.
                return Result.UNFINISHED;
            }
            // The changed lines of an overwritten file are corrections if they are compared.
            boolean isNew =
                    isOverwritten ? !files.comparesLines() : !positionOf(file).hasRecords();
            if (replacesRows() && isNew && !offsets.feed().isRereading()) {
                files.expectInOrder(file.name(), offsets.feed().lastPath());
            }
            lines.admit(file, isOverwritten, Objects.requireNonNull(listed), mayReadTopic);
        } catch (RetriableFailure e) {
            return Result.CHANGED;
        } catch (QuestionException e) {
            if (isOverwritten && !files.isOnce() && file.hasChanged() && editedMs(file.name()) < watch.patienceMs()) {
                return Result.CHANGED;
            }
            question = e;
            return Result.MORE;
        }
        if (overwritten.remove(file.name())) {
            offsets.onOverwritten(file);
        }
        return Result.MORE;
    }

    private boolean replacesRows() {
        return !files.isMirror() && files.context().repeats() == Repeats.REPLACE;
    }

    private Result read(DataFile file, CountingOutput output, long maxBytes) throws IOException {
        Reading reading = offsets.open(file.name());
        boolean hadRecords = positionOf(file).hasRecords();
        SourceOutput filtered = lines.outputOf(reading, reader == null, output);
        if (reader == null) {
            var marks = new Marks(offsets.writer().id(), reading::nextId);
            reader = DataFileReader.open(files, file, positionOf(file), files.readsLastLine(file), marks, growing);
        }
        DataFileReader open = reader;
        if (open == null) {
            return Result.CHANGED;
        }
        Result result = Result.MORE;
        try {
            result = open.read(filtered, maxBytes);
        } catch (NewLines.UncheckedLine e) {
            closeReader();
        }
        offsets.put(
                file.name(), hadRecords || !reading.isEmpty() ? open.position().withRecords() : open.position());
        offsets.onRead(reading);
        if (replacesRows() && !reading.isEmpty() && !moved.contains(file.name())) {
            offsets.feed().onRowsOf(file.name());
        }
        return result;
    }

    private FilePosition positionOf(DataFile file) {
        return Objects.requireNonNull(offsets.of(file.name()));
    }

    private boolean hasBacklog() {
        if (files.isOnce()) {
            return !hasEnded || offsets.hasChanges();
        }
        return isStarting || (isInSnapshot && !pending.isEmpty()) || !awaited.isEmpty();
    }

    @Override
    public void close() throws IOException {
        try (writes;
                lines) {
            closeReader();
        }
    }

    private void closeReader() throws IOException {
        DataFileReader open = reader;
        reader = null;
        if (open != null) {
            open.close();
        }
    }
}
