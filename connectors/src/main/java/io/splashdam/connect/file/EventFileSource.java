package io.splashdam.connect.file;

import io.splashdam.connect.file.DataFileReader.Result;
import io.splashdam.connect.file.FilePosition.State;
import io.splashdam.pipeline.RetriableFailure;
import io.splashdam.pipeline.Source;
import io.splashdam.pipeline.SourceOutput;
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
import org.slf4j.LoggerFactory;

/**
 * Reads data files with events. Owned by the thread of the connector's task.
 *
 * <pre>
 *   list ─► compare ─ no edits ─► read the rest of each file ─► list …
 *              └ edits ─► fail; a service first waits until the files have stopped changing
 * </pre>
 *
 * A run to the end reads the files of one listing. It then compares them again, to notice an edit during the run.
 */
final class EventFileSource implements Source {
    private static final Logger log = LoggerFactory.getLogger(EventFileSource.class);

    /** If a file has grown by this much since it was last read, its new lines are a load. */
    private static final long MIN_LOAD_BYTES = 64 << 10;

    private final DataFiles files;
    private final FileWatch watch;
    private final EventOffsets offsets;
    private final GrowingFiles growing;
    private final WriteEvents writes;
    private final Deque<DataFile> pending = new ArrayDeque<>();

    /** The files whose rest cannot be read until they change. */
    private final Map<String, FileStamp> unfinished = new HashMap<>();

    private final Map<String, Long> editedSinceMs = new HashMap<>();
    private final Set<String> warnings = new HashSet<>();

    /** Reads the first of the pending files. */
    private @Nullable DataFileReader reader;

    /** True until the files that existed at the start have been read. */
    private boolean isStarting = true;

    private boolean isLoading;
    private boolean hasEnded;

    EventFileSource(DataFiles files, Map<String, String> committed) throws IOException {
        this.files = files;
        this.watch = new FileWatch(files);
        this.offsets = new EventOffsets(files, committed);
        this.growing = new GrowingFiles(files);
        this.writes = new WriteEvents(files.path());
        scan();
    }

    @Override
    public void setWakeUp(Runnable wakeUp) {
        if (!files.isOnce()) {
            writes.setWakeUp(wakeUp);
        }
    }

    @Override
    public void poll(SourceOutput output, long maxBytes) throws IOException {
        if (pending.isEmpty() && !hasEnded && watch.isDue()) {
            scan();
        }
        if (hasBacklog()) {
            output.beginLoad();
        }
        CountingOutput counted = CountingOutput.to(output);
        long limit = Math.max(1, maxBytes);
        while (!pending.isEmpty() && counted.bytes() < limit) {
            readNext(counted, limit - counted.bytes());
            if (pending.isEmpty() && files.isOnce() && !isStarting) {
                scan();
            }
        }
        offsets.store(output);
    }

    private void scan() throws IOException {
        FileListing listing = watch.list();
        writes.watch(listing.files().stream().map(DataFile::path).toList());
        growing.retain(listing);
        try {
            offsets.adoptForeign(listing);
            FileComparison comparison = offsets.compare(listing, growing);
            watch.onChecked(comparison.checkedBytes());
            if (comparison.edits().isEmpty()) {
                editedSinceMs.clear();
                offsets.update(comparison);
                select(listing);
            } else if (files.isOnce() || !mayBeRewritten(listing, comparison)) {
                throw ForeignOffsets.failure(comparison.edits());
            }
        } catch (RetriableFailure e) {
            log.debug("{}; the next poll lists the files again", e.getMessage());
        }
    }

    /** Returns true if a program may still be writing the lines that were read, as a repeated export does. */
    private boolean mayBeRewritten(FileListing listing, FileComparison comparison) throws IOException {
        if (comparison.edited().isEmpty()) {
            // A file that has just returned to its path is missing in the listing, but is still selected.
            FileListing again = watch.list();
            return comparison.deselected().stream().anyMatch(again.byName()::containsKey);
        }
        long nowMs = files.clock().millis();
        for (String name : comparison.edited()) {
            DataFile file = Objects.requireNonNull(listing.byName().get(name));
            FilePosition read = offsets.of(name);
            if (read != null && file.size() < read.length()) {
                editedSinceMs.remove(name);
            }
            // A file that is long enough and still differs has been edited, even if it keeps growing.
            long editedMs = Math.abs(nowMs - editedSinceMs.computeIfAbsent(name, key -> nowMs));
            if (Math.max(file.quietMs(), editedMs) < watch.patienceMs()) {
                continue;
            }
            if (file.size() > 0) {
                return false;
            }
            warnOnce(name + " has become empty. The source reads no file until that one has been written again");
        }
        return true;
    }

    private void select(FileListing listing) {
        if (files.isOnce() && !isStarting) {
            hasEnded = true;
            return;
        }
        unfinished.keySet().retainAll(listing.byName().keySet());
        isLoading = isStarting;
        boolean admitsNewFiles = true;
        for (DataFile file : listing.files()) {
            FilePosition position = offsets.of(file.name());
            if (position != null) {
                selectRest(file, position);
            } else if (admitsNewFiles && isReady(file)) {
                offsets.put(file.name(), FilePosition.unread(file));
                pending.add(file);
                isLoading = true;
            } else {
                // The new files after this one wait too, so that they are read in the order of their paths.
                admitsNewFiles = false;
            }
        }
        if (pending.isEmpty()) {
            isStarting = false;
            hasEnded = files.isOnce();
        }
    }

    /** A new file has to settle, so that it is one load, or is recognized as a moved file. One that keeps growing is followed. */
    private boolean isReady(DataFile file) {
        return isStarting || file.quietMs() >= files.settleMs() || file.ageMs() >= watch.patienceMs();
    }

    private void selectRest(DataFile file, FilePosition position) {
        if (position.state() == State.FINISHED) {
            return;
        }
        if (!file.stamp().equals(unfinished.get(file.name()))) {
            pending.add(file);
            isLoading |= !position.hasRecords() || file.size() - position.length() >= MIN_LOAD_BYTES;
        } else if (file.quietMs() >= watch.patienceMs()) {
            warnOnce(file.name()
                    + " has no final line end, or is incomplete. A service reads its rest when it is complete");
        }
    }

    private void warnOnce(String warning) {
        if (warnings.add(warning)) {
            log.warn("{}", warning);
        }
    }

    private void readNext(CountingOutput output, long maxBytes) throws IOException {
        DataFile file = pending.element();
        FilePosition before = Objects.requireNonNull(offsets.of(file.name()));
        if (reader == null) {
            reader = DataFileReader.open(files, file, before, files.isOnce(), growing);
        }
        Result result = Result.CHANGED;
        if (reader != null) {
            long records = output.records();
            result = reader.read(output, maxBytes);
            boolean hasRecords = before.hasRecords() || output.records() > records;
            offsets.put(file.name(), hasRecords ? reader.position().withRecords() : reader.position());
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
        if (result == Result.UNFINISHED) {
            unfinished.put(file.name(), file.stamp());
        }
    }

    @Override
    public boolean hasBacklog() {
        return isStarting || (isLoading && !pending.isEmpty());
    }

    @Override
    public boolean isExhausted() {
        return hasEnded && !offsets.hasChanges();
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
        if (open != null) {
            open.close();
        }
    }
}
