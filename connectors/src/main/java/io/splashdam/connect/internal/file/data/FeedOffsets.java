package io.splashdam.connect.internal.file.data;

import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds those of the {@link EventOffsets} with which a source decides which lines are new. Owned by one thread.
 *
 * <pre>
 *   event-accepted   the number of the reading that lists the accepted corrections
 *   event-outdated   the number of the reading that lists the lines which corrections have replaced
 *   event-reread     a {@link Rereading}
 *   event-version    changes with each record that is delivered, and names the index that has them all
 *   event-last       the greatest path that has delivered rows
 *   event-no-ids     the columns that have turned out not to identify the lines of a mirror
 * </pre>
 */
final class FeedOffsets {
    private static final String ACCEPTED = "event-accepted";
    private static final String OUTDATED = "event-outdated";
    private static final String REREAD = "event-reread";
    private static final String VERSION = "event-version";
    private static final String LAST_PATH = "event-last";
    private static final String NO_IDS = "event-no-ids";

    /** Keeps a small file with short lines from causing a huge estimate. */
    private static final long MIN_ESTIMATED_LINE_BYTES = 32;

    private final DataFileOptions files;
    private final EventOffsets offsets;
    private final BiConsumer<String, @Nullable String> changes;
    private final Map<String, String> values = new HashMap<>();
    private @Nullable Rereading rereading;

    FeedOffsets(
            DataFileOptions files,
            EventOffsets offsets,
            Map<String, String> committed,
            BiConsumer<String, @Nullable String> changes)
            throws IOException {
        this.files = files;
        this.offsets = offsets;
        this.changes = changes;
        for (String key : List.of(ACCEPTED, OUTDATED, VERSION, LAST_PATH, NO_IDS)) {
            values.compute(key, (_, _) -> committed.get(key));
        }
        this.rereading = committed.get(REREAD) instanceof String text ? Rereading.parse(text) : null;
    }

    /**
     * Returns true if the lines of a file are compared with the known events. Without a declared id, that begins with the second file, so
     * a single file that only grows costs nothing. If the readers cope with repeats, only overwritten files are compared.
     */
    boolean comparesLines(String name, boolean isOverwritten) {
        if (!files.comparesLines()) {
            return false;
        }
        if (files.ids().isDeclared() || isOverwritten || rereadNeedsIds()) {
            return true;
        }
        Reading own = offsets.readingOf(name);
        boolean mayHaveMoved = files.folder() != null && offsets.lastReading() > (own == null ? 0 : 1);
        if (files.context().repeats() != Repeats.COUNT) {
            return own != null && own.isOverwritten();
        }
        return mayHaveMoved
                || (isRereading() && offsets.positions().size() > 1)
                || offsets.readings().values().stream().anyMatch(each -> !each.equals(own) && !each.isEmpty())
                || offsets.wasOverwritten();
    }

    /** Returns true if a {@link MirrorCheck} has found that the present columns of the id are missing or not unique. */
    boolean lacksIds() {
        return String.join(",", files.ids().columns()).equals(values.get(NO_IDS));
    }

    void noteLackOfIds() {
        set(NO_IDS, String.join(",", files.ids().columns()));
    }

    /** Returns the hashes of the lines that were rejected before the file of a reading was overwritten. */
    Set<Long> rejectedBefore(Reading reading) {
        return hashes(
                reading.earlier().stream()
                        .map(number -> Objects.requireNonNull(offsets.readings().get(number))),
                true);
    }

    /** Returns the hashes of the corrected lines in whose place the user keeps the records of the topic. */
    Set<Long> acceptedLines() {
        return hashes(offsets.readings().values().stream().filter(each -> each.number() != readingIn(OUTDATED)), false);
    }

    /** Returns the hashes of the lines that corrections have replaced. */
    Set<Long> outdatedLines() {
        return hashes(Stream.ofNullable(offsets.readings().get(readingIn(OUTDATED))), false);
    }

    private static Set<Long> hashes(Stream<Reading> some, boolean isRejected) {
        return some.flatMap(reading -> reading.spans().stream())
                .filter(span -> span.isRejected() == isRejected)
                .flatMap(span -> Stream.ofNullable(span.hash()))
                .collect(Collectors.toSet());
    }

    void accept(Set<Long> lines) {
        list(ACCEPTED, acceptedLines(), lines);
    }

    private void list(String key, Set<Long> listed, Set<Long> added) {
        Set<Long> all = new HashSet<>(listed);
        all.addAll(added);
        if (!all.isEmpty()) {
            List<Span> spans = all.stream().map(Span::ofAccepted).toList();
            set(key, String.valueOf(offsets.newReading(List.of(), spans).number()));
        }
    }

    /** Returns the numbers of the readings that only list lines. */
    List<Long> usedReadings() {
        return List.of(readingIn(ACCEPTED), readingIn(OUTDATED));
    }

    private long readingIn(String key) {
        return Long.parseLong(values.getOrDefault(key, "0"));
    }

    /**
     * Lets some files begin again. The numbers of their new readings have the order of the lists, in which later lines win.
     *
     * @param outdated the hashes of the lines that the unread files correct
     */
    void beginRereading(List<DataFile> read, List<DataFile> unread, Set<Long> outdated, boolean needsIds) {
        // Earlier releases have listed the accepted lines in the readings of their files.
        accept(Set.of());
        list(OUTDATED, outdatedLines(), outdated);
        boolean hasChoices = values.containsKey(ACCEPTED) || values.containsKey(OUTDATED);
        rereading = new Rereading(
                offsets.lastReading(),
                offsets.lastReading() + read.size() + 1,
                (needsIds || hasChoices) && files.comparesLines());
        changes.accept(REREAD, rereading.toString());
        set(VERSION, null);
        for (DataFile file : Stream.concat(read.stream(), unread.stream()).toList()) {
            offsets.put(file.name(), FilePosition.unread(file));
            offsets.open(file.name());
        }
        offsets.deleteUnusedReadings();
    }

    void endRereading() {
        rereading = null;
        changes.accept(REREAD, null);
    }

    boolean isRereading() {
        return rereading != null;
    }

    boolean rereadNeedsIds() {
        return rereading != null && rereading.needsIds();
    }

    /** Returns true if a reading repeats a file all of whose lines had been read. */
    boolean repeatsReadFile(long reading) {
        return rereading != null && reading > rereading.lastReading() && reading < rereading.firstUnread();
    }

    /** Returns true if a mirror has given up all its readings, and has not begun a new one. Its topic may still have their records. */
    boolean isMirrorBeginningAgain() {
        return files.isMirror() && offsets.readings().isEmpty() && offsets.lastReading() > 0;
    }

    /** Returns false if the files are being read again, and the record with an id is from before that. */
    boolean isCurrent(long id) {
        long reading = Span.readingOf(id);
        if (files.isMirror()) {
            return offsets.readings().containsKey(reading);
        }
        return rereading == null || (reading > rereading.lastReading() && reading <= offsets.lastReading());
    }

    /** Returns about how many lines the new files have, if they are like the largest file that has been read. */
    long estimateUnreadLines(FileListing listing) {
        long bytes = listing.files().stream()
                .filter(file -> offsets.readingOf(file.name()) == null)
                .mapToLong(DataFile::size)
                .sum();
        return offsets.positions().stream()
                .filter(read -> read.state() == FilePosition.State.FINISHED
                        && read.stamp().size() > 0)
                .max(Comparator.comparingLong(FilePosition::line))
                .map(read ->
                        bytes / Math.max(MIN_ESTIMATED_LINE_BYTES, read.stamp().size() / read.line()))
                .orElse(0L);
    }

    /** Returns the files that are being read again, in the order in which they were read at first. */
    List<DataFile> rereadFiles(FileListing listing) {
        return listing.files().stream()
                .filter(file ->
                        !(offsets.readingOf(file.name()) instanceof Reading reading) || isCurrent(reading.nextId()))
                .sorted(Comparator.comparingLong(this::rankOf))
                .toList();
    }

    /** Returns a number that is greater for a file that was read later, or has not been read. */
    long rankOf(DataFile file) {
        return offsets.readingOf(file.name()) instanceof Reading reading ? reading.number() : Long.MAX_VALUE;
    }

    /** Returns a text that stands for all records that have been delivered, or an empty text. */
    String version() {
        return values.getOrDefault(VERSION, "");
    }

    /** Called before records are delivered. */
    void changeVersion(boolean hasIndex) {
        set(VERSION, hasIndex ? UUID.randomUUID().toString() : null);
    }

    /** Returns the greatest path that has delivered rows, or an empty text. */
    String lastPath() {
        return values.getOrDefault(LAST_PATH, "");
    }

    void onRowsOf(String name) {
        set(LAST_PATH, PathOrder.greater(name, lastPath()));
    }

    private void set(String key, @Nullable String value) {
        if (!Objects.equals(value, value == null ? values.remove(key) : values.put(key, value))) {
            changes.accept(key, value);
        }
    }
}
