package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds the source offsets of data files with events. Owned by one thread.
 *
 * <pre>
 *   event-file:PATH               a {@link FilePosition}; it stays when the file is deleted
 *   event-export:…                any such key says that a file of a feed has been overwritten
 *   event-reading:N and others    a {@link Reading}
 *   event-accepted and others     see {@link FeedOffsets}
 *   event-lines-ended             see {@link CutFiles}
 *   #readings                     the number of the latest reading. It stays while the files are read as a table
 *   #writer                       the {@link WriterId}
 * </pre>
 */
public final class EventOffsets {
    static final String LAST_READING = "#readings";
    private static final String FILE = "event-file:";
    private static final String EXPORT = "event-export:";

    private final DataFileOptions files;
    private final WriterId writer;
    private final ForeignOffsets foreign;
    private final Map<String, FilePosition> positions = new HashMap<>();
    private final Map<Long, Reading> readings = new HashMap<>();
    private final Set<String> exports = new HashSet<>();
    private final Map<String, @Nullable String> changes = new HashMap<>();
    private final FeedOffsets feed;
    private long lastReading;

    EventOffsets(DataFileOptions files, Map<String, String> committed) throws IOException {
        this.files = files;
        this.writer = new WriterId(committed);
        this.foreign = new ForeignOffsets(files, committed, EventOffsets::isOwn);
        this.feed = new FeedOffsets(files, this, committed, changes::put);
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

    FeedOffsets feed() {
        return feed;
    }

    ForeignOffsets foreign() {
        return foreign;
    }

    /** Returns why the source cannot continue, whatever its files are. */
    List<String> conflicts() {
        return files.isMirror() && hasOverlapped() ? List.of(ForeignOffsets.formerFeed(files)) : foreign.edits();
    }

    /** Returns true if a file of a feed has been overwritten, or has repeated lines. */
    boolean hasOverlapped() {
        return wasOverwritten() || readings.values().stream().anyMatch(Reading::hasRepeats);
    }

    boolean wasOverwritten() {
        return !exports.isEmpty() || readings.values().stream().anyMatch(Reading::isOverwritten);
    }

    /** Returns the id of a record of the topic, or -1 if the source has not written it as an event. */
    long markOf(SourceRecord record) {
        String text = writer.restOfMark(record);
        return text == null || text.isEmpty() ? -1 : Long.parseLong(text, Span.RADIX);
    }

    FileComparison compare(FileListing listing, GrowingFiles growing) throws IOException {
        return new FileComparison(files, positions, listing, growing, feed.isRereading(), feed.lastPath());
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

    Reading newReading(List<Long> earlier, List<Span> spans) {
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

    Map<Long, Reading> readings() {
        return Collections.unmodifiableMap(readings);
    }

    Collection<FilePosition> positions() {
        return positions.values();
    }

    /** Returns the number of the latest reading. */
    long lastReading() {
        return lastReading;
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
        feed.usedReadings().forEach(unused::remove);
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
