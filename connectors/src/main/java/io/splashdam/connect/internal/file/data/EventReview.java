package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.file.data.FilePosition.State;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.InputReview.Kind;
import io.splashdam.pipeline.connector.SourceRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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

    /** True if the source may have stopped within a file. */
    private final boolean hasUnfinishedFile;

    /** The overwritten files of a feed that have lines. */
    private final Set<String> overwritten = new HashSet<>();

    /** The overwritten files whose lines have no ids. */
    private final Set<String> unidentified = new TreeSet<>();

    /** The files of a feed that have an edit. */
    private final List<DataFile> edited = new ArrayList<>();

    public EventReview(DataFileOptions files, Map<String, String> committed) throws IOException {
        this.files = files;
        this.committed = committed;
        this.offsets = new EventOffsets(files, committed);
        this.moved = new MovedFiles(files, offsets);
        this.listing = moved.list(new FileWatch(files));
        this.hasUnfinishedFile = listing.files().stream()
                .anyMatch(
                        file -> offsets.of(file.name()) instanceof FilePosition read && read.state() == State.READING);
        this.comparison = offsets.compare(listing, new GrowingFiles(files));
        edits.addAll(offsets.conflicts());
        offsets.update(comparison);
        if (files.isMirror()) {
            edits.addAll(comparison.edits());
        } else {
            for (String name : comparison.edited()) {
                if (DataFileReader.hasLines(files, listing.get(name))) {
                    overwritten.add(name);
                }
            }
        }
    }

    /** Finds the edits of a feed. New files are left to the source, unless it has stopped, so that they are usually parsed only once. */
    private void checkFeed(FeedCheck.CorrectionListener corrections) throws IOException {
        List<DataFile> unread =
                listing.files().stream().filter(this::hasUnreadLines).toList();
        boolean isCompared = unread.stream()
                .anyMatch(file -> offsets.feed().comparesLines(file.name(), overwritten.contains(file.name())));
        if (!isCompared || offsets.feed().isRereading() || (overwritten.isEmpty() && !hasUnfinishedFile)) {
            unidentified.addAll(files.comparesLines() ? Set.of() : overwritten);
            return;
        }
        try (KnownEvents known = new KnownEvents(files, offsets, false);
                FeedCheck check = new FeedCheck(files, offsets, known, corrections)) {
            for (int i = 0; i < unread.size() && known.hasIds(); i++) {
                DataFile file = unread.get(i);
                if (check.check(file, overwritten.contains(file.name())).edit() instanceof String edit) {
                    edits.add(edit);
                    edited.add(file);
                }
            }
            unidentified.addAll(known.hasIds() ? Set.of() : overwritten);
        }
    }

    private boolean hasUnreadLines(DataFile file) {
        if (comparison.edited().contains(file.name())) {
            return overwritten.contains(file.name());
        }
        return !(offsets.of(file.name()) instanceof FilePosition read && read.state() == State.FINISHED);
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
            obstacles.addAll(new CutFiles(files, "event-", committed).obstacles(listing, comparison.positions()));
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
        Set<Long> outdated = new HashSet<>();
        checkFeed((known, _) -> outdated.add(known));
        Set<String> replacedWhole = new TreeSet<>(unidentified);
        for (InPlaceEdit edit : inPlaceEdits()) {
            edits.add(edit.describe());
            replacedWhole.remove(edit.file().name());
        }
        obstacles.addAll(FileListing.sentence(
                replacedWhole,
                "was overwritten and has no ids, so all records that it held would be replaced",
                "were overwritten and have no ids, so all records that they held would be replaced"));
        Predicate<SourceRecord> isReplaced = rereadFeed(outdated);
        return new InputReview(
                Kind.FEED, edits, List.of(), obstacles, listing.describe(), isReplaced, offsets.appliedTo(committed));
    }

    /** Returns the edits of the files without ids that have only been corrected. */
    private List<InPlaceEdit> inPlaceEdits() throws IOException {
        List<InPlaceEdit> found = new ArrayList<>();
        for (String name : files.comparesLines() ? unidentified : Set.<String>of()) {
            Optional.ofNullable(InPlaceEdit.find(files, listing.get(name), offsets))
                    .ifPresent(found::add);
        }
        return found;
    }

    /** Lets the files of a feed begin again. Selects the records that they have delivered, or whose ids they have. */
    private Predicate<SourceRecord> rereadFeed(Set<Long> outdated) {
        // A correction may be in a file with any name, so the line that is read last wins.
        List<DataFile> reread = listing.files().stream()
                .filter(this::isReread)
                .sorted(Comparator.comparing(this::hasUnreadLines).thenComparingLong(offsets.feed()::rankOf))
                .toList();
        List<Span> held = new ArrayList<>();
        boolean needsIds = offsets.feed().rereadNeedsIds();
        for (DataFile file : reread) {
            Reading reading = offsets.readingOf(file.name());
            if (overwritten.contains(file.name()) && !unidentified.contains(file.name())) {
                // Its earlier records stay, unless it still has their ids.
                needsIds = true;
                offsets.noteOverwritten();
            } else if (reading != null) {
                reading.spans().stream().filter(span -> span.first() > 0).forEach(held::add);
                needsIds |= reading.hasRepeats();
                if (reading.isOverwritten()) {
                    offsets.noteOverwritten();
                }
            }
        }
        Map<Boolean, List<DataFile>> byUnread =
                reread.stream().collect(Collectors.partitioningBy(this::hasUnreadLines));
        offsets.feed()
                .beginRereading(
                        Objects.requireNonNull(byUnread.get(false)),
                        Objects.requireNonNull(byUnread.get(true)),
                        outdated,
                        needsIds);
        boolean isCompared = reread.stream().anyMatch(file -> offsets.feed().comparesLines(file.name(), false));
        return new ReplacedRecords(new RecordIds(held), isCompared ? reread : List.of());
    }

    private boolean isReread(DataFile file) {
        boolean isArchived = moved.contains(file.name()) && !hasUnreadLines(file);
        boolean hasBecomeEmpty = comparison.edited().contains(file.name()) && !overwritten.contains(file.name());
        return !isArchived && !hasBecomeEmpty;
    }

    /** Reads the files at the first call, because most reviews are not followed by a new reading. */
    private final class ReplacedRecords implements Predicate<SourceRecord> {
        private final RecordIds held;
        private final List<DataFile> compared;
        private @Nullable LatestLines latest;

        ReplacedRecords(RecordIds held, List<DataFile> compared) {
            this.held = held;
            this.compared = compared;
        }

        @Override
        public boolean test(SourceRecord record) {
            try {
                latest = latest != null ? latest : new LatestLines(files, offsets, compared);
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
            long mark = offsets.markOf(record);
            boolean isHeld = held.indexOf(mark) >= 0;
            return mark >= 0 && (compared.isEmpty() ? isHeld : latest.replaces(record, isHeld));
        }
    }

    /** Returns all offsets with which there are no edits. */
    public Map<String, String> accept() throws IOException {
        for (DataFile file : listing.files()) {
            if (!offsets.foreign().isEmpty()
                    || (files.isMirror() && comparison.edited().contains(file.name()))) {
                // The whole file is read, because the number of its last line depends on its format.
                offsets.put(file.name(), DataFileReader.readAll(files, file, FilePosition.unread(file), any -> {}));
            }
        }
        if (!files.isMirror() && offsets.foreign().isEmpty()) {
            acceptCorrections();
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

    /** An overwritten file begins its new reading, so that its earlier records are no longer missed. */
    private void acceptCorrections() throws IOException {
        Set<Long> corrected = new HashSet<>();
        checkFeed((_, line) -> corrected.add(line));
        offsets.feed().accept(corrected);
        for (InPlaceEdit edit : inPlaceEdits()) {
            offsets.put(edit.file().name(), edit.accepted());
        }
        edited.stream().filter(file -> overwritten.contains(file.name())).forEach(offsets::onOverwritten);
    }
}
