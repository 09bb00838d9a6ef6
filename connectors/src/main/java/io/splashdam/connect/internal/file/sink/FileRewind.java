package io.splashdam.connect.internal.file.sink;

import static java.util.stream.Collectors.toMap;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.storage.Location;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.file.sink.SinkFiles.Finished;
import io.splashdam.pipeline.connector.OffsetRanges;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sets the latest files of a sink aside, and keeps the facts that this needs (docs/internals/design/files.md). The
 * caller holds the lock of the sink.
 *
 * <pre>
 *   .skipped-ID       the withdrawn offsets that the files do not contain, as in orders-0 100-199,350-400
 *   .columns-ID       a line for each {@link ColumnChange}
 *   .corrected-ID/1/  the files of the first rewind. They may be the only copy of their records, and are never deleted
 * </pre>
 */
final class FileRewind {
    private final Location directory;
    private final Location skipped;
    private final Location columnChanges;
    private final Location corrected;
    private final FileSinkLock lock;

    FileRewind(Location directory, String id, FileSinkLock lock) {
        this.lock = lock;
        this.directory = directory;
        this.skipped = directory.resolve(".skipped-" + id);
        this.columnChanges = directory.resolve(".columns-" + id);
        this.corrected = directory.resolve(".corrected-" + id);
    }

    /** Returns the stored offsets of the partitions that have any. */
    Map<TopicPartition, OffsetRanges> skipped() throws IOException {
        return SinkFiles.lines(skipped).stream()
                .map(line -> line.split(" ", 2))
                .collect(toMap(words -> Written.parsePartition(words[0]), words -> OffsetRanges.parse(words[1])));
    }

    /** Stores the offsets of some partitions. Those of other partitions stay, because their files do. */
    void storeSkipped(Map<TopicPartition, OffsetRanges> offsets) throws IOException {
        Map<TopicPartition, OffsetRanges> before = skipped();
        Map<TopicPartition, OffsetRanges> after = new HashMap<>(before);
        after.putAll(offsets);
        after.values().removeIf(OffsetRanges.NONE::equals);
        if (!after.equals(before)) {
            replace(
                    skipped,
                    after.entrySet().stream()
                            .map(each -> each.getKey() + " " + each.getValue())
                            .sorted()
                            .toList());
        }
    }

    void addColumnChanges(List<ColumnChange> changes) throws IOException {
        if (!changes.isEmpty()) {
            List<String> lines = new ArrayList<>(SinkFiles.lines(columnChanges));
            changes.forEach(change -> lines.add(change.toLine()));
            replace(columnChanges, lines);
        }
    }

    /** Returns the first change of the columns by a record from these offsets on. */
    Optional<ColumnChange> firstColumnChange(Map<TopicPartition, Long> offsets) throws IOException {
        return columnChanges().stream()
                .filter(change -> change.isUndoneBy(offsets))
                .findFirst();
    }

    /** Forgets the {@link #firstColumnChange} and all later ones. */
    void undoColumnChanges(Map<TopicPartition, Long> offsets) throws IOException {
        if (firstColumnChange(offsets).isPresent()) {
            replace(
                    columnChanges,
                    columnChanges().stream()
                            .takeWhile(change -> !change.isUndoneBy(offsets))
                            .map(ColumnChange::toLine)
                            .toList());
        }
    }

    private List<ColumnChange> columnChanges() throws IOException {
        List<ColumnChange> changes = new ArrayList<>();
        try {
            for (String line : SinkFiles.lines(columnChanges)) {
                changes.add(ColumnChange.parse(line));
            }
        } catch (BadFormat e) {
            throw new IOException(columnChanges + " has unknown columns; delete it", e);
        }
        return changes;
    }

    /** Lowers each offset to the first offset of the file that contains it. */
    Map<TopicPartition, Long> fileStarts(Map<TopicPartition, Long> offsets) throws IOException {
        Map<TopicPartition, Long> starts = new HashMap<>(offsets);
        filesFrom(offsets).forEach(file -> starts.merge(file.partition(), file.firstOffset(), Math::min));
        return starts;
    }

    /** Moves the files that contain these offsets or later ones. Returns their new folder, if there are such files. */
    Optional<Location> setAside(Map<TopicPartition, Long> offsets) throws IOException {
        List<Finished> files = filesFrom(offsets);
        int number = 1;
        while (corrected.resolve(String.valueOf(number)).isFolder()) {
            number++;
        }
        Location folder = corrected.resolve(String.valueOf(number));
        SinkFiles.setAside(files, directory, folder, lock);
        SinkFiles.deleteEmptyFolders(directory);
        return files.isEmpty() ? Optional.empty() : Optional.of(folder);
    }

    private List<Finished> filesFrom(Map<TopicPartition, Long> offsets) throws IOException {
        return SinkFiles.in(directory).stream()
                .filter(file -> file.lastOffset() >= offsets.getOrDefault(file.partition(), Long.MAX_VALUE))
                .toList();
    }

    /** Deletes the facts about files that have been replaced. */
    void forget() throws IOException {
        skipped.delete();
        columnChanges.delete();
    }

    private void replace(Location file, List<String> lines) throws IOException {
        lock.expectHeld();
        SinkFiles.replace(file, lines);
    }
}
