package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.broker.storage.FileStamp;
import io.splashdam.connect.internal.file.data.DataFileReader.Result;
import io.splashdam.connect.internal.file.data.FilePosition.State;
import io.splashdam.connect.internal.file.data.ReadingOutput.Overlap;
import io.splashdam.connect.internal.file.read.Marks;
import io.splashdam.connect.internal.file.read.WriteEvents;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceOutput;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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
 *              ├ a mirror has edits ─► fail; a service first waits until the files have stopped changing
 *              └ a file of a feed was overwritten ─► {@link Export} ─► read it again, and pass on what is new; or fail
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
    private final Deque<DataFile> pending = new ArrayDeque<>();

    /** The files whose rest could not be read, as they were listed then. */
    private final Map<String, DataFile> unfinished = new HashMap<>();

    private final Map<String, Long> editedSinceMs = new HashMap<>();
    private final Set<String> warnings = new HashSet<>();

    /** The overwritten files that are an edit, unless their writer continues. */
    private final Map<String, FileStamp> doubtful = new HashMap<>();

    /** The files that are moved after the next commit. */
    private final Set<String> finished = new HashSet<>();

    /** The files that belong to the present snapshot, and have not settled yet. */
    private final Set<String> awaited = new HashSet<>();

    /** Reads the first of the pending files. */
    private @Nullable DataFileReader reader;

    private @Nullable Overlap overlap;

    /** The last listing of a mirror that has had no edits. */
    private @Nullable FileListing mirrored;

    /** The earlier records of the file that was compared last. A service needs them again for each appended line. */
    private @Nullable KnownRecords known;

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
            if (needsHistory() && (hasUncommittedOutput || counted.bytes() > 0)) {
                // The topic cannot be read during the source's own transaction. A poll without output makes the task
                // commit.
                hasUncommittedOutput = counted.bytes() > 0;
                return hasBacklog();
            }
            readNext(counted, limit - counted.bytes());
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
        writes.watch(listing.files().stream()
                .map(file -> file.location().diskPath())
                .filter(Objects::nonNull)
                .toList());
        growing.retain(listing);
        try {
            FileComparison comparison = offsets.compare(listing, growing);
            watch.onChecked(comparison.checkedBytes());
            Set<String> absent = comparison.absent();
            editedSinceMs
                    .keySet()
                    .removeIf(name -> !comparison.edited().contains(name)
                            && !absent.contains(name)
                            && !doubtful.containsKey(name));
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

    private void select(FileListing listing, Set<String> overwritten) {
        if (files.isOnce() && !isStarting) {
            hasEnded = true;
            return;
        }
        unfinished.keySet().retainAll(listing.byName().keySet());
        doubtful.keySet().retainAll(listing.byName().keySet());
        isInSnapshot = isStarting;
        boolean admitsNewFiles = true;
        Set<String> unsettled = new HashSet<>();
        for (DataFile file : listing.files()) {
            FilePosition position = offsets.of(file.name());
            if (files.readsSettledFiles() && !files.isOnce() && file.quietMs() < files.settleMs()) {
                if (position == null && file.ageMs() < watch.patienceMs()) {
                    unsettled.add(file.name());
                }
            } else if (overwritten.contains(file.name())) {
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
        if (isStarting || file.quietMs() >= files.settleMs() || editedMs(file.name()) >= watch.patienceMs()) {
            offsets.onOverwritten(file);
            pending.add(file);
            isInSnapshot = true;
        }
    }

    private void selectRest(DataFile file, FilePosition position) {
        boolean mayBeContinued = file.stamp().equals(doubtful.get(file.name())) && file.quietMs() < watch.patienceMs();
        if (position.state() == State.FINISHED && isToBeMoved(file)) {
            finished.add(file.name());
            offsets.repeat(file.name());
        }
        if (position.state() == State.FINISHED || mayBeContinued) {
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
        Reading reading = reader == null ? offsets.readingOf(pending.element().name()) : null;
        return reading != null && reading.isCompared() && !isKnown(reading);
    }

    private boolean isKnown(Reading reading) {
        return known != null && known.readings().equals(offsets.earlierOf(reading));
    }

    private void readNext(CountingOutput output, long maxBytes) throws IOException {
        DataFile file = pending.element();
        Reading reading = offsets.open(file.name());
        Result result = reader == null && reading.isCompared() ? compare(file, reading) : Result.MORE;
        if (result == Result.MORE) {
            result = read(file, reading, output, maxBytes);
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

    /** Compares the rest of an overwritten file. Returns {@code MORE} if the rest is to be read now. */
    private Result compare(DataFile file, Reading reading) throws IOException {
        KnownRecords earlier = known != null && isKnown(reading)
                ? known
                : new KnownRecords(
                        offsets.earlierOf(reading),
                        offsets.writer(),
                        files.context().history());
        known = earlier;
        try {
            Export export = new Export(files, file, positionOf(file), reading, earlier);
            if (export.isEarlier(offsets)) {
                log.warn("{} is an export that has been read before, so it delivers no records", file.name());
                offsets.put(file.name(), export.end());
                return Result.END;
            }
            if (export.difference().isEdit()) {
                return onEdit(file, export);
            }
            if (file.hasChanged() && !export.isStillThere()) {
                return Result.CHANGED;
            }
        } catch (RetriableFailure e) {
            return Result.CHANGED;
        }
        doubtful.remove(file.name());
        overlap = new Overlap(earlier, earlier.after(reading));
        return Result.MORE;
    }

    /** A service first waits, because a writer that has not finished can still add the records that seem to be gone. */
    private Result onEdit(DataFile file, Export export) throws IOException {
        doubtful.put(file.name(), file.stamp());
        if (files.isOnce() || Math.max(file.quietMs(), editedMs(file.name())) >= watch.patienceMs()) {
            throw ForeignOffsets.failure(files, List.of(export.describeEdit(offsets.writer())));
        }
        return Result.END;
    }

    private Result read(DataFile file, Reading reading, CountingOutput output, long maxBytes) throws IOException {
        FilePosition before = positionOf(file);
        if (reader == null) {
            String writer = offsets.writer().id();
            var marks = new Marks(writer, reading::nextId);
            reader = DataFileReader.open(files, file, before, files.readsLastLine(file), marks, growing);
        }
        if (reader == null) {
            return Result.CHANGED;
        }
        long records = output.records();
        Result result = reader.read(new ReadingOutput(reading, overlap, output), maxBytes);
        boolean hasRecords = before.hasRecords() || output.records() > records;
        offsets.put(file.name(), hasRecords ? reader.position().withRecords() : reader.position());
        offsets.onRead(reading);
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
        try (writes) {
            closeReader();
        }
    }

    private void closeReader() throws IOException {
        DataFileReader open = reader;
        reader = null;
        overlap = null;
        if (open != null) {
            open.close();
        }
    }
}
