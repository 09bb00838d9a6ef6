package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the source offsets of data files with events. Owned by one thread.
 *
 * <pre>
 *   event-file:PATH               a {@link FilePosition}; it stays when the file is deleted
 *   event-export:…                any such key says that a file of a feed has been overwritten
 *   event-reading:N and others    a {@link Reading}
 *   event-accepted                the number of the reading that lists the accepted corrections
 *   event-outdated                the number of the reading that lists the lines which corrections have replaced
 *   event-reread                  a {@link Rereading}
 *   event-version                 changes with each record that is delivered, and names the index that has them all
 *   event-last                    the greatest path that has delivered rows
 *   #readings                     the number of the latest reading. It stays while the files are read as a table
 *   #writer                       the {@link WriterId}
 * </pre>
 */
public final class EventOffsets {
    static final String LAST_READING = "#readings";
    private static final String FILE = "event-file:";
    private static final String EXPORT = "event-export:";
    private static final String ACCEPTED = "event-accepted";
    private static final String OUTDATED = "event-outdated";
    private static final String REREAD = "event-reread";
    private static final String VERSION = "event-version";
    private static final String LAST_PATH = "event-last";

    /** Keeps a small file with short lines from causing a huge estimate. */
    private static final long MIN_ESTIMATED_LINE_BYTES = 32;

    private final DataFileOptions files;
    private final WriterId writer;
    private final ForeignOffsets foreign;
    private final Map<String, FilePosition> positions = new HashMap<>();
    private final Map<Long, Reading> readings = new HashMap<>();
    private final Set<String> exports = new HashSet<>();
    private final Map<String, @Nullable String> changes = new HashMap<>();
    private final Map<String, String> values = new HashMap<>();
    private @Nullable Rereading rereading;
    private long lastReading;

    EventOffsets(DataFileOptions files, Map<String, String> committed) throws IOException {
        this.files = files;
        this.writer = new WriterId(committed);
        this.foreign = new ForeignOffsets(files, committed, EventOffsets::isOwn);
        for (Map.Entry<String, String> offset : committed.entrySet()) {
            try {
                parse(offset.getKey(), offset.getValue(), committed);
            } catch (IllegalArgumentException e) {
                throw FilePosition.unknownFormat(offset.getValue(), e);
            }
        }
    }

    private void parse(String key, String value, Map<String, String> committed) throws IOException {
        if (key.startsWith(FILE)) {
            positions.put(key.substring(FILE.length()), FilePosition.parse(value));
        } else if (key.startsWith(Reading.HEAD)) {
            long number = Long.parseLong(key.substring(Reading.HEAD.length()));
            readings.put(number, Reading.parse(number, value, committed));
        } else if (key.startsWith(EXPORT)) {
            exports.add(key);
        } else if (key.equals(LAST_READING)) {
            lastReading = Long.parseLong(value);
        } else if (key.equals(REREAD)) {
            rereading = Rereading.parse(value);
        } else if (Set.of(ACCEPTED, OUTDATED, VERSION, LAST_PATH).contains(key)) {
            values.put(key, value);
        }
    }

    static boolean isOwn(String key) {
        return key.startsWith("event-");
    }

    /** Returns an offset as the console shows it, or an empty string if it is not the position in a file of events. */
    public static String describe(String key, String offset, String unit) {
        try {
            return key.startsWith(FILE)
                    ? key.substring(FILE.length()) + ", " + unit + " "
                            + FilePosition.parse(offset).line()
                    : "";
        } catch (IOException e) {
            // The source reports this when it is opened.
            return "";
        }
    }

    WriterId writer() {
        return writer;
    }

    ForeignOffsets foreign() {
        return foreign;
    }

    /** Returns why the source cannot continue, whatever its files are. */
    List<String> conflicts() {
        boolean hasHistory = wasOverwritten() || readings.values().stream().anyMatch(Reading::hasRepeats);
        return files.isMirror() && hasHistory ? List.of(ForeignOffsets.formerFeed(files)) : foreign.edits();
    }

    private boolean wasOverwritten() {
        return !exports.isEmpty() || readings.values().stream().anyMatch(Reading::isOverwritten);
    }

    /** Returns the id of a record of the topic, or -1 if the source has not written it as an event. */
    long markOf(SourceRecord record) {
        String text = writer.restOfMark(record);
        return text == null || text.isEmpty() ? -1 : Long.parseLong(text, Span.RADIX);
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
        Reading own = readingOf(name);
        boolean mayHaveMoved = files.folder() != null && lastReading > (own == null ? 0 : 1);
        if (files.context().repeats() != Repeats.COUNT) {
            return own != null && own.isOverwritten();
        }
        return wasOverwritten()
                || mayHaveMoved
                || (isRereading() && positions.size() > 1)
                || readings.values().stream().anyMatch(each -> !each.equals(own) && !each.isEmpty());
    }

    FileComparison compare(FileListing listing, GrowingFiles growing) throws IOException {
        return new FileComparison(files, positions, listing, growing, isRereading(), lastPath());
    }

    /** Replaces all positions by those of a comparison. */
    void update(FileComparison comparison) {
        for (String name : List.copyOf(positions.keySet())) {
            if (!comparison.positions().containsKey(name)) {
                remove(name);
            }
        }
        comparison.positions().forEach(this::put);
    }

    @Nullable
    FilePosition of(String name) {
        return positions.get(name);
    }

    void put(String name, FilePosition position) {
        if (!position.equals(positions.put(name, position))) {
            changes.put(FILE + name, position.toString());
        }
    }

    /** Stores a position again, so that there is a commit. */
    void repeat(String name) {
        changes.put(FILE + name, String.valueOf(of(name)));
    }

    List<String> names() {
        return List.copyOf(positions.keySet());
    }

    void remove(String name) {
        positions.remove(name);
        changes.put(FILE + name, null);
    }

    /** Returns the present reading of a file, or null if the file has not been opened. */
    @Nullable
    Reading readingOf(String name) {
        FilePosition position = positions.get(name);
        return position == null ? null : readings.get(position.reading());
    }

    /** Returns the present reading of a file that has a position, and begins one if there is none. */
    Reading open(String name) {
        Reading reading = readingOf(name);
        if (reading == null) {
            reading = newReading(List.of(), List.of());
            put(name, Objects.requireNonNull(of(name)).withReading(reading.number()));
        }
        return reading;
    }

    private Reading newReading(List<Long> earlier, List<Span> spans) {
        Reading reading = new Reading(++lastReading, files.clock().millis(), earlier);
        spans.forEach(reading::add);
        readings.put(lastReading, reading);
        changes.put(LAST_READING, String.valueOf(lastReading));
        onRead(reading);
        return reading;
    }

    /** Notes that a reading has more records. */
    void onRead(Reading reading) {
        reading.store(changes::put);
    }

    Collection<Reading> readings() {
        return readings.values();
    }

    /** Returns the hashes of the lines that were rejected before the file of a reading was overwritten. */
    Set<Long> rejectedBefore(Reading reading) {
        return hashes(reading.earlier().stream().map(number -> Objects.requireNonNull(readings.get(number))), true);
    }

    /** Returns the hashes of the corrected lines in whose place the user keeps the records of the topic. */
    Set<Long> acceptedLines() {
        return hashes(readings.values().stream().filter(each -> each.number() != readingIn(OUTDATED)), false);
    }

    /** Returns the hashes of the lines that corrections have replaced. */
    Set<Long> outdatedLines() {
        return hashes(Stream.ofNullable(readings.get(readingIn(OUTDATED))), false);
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
            set(
                    key,
                    String.valueOf(newReading(
                                    List.of(),
                                    all.stream().map(Span::ofAccepted).toList())
                            .number()));
        }
    }

    private long readingIn(String key) {
        return Long.parseLong(values.getOrDefault(key, "0"));
    }

    /** Begins another reading of a file of a feed that has been overwritten. */
    void onOverwritten(DataFile file) {
        noteOverwritten();
        long number = newReading(List.of(open(file.name()).number()), List.of()).number();
        put(file.name(), FilePosition.unread(file).withRecords().withReading(number));
    }

    /** Records that the topic may have records which no file holds. */
    void noteOverwritten() {
        if (exports.isEmpty()) {
            exports.add(EXPORT);
            changes.put(EXPORT, "overwritten");
        }
    }

    /** Forgets that the files have been a feed. */
    void forgetEarlierExports() {
        exports.forEach(key -> changes.put(key, null));
        exports.clear();
        for (String name : List.copyOf(positions.keySet())) {
            Reading reading = readingOf(name);
            if (reading != null && (reading.isOverwritten() || reading.hasRepeats())) {
                long number = newReading(List.of(), reading.spans()).number();
                put(name, Objects.requireNonNull(of(name)).withReading(number));
            }
        }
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
                lastReading, lastReading + read.size() + 1, (needsIds || hasChoices) && files.comparesLines());
        changes.put(REREAD, rereading.toString());
        set(VERSION, null);
        for (DataFile file : Stream.concat(read.stream(), unread.stream()).toList()) {
            put(file.name(), FilePosition.unread(file));
            open(file.name());
        }
        deleteUnusedReadings();
    }

    void endRereading() {
        rereading = null;
        changes.put(REREAD, null);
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

    /** Returns false if the files are being read again, and the record with an id is from before that. */
    boolean isCurrent(long id) {
        long reading = Span.readingOf(id);
        return rereading == null || (reading > rereading.lastReading() && reading <= lastReading);
    }

    /** Returns about how many lines the new files have, if they are like the largest file that has been read. */
    long estimateUnreadLines(FileListing listing) {
        long bytes = listing.files().stream()
                .filter(file -> readingOf(file.name()) == null)
                .mapToLong(DataFile::size)
                .sum();
        return positions.values().stream()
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
                .filter(file -> !(readingOf(file.name()) instanceof Reading reading) || isCurrent(reading.nextId()))
                .sorted(Comparator.comparingLong(this::rankOf))
                .toList();
    }

    /** Returns a number that is greater for a file that was read later, or has not been read. */
    long rankOf(DataFile file) {
        return readingOf(file.name()) instanceof Reading reading ? reading.number() : Long.MAX_VALUE;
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
        set(LAST_PATH, name.compareTo(lastPath()) > 0 ? name : lastPath());
    }

    private void set(String key, @Nullable String value) {
        if (!Objects.equals(value, value == null ? values.remove(key) : values.put(key, value))) {
            changes.put(key, value);
        }
    }

    boolean hasChanges() {
        return !changes.isEmpty();
    }

    /** Passes the offsets that have changed to the next commit. */
    void store(SourceOutput output) {
        if (hasChanges()) {
            writer.store(output);
            changes.forEach(output::setOffset);
            changes.clear();
        }
    }

    /** Deletes the readings to which no position refers. */
    void deleteUnusedReadings() {
        Set<Long> unused = new HashSet<>(readings.keySet());
        for (FilePosition position : positions.values()) {
            Reading reading = readings.get(position.reading());
            if (reading != null) {
                unused.remove(reading.number());
                reading.earlier().forEach(unused::remove);
            }
        }
        unused.remove(readingIn(ACCEPTED));
        unused.remove(readingIn(OUTDATED));
        unused.forEach(number -> Objects.requireNonNull(readings.remove(number)).delete(changes::put));
    }

    /** Returns the committed offsets with all changes, and without those of another type of source. */
    Map<String, String> appliedTo(Map<String, String> committed) {
        deleteUnusedReadings();
        Map<String, String> all = new HashMap<>(committed);
        all.keySet().removeAll(foreign.keys());
        changes.forEach((key, offset) -> all.compute(key, (same, before) -> offset));
        return all;
    }
}
