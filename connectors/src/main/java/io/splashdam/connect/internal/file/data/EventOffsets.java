package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.file.data.FilePosition.Content;
import io.splashdam.connect.internal.file.data.FilePosition.State;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.SourceOutput;
import java.io.IOException;
import java.util.ArrayList;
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
 *   event-export:CONTENT PATH     an export that a feed has read, and that has been overwritten since
 *   event-reading:, event-spans:  a {@link Reading}
 *   #readings                     the number of the latest reading. It stays while the files are read as a table
 *   #writer                       the {@link WriterId}
 * </pre>
 */
public final class EventOffsets {
    static final String LAST_READING = "#readings";
    private static final String FILE = "event-file:";
    private static final String EXPORT = "event-export:";

    /** An export is compared with this many earlier ones, because the latest of them may have been incomplete. */
    private static final int MAX_EARLIER_READINGS = 4;

    private final DataFileOptions files;
    private final WriterId writer;
    private final ForeignOffsets foreign;
    private final Map<String, FilePosition> positions = new HashMap<>();
    private final Map<Long, Reading> readings = new HashMap<>();
    private final Set<String> exports = new HashSet<>();
    private final Map<String, @Nullable String> changes = new HashMap<>();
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
        boolean hasHistory = !exports.isEmpty() || readings.values().stream().anyMatch(Reading::isCompared);
        return files.isMirror() && hasHistory ? List.of(ForeignOffsets.formerFeed(files)) : foreign.edits();
    }

    FileComparison compare(FileListing listing, GrowingFiles growing) throws IOException {
        return new FileComparison(files, positions, listing, growing);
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
            reading = newReading(0, List.of(), List.of());
            put(name, Objects.requireNonNull(of(name)).withReading(reading.number()));
        }
        return reading;
    }

    Reading newReading(long uncompared, List<Reading> earlier, List<Span> spans) {
        List<Long> numbers = earlier.stream()
                .limit(MAX_EARLIER_READINGS)
                .map(Reading::number)
                .toList();
        Reading reading = new Reading(++lastReading, files.clock().millis(), uncompared, numbers);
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

    List<Reading> earlierOf(Reading reading) {
        return reading.earlier().stream()
                .map(number -> Objects.requireNonNull(readings.get(number)))
                .toList();
    }

    /** Begins another reading of a file of a feed that has been overwritten. */
    void onOverwritten(DataFile file) {
        FilePosition position = Objects.requireNonNull(of(file.name()));
        if (position.state() == State.FINISHED && files.folder() == null) {
            addExport(file.name(), position.content());
        }
        Reading last = open(file.name());
        List<Reading> earlier = new ArrayList<>(earlierOf(last));
        // An export that has only lost records may be incomplete or old, so the next one is compared with its
        // predecessor.
        boolean hasAll = earlier.isEmpty()
                || earlier.get(0).without(new RecordIds(last.spans())).isEmpty();
        if (last.hasDelivered() || (hasAll && last.count() > 0)) {
            earlier.add(0, last);
        }
        restart(file, 0, earlier);
    }

    /** Lets a file begin again. See {@link Reading#Reading} for the parameters. */
    void restart(DataFile file, long uncompared, List<Reading> earlier) {
        long number = newReading(uncompared, earlier, List.of()).number();
        put(file.name(), FilePosition.unread(file).withRecords().withReading(number));
    }

    boolean hasExport(String name, Content content) {
        return exports.contains(exportKey(name, content));
    }

    private void addExport(String name, Content content) {
        if (exports.add(exportKey(name, content))) {
            changes.put(exportKey(name, content), "read");
        }
    }

    void removeExport(String name, Content content) {
        exports.remove(exportKey(name, content));
        changes.put(exportKey(name, content), null);
    }

    private static String exportKey(String name, Content content) {
        return EXPORT + content.length() + "-" + Long.toHexString(content.checksum()) + " " + name;
    }

    /** Forgets what the files of a feed held before they were overwritten. */
    void forgetEarlierExports() {
        exports.forEach(key -> changes.put(key, null));
        exports.clear();
        for (String name : List.copyOf(positions.keySet())) {
            Reading reading = readingOf(name);
            if (reading != null && reading.isCompared()) {
                long number = newReading(0, List.of(), reading.spans()).number();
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
