package io.splashdam.connect.file;

import io.splashdam.connect.file.Inbox.Arrival;
import io.splashdam.connect.file.InboxPosition.Stamp;
import io.splashdam.connect.file.InboxPosition.State;
import io.splashdam.connect.file.RecordReader.BadHeader;
import io.splashdam.connect.file.RecordReader.Result;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.RowInput.Damaged;
import io.splashdam.pipeline.RetriableFailure;
import io.splashdam.pipeline.Source;
import io.splashdam.pipeline.SourceOutput;
import io.splashdam.pipeline.SourceRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the files of a directory one after the other, and moves each away after the commit.
 *
 * <pre>
 *   unchanged for settle.ms ─► READING ─ unchanged at its end ─► DONE ─ commit ─► moved ─ grows ─► its rest is read
 *                                 │ still being written: the rest follows when it has settled again
 *                                 └ cannot be read ─► BAD ─ commit ─► moved aside
 * </pre>
 *
 * If the process is killed between the commit and the move, the file is moved when the source is opened again.
 */
final class DirectorySource implements Source {
    private static final Logger log = LoggerFactory.getLogger(DirectorySource.class);

    private final DirectoryWatch watch;
    private final Inbox inbox;
    private final Map<String, InboxPosition> positions = new HashMap<>();
    private final Map<String, @Nullable String> changes = new HashMap<>();
    private final List<String> toMove = new ArrayList<>();
    private final TreeMap<String, LogFile> waiting = new TreeMap<>();
    private final Map<String, LogFile> incomplete = new HashMap<>();
    private @Nullable RecordReader reader;
    private @Nullable ParquetFile rows;

    /** The file that {@link #reader} or {@link #rows} has opened. */
    private @Nullable LogFile reading;

    private String readingKey = "";
    private boolean isEmpty;
    private boolean hasListed;

    /** The files that belong to the present load, and have not settled yet. */
    private final Set<String> settling = new HashSet<>();

    private long loadListedMs;

    DirectorySource(DirectoryWatch watch, Map<String, String> committed) throws IOException {
        this.watch = watch;
        this.inbox = new Inbox(watch);
        for (Map.Entry<String, String> entry : committed.entrySet()) {
            String key = entry.getKey();
            InboxPosition position = InboxPosition.parse(entry.getValue());
            positions.put(key, position);
            if (inbox.isMoved(key)) {
                inbox.watchMoved(key);
            } else if (position.state() != State.READING) {
                toMove.add(key);
            } else if (LogFile.at(inbox.path(key)) == null) {
                log.warn("{} was removed after line {} of it had been read", inbox.path(key), position.line() - 1);
                forget(key);
            }
        }
        onCommitted();
    }

    private void remember(String key, InboxPosition position) {
        positions.put(key, position);
        changes.put(key, position.toString());
    }

    private void forget(String key) {
        positions.remove(key);
        changes.put(key, null);
    }

    @Override
    public void poll(SourceOutput output, long maxBytes) throws IOException {
        if (reading == null && waiting.isEmpty()) {
            listLoad(output);
        }
        long left = maxBytes;
        while (left > 0 && (reading != null || !waiting.isEmpty())) {
            RecordReader open = reader;
            LogFile file = reading;
            if (open != null && file != null) {
                left -= readOn(open, file, output, left);
            } else if (rows != null && file != null) {
                left -= readRows(rows, file, output, left);
            } else {
                Map.Entry<String, LogFile> next = waiting.pollFirstEntry();
                left -= begin(next.getKey(), next.getValue(), output);
            }
        }
        changes.forEach(output::setOffset);
        changes.clear();
    }

    /** Begins a load at the start, and when a file has settled. The other files of that listing get the time to settle too. */
    private void listLoad(SourceOutput output) throws IOException {
        boolean isLoading = !settling.isEmpty();
        long listedMs = watch.clock().millis();
        Set<String> unsettled = list();
        if (isLoading && listedMs - loadListedMs < watch.settleMs()) {
            settling.retainAll(unsettled);
        } else if (isLoading) {
            settling.clear();
        } else if (!hasListed || !waiting.isEmpty()) {
            output.beginLoad();
            settling.addAll(unsettled);
            loadListedMs = watch.clock().millis();
        }
        hasListed = true;
    }

    /** Adds the files that can be read to {@link #waiting}. Returns the keys of the new files that have not settled. */
    private Set<String> list() throws IOException {
        isEmpty = true;
        Set<String> unsettled = new HashSet<>();
        for (Arrival arrival : inbox.arrivals()) {
            InboxPosition position = positions.get(arrival.key());
            boolean isDone =
                    position != null && position.state() != State.READING && position.hasSameContent(arrival.file());
            isEmpty &= isDone;
            if (!isDone && !arrival.isSettled()) {
                unsettled.add(arrival.key());
            }
            if (!isDone && arrival.isSettled() && !arrival.file().equals(incomplete.get(arrival.key()))) {
                waiting.put(arrival.key(), arrival.file());
            }
        }
        for (Arrival moved : inbox.moved()) {
            InboxPosition position = positions.get(moved.key());
            boolean hasRest = position != null
                    && (position.state() == State.READING
                            || moved.file().size() > position.file().size());
            if (hasRest && moved.isSettled()) {
                waiting.put(moved.key(), moved.file());
            }
        }
        inbox.endWatching().forEach(this::forget);
        return unsettled;
    }

    private long begin(String key, LogFile file, SourceOutput output) throws IOException {
        if (!file.equals(LogFile.at(file.path()))) {
            // The file changed while other files were being read, and must settle again.
            return 0;
        }
        InboxPosition position = positions.get(key);
        boolean isContinued = position != null
                && (position.state() == State.READING ? position.isBeginningOf(file) : position.hasGrown(file));
        if (position != null && inbox.isMoved(key) && !isContinued) {
            // Other programs may edit a file after it was moved.
            forget(key);
            return 0;
        }
        if (position != null && position.state() != State.READING && isContinued) {
            log.warn(
                    "{} has grown from {} to {} bytes after it had been read. {} now. Its writer paused for longer than"
                            + " settle.ms={}: raise it, or write elsewhere and rename into the directory",
                    file.path(),
                    position.file().size(),
                    file.size(),
                    watch.format() == null ? "The whole file is sent again" : "The rest is read",
                    watch.settleMs());
        }
        if (position != null && position.state() == State.READING && !isContinued) {
            warnOverwritten(file, position.line());
        }
        if (watch.format() == null) {
            return whole(key, file, output);
        }
        try {
            if (watch.format() instanceof ParquetRows format) {
                long row = position != null && isContinued ? position.line() : 1;
                rows = new ParquetFile(file.path(), format, watch.maxRecordBytes(), row);
            } else {
                TextFile content = TextFile.open(file.path());
                Fingerprint known = position == null || content.isGzip() ? Fingerprint.EMPTY : position.fingerprint();
                reader = position != null && isContinued
                        ? new RecordReader(content, watch.records(), position.position(), position.line(), known)
                        : new RecordReader(content, watch.records(), 0, 1, Fingerprint.EMPTY);
            }
            reading = file;
            readingKey = key;
        } catch (RetriableFailure e) {
            log.info("{} was removed before it was read", file.path());
        }
        return 0;
    }

    private static void warnOverwritten(LogFile file, long nextLine) {
        log.warn(
                "{} was overwritten after line {} of it had been read. It is read again from its beginning",
                file.path(),
                nextLine - 1);
    }

    private long whole(String key, LogFile file, SourceOutput output) throws IOException {
        String name = file.path().getFileName().toString();
        if (file.size() > watch.maxFileBytes()) {
            output.reject(
                    name,
                    file.path().toString(),
                    new byte[0],
                    "has " + file.size() + " bytes, more than max.file.bytes=" + watch.maxFileBytes()
                            + "; it is moved to " + watch.bad());
            finish(key, new InboxPosition(Stamp.of(file), file.size(), 1, Fingerprint.EMPTY, State.BAD));
            return 1;
        }
        byte[] content = new byte[(int) file.size()];
        Fingerprint fingerprint;
        try (TextFile stored = TextFile.openRaw(file.path())) {
            int read = stored.read(ByteBuffer.wrap(content), 0);
            if (read < content.length || !file.equals(LogFile.at(file.path()))) {
                // The file is being written again, and must settle.
                return 1;
            }
            fingerprint = Fingerprint.of(stored, file.size());
        } catch (RetriableFailure e) {
            log.info("{} was removed before it was read", file.path());
            return 1;
        }
        byte[] recordKey = name.getBytes(StandardCharsets.UTF_8);
        SourceRecord record = SourceRecord.of(recordKey, content).with(new RecordHeader("file.name", recordKey));
        State state = output.offer(name, record, file.path()::toString) ? State.DONE : State.BAD;
        finish(key, new InboxPosition(Stamp.of(file), file.size(), 1, fingerprint, state));
        return content.length + 1L;
    }

    private void finish(String key, InboxPosition position) throws IOException {
        incomplete.remove(key);
        remember(key, position.withChecksum(inbox.path(key)));
        toMove.add(key);
    }

    private long readOn(RecordReader open, LogFile file, SourceOutput output, long maxBytes) throws IOException {
        try {
            return readRecords(open, file, output, maxBytes);
        } catch (BadHeader e) {
            String name = file.path().getFileName().toString();
            output.reject(name, name, new byte[0], e.getMessage() + "; the file is moved to " + watch.bad());
            finish(readingKey, position(open, file, State.BAD));
            close();
            return 1;
        }
    }

    private long readRecords(RecordReader open, LogFile file, SourceOutput output, long maxBytes) throws IOException {
        long before = open.position();
        String name = file.path().getFileName().toString();
        Result result = open.read(output, name, maxBytes, false);
        if (result == Result.END && isComplete(open, file)) {
            open.read(output, name, Long.MAX_VALUE - open.position(), true);
            finish(readingKey, position(open, file, open.isDamaged() ? State.BAD : State.DONE));
            close();
        } else if (result == Result.CHANGED
                && position(open, file, State.READING).isUnchanged(LogFile.at(file.path()))) {
            warnOverwritten(file, open.line());
            forget(readingKey);
            close();
        } else {
            remember(readingKey, position(open, file, State.READING));
            if (result != Result.MORE) {
                // The rest is read when the file has settled again.
                close();
            }
        }
        return open.position() - before + 1;
    }

    /** A last line without a line end is complete only if nobody has written to the file since it settled. */
    private boolean isComplete(RecordReader open, LogFile file) throws IOException {
        LogFile now = LogFile.at(file.path());
        if (now == null || now.inode() != file.inode()) {
            // A copy is finished instead of its original, because it may complete the last line.
            return now == null || !position(open, file, State.READING).isBeginningOf(now);
        }
        if (open.file().isIncomplete() && !watch.isOnce()) {
            log.warn("{} is not a complete gzip file yet. The rest is read when it has grown", file.path());
            incomplete.put(readingKey, file);
            return false;
        }
        return file.equals(now);
    }

    private long readRows(ParquetFile open, LogFile file, SourceOutput output, long maxBytes) throws IOException {
        if (!file.equals(LogFile.at(file.path()))) {
            // A file that has changed must settle again. If it is a copy, reading then continues at the same row.
            close();
            return 1;
        }
        String name = file.path().getFileName().toString();
        try {
            long bytes = open.read(output, name, maxBytes);
            if (open.isAtEnd()) {
                finish(readingKey, position(open, file, State.DONE));
                close();
            } else {
                remember(readingKey, position(open, file, State.READING));
            }
            return bytes;
        } catch (Damaged e) {
            if (!file.equals(LogFile.at(file.path()))) {
                remember(readingKey, position(open, file, State.READING));
            } else if (e.isIncomplete() && !watch.isOnce()) {
                log.warn("{} is not a complete Parquet file yet. It is read when it has grown", file.path());
                incomplete.put(readingKey, file);
            } else {
                output.reject(
                        name, open.place(), new byte[0], e.getMessage() + "; the file is moved to " + watch.bad());
                finish(readingKey, position(open, file, State.BAD));
            }
            close();
            return 1;
        }
    }

    private InboxPosition position(ParquetFile open, LogFile file, State state) {
        return new InboxPosition(Stamp.of(file), file.size(), open.row(), open.fingerprint(), state);
    }

    private InboxPosition position(RecordReader open, LogFile file, State state) throws IOException {
        InboxPosition before = positions.get(readingKey);
        Fingerprint known =
                before == null || !before.file().equals(Stamp.of(file)) ? Fingerprint.EMPTY : before.fingerprint();
        Fingerprint fingerprint = open.file().isGzip() ? storedFingerprint(file, known) : open.fingerprint();
        return new InboxPosition(Stamp.of(file), open.position(), open.line(), fingerprint, state);
    }

    private static Fingerprint storedFingerprint(LogFile file, Fingerprint known) throws IOException {
        if (!known.pieces().isEmpty()) {
            return known;
        }
        try (TextFile stored = TextFile.openRaw(file.path())) {
            return Fingerprint.of(stored, file.size());
        } catch (RetriableFailure e) {
            return known;
        }
    }

    /** Moves or deletes the files that were read and committed. The changed offsets are stored with the next commit. */
    @Override
    public void onCommitted() throws IOException {
        for (String key : toMove) {
            InboxPosition position = positions.get(key);
            LogFile file = LogFile.at(inbox.path(key));
            if (position == null || inbox.isMoved(key)) {
                continue;
            }
            if (file == null) {
                // The file was moved before the process was killed, or another program removed it.
                forget(key);
                Path moved = inbox.findMoved(key, position);
                if (moved != null) {
                    watchMoved(moved, position);
                }
            } else if (position.hasSameContent(file)) {
                Path moved = inbox.remove(file, position.state() == State.BAD);
                forget(key);
                if (moved != null && position.state() == State.DONE) {
                    watchMoved(moved, position);
                }
            } else if (!position.hasGrown(file)) {
                // This is another file with the same name.
                forget(key);
            }
        }
        toMove.clear();
    }

    private void watchMoved(Path moved, InboxPosition position) throws IOException {
        LogFile file = LogFile.at(moved);
        if (file != null) {
            remember(
                    moved.toString(),
                    new InboxPosition(
                            // A copy on another file system has another inode.
                            new Stamp(
                                    file.inode(),
                                    position.file().size(),
                                    position.file().writtenMs()),
                            position.position(),
                            position.line(),
                            position.fingerprint(),
                            State.DONE));
            inbox.watchMoved(moved.toString());
        }
    }

    @Override
    public boolean hasBacklog() {
        return reading != null || !waiting.isEmpty() || !settling.isEmpty();
    }

    @Override
    public boolean isExhausted() {
        return watch.isOnce()
                && isEmpty
                && reading == null
                && waiting.isEmpty()
                && changes.isEmpty()
                && toMove.isEmpty();
    }

    @Override
    public void close() throws IOException {
        RecordReader open = reader;
        ParquetFile openRows = rows;
        reader = null;
        rows = null;
        reading = null;
        if (open != null) {
            open.close();
        }
        if (openRows != null) {
            openRows.close();
        }
    }
}
