package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.file.data.FilePosition.State;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.InputReview.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares data files of events with the offsets of their source, and calculates the offsets for the user's two answers: reading
 * the files again, and accepting their edits. An instance serves one call.
 */
public final class EventReview {
    private final DataFileOptions files;
    private final Map<String, String> committed;
    private final FileListing listing;
    private final EventOffsets offsets;
    private final MovedFiles moved;
    private final FileComparison comparison;
    private final List<String> edits = new ArrayList<>();

    public EventReview(DataFileOptions files, Map<String, String> committed) throws IOException {
        this.files = files;
        this.committed = committed;
        this.offsets = new EventOffsets(files, committed);
        this.moved = new MovedFiles(files, offsets);
        this.listing = moved.list(new FileWatch(files));
        this.comparison = offsets.compare(listing, new GrowingFiles(files));
        edits.addAll(offsets.conflicts());
        offsets.update(comparison);
        if (files.isMirror()) {
            edits.addAll(comparison.edits());
        } else {
            comparison.edited().forEach(name -> offsets.onOverwritten(listing.get(name)));
        }
    }

    public InputReview review() throws IOException {
        WriterId writer = offsets.writer();
        List<String> obstacles = new ArrayList<>(offsets.foreign().obstacles());
        if (!edits.isEmpty()) {
            // A job that only adds files does no harm.
            obstacles.addAll(listing.unfinishedJobs());
        }
        if (files.isMirror()) {
            obstacles.addAll(new FilesPlace(files, committed)
                    .otherCopy(comparison.differing(), comparison.positions(), listing));
        }
        if (files.isMirror() || !offsets.foreign().isEmpty()) {
            // The records of a former table are known by their keys only.
            Kind kind = files.isMirror() ? Kind.MIRROR : Kind.KEYED_FEED;
            Map<String, String> fresh = ForeignOffsets.identity(committed);
            return new InputReview(
                    kind,
                    edits,
                    List.of(),
                    obstacles,
                    listing.describe(),
                    record -> offsets.foreign().isReplaced(record, writer),
                    fresh);
        }
        List<Span> replaced = new ArrayList<>();
        for (DataFile file : listing.files()) {
            FilePosition position = offsets.of(file.name());
            boolean isArchived = moved.contains(file.name()) && position != null && position.state() == State.FINISHED;
            if (!isArchived) {
                replaced.addAll(reread(file));
            }
        }
        RecordIds ids = new RecordIds(replaced);
        return new InputReview(
                Kind.FEED,
                edits,
                List.of(),
                obstacles,
                listing.describe(),
                record -> ids.indexOf(KnownRecords.idOf(record, writer)) >= 0,
                offsets.appliedTo(committed));
    }

    /** Lets a file of a feed begin again. Returns the records that this replaces. */
    private List<Span> reread(DataFile file) throws IOException {
        Reading reading = offsets.readingOf(file.name());
        if (reading == null || !reading.isCompared()) {
            offsets.put(file.name(), FilePosition.unread(file));
            return reading == null ? List.of() : reading.spans();
        }
        Export export = compare(file);
        if (export == null ? reading.count() == 0 : export.isEarlier(offsets)) {
            return List.of();
        }
        ExportDifference difference = export == null ? null : export.difference();
        if (export != null && export.difference().isEdit()) {
            edits.add(export.describeEdit(offsets.writer()));
        }
        List<Span> replaced = difference == null ? reading.spans() : difference.held();
        List<Reading> earlier = offsets.earlierOf(reading);
        FilePosition end = export == null ? Objects.requireNonNull(offsets.of(file.name())) : export.end();
        offsets.removeExport(file.name(), end.content());
        offsets.restart(file, difference == null ? reading.count() : difference.count(), without(earlier, replaced));
        return replaced;
    }

    /** Returns what has rolled off, so that a later export can still be compared with it. */
    private List<Reading> without(List<Reading> earlier, List<Span> replaced) {
        RecordIds ids = new RecordIds(replaced);
        return earlier.stream()
                .map(reading -> reading.without(ids))
                .filter(spans -> !spans.isEmpty())
                .map(spans -> offsets.newReading(0, List.of(), spans))
                .toList();
    }

    /** Returns null unless a file has been overwritten, and has an unread rest. */
    private @Nullable Export compare(DataFile file) throws IOException {
        FilePosition position = offsets.of(file.name());
        Reading reading = offsets.readingOf(file.name());
        if (position == null || position.state() == State.FINISHED || reading == null || !reading.isCompared()) {
            return null;
        }
        var known = new KnownRecords(
                offsets.earlierOf(reading), offsets.writer(), files.context().history());
        return new Export(files, file, position, reading, known);
    }

    /** Returns all offsets with which there are no edits. */
    public Map<String, String> accept() throws IOException {
        for (DataFile file : listing.files()) {
            if (!offsets.foreign().isEmpty()
                    || (files.isMirror() && comparison.edited().contains(file.name()))) {
                // The whole file is read, because the number of its last line depends on its format.
                offsets.put(file.name(), Export.read(files, file, FilePosition.unread(file), any -> {}));
            } else if (!files.isMirror()) {
                acceptCorrections(file);
            }
        }
        if (files.isMirror()) {
            offsets.forgetEarlierExports();
            comparison
                    .absent()
                    .forEach(name -> offsets.put(
                            name, Objects.requireNonNull(offsets.of(name)).excluded()));
        }
        return offsets.appliedTo(committed);
    }

    /** Pretends that the file has held its corrected lines before. The next comparison then finds only the new records. */
    private void acceptCorrections(DataFile file) throws IOException {
        Export export = compare(file);
        if (export != null && export.difference().isEdit() && !export.isEarlier(offsets)) {
            List<Reading> earlier = new ArrayList<>(offsets.earlierOf(offsets.open(file.name())));
            earlier.add(0, offsets.newReading(0, List.of(), export.difference().held()));
            offsets.restart(file, 0, earlier);
        }
    }
}
