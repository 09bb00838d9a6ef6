package io.splashdam.connect.internal.file.log;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.file.log.LogScan.PendingFile;
import io.splashdam.connect.internal.file.log.TailPosition.State;
import io.splashdam.connect.internal.file.log.TailPosition.Version;
import io.splashdam.connect.internal.file.read.BadHeader;
import io.splashdam.connect.internal.file.read.Fingerprint;
import io.splashdam.connect.internal.file.read.RecordReader;
import io.splashdam.connect.internal.file.read.RecordReader.Result;
import io.splashdam.connect.internal.file.read.TextFile;
import io.splashdam.connect.internal.file.read.WriteEvents;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.internal.reread.DryReading;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Follows a log across its rotations. Reads the files that a {@link LogScan} has selected to their ends, keeps the last
 * one open, and scans again when the log may have been rotated.
 */
public final class TailSource implements Source {
    private static final Logger log = EscapingLogger.of(TailSource.class);

    /** How often the source looks for late writes to rotated files while it reads the active file. */
    private static final long SCAN_INTERVAL_MS = 1000;

    /** If a file that is being followed has grown by this much since the last poll, its new lines are a snapshot. */
    private static final long MIN_SNAPSHOT_BYTES = 64 << 10;

    private final LogOptions tail;
    private final boolean isOnce;
    private final String name;
    private final RotationTimers timers;
    private final WriteEvents writes;
    private final Deque<PendingFile> pending = new ArrayDeque<>();
    private LogPositions positions;
    private @Nullable OpenFile current;
    private @Nullable LogView scanned;
    private long scannedAtMs;
    private boolean hasSelectedAll;
    private List<String> warnings = List.of();

    /** The file that is being read. */
    private static final class OpenFile {
        final String key;
        final LogFile file;
        final RecordReader reader;
        boolean isComplete;
        boolean isAtEnd;
        long replacedSinceMs = -1;

        /** The position up to which the file belongs to the present snapshot, or 0 while it is only followed. */
        long snapshotEnd;

        OpenFile(PendingFile selected, RecordReader reader) {
            this.key = selected.key();
            this.file = selected.file();
            this.isComplete = selected.isComplete();
            this.reader = reader;
        }
    }

    public TailSource(LogOptions tail, SourceConnector.Context context) throws IOException {
        this.tail = tail;
        this.isOnce = context.isOnce();
        this.name = tail.path().toString();
        this.positions = LogPositions.parse(name, context.offsets());
        this.timers = new RotationTimers(tail.rotationWaitMs());
        this.writes = new WriteEvents(tail.path());
        if (Files.isDirectory(tail.path())) {
            throw new IOException(name + " is a directory; use a source of type files, or name a file in it");
        }
        if (isOnce && !Files.exists(tail.path()) && positions.all().isEmpty()) {
            throw new IOException("there is no file " + name + "; name one that can be read");
        }
        if (!isOnce) {
            writes.setWakeUp(context.wakeUp());
        }
    }

    /** Returns true if records have been read twice, or if the next reading would repeat some. Changes nothing. */
    public static boolean hasRepeats(LogOptions tail, Map<String, String> committed) throws IOException {
        String name = tail.path().toString();
        LogPositions positions = LogPositions.parse(name, committed);
        if (positions.all().isEmpty() || positions.repeats().isFound()) {
            return positions.repeats().isFound();
        }
        try (LogView view = new LogView(tail, positions)) {
            LogScan scan = new LogScan(tail, true, view, positions, new RotationTimers(0));
            scan.run(tail.clock().millis());
            RepeatedRecords repeats = scan.positions().repeats();
            if (scan.isRewritten()) {
                TextFile active = scan.pending().get(scan.pending().size() - 1).content();
                new RecordReader(active, tail.records(), 0, 1, Fingerprint.EMPTY)
                        .read(repeats.watching(new DryReading(any -> {})), name, active.storedBytes(), true);
            }
            return repeats.isFound();
        }
    }

    @Override
    public boolean poll(SourceOutput output, long maxBytes) throws IOException {
        long nowMs = tail.clock().millis();
        if (isScanDue(nowMs)) {
            scan(nowMs);
        }
        beginSnapshotIfFound(output);
        long left = Math.max(1, maxBytes);
        for (OpenFile open = current; open != null && left > 0; open = current) {
            left -= read(open, positions.repeats().watching(output), left);
            if (!open.isAtEnd || (pending.isEmpty() && !open.isComplete)) {
                break;
            }
            openNext();
        }
        positions.store(output);
        return hasBacklog();
    }

    /** Begins a snapshot if there is a new file or much new content. Lines that are appended later do not prolong the snapshot. */
    private void beginSnapshotIfFound(SourceOutput output) throws IOException {
        OpenFile open = current;
        if (open == null) {
            return;
        }
        long storedBytes = open.reader.file().storedBytes();
        if (open.snapshotEnd == 0 && storedBytes - open.reader.position() >= MIN_SNAPSHOT_BYTES) {
            open.snapshotEnd = storedBytes;
        }
        if (hasBacklog()) {
            output.beginSnapshot();
        }
    }

    private boolean isScanDue(long nowMs) throws IOException {
        OpenFile open = current;
        if (open != null && !open.isAtEnd) {
            return false;
        }
        if (RotationTimers.hasElapsed(scannedAtMs, nowMs, SCAN_INTERVAL_MS)) {
            return true;
        }
        LogFile active = LogFile.at(tail.path().toAbsolutePath());
        if (open == null) {
            return !hasSelectedAll || active != null;
        }
        boolean isSuperseded = active != null && active.hasContent() && !active.isSameFile(open.file);
        return isSuperseded || open.reader.file().exceedsLimit();
    }

    private void scan(long nowMs) throws IOException {
        try (LogView view = new LogView(tail, positions)) {
            OpenFile open = current;
            if (open != null && view.listing().all().noneMatch(open.file::isSameFile)) {
                List<TailPosition> copies = shorterCopies(open, view);
                view.validate();
                copies.forEach(positions::add);
                scannedAtMs = nowMs;
                continueUnlisted(open, view, nowMs);
                return;
            }
            LogScan scan = new LogScan(tail, isOnce, view, positions, timers);
            boolean isAll = scan.run(nowMs);
            view.validate();
            hasSelectedAll = isAll;
            positions = scan.positions();
            pending.addAll(scan.pending());
            scanned = view;
            scannedAtMs = nowMs;
            warnOnce(scan.warnings());
            watchActiveFile(view.listing());
        } catch (RetriableFailure e) {
            log.debug("{}; the next poll scans the log again", e.getMessage());
            return;
        }
        openNext();
    }

    /** Uses the real path, because a link may point to another file after a rotation. */
    private void watchActiveFile(LogListing listing) {
        if (listing.active() != null) {
            writes.watch(List.of(tail.path().resolve(listing.realPaths().get(0))));
        }
    }

    /** Keeps reading a file that was deleted or moved away while it was open, until the program writes to another one. */
    private void continueUnlisted(OpenFile open, LogView view, long nowMs) throws IOException {
        List<LogFile> successors = withNewContent(view.listing().all());
        if (open.replacedSinceMs < 0 && !successors.isEmpty()) {
            open.replacedSinceMs = nowMs;
        }
        open.reader.file().limitTo(null);
        boolean hasEnded =
                !successors.isEmpty() && RotationTimers.hasElapsed(open.replacedSinceMs, nowMs, tail.rotationWaitMs());
        if (hasEnded && hasCopy(open.reader.file(), successors)) {
            // The last line may be completed in the copy.
            hasSelectedAll = false;
            closeCurrent();
        }
        open.isComplete = hasEnded;
    }

    private static boolean hasCopy(TextFile original, List<LogFile> files) throws IOException {
        Fingerprint all = Fingerprint.sample(original);
        for (LogFile file : files) {
            try (TextFile content = file.open()) {
                if (all.isBeginningOf(content)) {
                    return true;
                }
            } catch (TextFile.Unreadable e) {
                // The next LogScan reports the file.
            }
        }
        return false;
    }

    /**
     * Returns positions for the copies that were made of a deleted file before its last lines were written. A short copy
     * can only be distinguished from a later file with the same header while the original is still open.
     */
    private List<TailPosition> shorterCopies(OpenFile open, LogView view) throws IOException {
        TailPosition read = positions.of(open.key);
        List<TailPosition> copies = new ArrayList<>();
        for (LogFile file : withNewContent(view.listing().rotated().stream())) {
            try (TextFile content = file.open()) {
                Fingerprint sample = Fingerprint.sample(content);
                // Only a gzip file shows that it is complete. Another file may be an unfinished copy of a later one.
                if (content.isCompressed()
                        && sample.length() < read.position()
                        && content.endsAt(sample.length())
                        && sample.isBeginningOf(open.reader.file())) {
                    copies.add(read.atEndOfCopy(file, sample));
                }
            } catch (TextFile.Unreadable e) {
                // The next LogScan reports the file.
            }
        }
        return copies;
    }

    private List<LogFile> withNewContent(Stream<LogFile> files) {
        Set<Version> known =
                positions.all().values().stream().map(TailPosition::file).collect(Collectors.toSet());
        return files.filter(file -> file.hasContent() && !known.contains(Version.of(file)))
                .toList();
    }

    private void warnOnce(List<String> latest) {
        latest.stream().filter(text -> !warnings.contains(text)).forEach(text -> log.warn("{}: {}", name, text));
        warnings = latest;
    }

    private void openNext() throws IOException {
        PendingFile next = pending.peek();
        if (next == null) {
            closeCurrent();
            return;
        }
        RecordReader reader = readerOf(next);
        boolean isFollowed = current != null && current.reader.equals(reader);
        OpenFile opened = new OpenFile(pending.remove(), reader);
        if (!isFollowed) {
            opened.snapshotEnd = reader.file().isCompressed()
                    ? Long.MAX_VALUE
                    : reader.file().storedBytes();
        }
        current = opened;
        // The beginning of the active file may be a header that it has again after it was copied and truncated. The
        // reader would not notice that, so it reads only what the file contained at the scan.
        LogView view = scanned;
        boolean isActive = view != null && next.file().equals(view.listing().active());
        reader.file().limitTo(view != null && isActive ? view.activeContent() : null);
    }

    /** Returns the open reader if it is at the right position of the same file, and otherwise replaces it. */
    private RecordReader readerOf(PendingFile next) throws IOException {
        TailPosition position = positions.of(next.key());
        OpenFile open = current;
        if (open != null
                && open.file.isSameFile(next.file())
                && open.reader.file().isCompressed() == next.content().isCompressed()
                && open.reader.fingerprint().equals(position.fingerprint())) {
            next.content().close();
            return open.reader;
        }
        closeCurrent();
        log.info("{}: reading {} from line {}", name, next.file().path(), position.line());
        return new RecordReader(
                next.content(), tail.records(), position.position(), position.line(), position.fingerprint());
    }

    /** Reads records, and returns their size in the file. */
    private long read(OpenFile open, SourceOutput output, long maxBytes) throws IOException {
        RecordReader reader = open.reader;
        if (reader.fingerprint().isDistinctive()) {
            reader.file().limitTo(null);
        }
        long before = reader.position();
        Result result;
        try {
            result = reader.read(output, name, maxBytes, open.isComplete);
        } catch (BadHeader e) {
            // A log cannot be moved aside, so its lines must reach the dead letter topic.
            reader.rejectLines(e);
            result = reader.read(output, name, maxBytes, open.isComplete);
        }
        if (reader.position() != before) {
            positions.put(open.key, positions.of(open.key).advancedTo(reader));
        }
        open.isAtEnd = result == Result.END;
        if (open.isAtEnd || reader.position() >= open.snapshotEnd) {
            open.snapshotEnd = 0;
        }
        if (result == Result.CHANGED) {
            log.info("{} was truncated after line {}", name, reader.line() - 1);
            hasSelectedAll = false;
            closeFiles();
        } else if (open.isAtEnd && open.isComplete) {
            positions.put(open.key, positions.of(open.key).with(State.FINISHED));
        }
        return reader.position() - before;
    }

    private boolean hasBacklog() {
        if (isOnce) {
            return !hasSelectedAll || current != null;
        }
        return !pending.isEmpty() || (current != null && current.snapshotEnd > 0);
    }

    @Override
    public void close() throws IOException {
        try (writes) {
            closeFiles();
        }
    }

    private void closeFiles() throws IOException {
        closeCurrent();
        while (!pending.isEmpty()) {
            pending.remove().content().close();
        }
    }

    private void closeCurrent() throws IOException {
        OpenFile open = current;
        current = null;
        if (open != null) {
            open.reader.close();
        }
    }
}
