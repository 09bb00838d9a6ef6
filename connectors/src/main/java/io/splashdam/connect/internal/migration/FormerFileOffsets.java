package io.splashdam.connect.internal.migration;

import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.SourceConnector.Context;
import io.splashdam.pipeline.connector.SourceHistory;
import io.splashdam.pipeline.internal.migration.SourceMigration.Migrated;
import java.io.File;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Converts the offsets that {@code DataFiles.of} or {@code DirectoryWatch} has stored in format 2. Used by one thread. */
final class FormerFileOffsets {
    private static final String EVENT_FILE = "event-file:";
    private static final String TABLE_FILE = "table-file:";

    private final Map<String, String> offsets = new HashMap<>();
    private final Set<String> names = new HashSet<>();
    private final String writer = new WriterId(Map.of()).id();

    private FormerFileOffsets() {
        offsets.put(WriterId.KEY, writer);
    }

    /** Returns nothing if another type of source has written the offsets. */
    static Optional<Migrated> migrate(DataFiles files, Context context, boolean hasWholeHistory) throws IOException {
        Map<String, String> former = context.offsets();
        var converted = new FormerFileOffsets();
        if (former.values().stream().allMatch(FormerInbox::isPosition)) {
            converted.addEvents(FormerInbox.positions(files, former), context.history(), hasWholeHistory);
            return Optional.of(converted.result(false, true));
        }
        if (former.containsKey("table-state")) {
            former.forEach(converted::addOfTable);
            // The deletion of a row names no line.
            return Optional.of(converted.result(true, false));
        }
        if (former.keySet().stream().allMatch(key -> key.startsWith("event-"))) {
            Map<String, String> positions = new TreeMap<>();
            former.keySet().stream()
                    .filter(key -> key.startsWith(EVENT_FILE))
                    .forEach(key -> positions.put(key.substring(EVENT_FILE.length()), former.get(key)));
            converted.addEvents(positions, context.history(), hasWholeHistory);
            return Optional.of(converted.result(false, false));
        }
        return Optional.empty();
    }

    private void addOfTable(String key, String value) {
        boolean isFile = key.startsWith(TABLE_FILE);
        offsets.put(key, isFile ? withReading(value, 0) : value);
        if (isFile) {
            names.add(nameOf(key.substring(TABLE_FILE.length())));
        }
    }

    /** Gives each file a reading, with which a feed compares the file after it has been overwritten. */
    private void addEvents(Map<String, String> positions, SourceHistory history, boolean hasWholeHistory) {
        var lines = new AdoptedLines(
                positions.keySet().stream().map(FormerFileOffsets::nameOf).toList(), history, hasWholeHistory);
        long reading = 0;
        for (Map.Entry<String, String> file : positions.entrySet()) {
            String name = nameOf(file.getKey());
            names.add(name);
            offsets.put(EVENT_FILE + file.getKey(), withReading(file.getValue(), ++reading));
            offsets.putAll(lines.offsetsOfReading(reading, name, file.getValue()));
        }
        offsets.put("#readings", String.valueOf(reading));
    }

    private static String withReading(String position, long reading) {
        return position.replace(" records ", " reading " + reading + " records ");
    }

    private static String nameOf(String path) {
        return path.substring(path.lastIndexOf(File.separatorChar) + 1);
    }

    private Migrated result(boolean hasRecordsWithoutLine, boolean hasOtherFingerprint) {
        return new Migrated(offsets, writer, names, hasRecordsWithoutLine, hasOtherFingerprint);
    }
}
