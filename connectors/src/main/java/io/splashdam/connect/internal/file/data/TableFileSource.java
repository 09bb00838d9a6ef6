package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.broker.storage.FileStamp;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.internal.file.data.TableReading.Kind;
import io.splashdam.connect.internal.file.data.TableReading.Phase;
import io.splashdam.connect.internal.table.TableComparison;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceOutput;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Passes on the changes of the rows of data files. Decides when a {@link TableReading} begins: a service reads appended rows
 * at once, and other changes when all files have settled. Owned by the thread of the connector's task.
 */
public final class TableFileSource implements Source {
    private static final Logger log = EscapingLogger.of(TableFileSource.class);

    /** Parsing the rows twice takes about this many times as long as a checksum of the files. */
    private static final int READING_COST = 10;

    /** Identifies a reading that need not be repeated, because it would find the same incomplete file. */
    private record Attempt(Kind kind, List<FileStamp> stamps) {}

    private final DataFileOptions files;
    private final FileWatch watch;
    private final TableOffsets offsets;
    private final TableComparison comparison;
    private @Nullable TableReading reading;
    private @Nullable Attempt lastAttempt;
    private String warning = "";

    /** True until the topic has the rows that existed at the start, or the source has given up waiting for their writer. */
    private boolean isStarting = true;

    public TableFileSource(DataFileOptions files, Map<String, String> committed) throws IOException {
        this.files = files;
        this.watch = new FileWatch(files);
        this.offsets = new TableOffsets(files, committed);
        this.comparison = new TableComparison(committed);
        if (!offsets.edits().isEmpty()) {
            throw ForeignOffsets.failure(files, offsets.edits());
        }
        FileListing listing = watch.list();
        failIfIncomplete(listing);
        FilesPlace.expectNone(offsets.otherCopy(listing));
    }

    @Override
    public boolean poll(SourceOutput output, long maxBytes) throws IOException {
        try {
            if (reading == null && watch.isDue()) {
                scan(watch.list(), output);
            }
            if (reading != null) {
                advance(reading, output, Math.max(1, maxBytes));
            }
        } catch (RetriableFailure e) {
            log.debug("{}; the next poll lists the files again", e.getMessage());
            lastAttempt = null;
            close();
        }
        return isStarting || reading != null;
    }

    private void scan(FileListing listing, SourceOutput output) throws IOException {
        failIfIncomplete(listing);
        if (!listing.unfinishedJobs().isEmpty()) {
            warnOnce(listing.unfinishedJobs().get(0) + ". The table keeps its rows until the job has ended");
            isStarting &= listing.quietMs() < watch.patienceMs();
            return;
        }
        if (listing.files().isEmpty()) {
            isStarting &= files.isMirror() && !offsets.positions().isEmpty();
            return;
        }
        SortedMap<String, FilePosition> present = offsets.measure(listing);
        watch.onChecked(listing.files().stream()
                .filter(file -> !isUnchanged(file))
                .mapToLong(DataFile::size)
                .sum());
        if (offsets.isComplete() && offsets.hasSameContent(present)) {
            offsets.update(present, output);
            isStarting = false;
        } else if (files.isOnce() || isSettled(listing)) {
            begin(Kind.SETTLED, listing, present, output);
        } else {
            if (!offsets.hasSameContent(present) && TableReading.isOnlyAppended(offsets, listing)) {
                begin(Kind.APPENDED, listing, present, output);
            }
            isStarting &= listing.files().stream().allMatch(file -> file.ageMs() < watch.patienceMs());
        }
    }

    private boolean isUnchanged(DataFile file) {
        FilePosition position = offsets.positions().get(file.name());
        return position != null && position.isUnchanged(file);
    }

    private void failIfIncomplete(FileListing listing) throws IOException {
        if (files.isOnce()) {
            listing.expectNoUnfinishedJob();
        }
        boolean hasWaited = files.isOnce() || listing.quietMs() >= watch.patienceMs();
        boolean needsFiles = files.isMirror()
                && listing.unfinishedJobs().isEmpty()
                && (files.isOnce() || !offsets.positions().isEmpty());
        if (listing.files().isEmpty() && needsFiles && hasWaited) {
            throw new IOException(new FileSelection(files).describeNothing()
                    + ", but the table keeps its rows; restore the file, or write one without rows to empty the table");
        }
    }

    private boolean isSettled(FileListing listing) throws IOException {
        boolean lacksFile =
                !listing.byName().keySet().containsAll(offsets.positions().keySet());
        if (files.isMirror() && lacksFile && listing.quietMs() < watch.patienceMs()) {
            return false;
        }
        for (DataFile file : listing.files()) {
            if (!isSettled(file)) {
                return false;
            }
        }
        return true;
    }

    private boolean isSettled(DataFile file) throws IOException {
        if (file.quietMs() < files.settleMs()) {
            return false;
        }
        boolean hasWaited = file.quietMs() >= watch.patienceMs();
        FilePosition before = offsets.positions().get(file.name());
        if (files.isMirror() && file.size() == 0 && before != null && before.length() > 0) {
            // A shell empties the file before the program that writes it has started.
            if (hasWaited) {
                warnOnce(file.name()
                        + " has become empty. The table keeps its rows until the file has been written again");
            }
            return false;
        }
        return hasWaited || !looksUnfinished(file, before);
    }

    /** Returns true if a file has become shorter, or ends within a line, as it does when a writer with a buffer pauses. */
    private boolean looksUnfinished(DataFile file, @Nullable FilePosition before) throws IOException {
        if (!(files.format() instanceof RecordFormat) || files.isInBucket()) {
            // The reader of Parquet knows whether a file is complete, and an object always is.
            return false;
        }
        boolean isShorter = before != null && file.size() < before.length();
        return isShorter || TextFileReader.endsWithinLine(file, files.charset());
    }

    private void begin(Kind kind, FileListing listing, SortedMap<String, FilePosition> present, SourceOutput output)
            throws IOException {
        var attempt =
                new Attempt(kind, listing.files().stream().map(DataFile::stamp).toList());
        if (!attempt.equals(lastAttempt)) {
            lastAttempt = attempt;
            output.beginSnapshot();
            watch.onChecked(READING_COST
                    * listing.files().stream().mapToLong(DataFile::size).sum());
            reading = new TableReading(files, listing, present, kind, offsets, comparison);
        } else if (kind == Kind.SETTLED) {
            warnOnce("a file of " + files.pattern() + " is incomplete. The table keeps its rows until it is complete");
            isStarting = false;
        }
    }

    private void advance(TableReading current, SourceOutput output, long maxBytes) throws IOException {
        current.advance(output, maxBytes);
        if (!current.hasEnded()) {
            return;
        }
        close();
        if (current.phase() == Phase.COMPLETE) {
            isStarting = false;
            warning = "";
        }
        if (current.phase() != Phase.UNFINISHED) {
            lastAttempt = null;
        }
    }

    private void warnOnce(String text) {
        if (!text.equals(warning)) {
            log.warn("{}", text);
        }
        warning = text;
    }

    @Override
    public void close() throws IOException {
        TableReading open = reading;
        reading = null;
        if (open != null) {
            open.close();
        }
    }
}
