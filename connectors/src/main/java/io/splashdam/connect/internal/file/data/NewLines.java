package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.file.data.KnownEvents.Verdict;
import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.pipeline.internal.lines.RunOutput;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the lines of data files that are new events, and notes all lines in the {@link Reading} of their file. Owned by the thread
 * of the source.
 *
 * <p>A file whose ids are all new is parsed once. Unless the id is declared, a {@link FeedCheck} examines the rest of the file
 * before the first line is skipped. The answer to a question can then still be that all lines are new. A mirror skips no line, and
 * has a {@link MirrorCheck} instead.
 */
final class NewLines implements AutoCloseable {
    private final DataFileOptions files;
    private final EventOffsets offsets;
    private final MirrorCheck mirror;

    /** At most one of the two indexes is open. */
    private @Nullable SeenIds seen;

    private @Nullable KnownEvents known;

    /** Null unless the files are read again. */
    private @Nullable LatestLines latest;

    private boolean isCompared;
    private boolean isCheckDue;
    private boolean isChecked;

    /** True if the first row of the open file has been skipped, and no other row has taken its place. */
    private boolean lacksFirstRow;

    /** The lines that the open file had before it was overwritten, and that have been rejected. */
    private Set<Long> rejected = Set.of();

    /** Ends the reading of a file before a line that may not be new. The file has to be {@linkplain #admit admitted} again. */
    static final class UncheckedLine extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UncheckedLine() {
            super(null, null, false, false);
        }
    }

    NewLines(DataFileOptions files, EventOffsets offsets) {
        this.files = files;
        this.offsets = offsets;
        this.mirror = new MirrorCheck(files, offsets);
    }

    /** Returns true if {@link #admit} may read the topic. */
    boolean needsHistory(DataFile file, boolean isOverwritten, FileListing listing) {
        if (files.isMirror()) {
            return seen == null && mirror.isNeeded(listing);
        }
        if (!offsets.feed().comparesLines(file.name(), isOverwritten)) {
            return false;
        }
        // A check that finds a correction reads the corrected record.
        return !hasIndex() || isCheckDue || isOverwritten || (isUnread(file) && isOutgrown());
    }

    private boolean hasIndex() {
        return seen != null || known != null;
    }

    private boolean isOutgrown() {
        return seen != null ? seen.isOutgrown() : known != null && known.isOutgrown();
    }

    private boolean isUnread(DataFile file) {
        Reading reading = offsets.readingOf(file.name());
        return reading == null || reading.isEmpty();
    }

    /**
     * Called before a file is opened. Changes no position.
     *
     * @param mayReadTopic the result of {@link #needsHistory}
     * @throws QuestionException if the user has to decide about its lines
     */
    void admit(DataFile file, boolean isOverwritten, FileListing listing, boolean mayReadTopic) throws IOException {
        if (files.isMirror()) {
            admitToMirror(listing);
            return;
        }
        boolean compares = offsets.feed().comparesLines(file.name(), isOverwritten);
        boolean needsLines = isCheckDue || isOverwritten;
        if (!compares || (mayReadTopic && isOutgrown()) || (seen != null && needsLines)) {
            discardIndex();
        }
        isChecked = false;
        lacksFirstRow = false;
        isCompared = compares;
        if (!needsLines && !hasIndex() && (compares || precedesComparedFile(listing))) {
            seen = SeenIds.open(files, offsets);
        }
        if (seen != null) {
            seen.expect(() -> offsets.feed().estimateUnreadLines(listing));
        }
        if (!compares || seen != null) {
            return;
        }
        KnownEvents events = known != null ? known : open(listing);
        // Reading the latest lines has been a check of all files.
        isChecked = latest != null && latest.doubt() == null;
        if (needsLines || (!events.hasIds() && isUnread(file))) {
            try (FeedCheck check = new FeedCheck(files, offsets, events, (_, _) -> {})) {
                isCheckDue = false;
                check.check(file, isOverwritten).expectNone(files);
            }
            isChecked = true;
        }
    }

    private void admitToMirror(FileListing listing) throws IOException {
        isCompared = mirror.isNeeded(listing);
        if (isCheckDue) {
            isCheckDue = false;
            discardIndex();
        } else if (isCompared && seen == null) {
            seen = SeenIds.open(files, offsets);
        }
        if (seen != null) {
            seen.expect(() -> offsets.feed().estimateUnreadLines(listing));
        } else if (isCompared) {
            mirror.check(listing);
        }
    }

    /** Noting the ids of the first file is cheaper than reading them from the topic when the second one follows. */
    private boolean precedesComparedFile(FileListing listing) {
        return offsets.lastReading() == 0
                && listing.files().size() > 1
                && files.comparesLines()
                && files.context().repeats() == Repeats.COUNT;
    }

    private void discardIndex() {
        if (seen != null) {
            seen.discard();
        }
        if (known != null) {
            known.discard();
        }
        close();
    }

    private KnownEvents open(FileListing listing) throws IOException {
        if (offsets.feed().isRereading()) {
            latest = new LatestLines(files, offsets, offsets.feed().rereadFiles(listing));
            if (latest.doubt() instanceof String doubt && offsets.feed().rereadNeedsIds()) {
                throw EventIds.question(doubt);
            }
        }
        KnownEvents events = new KnownEvents(files, offsets, true);
        known = events;
        if (latest != null && latest.doubt() != null && events.hasIds()) {
            events.giveUpIds();
        }
        events.expect(offsets.feed().estimateUnreadLines(listing));
        return events;
    }

    /** Returns the output for some lines of the file that was admitted last. */
    SourceOutput outputOf(Reading reading, boolean isFirstCall, SourceOutput target) {
        if (isFirstCall) {
            rejected = known == null ? Set.of() : offsets.feed().rejectedBefore(reading);
        }
        offsets.feed().changeVersion(hasIndex());
        return new Output(reading, target);
    }

    private final class Output implements RunOutput {
        private final Reading reading;
        private final SourceOutput target;

        Output(Reading reading, SourceOutput target) {
            this.reading = reading;
            this.target = target;
        }

        @Override
        public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
            KnownEvents events = known;
            if (events == null) {
                return seen == null
                        ? deliver(sourcePartition, record, place)
                        : deliverIfNew(seen, sourcePartition, record, place);
            }
            Verdict verdict = events.judge(record, reading.number(), null);
            lacksFirstRow |= isFirstRow(record);
            if (latest != null
                    && !latest.counts(events.id(), record, events.line().content(), reading.number())) {
                reading.onSkipped();
            } else if (verdict == Verdict.NEW) {
                long mark = reading.nextId();
                if (!deliver(sourcePartition, record, place)) {
                    return false;
                }
                events.add(record, mark);
            } else if (verdict == Verdict.KNOWN && (isChecked || files.ids().isDeclared())) {
                reading.onRepeated(events.knownMark());
            } else if (verdict == Verdict.LACKS_ID && files.ids().isDeclared()) {
                String reason =
                        "lacks a value of id=" + String.join(",", files.ids().columns());
                reject(sourcePartition, place.get(), Objects.requireNonNull(record.value()), reason);
            } else {
                isCheckDue = true;
                throw new UncheckedLine();
            }
            return true;
        }

        @Override
        public boolean takesRuns() {
            return known == null
                    && rejected.isEmpty()
                    && !lacksFirstRow
                    && target instanceof RunOutput runs
                    && runs.takesRuns();
        }

        @Override
        public boolean offerAll(String sourcePartition, LineRun run) {
            int newIds = seen == null ? run.count() : seen.addWhileNew(run);
            boolean isAdded =
                    newIds == run.count() && target instanceof RunOutput runs && runs.offerAll(sourcePartition, run);
            if (!isAdded && seen != null) {
                seen.remove(newIds);
            }
            reading.onDelivered(isAdded ? run.count() : 0);
            return isAdded;
        }

        private boolean deliverIfNew(SeenIds ids, String sourcePartition, SourceRecord record, Supplier<String> place) {
            if (!ids.isNew(record)) {
                if (isCompared) {
                    isCheckDue = true;
                    throw new UncheckedLine();
                }
                discardIndex();
                return deliver(sourcePartition, record, place);
            }
            boolean isDelivered = deliver(sourcePartition, record, place);
            if (isDelivered) {
                ids.add();
            }
            return isDelivered;
        }

        private boolean deliver(String sourcePartition, SourceRecord record, Supplier<String> place) {
            boolean wasRefused = !rejected.isEmpty() && rejected.contains(ContentChecksum.hash(record.value()));
            if (!wasRefused && target.offer(sourcePartition, lacksFirstRow ? asFirstRow(record) : record, place)) {
                reading.onDelivered(1);
                lacksFirstRow = false;
                return true;
            }
            reading.add(Span.ofRejected(ContentChecksum.hash(record.value())));
            return false;
        }

        @Override
        public void reject(String sourcePartition, String place, byte[] bytes, String reason) {
            long hash = ContentChecksum.hash(bytes);
            // Damage has no bytes by which it could be recognized.
            if (bytes.length == 0 || !rejected.contains(hash)) {
                target.reject(sourcePartition, place, bytes, reason);
            }
            if (bytes.length > 0) {
                reading.add(Span.ofRejected(hash));
            }
        }

        @Override
        public void setOffset(String sourcePartition, @Nullable String offset) {
            target.setOffset(sourcePartition, offset);
        }
    }

    private static boolean isFirstRow(SourceRecord record) {
        return LineHeader.find(record.headers()) instanceof Header line && LineHeader.isFirstRow(line);
    }

    /** Readers compare the columns of a file with their classes at its first row. */
    private static SourceRecord asFirstRow(SourceRecord record) {
        List<Header> headers = record.headers().stream()
                .map(header -> LineHeader.isFirstRow(header) ? header : LineHeader.asFirstRow(header))
                .toList();
        return new SourceRecord(record.partition(), record.timestampMs(), record.key(), record.value(), headers);
    }

    /** Releases the index. The next file that needs it opens it again. */
    @Override
    public void close() {
        try (SeenIds _ = seen;
                KnownEvents _ = known;
                LatestLines _ = latest) {
            seen = null;
            known = null;
            latest = null;
        }
    }
}
